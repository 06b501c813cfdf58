//go:build e2e

package manifests_test

import (
	"encoding/base64"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/datapower-operator/datapower-operator/test/e2e/gateways"
	"github.com/datapower-operator/datapower-operator/test/e2e/internal/installation"
	"github.com/datapower-operator/datapower-operator/test/e2e/internal/smallrequests"
	"github.com/datapower-operator/datapower-operator/test/env"
)

// system is the operator's namespace, shop that of the gateways.
const system, shop = installation.Namespace, "shop"

// full adds the phases of make e2e-full.
var full = os.Getenv("E2E_FULL") != ""

// tree is a checkout of the operator's repository, and the name of the image that was built of it.
type tree struct{ root, image string }

// journey sees the cluster from the gateways' namespace.
type journey struct {
	*env.Journey
	now, then tree
	// password is that of the peers' administrator.
	password string
}

func newJourney(t *testing.T) *journey {
	w := &journey{
		Journey: env.NewJourney(t), now: tree{env.File(t), os.Getenv("E2E_IMAGE")}, then: tree{os.Getenv("E2E_PREVIOUS"), os.Getenv("E2E_PREVIOUS_IMAGE")},
		password: samplePassword,
	}
	require.NotEmpty(t, w.now.image, "E2E_IMAGE names the operator's image")
	w.Namespace, w.Patience = shop, 7*time.Minute // three Sentinels take minutes to roll
	if w.then.image == "" {
		t.Log("E2E_PREVIOUS is empty: the journey begins with this version, nothing is upgraded")
		w.then = w.now
	}
	return w
}

// installAndUpgrade starts gateways with the previous version, and upgrades the operator under load.
func (w *journey) installAndUpgrade(shown certificate) {
	w.Phase("the previous version is installed", func() {
		smallrequests.Install(w.Env)
		w.install(w.then)
	})
	w.Phase("gateways run", func() { w.startGateways(shown) })
	if w.then != w.now {
		if full && !w.then.hasRevisions() {
			w.Phase("the previous version fails on IBM's layout and commands", w.previousFaults)
		}
		w.Phase("the operator is upgraded, and no request fails", func() {
			w.nothingLost(w.underLoad(func() { w.upgrade(w.now, "gateway", "editor", "peers") }))
			w.peered(shown)
		})
	}
}

// TestTheJourneyOfAnInstallationByManifests runs its phases in order: each begins where the one before has ended.
func TestTheJourneyOfAnInstallationByManifests(t *testing.T) {
	w := newJourney(t)
	shown := w.newCertificate()
	w.installAndUpgrade(shown)
	if w.then != w.now {
		w.Phase("it is set back to the previous version", func() { w.removePeers(); w.upgrade(w.then, "gateway", "editor") })
		w.Phase("it is upgraded again", func() { w.upgrade(w.now, "gateway", "editor") })
	}
	w.Phase("a chart value shortens the list of versions, and no gateway restarts", w.shortenVersionList)
	w.Phase("gateways", func() {
		w.sideBySide(map[string]func(*journey){
			"peers are updated and scaled":                                     func(w *journey) { w.updateAndScale(shown) },
			"peers get a password and are evicted":                             func(w *journey) { w.removePeers(); w.rotateAndEvict(shown) },
			"a corrected image gets through with both pod management policies": func(w *journey) { w.correctImages(true) },
			"also when Kubernetes updates the pods":                            func(w *journey) { w.correctImages(false) },
			"a gateway may start slowly, but not hang":                         (*journey).startSlowly,
			"conformance": func(w *journey) {
				report := filepath.Join(w.now.root, "dist/e2e/report")
				gateways.Test(w.Context(), w.TB.(*testing.T), w.Env, gateways.Options{
					Image: gatewayImage, Memory: "2Gi", Report: report, Parallel: 2, Short: !full,
				})
			},
		})
	})
	if full {
		w.Phase("a second event meets a change, and no request fails", w.sequences)
	}
	w.Phase("published files of older versions are converted", w.convert)
	w.Phase("every replica has metrics for those who may read them", w.scrape)
	w.Phase("another replica leads when the leader dies", w.failOver)
	w.Phase("the health check finds all well", w.checkHealth)
	w.Phase("Helm takes the installation over, removes the operator and installs it again", w.byHelm)
	w.Phase("chart values change the registry", func() { w.chartValuesByHelm("icr.io/cpopen/datapower/datapower-limited:10.6.0.11") })
	w.Phase("gateways run on OpenShift as installed", w.openShift)
	w.Phase("the uninstallation leaves the gateways' data and nothing else", w.uninstall)
	w.Phase("the objects of the test are removed", func() {
		w.cleanUp()
		w.Kubectl("delete", "clusterrolebinding/scraper")
		w.At("").RemoveOpenShift(w.now.root)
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

// operator is the cluster seen from the operator's namespace.
func (w *journey) operator() *env.Env { return w.At(system) }

func (w *journey) install(from tree) {
	w.Helper()
	installation.Install(w.Env, from.root, from.image)
}

func (w *journey) rolledOut() {
	w.Helper()
	installation.RolledOut(w.Env)
}

// peered waits until the three peers are ready and each other's only peers.
func (w *journey) peered(shown certificate) {
	w.Helper()
	w.Says("dp/peers", "Ready", "True")
	w.Becomes("statefulset/peers", ".status.readyReplicas", w.Field("dp/peers", ".spec.replicas"))
	w.Until("the peers are linked", func() error { return w.linked(shown) })
	w.Says("dpm/peers", "PeeringHealthy", "True")
}

// pods has a line for each gateway's pod with fields of it.
func (w *journey) pods(fields string) string {
	w.Helper()
	return w.Kubectl("get", "pods", "--output=jsonpath={range .items[*]}{.metadata.name} "+fields+`{"\n"}{end}`)
}

const (
	// identity is what must not change without a reason: another UID is another pod, a restart another process.
	identity = "{.metadata.uid} {.status.containerStatuses[*].restartCount}"
	template = `{.metadata.labels.controller-revision-hash}`
)

// convert asks for the same service in all versions, and applies one in the oldest.
func (w *journey) convert() {
	for _, version := range []string{"v1beta1", "v1beta2", "v1beta3"} {
		assert.Equal(w, "datapower.ibm.com/"+version, w.Field("datapowerservices."+version+".datapower.ibm.com/peers", ".apiVersion"))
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
	s := w.operator()
	w.Kubectl("create", "serviceaccount", "scraper")
	w.Kubectl("create", "clusterrolebinding", "scraper", "--clusterrole=datapower-operator-metrics-reader", "--serviceaccount="+shop+":scraper")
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
	assert.Equal(w, 1, strings.Count(all, `datapower_operator_resources{kind="DataPowerService",phase="Running"} 3`), "the leader counts the services")
	assert.Equal(w, 4, strings.Count(all, "go_gc_gomemlimit_bytes 4.8318382e+08"), "90% of the containers' memory limit")
}

// failOver kills the leader's pod without notice, and sees another reconcile.
func (w *journey) failOver() {
	before, leader := w.pods(identity), ""
	leads := func(name string) func() bool {
		return func() bool {
			leader = w.operator().Kubectl("get", "pods", "--selector=leader=true", "--output=jsonpath={.items[*].metadata.name}")
			return leader != "" && leader != name && !strings.Contains(leader, " ")
		}
	}
	w.Eventually("one pod leads", leads(""))
	w.operator().Kubectl("delete", "pod", leader, "--grace-period=0", "--force")
	w.Eventually("another pod leads", leads(leader))
	assert.Equal(w, before, w.pods(identity), "gateways were restarted without a reason")
	w.Delete("service/peers-headless")
	w.There("service/peers-headless")
	w.rolledOut()
}

// checkHealth runs the script for people. A new leader needs a moment until it says so.
func (w *journey) checkHealth() {
	w.Until("hack/health-check.sh ends with 0", func() error {
		cmd := exec.Command(filepath.Join(w.now.root, "hack/health-check.sh"), system)
		cmd.Env = []string{"PATH=" + filepath.Dir(w.KubectlPath()) + ":" + os.Getenv("PATH")}
		_, err := w.Exec(cmd, "")
		return err
	})
}

// byHelm follows docs/install.md from the manifests to Helm. The gateways run on, whatever happens to the operator. The first gateway of
// README.md becomes ready.
func (w *journey) byHelm() {
	const release = "datapower-operator"
	before, s, chart := w.pods(identity), w.operator(), filepath.Join(w.now.root, "config/chart")
	s.Helm("", "install", release, chart, "--take-ownership", "--wait", shortListFlag)
	s.Helm("", "uninstall", release, "--wait")
	assert.Equal(w, before, w.pods(identity), "the gateways must outlive the operator")
	s.Helm("", "install", release, chart, "--wait", shortListFlag)
	s.Helm("", "test", release)
	w.Delete("service/peers-headless")
	w.There("service/peers-headless")
	assert.Equal(w, before, w.pods(identity), "gateways were restarted without a reason")
	first := w.In(w, "first")
	first.Apply(env.Shown(w, "README.md", "gateway.yaml"))
	first.Ready("gateway")
	assert.Equal(w, first.Field("dp/gateway", runningVersion), first.Field("dp/gateway", firstListedVersion))
	w.Kubectl("delete", "namespace", "first")
}

// uninstall follows docs/install.md: the definitions while the operator runs, then the operator.
func (w *journey) uninstall() {
	data := []string{ // a StatefulSet's claims outlive it: what users configured in the web interface is in them
		"PersistentVolumeClaim/" + shop + "/storage-opt-ibm-datapower-drouter-config-editor-0",
		"PersistentVolumeClaim/" + shop + "/storage-opt-ibm-datapower-drouter-local-editor-0",
	}
	for _, folder := range []string{"sharedcerts", "usrcerts"} { // Only the samples of newer versions have these.
		if claim := "storage-opt-ibm-datapower-root-secure-" + folder + "-editor-0"; w.Get("pvc/"+claim) != nil {
			data = append(data, "PersistentVolumeClaim/"+shop+"/"+claim)
		}
	}
	installation.Remove(w.Env, w.now.root, w.now.image)
	users := []string{"Secret", "ServiceAccount", "PersistentVolume", "ConfigMap"} // the samples brought them
	w.Until("nothing but data is left", func() error {
		left := slices.DeleteFunc(w.Everything(), func(object string) bool {
			kind, _, _ := strings.Cut(object, "/")
			return !strings.Contains(object, "datapower") && (!strings.Contains(object, "/"+shop+"/") || slices.Contains(users, kind))
		})
		if slices.Sort(left); !slices.Equal(left, data) {
			return fmt.Errorf("left are %v, want %v", left, data)
		}
		return nil
	})
}

// cleanUp removes the test's own objects of [journey.installAndUpgrade], so that another test can follow.
func (w *journey) cleanUp() {
	w.Kubectl("delete", "namespace/"+shop)
	smallrequests.Remove(w.Env)
}
