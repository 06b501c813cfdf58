// SPDX-License-Identifier: Apache-2.0

//go:build e2e

package sidecars_test

import (
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"
	"sigs.k8s.io/yaml"

	"github.com/datapower-operator/datapower-operator/api/datapower/v1beta3"
	"github.com/datapower-operator/datapower-operator/internal/rollout/rolloutstate"
	"github.com/datapower-operator/datapower-operator/test/e2e/internal/installation"
	"github.com/datapower-operator/datapower-operator/test/lib/env"
	"github.com/datapower-operator/datapower-operator/test/lib/guide"
)

const (
	logsGuide    = "docs/guides/gateway-logs.md"
	secretsGuide = "docs/guides/secret-stores.md"
	// toolsImage has bash, curl and tail.
	toolsImage = "localhost/simulator:1"
	logFile    = "/opt/ibm/datapower/drouter/temporary/log/gateway.log"
)

// httpsCommands use the files that the guide's initCmds copy.
const httpsCommands = `crypto
  key "shop" "sharedcert:///shop.key"
  certificate "shop" "sharedcert:///shop.crt"
  idcred "shop" "shop" "shop"
  ssl-server "shop"
    ciphers AES_256_GCM_SHA384
    idcred "shop"
  exit
exit
source-https "https"
  port 8443
  allowed-features "HTTP-1.1+GET"
  ssl-config-type server
  ssl-server "shop"
exit
`

// clientPod has the restricted security context that the namespace demands. Its arguments are an image and a script.
const clientPod = `{apiVersion: v1, kind: Pod, metadata: {name: client}, spec: {
  restartPolicy: Never, terminationGracePeriodSeconds: 1,
  securityContext: {runAsNonRoot: true, runAsUser: 1000, seccompProfile: {type: RuntimeDefault}},
  volumes: [{name: trust, secret: {secretName: keys, items: [{key: shop.crt, path: shop.crt}]}}],
  containers: [{name: client, image: %q, command: [bash, -c, %q], volumeMounts: [{name: trust, mountPath: /trust}],
    securityContext: {allowPrivilegeEscalation: false, capabilities: {drop: [ALL]}}}]}}`

// journey sees the cluster from the gateways' namespace.
type journey struct{ *env.Journey }

func TestSidecarsAndExtraVolumesWorkInRestrictedPods(t *testing.T) {
	j := journey{env.NewJourney(t)}
	j.Namespace = "shop"
	checkout := env.File(t)
	image := os.Getenv("E2E_IMAGE")
	require.NotEmpty(t, image, "E2E_IMAGE names the operator's image")
	j.Phase("the operator is installed", func() { installation.Install(j.Env, checkout, image) })
	j.Phase("the gateways start with the shipper and the volume of the guides", j.startShop)
	j.Phase("the key from the extra volume serves HTTPS", j.requestWithTLS)
	j.Phase("the sidecar ships a file of the gateway's container, also during the drain", j.shipDuringDrain)
	j.Phase("the gate rejects a sidecar that crashes, and undo removes it", j.rejectSidecar)
	j.Phase("no request has failed", j.checkRequests)
	j.Phase("the status names a volume that cannot be mounted", j.failMount)
	j.Phase("the objects of the test are removed", func() {
		j.Kubectl("delete", "dp/shop", "statefulset/shop", "--ignore-not-found")
		j.Kubectl("delete", "pods", "--all", "--now")
		j.Kubectl("delete", "namespace", j.Namespace)
		installation.Remove(j.Env, checkout, image)
	})
}

func (j journey) startShop() {
	j.Kubectl("create", "namespace", j.Namespace)
	j.Kubectl("label", "namespace", j.Namespace, "pod-security.kubernetes.io/enforce=restricted")
	keys := j.TempDir()
	_, err := j.Exec(exec.CommandContext(j.Context(), "openssl", "req", "-x509", "-nodes", "-newkey", "rsa:2048",
		"-days", "365", "-subj", "/CN=shop", "-addext", "subjectAltName=DNS:shop",
		"-keyout", filepath.Join(keys, "shop.key"), "-out", filepath.Join(keys, "shop.crt")), "")
	require.NoError(j, err)
	j.Kubectl("create", "secret", "generic", "keys", "--from-file="+keys)

	project := guide.NewProject(j.Env, j.TempDir())
	project.CreateSecrets()
	project.Edit(guide.DomainFile, `mpgw "hello"`, httpsCommands+`mpgw "hello"`)
	project.Edit(guide.DomainFile, `front-protocol "http"`, "front-protocol http\n  front-protocol https")
	project.Edit(guide.ServiceFile, "replicas: 1", "replicas: 2")
	project.Edit(guide.ServiceFile, "cpu: 100m, memory: 4Gi", "cpu: 200m, memory: 2Gi")
	project.Edit(guide.ServiceFile, "port: 8080\n", "port: 8080\n      - {name: https, port: 8443}\n")
	project.Append(guide.ServiceFile, j.fieldsOfGuides())
	j.Apply(project.Manifests())
	j.Ready("shop")
	assert.NotContains(j, env.Condition(j.Get("dp/shop"), "Warning"), "shop.key")

	script, err := os.ReadFile(env.File(j, "test/e2e/gateways/load.sh"))
	require.NoError(j, err)
	j.Apply(fmt.Sprintf(clientPod, toolsImage, script))
	j.Becomes("pod/client", ".status.phase", "Running")
	j.awaitLog("requests failed", "client")
}

// fieldsOfGuides joins the examples of both guides. The node has no CSI driver, so a Secret has the key.
func (j journey) fieldsOfGuides() string {
	var logs, keys v1beta3.DataPowerService
	require.NoError(j, yaml.UnmarshalStrict([]byte(env.Shown(j, logsGuide, "a log shipper")), &logs))
	require.NoError(j, yaml.UnmarshalStrict([]byte(env.Shown(j, secretsGuide, "keys from a CSI driver")), &keys))
	logs.Spec.ExtraInitContainers[0].Image = toolsImage
	keys.Spec.ExtraVolumes[0].CSI = nil
	keys.Spec.ExtraVolumes[0].Secret = &corev1.SecretVolumeSource{SecretName: "keys"}
	drain := &corev1.SleepAction{Seconds: 35} // A busy machine needs time to look into a draining pod.
	fields, err := yaml.Marshal(map[string]any{"spec": map[string]any{
		"extraInitContainers": logs.Spec.ExtraInitContainers,
		"extraVolumes":        slices.Concat(keys.Spec.ExtraVolumes, logs.Spec.ExtraVolumes),
		"extraVolumeMounts":   slices.Concat(keys.Spec.ExtraVolumeMounts, logs.Spec.ExtraVolumeMounts),
		"lifecycle":           corev1.Lifecycle{PreStop: &corev1.LifecycleHandler{Sleep: drain}},
		"initCmds":            keys.Spec.InitCmds,
	}})
	require.NoError(j, err)
	return strings.TrimPrefix(string(fields), "spec:")
}

func (j journey) requestWithTLS() {
	address := j.Field("service/shop", ".spec.clusterIP")
	body := j.Kubectl("exec", "client", "--", "curl", "--silent", "--show-error", "--fail",
		"--cacert", "/trust/shop.crt", "--resolve", "shop:8443:"+address, "https://shop:8443/")
	assert.Contains(j, body, "hello")
}

// shipDuringDrain writes the log itself, because the simulator has no log files. The guide's shipper exits two seconds
// after SIGTERM, so as an ordinary container it would miss the last line.
func (j journey) shipDuringDrain() {
	inGateway := func(script string) { j.Kubectl("exec", "shop-1", "--container=datapower", "--", "sh", "-c", script) }
	inGateway("echo serving >>" + logFile)
	j.awaitLog("serving", "shop-1", "--container=shipper")
	uid := j.Field("pod/shop-1", ".metadata.uid")
	j.Kubectl("delete", "pod/shop-1", "--wait=false")
	inGateway("sleep 7; echo draining >>" + logFile)
	j.awaitLog("draining", "shop-1", "--container=shipper")
	j.Changes("pod/shop-1", ".metadata.uid", uid)
	j.Becomes("pod/shop-1", `.status.conditions[?(@.type=="Ready")].status`, "True")
	j.Ready("shop")
}

func (j journey) rejectSidecar() {
	gateways := func() string { return j.Kubectl("get", "pod/shop-0", "pod/shop-1", "--output=jsonpath={..uid}") }
	before := gateways()
	j.Kubectl("patch", "dp/shop", "--type=json", `--patch=[{op: add, path: /spec/extraInitContainers/-, value:
  {name: broken, image: "`+toolsImage+`", restartPolicy: Always, command: [sh, -c, "sleep 3; exit 7"]}}]`)
	j.Becomes("dp/shop", ".status.rolloutState", string(rolloutstate.Rejected))
	j.Log(env.Condition(j.Says("dp/shop", "Ready", "False", "container broken exited with code 7"), "Ready"))

	plugin := filepath.Join(env.NeedPrograms(j), "kubectl-datapower")
	_, err := j.Exec(exec.CommandContext(j.Context(), plugin, "rollout", "undo", "shop", "-y", "-n", j.Namespace), "")
	require.NoError(j, err)
	j.Ready("shop")
	j.Gone("pod/shop-2")
	assert.Equal(j, "shipper", j.Field("dp/shop", ".spec.extraInitContainers[*].name"))
	assert.Equal(j, before, gateways())
}

func (j journey) checkRequests() {
	totals := j.Kubectl("logs", "client", "--tail=1")
	j.Log(totals)
	assert.Regexp(j, `, 0 of \d{3,} requests failed on new connections, and 0 of \d{3,} on kept`, totals)
	assert.Equal(j, "Running", j.Field("pod/client", ".status.phase"))
	j.Delete("pod/client")
}

func (j journey) failMount() {
	j.Kubectl("patch", "dp/shop", "--type=json",
		"--patch=[{op: replace, path: /spec/extraVolumes/0, value: {name: keys, csi: {driver: absent.example.com}}}]")
	j.Log(env.Condition(j.Says("dp/shop", "Ready", "False", `volume "keys"`, "absent.example.com"), "Ready"))
	j.Patch("dp/shop", `{"spec": {"readinessTimeoutSeconds": 60}}`)
	j.Says("dp/shop", "Ready", "False", "the rollout is stopped", `volume "keys"`)
	j.Says("dp/shop", "Available", "True")
}

func (j journey) awaitLog(text string, source ...string) {
	j.Eventually("the log has "+text, func() bool {
		return strings.Contains(j.Kubectl(append([]string{"logs"}, source...)...), text)
	})
}
