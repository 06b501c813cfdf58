// SPDX-License-Identifier: Apache-2.0

package gatewayconfig

import (
	"encoding/binary"
	"fmt"
	"maps"
	"math/rand/v2"
	"os"
	"slices"
	"strings"
	"testing"
	"time"
	"unicode/utf16"

	"github.com/stretchr/testify/require"
	"sigs.k8s.io/yaml"

	"github.com/datapower-operator/datapower-operator/api/datapower/v1beta3"
	"github.com/datapower-operator/datapower-operator/internal/gatewayconfig/archive"
	"github.com/datapower-operator/datapower-operator/internal/program/certs"
	"github.com/datapower-operator/datapower-operator/test/gateway/config"
	"github.com/datapower-operator/datapower-operator/test/gateway/crypt"
)

// keys are the inputs of a test, as "secret/NAME/KEY" or "configmap/NAME/KEY".
type keys map[string]string

// input has the chart's settings, and the password helloworld for its default user.
func input(t testing.TB, spec string, content keys) Input {
	t.Helper()
	data, err := os.ReadFile("../../helm-charts/datapowerservice/values.yaml")
	require.NoError(t, err)
	var values map[string]any
	require.NoError(t, yaml.Unmarshal(data, &values))
	in := Input{
		Name: "gw", Seed: "uid", Spec: &v1beta3.DataPowerServiceSpec{},
		ConfigMaps: Objects{}, Secrets: Objects{"admin-credentials": {"password": []byte("helloworld")}},
	}
	in.Settings, err = SettingsFrom(values)
	require.NoError(t, err)
	require.NoError(t, yaml.UnmarshalStrict([]byte(spec), in.Spec))
	for name, value := range content {
		at := strings.Split(name, "/")
		objects := map[string]Objects{"secret": in.Secrets, "configmap": in.ConfigMaps}[at[0]]
		if objects[at[1]] == nil {
			objects[at[1]] = map[string][]byte{}
		}
		objects[at[1]][at[2]] = []byte(value)
	}
	return in
}

func mounted(t testing.TB, r Result) map[string][]byte {
	t.Helper()
	require.NoError(t, r.Findings.Err())
	files := map[string][]byte{}
	for _, part := range r.Parts {
		if part.MountPath == RevisionPath {
			maps.Copy(files, part.Data)
		}
	}
	return files
}

func unpacked(t testing.TB, r Result) map[string]string {
	t.Helper()
	files, err := unpack(mounted(t, r))
	require.NoError(t, err)
	texts := map[string]string{}
	for name, data := range files {
		texts[name] = string(data)
	}
	return texts
}

// boot starts the simulator from a revision.
func boot(t *testing.T, r Result) *config.Config {
	t.Helper()
	files, err := config.Assemble(mounted(t, r))
	require.NoError(t, err)
	gateway := config.Load(files)
	require.Empty(t, gateway.Errors)
	return gateway
}

// logins returns the accounts that a password opens.
func logins(t *testing.T, gateway *config.Config, password string) (names []string) {
	t.Helper()
	for _, account := range gateway.Users() {
		opens, err := crypt.Verify(account.PasswordHash, password)
		require.NoError(t, err)
		if opens {
			names = append(names, account.Name)
		}
	}
	return names
}

// places returns the findings without their messages.
func places(r Result) (all []string) {
	for _, f := range r.Findings {
		all = append(all, fmt.Sprintf("%s %s %s/%s:%d", f.Severity, f.Rule, f.Name, f.Key, f.Line))
	}
	return all
}

func utf16Of(order binary.AppendByteOrder, text string) string {
	var data []byte
	for _, unit := range utf16.Encode([]rune(text)) {
		data = order.AppendUint16(data, unit)
	}
	return string(data)
}

// noise does not compress.
func noise(seed byte, size int) string {
	data := make([]byte, size)
	_, _ = rand.NewChaCha8([32]byte{seed}).Read(data)
	return string(data)
}

const peeringSpec = "\npeering: [{name: sessions, domain: shop, tlsSecret: peers, passwordSecret: peers}]\n"

// fullSpec generates every command.
const fullSpec = peeringSpec + `
cryptoMode: fips-140-3-l1
rbm: {passwordHashAlgorithm: sha256}
snmp: {config: {port: 1162}}
healthCheck: {probe: {port: 8000}, logLevel: panic}
users:
  - {name: admin, passwordSecret: s, accessLevel: privileged}
  - {name: reader, passwordSecret: s, accessLevel: group-defined, group: readers}
domains:
  - name: shop
    passphraseSecret: s
    passwordMap: [{alias: ldap, secret: s}]
    certs: [{certType: usrcerts, secret: s, subPath: a/b}, {certType: sharedcerts, secret: s}]
    dpApp: {config: [shop], local: [files]}
  - {name: default, dpApp: {config: [default]}}
`

// fullKeys are the inputs of fullSpec. Passwords contain TOPSECRET.
func fullKeys(t testing.TB) keys {
	t.Helper()
	ca, err := certs.NewCA("peers", time.Now(), certs.DefaultPolicy())
	require.NoError(t, err)
	leaf, err := certs.Issue(ca, certs.NameOf("gw"), time.Now(), certs.DefaultPolicy())
	require.NoError(t, err)
	return keys{
		"secret/peers/ca.crt": string(ca.Cert), "secret/peers/tls.crt": string(leaf.Cert), "secret/peers/tls.key": string(leaf.Key),
		"secret/peers/password": "TOPSECRET1", "secret/s/password": "TOPSECRET2", "secret/s/passphrase": "TOPSECRET3",
		"configmap/default/groups.cfg": "usergroup readers\n  access-policy */*/*?Access=r\nexit\n",
		"configmap/shop/shop.cfg":      config.WebService("web", 8080), "configmap/files/a.js": "a",
	}
}

// unpack returns the files of the tree that init.sh unpacks from the keys at RevisionPath.
func unpack(mounted map[string][]byte) (map[string][]byte, error) {
	archives := map[string][]byte{}
	for _, key := range slices.Sorted(maps.Keys(mounted)) {
		if name, _, found := strings.Cut(key, pieceInfix); found {
			archives[name] = append(archives[name], mounted[key]...)
		}
	}
	// A revision has generated files and folders in addition to its inputs.
	budget := &archive.Budget{Bytes: 2 * archive.MaxBytes, Files: 3 * archive.MaxFiles}
	unpacked := map[string][]byte{}
	for _, name := range slices.Sorted(maps.Keys(archives)) {
		files, _, err := archive.Read(archives[name], budget)
		if err != nil {
			return nil, fmt.Errorf("archive %s of the revision %w", name, err)
		}
		for _, file := range files {
			unpacked[file.Path] = file.Data
		}
	}
	return unpacked, nil
}
