// SPDX-License-Identifier: Apache-2.0

package datapowerservice_test

import (
	"bytes"
	"compress/gzip"
	"crypto/ed25519"
	"crypto/sha256"
	"crypto/x509"
	"encoding/json"
	"encoding/pem"
	"fmt"
	"io"
	"maps"
	"math/big"
	"math/rand/v2"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"
	"sigs.k8s.io/yaml"

	"github.com/datapower-operator/datapower-operator/internal/config"
)

// fixedKeyPair returns the same bytes in each run, because Ed25519 signs without randomness.
func fixedKeyPair(t testing.TB) map[string][]byte {
	t.Helper()
	key := ed25519.NewKeyFromSeed(make([]byte, ed25519.SeedSize))
	template := &x509.Certificate{
		SerialNumber: big.NewInt(1), NotBefore: time.Unix(0, 0), NotAfter: time.Unix(1<<33, 0),
	}
	signed, err := x509.CreateCertificate(nil, template, template, key.Public(), key)
	require.NoError(t, err)
	encoded, err := x509.MarshalPKCS8PrivateKey(key)
	require.NoError(t, err)
	certificate := pem.EncodeToMemory(&pem.Block{Type: "CERTIFICATE", Bytes: signed})
	return map[string][]byte{
		"tls.crt": certificate, "ca.crt": certificate,
		"tls.key": pem.EncodeToMemory(&pem.Block{Type: "PRIVATE KEY", Bytes: encoded}),
	}
}

// digestOfRevision stores the revision, and returns a digest of the names and the content of its objects.
func (n *namespace) digestOfRevision() string {
	n.Helper()
	generated, err := n.kind.Generated(n.cr)
	require.NoError(n, err)
	for _, secret := range generated {
		if secret.Name == "gw-hash-key" { // The namespace has a fixed key.
			continue
		}
		data := map[string][]byte{secret.Key: []byte("generated")}
		if secret.Certificate {
			data = fixedKeyPair(n)
		}
		n.put(&corev1.Secret{ObjectMeta: named(secret.Name), Data: data})
	}
	require.NoError(n, n.reconcile())
	byName := map[string]any{}
	for ref, data := range n.stored() {
		plain := uncompressed(n, data)
		delete(plain, "peers.sh") // A new object gets the present script, and a stored object keeps its own.
		byName[ref.Kind+"/"+ref.Name] = plain
	}
	text, err := json.Marshal(byName)
	require.NoError(n, err)
	return fmt.Sprintf("%d objects %.16x", len(byName), sha256.Sum256(text))
}

// uncompressed unpacks the values that are gzip streams, because their bytes depend on the version of Go.
func uncompressed(t testing.TB, data map[string][]byte) map[string][]byte {
	plain := maps.Clone(data)
	for key, value := range data {
		if reader, err := gzip.NewReader(bytes.NewReader(value)); err == nil {
			plain[key], err = io.ReadAll(reader)
			require.NoError(t, err, key)
		}
	}
	return plain
}

// releasedPasswords has the users' Secrets with which the digests of the samples were computed.
var releasedPasswords = secrets{
	"admin-credentials":   {"password": []byte("change-me-please")},
	"editor-credentials":  {"password": []byte("change-me-please")},
	"elastic-credentials": {"password": []byte("change-me-please")},
	"peers-admin":         {"password": []byte("change-me-please")},
	"orders-admin":        {"password-hashed": []byte("$1$12345678$8.nskQfP4gQ8tk5xw6Wa8/")},
	"orders-operator": {
		"password": []byte("pass word with 'quotes' and $dollars"), "method": []byte("sha256"), "salt": []byte("NaCl"),
	},
}

// applySample takes the inputs and the spec of a sample.
func (n *namespace) applySample(path string) {
	for name, data := range releasedPasswords {
		n.write("Secret "+name, data)
	}
	text, err := os.ReadFile(path)
	require.NoError(n, err)
	for document := range strings.SplitSeq(string(text), "\n---\n") {
		var object struct {
			Kind             string
			Metadata         struct{ Name string }
			Spec             json.RawMessage
			Data, StringData map[string]string
		}
		require.NoError(n, yaml.Unmarshal([]byte(document), &object))
		switch object.Kind {
		case "DataPowerService":
			n.cr = service(n, string(object.Spec))
		case "ConfigMap":
			n.put(&corev1.ConfigMap{ObjectMeta: named(object.Metadata.Name), Data: object.Data})
		case "Secret":
			secret := &corev1.Secret{ObjectMeta: named(object.Metadata.Name), Data: map[string][]byte{}}
			for key, value := range object.StringData {
				secret.Data[key] = []byte(value)
			}
			n.put(secret)
		}
	}
}

// drawSpec chooses users, domains, their content, and the other fields that reach a revision.
func (n *namespace) drawSpec(random *rand.Rand) {
	some := func(all ...string) (chosen []string) {
		for _, one := range all {
			if random.IntN(2) == 0 {
				chosen = append(chosen, one)
			}
		}
		return chosen
	}
	n.put(&corev1.ConfigMap{ObjectMeta: named("snmp"), Data: map[string]string{"generator.yaml": "modules: {}"}})
	for _, name := range some("admin", "ops", "shop") {
		n.edit(name, strings.Repeat(fmt.Sprint(random.Uint64()), 1+random.IntN(5)))
	}
	n.specify(append(some("ops"), "admin"), append(some("ops", "admin"), "shop"), some(
		"extraExe: [ops]", "initCmds: [/bin/true]", "cryptoMode: permissive", "debug: true",
		"rbm: {passwordHashAlgorithm: sha256}", "peering: [{name: sessions, domain: shop}]",
		"snmp: {exporter: {enabled: true}, generator: {config: snmp}}", "healthCheck: {logLevel: debug}",
		"env: [{name: A, valueFrom: {secretKeyRef: {name: ops, key: password}}}, "+
			"{name: B, valueFrom: {configMapKeyRef: {name: shop, key: a.cfg}}}]")...)
}

// admit restarts the operator with the chart value snmpAgent.allowedHosts.
func (n *namespace) admit(hosts string) {
	values := n.chart.Values()
	values["snmpAgent"] = map[string]any{"community": "public", "allowedHosts": hosts}
	settings, err := config.NewService(values, nil, nil)
	require.NoError(n, err)
	n.kind = n.newKind(n.api, settings)
}

// Another name would restart all gateways at an upgrade of the operator. The digests are those of the objects that
// release 3ff185d stores, or release 0.8.0 for a service with spec.peering. So change a digest only together with its
// sample.
func TestRevisionsAreThoseOfRelease3ff185d(t *testing.T) {
	var digests strings.Builder
	samples, err := filepath.Glob("../../config/samples/service-*.yaml")
	require.NoError(t, err)
	for _, sample := range samples {
		n := newNamespace(t)
		n.applySample(sample)
		fmt.Fprintf(&digests, "%s: %s\n", filepath.Base(sample), n.digestOfRevision())
	}
	for seed := range uint64(40) {
		n := newNamespace(t)
		n.drawSpec(rand.New(rand.NewPCG(seed, 0)))
		if _, hasExporter := n.cr.Object["spec"].(map[string]any)["snmp"]; hasExporter {
			n.admit("0.0.0.0/0") // The release had this default.
		}
		fmt.Fprintf(&digests, "seed %d: %s\n", seed, n.digestOfRevision())
	}
	released, err := os.ReadFile("testdata/revisions-3ff185d.txt")
	require.NoError(t, err, digests.String())
	assert.Equal(t, string(released), digests.String())
}

func TestAnExporterClosesTheSNMPCommunityAlsoIfItIsOff(t *testing.T) {
	const everyone, loopback = "0.0.0.0/0", "127.0.0.1/32"
	for snmp, want := range map[string]string{
		"config: {port: 1161}":                            everyone,
		"exporter: {enabled: false}":                      loopback,
		"exporter: {enabled: true}":                       loopback,
		"exporter: {enabled: true}, config: {port: 1161}": loopback, // The webhook stores this port.
	} {
		digests := map[string]string{}
		for _, hosts := range []string{"", everyone, loopback} {
			n := newNamespace(t)
			n.write("ConfigMap mibs", map[string][]byte{"generator.yaml": []byte("modules: {}")})
			n.use("snmp: {generator: {config: mibs}, " + snmp + "}")
			if hosts != "" {
				n.admit(hosts)
			}
			digests[hosts] = n.digestOfRevision()
		}
		assert.Equal(t, digests[want], digests[""], snmp)
		assert.NotEqual(t, digests[everyone], digests[loopback], snmp)
	}
}
