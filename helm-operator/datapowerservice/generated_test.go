package datapowerservice_test

import (
	"encoding/json"
	"fmt"
	"maps"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/datapower-operator/datapower-operator/helm-operator/kind"
	"github.com/datapower-operator/datapower-operator/internal/rollout/rolloutrecord"
	"github.com/datapower-operator/datapower-operator/internal/service/revision"
)

const generating = `peering: [{name: a, domain: default}]
domains: [{name: a, settings: {passphrase: {generate: true}}, passwordMap: [{alias: b, generate: true}]}]
`

// secrets has the data of Secrets, by name.
type secrets = map[string]map[string][]byte

// withGenerated returns a running service, and its generated Secrets.
func withGenerated(t *testing.T, more string) (*namespace, secrets) {
	n, all := newNamespace(t), allKeys(t, "Secret")
	generated := secrets{
		"gw-hash-key": {"key": []byte("fixed")}, "gw-a-passphrase": {"passphrase": []byte("passphrase")},
		"gw-a-b-password": {"password": []byte("alias")}, "gw-peering-auth": {"password": []byte("peering")},
		"gw-peering-tls": {"tls.crt": all["tls.crt"], "tls.key": all["tls.key"], "ca.crt": all["ca.crt"]},
	}
	for name, data := range generated {
		n.write("Secret "+name, data)
	}
	n.use(generating + more)
	require.NoError(t, n.rollOut())
	return n, generated
}

// lose deletes Secrets, and asks a new process of the operator for their content.
func (n *namespace) lose(names ...string) (secrets, error) {
	for _, name := range names {
		n.remove(&corev1.Secret{ObjectMeta: named(name)})
	}
	n.restart()
	return n.begin().Restore(n.Context(), names)
}

// holder returns the Secret with the copies of the newest revision.
func (n *namespace) holder() client.Object {
	name := n.templates[n.status.UpdateRevision].Annotations[revision.GeneratedAnnotation]
	return n.find(revision.Ref{Kind: revision.Secret, Name: name})
}

func TestLostGeneratedSecretsComeBackWithTheirNewestContent(t *testing.T) {
	n, generated := withGenerated(t, "")
	for _, password := range []string{"second", "third", "second"} { // The pods keep the first.
		generated["gw-a-b-password"] = map[string][]byte{"password": []byte(password)}
		n.write("Secret gw-a-b-password", generated["gw-a-b-password"])
		before := n.template()
		restored, err := n.lose(slices.Collect(maps.Keys(generated))...)
		require.NoError(t, err)
		require.Equal(t, generated, restored)
		for name, data := range restored {
			n.write("Secret "+name, data)
		}
		assert.Equal(t, before, n.template())
	}
}

func TestALostGeneratedSecretWithoutACopyHoldsTheService(t *testing.T) {
	_, generated := withGenerated(t, "")
	for name := range generated {
		n, _ := withGenerated(t, "")
		// A ConfigMap with the name, the labels and the keys of the copy does not count.
		holder := n.holder()
		n.remove(holder)
		text, err := json.Marshal([]revision.GeneratedSecret{{Name: name, Data: generated[name]}})
		require.NoError(t, err)
		planted := &corev1.ConfigMap{ObjectMeta: named(holder.GetName())}
		planted.Labels, planted.Data = holder.GetLabels(), map[string]string{"generated-secrets.json": string(text)}
		n.put(planted)

		restored, err := n.lose(name)
		assert.Empty(t, restored)
		require.ErrorAs(t, err, new(*kind.BlockedError), name)
		assert.ErrorContains(t, err, "dp/gw datapower.ibm.com/regenerate-secrets="+name)
	}
}

func TestASecretThatNoGatewayUsesIsGenerated(t *testing.T) {
	n, _ := withGenerated(t, "")
	restored, err := n.lose("gw-added-passphrase")
	require.NoError(t, err)
	assert.Empty(t, restored)

	n = newNamespace(t)
	restored, err = n.lose("gw-hash-key")
	require.NoError(t, err)
	assert.Empty(t, restored)
	assert.Zero(t, n.reads, "a first installation costs no request")
}

func TestANewServiceInheritsNoSecretOfADeletedOne(t *testing.T) {
	n, _ := withGenerated(t, "")
	n.replace(0, "")
	n.replace(1, "")
	n.cr.SetUID("uid-next")
	restored, err := n.lose("gw-hash-key", "gw-a-passphrase")
	require.NoError(t, err)
	assert.Empty(t, restored)
}

func TestWithoutPodsOnlyVolumesHoldAService(t *testing.T) {
	for storage, holds := range map[string]bool{"": false, "storage: [{type: persistent, path: /a, size: 1Gi}]": true} {
		n, _ := withGenerated(t, storage)
		template, err := json.Marshal(n.templates[n.status.UpdateRevision])
		require.NoError(t, err)
		record, err := rolloutrecord.Record{Stable: new(rolloutrecord.NewRevision(template))}.Encode()
		require.NoError(t, err)
		n.put(&corev1.ConfigMap{
			Namespace: "prod", Name: revision.RecordName("gw"),
			BinaryData: map[string][]byte{rolloutrecord.RecordKey: record},
		})
		n.replace(0, "")
		n.replace(1, "")
		n.remove(n.holder())
		_, err = n.lose("gw-a-passphrase")
		assert.Equal(t, holds, err != nil, "%q: %v", storage, err)
	}
}

func TestNothingIsPrunedWhileTheHashKeyIsMissing(t *testing.T) {
	n, _ := withGenerated(t, "")
	before := n.stored()
	n.replace(0, "")
	n.replace(1, "")
	n.remove(&appsv1.StatefulSet{ObjectMeta: named("gw")})
	n.remove(&corev1.Secret{ObjectMeta: named("gw-hash-key")})
	n.restart()
	_, err := n.begin().Prune(t.Context(), exists, true)
	require.NoError(t, err)
	assert.Equal(t, before, n.stored())
}

// The error names only the first Secrets. Those that the user then gives up must not be held back by the others.
func TestTheAdviceForManyLostSecretsMakesProgress(t *testing.T) {
	n := newNamespace(t)
	var names, domains []string
	for i := range 11 {
		names = append(names, fmt.Sprintf("gw-d%d-passphrase", i))
		domains = append(domains, fmt.Sprintf("{name: d%d, settings: {passphrase: {generate: true}}}", i))
		n.write("Secret "+names[i], map[string][]byte{"passphrase": []byte("passphrase")})
	}
	n.use("domains: [" + strings.Join(domains, ",") + "]\n")
	require.NoError(t, n.rollOut())
	n.remove(n.holder())
	_, err := n.lose(names...)
	const annotation = "datapower.ibm.com/regenerate-secrets"
	_, advised, _ := strings.Cut(err.Error(), annotation+"=")
	n.cr.SetAnnotations(map[string]string{annotation: advised})
	n.put(n.cr.DeepCopy())
	_, err = n.lose(names...)
	var lost *kind.LostError
	require.ErrorAs(t, err, &lost)
	assert.Equal(t, names[10:], lost.Names)
}

func TestTheHashKeyReturnsFirstIfTheRecordNeedsIt(t *testing.T) {
	n, generated := withGenerated(t, "")
	n.put(&corev1.ConfigMap{Namespace: "prod", Name: revision.RecordName("gw")})
	restored, err := n.lose("gw-a-b-password", "gw-hash-key")
	require.ErrorIs(t, err, kind.ErrBusy)
	assert.Equal(t, secrets{"gw-hash-key": generated["gw-hash-key"]}, restored)
}
