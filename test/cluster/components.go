package cluster

import (
	"context"
	"fmt"
	"os/exec"
	"path/filepath"
	"regexp"

	"github.com/datapower-operator/datapower-operator/test/cluster/node"
)

// The components, which are also the names of their programs.
const (
	etcd              = "etcd"
	kubeAPIServer     = "kube-apiserver"
	controllerManager = "kube-controller-manager"
	kubeScheduler     = "kube-scheduler"
	kwok              = "kwok"
)

// Files in the folder in which the components run, beside those of credentials.go.
const (
	kwokConfig   = "kwok.yaml"
	auditPolicy  = "audit-policy.yaml"
	auditLog     = "audit.log"
	egressConfig = "egress.yaml"
	// etcdSocket is etcd's only listener: who may enter the cluster's directory may use it.
	etcdSocket = "unix://etcd.sock"
)

const (
	loopback = "127.0.0.1"
	// advertiseAddress is what the Service "kubernetes" points to. Like the addresses of pods it exists only in the API: Kubernetes
	// refuses loopback addresses as endpoints. It is of TEST-NET-1 (RFC 5737), so it is nobody's. Programs on the host use the
	// kubeconfig's address. A real node passes on what is sent to it.
	advertiseAddress = "192.0.2.1"
	serviceCIDR      = "10.96.0.0/16"
	// apiServiceAddress is the first address of serviceCIDR, which the Service "kubernetes" always gets.
	apiServiceAddress = "10.96.0.1"
)

// auditRules record who asked for what, once per request and without bodies, so that no Secret gets into the log.
const auditRules = `apiVersion: audit.k8s.io/v1
kind: Policy
omitStages: [RequestReceived]
rules:
- level: Metadata
`

// egressRules make the API server reach kubelets, Services and pods through the real node's socket
// (https://kubernetes.io/docs/reference/config-api/apiserver-config.v1beta1/). Without a real node these connections fail at once:
// the addresses of simulated pods may belong to real hosts of the developer's network.
const egressRules = `apiVersion: apiserver.k8s.io/v1beta1
kind: EgressSelectorConfiguration
egressSelections:
- name: cluster
  connection:
    proxyProtocol: HTTPConnect
    transport: {uds: {udsName: node/` + node.EgressSocket + `}}
`

var etcdArgs = []string{
	"--name=default", "--data-dir=etcd", "--unsafe-no-fsync", "--log-level=warn",
	"--listen-client-urls=" + etcdSocket, "--advertise-client-urls=" + etcdSocket,
	"--listen-peer-urls=unix://etcd-peer.sock", "--initial-advertise-peer-urls=unix://etcd-peer.sock",
	"--initial-cluster=default=unix://etcd-peer.sock",
}

func (c *Cluster) apiServerArgs() []string {
	args := []string{
		"--etcd-servers=" + etcdSocket,
		"--bind-address=" + loopback, fmt.Sprint("--secure-port=", c.port), "--advertise-address=" + advertiseAddress,
		"--service-cluster-ip-range=" + serviceCIDR, "--egress-selector-config-file=" + egressConfig,
		"--authorization-mode=Node,RBAC", "--allow-privileged=true", "--profiling=false",
		"--enable-priority-and-fairness=false", // It costs CPU time, and the cluster has no competing tenants.
		"--client-ca-file=" + caCert, "--tls-cert-file=" + apiServerCert, "--tls-private-key-file=" + apiServerKey,
		"--service-account-issuer=https://kubernetes.default.svc.cluster.local",
		"--service-account-key-file=" + serviceAccountKey, "--service-account-signing-key-file=" + serviceAccountKey,
		// The aggregation layer: only the API server's own certificate may speak for other users.
		"--requestheader-client-ca-file=" + apiServerCert, "--requestheader-allowed-names=" + kubeAPIServer,
		"--requestheader-username-headers=X-Remote-User", "--requestheader-group-headers=X-Remote-Group",
		"--requestheader-extra-headers-prefix=X-Remote-Extra-",
		"--proxy-client-cert-file=" + apiServerCert, "--proxy-client-key-file=" + apiServerKey,
	}
	if c.options.RealNode {
		args = append(args, "--kubelet-preferred-address-types=InternalIP",
			"--kubelet-client-certificate="+apiServerCert, "--kubelet-client-key="+apiServerKey)
	} else { // simulated nodes have no kubelet: see closedPort
		args = append(args, "--kubelet-preferred-address-types=InternalDNS")
	}
	if c.options.AuditLog {
		// Readers need the whole log in one file. The size is in megabytes, and 0 would rotate the log at 100.
		args = append(args, "--audit-policy-file="+auditPolicy, "--audit-log-path="+auditLog,
			"--audit-log-mode=blocking", "--audit-log-maxsize=1000000")
	}
	return append(args, c.options.APIServerArgs...)
}

// betaPolicyVersions matches the versions in which MutatingAdmissionPolicy is beta, and thus off by default.
var betaPolicyVersions = regexp.MustCompile(`v1\.3[45]\.`)

// mutatingPolicyArgs returns the flags with which the API server serves MutatingAdmissionPolicy, which tests use.
func (c *Cluster) mutatingPolicyArgs(ctx context.Context) []string {
	// If the program cannot run, its start fails next and reports the reason with the log.
	version, _ := exec.CommandContext(ctx, filepath.Join(c.options.BinDir, kubeAPIServer), "--version").Output()
	if !betaPolicyVersions.Match(version) {
		return nil
	}
	return []string{
		"--feature-gates=MutatingAdmissionPolicy=true", "--runtime-config=admissionregistration.k8s.io/v1beta1=true",
	}
}

func (c *Cluster) controllerManagerArgs() []string {
	return append([]string{
		"--kubeconfig=" + controllerManager + kubeconfigSuffix, "--secure-port=0", "--leader-elect=false", "--use-service-account-credentials",
		"--kube-api-qps=500", "--kube-api-burst=1000",
		"--root-ca-file=" + caCert, "--service-account-private-key-file=" + serviceAccountKey,
	}, c.options.ControllerManagerArgs...)
}

var schedulerArgs = []string{
	"--kubeconfig=" + kubeScheduler + kubeconfigSuffix, "--secure-port=0", "--leader-elect=false", "--kube-api-qps=500", "--kube-api-burst=1000",
}

var kwokArgs = []string{
	"--kubeconfig=" + kwok + kubeconfigSuffix, "--config=" + kwokConfig,
	"--manage-nodes-with-annotation-selector=" + nodeAnnotation + "=" + nodeAnnotationValue, "--node-lease-duration-seconds=40",
}
