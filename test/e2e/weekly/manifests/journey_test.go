//go:build e2e

package manifests_test

import (
	"encoding/base64"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"sync"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/datapower-operator/datapower-operator/test/e2e/gateways"
	"github.com/datapower-operator/datapower-operator/test/e2e/internal/bymanifests"
	"github.com/datapower-operator/datapower-operator/test/e2e/internal/installation"
	"github.com/datapower-operator/datapower-operator/test/lib/env"
)

// system is the operator's namespace.
const system = installation.Namespace

// journey adds the phases that only this test has. The Site is a value, so a copy of a journey has its own Site.
type journey struct{ bymanifests.Site }

// TestTheJourneyOfAnInstallationByManifests runs its phases in order: each begins where the one before has ended.
func TestTheJourneyOfAnInstallationByManifests(t *testing.T) {
	w := &journey{Site: *bymanifests.New(t)}
	shown := w.NewCertificate()
	w.WithPair = true
	w.InstallAndUpgrade(shown)
	if w.Previous != w.Current {
		w.Phase("it is set back to the previous version", func() {
			w.removePeers()
			w.Upgrade(w.Previous, "gateway", "editor")
		})
		w.Phase("it is upgraded again", func() { w.Upgrade(w.Current, "gateway", "editor") })
	}
	w.Phase("a chart value shortens the list of versions, and no gateway restarts", w.shortenVersionList)
	w.Phase("gateways", func() {
		w.sideBySide(map[string]func(*journey){
			"peers are updated and scaled": func(w *journey) {
				w.updateAndScale(shown)
			},
			"peers get a password and are evicted": func(w *journey) {
				w.removePeers()
				w.rotateAndEvict(shown)
			},
			"a corrected image gets through with both pod management policies": func(w *journey) {
				w.correctImages(true)
			},
			"also when Kubernetes updates the pods": func(w *journey) {
				w.correctImages(false)
			},
			"a gateway may start slowly, but not hang": (*journey).startSlowly,
			"conformance": func(w *journey) {
				report := filepath.Join(w.Current.Root, "dist/e2e/report")
				gateways.Test(w.Context(), w.TB.(*testing.T), w.Env, gateways.Options{
					Image: bymanifests.GatewayImage, Memory: "2Gi", Report: report,
					Parallel: 2, Short: !bymanifests.Full,
				})
			},
		})
	})
	if bymanifests.Full {
		w.Phase("a second event meets a change, and no request fails", w.sequences)
	}
	w.Phase("published files of older versions are converted", w.convert)
	w.Phase("every replica has metrics for those who may read them", w.scrape)
	w.Phase("another replica leads when the leader dies", w.failOver)
	w.Phase("the health check finds all well", w.checkHealth)
	w.Phase("Helm takes the installation over, removes the operator and installs it again", w.byHelm)
	w.Phase("chart values change the registry", func() {
		w.chartValuesByHelm("icr.io/cpopen/datapower/datapower-limited:10.6.0.11")
	})
	w.Phase("gateways run on OpenShift as installed", w.openShift)
	w.Phase("the uninstallation leaves the gateways' data and nothing else", w.Uninstall)
	w.Phase("the objects of the test are removed", func() {
		w.CleanUp()
		w.Kubectl("delete", "clusterrolebinding/scraper")
		w.At("").RemoveOpenShift(w.Current.Root)
	})
}

// sideBySide runs parts that do not depend on each other. They mostly wait.
func (w *journey) sideBySide(parts map[string]func(*journey)) {
	var running sync.WaitGroup
	for name, part := range parts {
		running.Go(func() {
			w.TB.(*testing.T).Run(name, func(t *testing.T) {
				own := *w
				own.Journey = &env.Journey{Env: w.With(t)}
				part(&own)
			})
		})
	}
	running.Wait()
}

func (w *journey) rolledOut() {
	w.Helper()
	installation.RolledOut(w.Env)
}

// convert asks for the same service in all versions, and applies one in the oldest.
func (w *journey) convert() {
	for _, version := range []string{"v1beta1", "v1beta2", "v1beta3"} {
		assert.Equal(w, "datapower.ibm.com/"+version,
			w.Field("datapowerservices."+version+".datapower.ibm.com/peers", ".apiVersion"))
	}
	w.Apply(`apiVersion: datapower.ibm.com/v1beta1
kind: DataPowerService
metadata: {name: old}
spec:
  license: {accept: true, use: nonproduction}
  version: 10.6-lts
  replicas: 0
  users: [{name: admin, passwordSecret: peers-admin, accessLevel: privileged}]
`)
	w.Becomes("statefulset/old", ".spec.replicas", "0")
	w.Delete("dp/old")
}

// scrape reads the metrics of all containers from another pod, as the ServiceMonitor says: with the Service's name in
// the certificate, the CA of the operator's Secret, and the token of an account that may read metrics.
func (w *journey) scrape() {
	const host = "datapower-operator-metrics." + system + ".svc"
	const curl = `cat >/tmp/ca.crt; curl --silent --show-error --fail --max-time 30 --cacert /tmp/ca.crt "$@"`
	s := w.Operator()
	w.Kubectl("create", "serviceaccount", "scraper")
	w.Kubectl("create", "clusterrolebinding", "scraper", "--clusterrole=datapower-operator-metrics-reader",
		"--serviceaccount="+bymanifests.Shop+":scraper")
	ca, err := base64.StdEncoding.DecodeString(s.Field("secret/datapower-operator-ca", `.data.tls\.crt`))
	require.NoError(w, err)
	addresses := strings.Fields(s.Field("endpoints/datapower-operator-metrics", ".subsets[*].addresses[*].ip"))
	require.Len(w, addresses, 2, "replicas of the operator")
	token, all := w.Kubectl("create", "token", "scraper"), ""
	for _, address := range addresses {
		for _, port := range []string{"8443", "8444"} {
			body, err := w.TryKubectl(string(ca), "exec", "--stdin", "gateway-0", "--", "/bin/sh", "-ec", curl, "curl",
				"--connect-to", "::"+address+":", "--oauth2-bearer", token, "https://"+host+":"+port+"/metrics")
			assert.NoError(w, err, "%s:%s", address, port)
			all += body + "\n"
		}
	}
	assert.Equal(w, 1, strings.Count(all, `datapower_operator_resources{kind="DataPowerService",phase="Running"} 3`),
		"the leader counts the services")
	assert.Equal(w, 4, strings.Count(all, "go_gc_gomemlimit_bytes 4.8318382e+08"),
		"90% of the containers' memory limit")
}

// failOver kills the leader's pod without notice, and sees another reconcile.
func (w *journey) failOver() {
	before, leader := w.Pods(bymanifests.Identity), ""
	leads := func(name string) func() bool {
		return func() bool {
			leader = w.Operator().Kubectl("get", "pods", "--selector=leader=true",
				"--output=jsonpath={.items[*].metadata.name}")
			return leader != "" && leader != name && !strings.Contains(leader, " ")
		}
	}
	w.Eventually("one pod leads", leads(""))
	w.Operator().Kubectl("delete", "pod", leader, "--grace-period=0", "--force")
	w.Eventually("another pod leads", leads(leader))
	assert.Equal(w, before, w.Pods(bymanifests.Identity), "gateways were restarted without a reason")
	w.Delete("service/peers-headless")
	w.There("service/peers-headless")
	w.rolledOut()
}

// checkHealth runs the script for people. A new leader needs a moment until it says so.
func (w *journey) checkHealth() {
	w.Until("hack/health-check.sh ends with 0", func() error {
		cmd := exec.Command(filepath.Join(w.Current.Root, "hack/health-check.sh"), system)
		cmd.Env = []string{"PATH=" + filepath.Dir(w.KubectlPath()) + ":" + os.Getenv("PATH")}
		_, err := w.Exec(cmd, "")
		return err
	})
}

// byHelm follows docs/install.md from the manifests to Helm. The gateways run on, whatever happens to the operator. The
// first gateway of README.md becomes ready.
func (w *journey) byHelm() {
	const release = "datapower-operator"
	before, s, chart := w.Pods(bymanifests.Identity), w.Operator(), filepath.Join(w.Current.Root, "config/chart")
	s.Helm("", "install", release, chart, "--take-ownership", "--wait", shortListFlag)
	s.Helm("", "uninstall", release, "--wait")
	assert.Equal(w, before, w.Pods(bymanifests.Identity), "the gateways must outlive the operator")
	s.Helm("", "install", release, chart, "--wait", shortListFlag)
	s.Helm("", "test", release)
	w.Delete("service/peers-headless")
	w.There("service/peers-headless")
	assert.Equal(w, before, w.Pods(bymanifests.Identity), "gateways were restarted without a reason")
	first := w.In(w, "first")
	first.Apply(env.Shown(w, "README.md", "gateway.yaml"))
	first.Ready("gateway")
	assert.Equal(w, first.Field("dp/gateway", runningVersion), first.Field("dp/gateway", firstListedVersion))
	w.Kubectl("delete", "namespace", "first")
}
