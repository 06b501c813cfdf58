package datapowerservice_test

import (
	"context"
	"errors"
	"maps"
	"slices"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/interceptor"
	"sigs.k8s.io/yaml"

	"github.com/datapower-operator/datapower-operator/api/datapower/v1beta3"
	"github.com/datapower-operator/datapower-operator/helm-operator/datapowerservice"
	"github.com/datapower-operator/datapower-operator/helm-operator/kind"
	"github.com/datapower-operator/datapower-operator/helm-operator/reconciler/references"
	"github.com/datapower-operator/datapower-operator/internal/config"
)

// service is DataPowerService prod/gw with the given spec in YAML.
func service(t testing.TB, spec string) *unstructured.Unstructured {
	t.Helper()
	u := &unstructured.Unstructured{Object: map[string]any{}}
	var fields map[string]any
	require.NoError(t, yaml.Unmarshal([]byte(spec), &fields))
	u.Object["spec"] = fields
	u.SetAPIVersion("datapower.ibm.com/v1beta3")
	u.SetKind("DataPowerService")
	u.SetNamespace("prod")
	u.SetName("gw")
	u.SetUID("uid-gw")
	return u
}

// everything names an object in each way that a spec can.
const everything = `
version: 10.6-lts
users:
- {name: admin, accessLevel: privileged, passwordSecret: admin-credentials}
domains:
- name: web
  certs: [{certType: usrcerts, secret: web-cert}]
  dpApp: {config: [web-config], local: [web-local]}
  passphraseSecret: web-phrase
  passwordMap:
  - {alias: db, secret: db-password}
  - {alias: mq, generate: true}
- name: api
  settings: {passphrase: {generate: true}}
extraExe: [tools]
env:
- {name: A, valueFrom: {secretKeyRef: {name: env-secret, key: a}}}
- {name: B, valueFrom: {configMapKeyRef: {name: env-config, key: b, optional: true}}}
snmp: {generator: {config: snmp-config}}
`

func ref(kindName, name string) kind.Reference {
	return kind.Reference{GroupVersionKind: schema.GroupVersionKind{Version: "v1", Kind: kindName}, Name: name}
}

var record = ref("ConfigMap", "gw-rollout-record")

func TestEveryObjectThatThePodsNeedIsWatched(t *testing.T) {
	got, err := newNamespace(t).kind.References(service(t, everything))
	require.NoError(t, err)
	assert.ElementsMatch(t, []kind.Reference{
		ref("Secret", "admin-credentials"), ref("Secret", "web-cert"), ref("ConfigMap", "web-config"), ref("ConfigMap", "web-local"),
		ref("Secret", "web-phrase"), ref("Secret", "db-password"), ref("ConfigMap", "tools"), ref("Secret", "env-secret"),
		ref("ConfigMap", "env-config"), ref("ConfigMap", "snmp-config"),
		ref("Secret", "gw-web-mq-password"), ref("Secret", "gw-api-passphrase"), hashKey, record,
	}, got)
}

func TestAServiceWithoutUsersNeedsThoseOfTheDefaultUsers(t *testing.T) {
	site := &config.Service{
		Users: []v1beta3.User{{Name: "admin", PasswordSecret: "admin-credentials"}}, Catalogue: &config.Catalogue{},
	}
	got, err := datapowerservice.References(site, service(t, "version: 10.6-lts"))
	require.NoError(t, err)
	assert.Equal(t, []kind.Reference{ref("Secret", "admin-credentials"), record, hashKey}, got)
	got, err = datapowerservice.References(site, service(t, "users: [{name: me, passwordSecret: mine}]"))
	require.NoError(t, err)
	assert.Equal(t, []kind.Reference{ref("Secret", "mine"), record, hashKey}, got)
}

func TestSecretsThatTheSpecAsksForAreGenerated(t *testing.T) {
	n := newNamespace(t)
	ofHashes := kind.GeneratedSecret{Name: hashKey.Name, Key: "key"}
	got, err := n.kind.Generated(service(t, everything))
	require.NoError(t, err)
	assert.Equal(t, []kind.GeneratedSecret{
		{Name: "gw-web-mq-password", Key: "password"}, {Name: "gw-api-passphrase", Key: "passphrase"}, ofHashes,
	}, got)
	got, err = n.kind.Generated(service(t, "version: 10.6-lts"))
	require.NoError(t, err)
	assert.Equal(t, []kind.GeneratedSecret{ofHashes}, got)
}

// hashKey is the generated Secret with the key of the hashes. Every cluster has it.
var hashKey = ref("Secret", "gw-hash-key")

// cluster is the namespace's inputs with the service's monitor, which may be nil, and the budgets.
type cluster struct {
	kind.Cluster
	monitor *unstructured.Unstructured
	budgets []unstructured.Unstructured
	// sizes and keys are added to those of the inputs, by name, so that the test of a limit needs no large object.
	sizes, keys map[string]int
}

func (c cluster) Content(ctx context.Context, r kind.Reference, namespace string) (*kind.Content, error) {
	content, err := c.Cluster.Content(ctx, r, namespace)
	if content == nil {
		return nil, err
	}
	grown := *content
	grown.Size += c.sizes[r.Name]
	grown.Keys += c.keys[r.Name]
	return &grown, nil
}

func (c cluster) Get(_ context.Context, r kind.Reference, namespace string) (*unstructured.Unstructured, error) {
	if r != (kind.Reference{GroupVersionKind: datapowerservice.MonitorKind, Name: "gw"}) || namespace != "prod" {
		return nil, errors.New("not the monitor of the service")
	}
	return c.monitor, nil
}

func (c cluster) List(_ context.Context, gvk schema.GroupVersionKind, in string) ([]unstructured.Unstructured, error) {
	if gvk != datapowerservice.BudgetKind || in != "prod" {
		return nil, errors.New("not the budgets of the namespace")
	}
	return c.budgets, nil
}

// valuesIn returns the chart value operator that a reconcile computes for the service.
func (n *namespace) valuesIn(c cluster) (map[string]any, error) {
	c.Cluster = n.reader
	run := n.kind.Begin(n.cr, c)
	defer n.reader.Release()
	defer run.Finish()
	return run.Values(n.Context())
}

// secret writes a Secret with one key.
func (n *namespace) secret(name, key string) {
	n.put(&corev1.Secret{ObjectMeta: named(name), Data: map[string][]byte{key: []byte("value-of-" + name)}})
}

// configMap writes a ConfigMap with one file, which has only a comment.
func (n *namespace) configMap(name, key string) {
	n.put(&corev1.ConfigMap{ObjectMeta: named(name), Data: map[string]string{key: "# " + name + "\n"}})
}

// complete returns a namespace with the spec everything and all its required inputs.
func complete(t *testing.T) *namespace {
	n := newNamespace(t)
	n.cr = service(t, everything)
	for name, key := range map[string]string{
		"admin-credentials": "password", "web-cert": "web.pem", "web-phrase": "passphrase", "db-password": "password",
		"env-secret": "a", "gw-web-mq-password": "password", "gw-api-passphrase": "passphrase",
	} {
		n.secret(name, key)
	}
	for name, key := range map[string]string{
		"web-config": "web.cfg", "web-local": "a.txt", "tools": "a.sh", "snmp-config": "generator.yaml",
	} {
		n.configMap(name, key)
	}
	return n
}

// blockedIn returns the reason and the message of a service that cannot be rendered.
func (n *namespace) blockedIn(c cluster) string {
	n.Helper()
	_, err := n.valuesIn(c)
	var block *kind.BlockedError
	require.ErrorAs(n, err, &block)
	return block.Reason + ": " + block.Message
}

func TestHashesOfAllReferencesReachTheChart(t *testing.T) {
	n := complete(t)
	before := n.cr.DeepCopy()
	got, err := n.valuesIn(cluster{})
	require.NoError(t, err)
	assert.Equal(t, before, n.cr, "the resource is only read")
	assert.NotPanics(t, func() { runtime.DeepCopyJSON(got) }, "values must be what JSON knows")
	hashes := hashesIn(got)
	assert.ElementsMatch(t, []string{
		"configMaps/env-config", "configMaps/tools", "configMaps/web-config", "configMaps/web-local",
		"secrets/admin-credentials", "secrets/db-password", "secrets/env-secret", "secrets/gw-api-passphrase",
		"secrets/gw-web-mq-password", "secrets/web-cert", "secrets/web-phrase",
	}, slices.Collect(maps.Keys(hashes)))

	n.secret(hashKey.Name, "key")
	other, err := n.valuesIn(cluster{})
	require.NoError(t, err)
	for name, hash := range hashesIn(other) {
		assert.NotEqual(t, hashes[name], hash, "%s: who does not know the key can test no password", name)
	}
}

// hashesIn returns the hashes of the chart value operator.references, by their paths.
func hashesIn(operator map[string]any) map[string]any {
	all := map[string]any{}
	for group, hashes := range operator["references"].(map[string]any) {
		for name, hash := range hashes.(map[string]any) {
			all[group+"/"+name] = hash
		}
	}
	return all
}

func TestAVersionIsHeldBackUntilItsLicenceIsNamed(t *testing.T) {
	n := newNamespace(t)
	settings, err := config.NewService(n.chart.Values(), nil, nil)
	require.NoError(t, err)
	settings.Catalogue, err = config.ParseCatalogue([]byte(`
catalogue:
  channels: {10.6-cd: {version: 10.6.6.0}}
  versions: {10.6.6.0: {licenses: [L-NEW]}, 10.6.5.1: {licenses: [L-OLD]}, 10.6.5.0: {licenses: [L-OLD]}, 10.6.4.0: {}}
`))
	require.NoError(t, err)
	n.kind = n.newKind(n.api, settings)
	n.secret("admin-credentials", "password")
	for name, c := range map[string]struct{ running, spec, held string }{
		"a channel moved on":                   {"10.6.5.0", `{version: 10.6-cd, license: {license: L-OLD}}`, "10.6.5.0"},
		"the user asks for the version":        {"10.6.5.0", `{version: 10.6.6.0, license: {license: L-OLD}}`, "10.6.5.0"},
		"the user accepts the licence":         {"10.6.5.0", `{version: 10.6-cd, license: {license: L-NEW}}`, ""},
		"the licence stays the same":           {"10.6.5.0", `{version: 10.6.5.1, license: {license: L-WRONG}}`, ""},
		"a new service":                        {"", `{version: 10.6-cd, license: {license: L-OLD}}`, ""},
		"it runs already":                      {"10.6.6.0", `{version: 10.6-cd, license: {license: L-OLD}}`, ""},
		"an older API version has no licence":  {"10.6.5.0", `{version: 10.6-cd, license: {accept: true}}`, ""},
		"the image is the user's":              {"10.6.5.0", `{version: 10.6-cd, license: {license: L-OLD}, image: mine}`, ""},
		"the catalogue knows no licence of it": {"10.6.5.0", `{version: 10.6.4.0, license: {license: L-OLD}}`, ""},
		"there may be no public image of it":   {"10.6.5.0em1", `{version: 10.6-cd, license: {license: L-OLD}}`, ""},
	} {
		t.Run(name, func(t *testing.T) {
			n.cr = service(t, c.spec)
			n.cr.Object["status"] = map[string]any{"versions": map[string]any{"reconciled": c.running}}
			got, err := n.valuesIn(cluster{})
			require.NoError(t, err)
			assert.Equal(t, c.held, got["heldVersion"])
		})
	}
}

func TestWhatPodsNeedAndLackIsReportedWithItsPath(t *testing.T) {
	n := complete(t)
	n.remove(&corev1.Secret{ObjectMeta: named("admin-credentials")})
	n.remove(&corev1.ConfigMap{ObjectMeta: named("web-local")})
	n.remove(&corev1.Secret{ObjectMeta: named("gw-web-mq-password")})
	assert.Equal(t, `ReferenceNotFound: Secret "admin-credentials" not found (spec.users[0].passwordSecret); `+
		`ConfigMap "web-local" not found (spec.domains[0].dpApp.local[0]); `+
		`Secret "gw-web-mq-password" not found (spec.domains[0].passwordMap[1])`, n.blockedIn(cluster{}))

	n = complete(t)
	n.secret("web-phrase", "other")
	n.secret("env-secret", "other")
	n.configMap("env-config", "other") // The variable is optional.
	assert.Equal(t,
		`ReferenceUnusable: Secret "web-phrase" has no key "passphrase" (spec.domains[0].passphraseSecret); `+
			`Secret "env-secret" has no key "a" (spec.env[0].valueFrom.secretKeyRef)`, n.blockedIn(cluster{}))

	n = complete(t)
	n.secret("admin-credentials", "other")
	assert.Equal(t, "ReferenceUnusable: Secret admin-credentials, key password: is missing: add the key "+
		"(spec.users[0].passwordSecret)", n.blockedIn(cluster{}))

	n.cr = service(t, "users: 7")
	assert.Contains(t, n.blockedIn(cluster{}), "InvalidResource: ")
}

func TestAServiceMayBeStopped(t *testing.T) {
	n := newNamespace(t)
	for value, want := range map[string]bool{"true": true, "false": false, "": false, "yes": false} {
		n.cr.SetAnnotations(map[string]string{"datapower.ibm.com/stop": value})
		got, err := n.valuesIn(cluster{})
		require.NoError(t, err)
		assert.Equal(t, want, got["stopped"], value)
	}
}

func TestAnErrorOfTheAPIServerBlocksNothing(t *testing.T) {
	cause := errors.New("no connection")
	for _, unreadable := range []string{hashKey.Name, "web-config"} {
		n := complete(t)
		get := func(
			ctx context.Context, c client.WithWatch, key client.ObjectKey, o client.Object, _ ...client.GetOption,
		) error {
			if key.Name == unreadable {
				return cause
			}
			return c.Get(ctx, key, o)
		}
		n.reader = references.NewReader(n.api, interceptor.NewClient(n.api, interceptor.Funcs{Get: get}))
		_, err := n.valuesIn(cluster{})
		require.ErrorIs(t, err, cause, unreadable)
		var blocked *kind.BlockedError
		assert.NotErrorAs(t, err, &blocked, "it is tried again")
	}
}

func TestOnlyVerticalScalingNeedsAKindThatAClusterMayLack(t *testing.T) {
	m := newNamespace(t).kind
	for spec, want := range map[string][]string{
		`{}`: nil,
		`podAutoScaling: {method: HPA, hpa: {maxReplicas: 3}}`: nil,
		`podAutoScaling: {method: VPA, vpa: {}}`:               {"verticalpodautoscalers.autoscaling.k8s.io"},
	} {
		needs, err := m.RequiredKinds(service(t, spec))
		require.NoError(t, err)
		var definitions []string
		for _, n := range needs {
			definitions = append(definitions, n.CRD)
		}
		assert.Equal(t, want, definitions, spec)
	}
}

// Data on a volume cannot be read without the passphrase that they were written with.
func TestGeneratedSecretsAreKeptAsLongAsTheVolumes(t *testing.T) {
	n := newNamespace(t)
	const generates = "domains: [{name: api, settings: {passphrase: {generate: true}}}]\n"
	for storage, outlives := range map[string]bool{
		"":                                       false,
		"storage: [{type: ephemeral, path: /a}]": false,
		"storage: [{type: persistent, path: /a, deleteClaim: true}]":                               false,
		"storage: [{type: persistent, path: /a}]":                                                  true,
		"storage: [{type: persistent, path: /a, deleteClaim: true}, {type: persistent, path: /b}]": true,
	} {
		got, err := n.kind.Generated(service(t, generates+storage))
		require.NoError(t, err)
		assert.Equal(t, []kind.GeneratedSecret{
			{Name: "gw-api-passphrase", Key: "passphrase", Outlives: outlives}, {Name: "gw-hash-key", Key: "key"},
		}, got, storage)
	}
}
