package datapowerservice_test

import (
	"context"
	"errors"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"sigs.k8s.io/yaml"

	"github.com/datapower-operator/datapower-operator/api/datapower/v1beta3"
	"github.com/datapower-operator/datapower-operator/helm-operator/datapowerservice"
	"github.com/datapower-operator/datapower-operator/helm-operator/reconciler/values"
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

func ref(kind, name string) values.Reference {
	return values.Reference{GroupVersionKind: schema.GroupVersionKind{Version: "v1", Kind: kind}, Name: name}
}

var record = ref("ConfigMap", "gw-rollout-record")

func TestEveryObjectThatThePodsNeedIsWatched(t *testing.T) {
	got, err := datapowerservice.Values{}.References(service(t, everything))
	require.NoError(t, err)
	assert.ElementsMatch(t, []values.Reference{
		ref("Secret", "admin-credentials"), ref("Secret", "web-cert"), ref("ConfigMap", "web-config"), ref("ConfigMap", "web-local"),
		ref("Secret", "web-phrase"), ref("Secret", "db-password"), ref("ConfigMap", "tools"), ref("Secret", "env-secret"),
		ref("ConfigMap", "env-config"), ref("ConfigMap", "snmp-config"),
		ref("Secret", "gw-web-mq-password"), ref("Secret", "gw-api-passphrase"), hashKey, record,
	}, got)
}

func TestAServiceWithoutUsersNeedsThoseOfTheDefaultUsers(t *testing.T) {
	source := datapowerservice.NewValues(&config.Service{
		Users: []v1beta3.User{{Name: "admin", PasswordSecret: "admin-credentials"}}, Catalogue: &config.Catalogue{},
	})
	got, err := source.References(service(t, "version: 10.6-lts"))
	require.NoError(t, err)
	assert.Equal(t, []values.Reference{ref("Secret", "admin-credentials"), record, hashKey}, got)
	got, err = source.References(service(t, "users: [{name: me, passwordSecret: mine}]"))
	require.NoError(t, err)
	assert.Equal(t, []values.Reference{ref("Secret", "mine"), record, hashKey}, got)
}

func TestSecretsThatTheSpecAsksForAreGenerated(t *testing.T) {
	got, err := datapowerservice.Values{}.Generated(service(t, everything))
	require.NoError(t, err)
	assert.Equal(t, []values.GeneratedSecret{
		{Name: "gw-web-mq-password", Key: "password"}, {Name: "gw-api-passphrase", Key: "passphrase"},
	}, got)
	got, err = datapowerservice.Values{}.Generated(service(t, "version: 10.6-lts"))
	require.NoError(t, err)
	assert.Empty(t, got)
}

// hashKey is the generated Secret with the key of the hashes. Every cluster has it.
var hashKey = ref("Secret", "gw-hash-key")

// cluster is a fake [values.Cluster].
type cluster struct {
	key      string // content of hashKey
	contents map[values.Reference]*values.Content
	monitor  *unstructured.Unstructured // of the service, nil when there is none
	budgets  []unstructured.Unstructured
	fail     error
}

func (c *cluster) Content(_ context.Context, r values.Reference, namespace string) (*values.Content, error) {
	if namespace != "prod" {
		return nil, errors.New("an object of another namespace")
	}
	if r == hashKey && c.fail == nil {
		return &values.Content{Hash: "hash-" + c.key}, nil
	}
	return c.contents[r], c.fail
}

func (c *cluster) Get(_ context.Context, r values.Reference, namespace string) (*unstructured.Unstructured, error) {
	if r != (values.Reference{GroupVersionKind: datapowerservice.MonitorKind, Name: "gw"}) || namespace != "prod" {
		return nil, errors.New("not the monitor of the service")
	}
	return c.monitor, c.fail
}

func (c *cluster) List(_ context.Context, kind schema.GroupVersionKind, namespace string) ([]unstructured.Unstructured, error) {
	if kind != datapowerservice.BudgetKind || namespace != "prod" {
		return nil, errors.New("not the budgets of the namespace")
	}
	return c.budgets, c.fail
}

// complete has everything that the spec everything names.
func complete() *cluster {
	c := &cluster{contents: map[values.Reference]*values.Content{}}
	for kind, names := range map[string][]string{
		"Secret":    {"admin-credentials", "web-cert", "web-phrase", "db-password", "env-secret", "gw-web-mq-password", "gw-api-passphrase"},
		"ConfigMap": {"web-config", "web-local", "tools", "env-config", "snmp-config"},
	} {
		for _, name := range names {
			c.contents[ref(kind, name)] = &values.Content{
				Hash: "hash-" + name, SingleLine: map[string]bool{"password": true, "passphrase": true, "a": true, "generator.yaml": false},
			}
		}
	}
	return c
}

// blocked returns the reason and the message of a service that cannot be rendered.
func blocked(t *testing.T, cr *unstructured.Unstructured, c *cluster) string {
	t.Helper()
	_, err := datapowerservice.Values{}.Preview(t.Context(), cr, c)
	var block *values.BlockedError
	require.ErrorAs(t, err, &block)
	return block.Reason + ": " + block.Message
}

func TestHashesOfAllReferencesReachTheChart(t *testing.T) {
	cr, c := service(t, everything), complete()
	delete(c.contents, ref("ConfigMap", "env-config")) // optional
	before := cr.DeepCopy()
	got, err := datapowerservice.Values{}.Preview(t.Context(), cr, c)
	require.NoError(t, err)
	assert.Equal(t, before, cr, "the resource is only read")
	assert.NotPanics(t, func() { runtime.DeepCopyJSON(got) }, "values must be what JSON knows")
	found := 0
	for kind, hashes := range got["references"].(map[string]any) {
		for name, hash := range hashes.(map[string]any) {
			assert.Contains(t, c.contents, ref(map[string]string{"secrets": "Secret", "configMaps": "ConfigMap"}[kind], name))
			assert.NotContains(t, hash, name, "a hash of the content alone would show that two services use one password")
			found++
		}
	}
	assert.Len(t, c.contents, found)

	c.key = "another"
	other, err := datapowerservice.Values{}.Preview(t.Context(), cr, c)
	require.NoError(t, err)
	assert.NotEqual(t, got["references"], other["references"], "who does not know the key can test no password")
}

func TestAVersionIsHeldBackUntilItsLicenceIsNamed(t *testing.T) {
	catalogue, err := config.ParseCatalogue([]byte(`
catalogue:
  channels: {10.6-cd: {version: 10.6.6.0}}
  versions: {10.6.6.0: {licenses: [L-NEW]}, 10.6.5.1: {licenses: [L-OLD]}, 10.6.5.0: {licenses: [L-OLD]}, 10.6.4.0: {}}
`))
	require.NoError(t, err)
	source := datapowerservice.NewValues(&config.Service{Catalogue: catalogue})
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
			cr := service(t, c.spec)
			cr.Object["status"] = map[string]any{"versions": map[string]any{"reconciled": c.running}}
			got, err := source.Preview(t.Context(), cr, &cluster{})
			require.NoError(t, err)
			assert.Equal(t, c.held, got["heldVersion"])
		})
	}
}

func TestWhatPodsNeedAndLackIsReportedWithItsPath(t *testing.T) {
	c := complete()
	delete(c.contents, ref("Secret", "admin-credentials"))
	delete(c.contents, ref("ConfigMap", "web-local"))
	delete(c.contents, ref("Secret", "gw-web-mq-password"))
	assert.Equal(t, `ReferenceNotFound: Secret "admin-credentials" not found (spec.users[0].passwordSecret); `+
		`ConfigMap "web-local" not found (spec.domains[0].dpApp.local[0]); `+
		`Secret "gw-web-mq-password" not found (spec.domains[0].passwordMap[1])`, blocked(t, service(t, everything), c))

	c = complete()
	c.contents[ref("Secret", "admin-credentials")].SingleLine = map[string]bool{"password": false, "pw": true}
	c.contents[ref("Secret", "web-phrase")].SingleLine = nil
	c.contents[ref("Secret", "env-secret")].SingleLine = map[string]bool{"b": true}
	c.contents[ref("ConfigMap", "env-config")].SingleLine = nil // optional
	c.contents[ref("ConfigMap", "web-config")].Binary = []string{"web.cfg"}
	assert.Equal(t, `ReferenceUnusable: `+
		`Secret "web-phrase" has no key "passphrase" (spec.domains[0].passphraseSecret); Secret "env-secret" has no key "a" (spec.env[0].valueFrom.secretKeyRef); `+
		`Secret "admin-credentials" needs the key password or password-hashed with one line of text (spec.users[0].passwordSecret); `+
		`ConfigMap "web-config": web.cfg is no text in UTF-8; convert the file, for example with iconv -f UTF-16 -t UTF-8 (spec.domains[0].dpApp.config[0])`,
		blocked(t, service(t, everything), c))
	assert.Contains(t, blocked(t, service(t, "users: 7"), c), "InvalidResource: ")
}

func TestAServiceMayBeStopped(t *testing.T) {
	for value, want := range map[string]bool{"true": true, "false": false, "": false, "yes": false} {
		cr := service(t, "version: 10.6-lts")
		cr.SetAnnotations(map[string]string{"datapower.ibm.com/stop": value})
		got, err := datapowerservice.Values{}.Preview(t.Context(), cr, &cluster{})
		require.NoError(t, err)
		assert.Equal(t, want, got["stopped"], value)
	}
}

func TestAnErrorOfTheAPIServerBlocksNothing(t *testing.T) {
	cause := errors.New("no connection")
	for _, spec := range []string{everything, "version: 10.6-lts"} {
		_, err := datapowerservice.Values{}.Preview(t.Context(), service(t, spec), &cluster{fail: cause})
		require.ErrorIs(t, err, cause)
		var blocked *values.BlockedError
		assert.NotErrorAs(t, err, &blocked, "it is tried again")
	}
}

func TestOnlyVerticalScalingNeedsAKindThatAClusterMayLack(t *testing.T) {
	m := datapowerservice.Values{}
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
		assert.Equal(t, []values.GeneratedSecret{
			{Name: "gw-api-passphrase", Key: "passphrase", Outlives: outlives}, {Name: "gw-hash-key", Key: "key"},
		}, got, storage)
	}
}
