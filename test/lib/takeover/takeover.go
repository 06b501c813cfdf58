// Package takeover has the scenario in which a release of the operator stores services and an API, and this version
// takes them over. test/integration/takeover runs it for the newest release, and test/weekly/extended/takeover for the
// older releases.
package takeover

import (
	"cmp"
	"maps"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"syscall"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/datapower-operator/datapower-operator/internal/service/revision"
	"github.com/datapower-operator/datapower-operator/test/cluster"
	"github.com/datapower-operator/datapower-operator/test/lib/env"
)

const service = `
apiVersion: v1
kind: Secret
metadata: {name: admin-credentials}
stringData: {password: change-me-please}
---
apiVersion: v1
kind: ConfigMap
metadata: {name: shop}
data: {shop.cfg: "top; configure terminal;\n"}
---
apiVersion: datapower.ibm.com/v1beta3
kind: DataPowerService
metadata: {name: gw}
spec:
  license: {accept: true, use: nonproduction, license: L-EYGU-PVGRBC}
  version: 10.6-lts
  replicas: 2
  updateStrategy: {mode: manual, partition: 1}
  domains:
    - name: shop
      dpApp: {config: [shop]}
      settings: {passphrase: {generate: true}}
      passwordMap: [{alias: db, generate: true}]
  storage: [{type: persistent, path: /data, size: 1Gi, deleteClaim: true}]
`

const virtualService = "virtualservice/orders"

const (
	uid          = ".metadata.uid"
	uidAndSpec   = "{.metadata.uid} {.spec}"
	content      = "{.metadata.uid} {.metadata.deletionTimestamp} {.data} {.binaryData}"
	versionLabel = `.metadata.labels.app\.kubernetes\.io/version`
)

// gatedService has a DataPowerRollout, because the operator replaces its pods.
var gatedService = env.Service("gated", "rolloutGate: {}")

// withoutWebhooks has the sidecar's arguments. With POD_NAMESPACE, it would otherwise deploy the conversion webhook.
var withoutWebhooks = []string{"--webhooks=false", "--conversion=off"}

// release is a released commit of this repository.
type release struct {
	env.Release
	// source is the folder with the release's files and programs.
	source string
}

// From builds a release, and checks that this version takes over what the release has stored. The checks run in a
// subtest that has the name of the release's commit.
func From(t *testing.T, released env.Release) {
	r := &release{Release: released}
	t.Run(r.Commit, func(t *testing.T) {
		r.build(t)
		t.Run("objects", func(t *testing.T) {
			e := deployWith(t, *r)
			if r.RecordsPlaces {
				t.Run("waiting site change", func(t *testing.T) { keepsAWaitingSiteChange(t, e.In(t, "site"), *r) })
			}
			if restarted := withClosedCommunity[r.Version]; len(restarted) > 0 {
				t.Run("SNMP", func(t *testing.T) { restartsOnlyForTheCommunity(t, e.In(t, "snmp"), *r, restarted) })
			}
			takeOver(e, *r)
		})
		switch {
		case r.RecordsPorts:
			t.Run("ports and peering", func(t *testing.T) { keepsPortsAndPeering(t, *r) })
		case r.KeepsPods:
			t.Run("peering", func(t *testing.T) { restartsOnlyPeeredGateways(t, *r) })
		}
	})
}

func takeOver(e *env.Env, r release) {
	permanent := map[string]string{
		"dp/gw": "{.spec.domains} {.spec.storage}", "sts/gw": uid, "svc/gw-headless": uid,
		"dpm/gw":                "{.metadata.uid} {.spec.lifecycleDebounceMs} {.spec.monitorGatewayPeering}",
		"pvc/storage-data-gw-0": content, "pvc/storage-data-gw-1": content,
		"secret/gw-shop-passphrase": content, "secret/gw-shop-db-password": content,
		"exposedapi/orders": uidAndSpec,
		// The matches of the route become those of whole segments.
		virtualService: "{.metadata.uid} {.spec.gateways} {.spec.hosts} {.spec.http[*].route}",
	}
	if r.HasRevisions {
		maps.Copy(permanent, map[string]string{
			"secret/gw-hash-key": content,
			"dpr/" + e.Field("sts/gated", ".status.updateRevision"): uidAndSpec,
		})
	}
	if r.KeepsPods {
		maps.Copy(permanent, map[string]string{"pod/gated-0": uid, "cm/gw-rollout-record": uid})
	}
	inRollouts := snapshot(e, podsInRollouts(r))
	oldFiles := filesOf(e, "gw-0")
	kept, keptFiles := snapshot(e, permanent), snapshot(e, oldFiles)
	keptPod := snapshot(e, map[string]string{"pod/gw-0": uid})
	updated := e.Field("pod/gw-1", uid)
	var mistaken string
	if r.KeepsPods {
		mistaken = e.Field("pod/mistaken-0", uid)
	}

	upgrade(e)
	if r.KeepsPods {
		takesChangesDespiteItsMistakes(e, r, mistaken)
	} else {
		updated = e.Changes("pod/gw-1", uid, updated)
	}
	// No release runs with the short list of versions, so this status comes from the new operator. gw-0 has the oldest
	// version, because it is below the partition.
	e.Becomes("dp/gw", ".status.versions.available.versions[0].name", e.Field("pod/gw-0", versionLabel))
	e.Becomes("sts/gw", "{.status.updatedReplicas} {.status.readyReplicas}", "1 2")
	e.Becomes("dp/gw", ".metadata.finalizers", "")
	e.Becomes("exposedapi/orders", ".metadata.finalizers", "")
	for _, object := range []string{"sts/gw", "svc/gw-headless", "dpm/gw", virtualService} {
		e.Becomes(object, `.metadata.annotations.helm\.sh/resource-policy`, "keep")
	}
	keptPod() // it is below the partition
	keptFiles()
	startsFromWhatItRan(e, r, inRollouts)

	e.Patch("dp/gw", `{"spec":{"updateStrategy":null}}`)
	e.Becomes("sts/gw", "{.status.updatedReplicas} {.status.readyReplicas}", "2 2")
	e.Ready("gw")
	assert.Equal(e, updated, e.Field("pod/gw-1", uid), "a gateway is replaced only once")
	assert.Contains(e, e.Helm("", "status", "gw"), "STATUS: deployed")
	kept()

	e.Patch("exposedapi/orders", `{"spec":{"path":"/orders/v5"}}`)
	e.Becomes(virtualService, ".spec.http[0].match[0].uri.exact", "/orders/v5")

	e.Delete("dp/gw")
	e.Delete("exposedapi/orders")
	e.Gone("dp/gw", "sts/gw", "pvc/storage-data-gw-0", virtualService)
	e.Gone(slices.Collect(maps.Keys(oldFiles))...)
}

// upgrade starts this version, and waits until its chart values have reached the monitor that the release created.
func upgrade(e *env.Env) {
	watches := env.WatchesFile(e)
	env.EditFile(e, filepath.Join(filepath.Dir(watches), env.ServiceValuesFile),
		"monitor: {}", "monitor: {lifecycleDebounceMs: 2000, peeringRecoveryCheckIntervalMs: 2000}")
	env.InstallCRDs(e, e.Config)
	e.Start(env.Command{Program: "helm-operator", Args: []string{"--watches-file=" + watches}})
	e.Start(env.Command{Program: "sidecar", Args: withoutWebhooks})
	e.Becomes("dpm/gw", ".spec",
		`{"lifecycleDebounceMs":1234,"monitorGatewayPeering":false,"peeringRecoveryCheckIntervalMs":2000}`)
}

// filesOf returns the ConfigMaps and Secrets that a pod starts from and that the operator created, for [snapshot].
func filesOf(e *env.Env, name string) map[string]string {
	e.Helper()
	pod := &corev1.Pod{}
	require.NoError(e, e.Kube.Get(e.Context(), client.ObjectKey{Namespace: e.Namespace, Name: name}, pod))
	files := map[string]string{}
	for _, object := range revision.NamedBy(pod.Annotations, &pod.Spec) {
		if strings.HasPrefix(object.Name, "gw-rev-") {
			files[strings.ToLower(object.Kind)+"/"+object.Name] = content
		}
	}
	if len(files) == 0 { // the pod is from a release without revisions
		return map[string]string{"cm/gw-init": content, "cm/gw-user-commands": content}
	}
	return files
}

// snapshot reads a field of each object, and returns the check that none has changed.
func snapshot(e *env.Env, fields map[string]string) func() {
	read := func() map[string]string {
		values := map[string]string{}
		for object, path := range fields {
			values[object] = e.Field(object, path)
		}
		return values
	}
	before := read()
	return func() { e.Helper(); assert.Equal(e, before, read()) }
}

func (r *release) programs() []env.Command {
	commands := []env.Command{{Program: "helm-operator"}}
	if r.HasRevisions {
		commands = append(commands, env.Command{Program: "sidecar", Args: withoutWebhooks})
	}
	return commands
}

// build builds the release from the Git history. It uses the Makefile's flags, so that Go reuses compiled packages.
func (r *release) build(t *testing.T) {
	env.NeedPrograms(t)
	r.source = t.TempDir()
	run(t, env.File(t), "git", "archive", "--output="+filepath.Join(r.source, "source.tar"), r.Commit)
	run(t, r.source, "tar", "-xf", "source.tar")
	build := []string{
		"env", "CGO_ENABLED=" + cmp.Or(os.Getenv("CGO_ENABLED"), "0"), "GOGC=1600", "GOMEMLIMIT=1GiB",
		"go", "build", "-trimpath", "-gcflags=all=-dwarf=false", "-ldflags=-s -w", "-o", "bin/",
	}
	for _, command := range r.programs() {
		build = append(build, "./cmd/"+command.Program)
	}
	run(t, r.source, build...)
}

// cluster returns a cluster with the CRDs of the release.
func (r *release) cluster(t *testing.T) *env.Env {
	crds := filepath.Join(r.source, "config", "crd")
	folders := []string{filepath.Join(crds, "bases"), filepath.Join(crds, "oda", "bases"), env.IstioCRDs(t)}
	return env.New(t, cluster.Options{Nodes: 2}, folders...).In(t, "team")
}

// start starts the programs of the release with the given variables.
func (r *release) start(t *testing.T, e *env.Env, variables ...string) (stop func()) {
	defer t.Setenv("DATAPOWER_BIN", env.NeedPrograms(t))
	t.Setenv("DATAPOWER_BIN", filepath.Join(r.source, "bin"))
	for _, command := range r.programs() {
		command.Args = append(command.Args, "--watches-file="+filepath.Join(r.source, "watches.yaml"))
		command.Env = variables
		command.Kubeconfig = e.Kubeconfig // The role of this version may lack permissions that the release needs.
		e.Start(command)
	}
	return func() {
		for _, command := range r.programs() {
			e.Program(command.Program).Stop(syscall.SIGTERM)
		}
	}
}

// deployWith returns a cluster in which the release has deployed the service and an API.
func deployWith(t *testing.T, r release) *env.Env {
	e := r.cluster(t)
	defer r.start(t, e)()

	e.Apply(service)
	e.Apply(env.ExposedAPI("orders", "/orders/v4"))
	e.Says("dp/gw", "Deployed", "True")
	e.Says("exposedapi/orders", "Deployed", "True")
	e.Becomes("sts/gw", ".status.readyReplicas", "2")
	e.Patch("dpm/gw", `{"spec":{"lifecycleDebounceMs":1234}}`)
	if r.HasRevisions {
		storeRevisions(e)
	}
	if r.KeepsPods {
		deployMistakes(e, r)
	}
	beginRollouts(e, r)
	return e
}

// storeRevisions leaves the two pods of gw on different revisions, and adds a service with a DataPowerRollout.
func storeRevisions(e *env.Env) {
	before := e.Field("pod/gw-1", uid)
	e.Patch("cm/shop", `{"data":{"shop.cfg":"top; configure terminal;\nlogging category shop\n"}}`)
	e.Changes("pod/gw-1", uid, before)
	e.Becomes("sts/gw", "{.status.updatedReplicas} {.status.readyReplicas}", "1 2")
	require.NotEqual(e, filesOf(e, "gw-0"), filesOf(e, "gw-1"))

	e.Apply(gatedService)
	e.There("sts/gated")
	e.There("dpr/" + e.Changes("sts/gated", ".status.updateRevision", ""))
	e.There("pod/gated-0")
}

func run(t *testing.T, dir string, command ...string) {
	t.Helper()
	cmd := exec.Command(command[0], command[1:]...)
	cmd.Dir = dir
	output, err := cmd.CombinedOutput()
	require.NoError(t, err, "%s (a shallow clone needs 'git fetch --unshallow'):\n%s",
		strings.Join(command, " "), output)
}
