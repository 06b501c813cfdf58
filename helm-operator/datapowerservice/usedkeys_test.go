package datapowerservice_test

import (
	"fmt"
	"maps"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"

	"github.com/datapower-operator/datapower-operator/internal/program/certs"
	"github.com/datapower-operator/datapower-operator/internal/service/revision"
)

// inputsOf has a spec for each way to name a Secret or ConfigMap, and the keys that gateways use of that object.
var inputsOf = map[string]struct{ spec, object, used string }{
	"a user": {
		"users: [{name: admin, accessLevel: privileged, passwordSecret: it}]", "Secret it", "password method salt",
	},
	"a user with a hash": {
		"users: [{name: admin, accessLevel: privileged, passwordSecret: hashed}]",
		"Secret hashed", "password password-hashed",
	},
	"certificates":   {"domains: [{name: a, certs: [{certType: usrcerts, secret: it}]}]", "Secret it", "*"},
	"commands":       {"domains: [{name: a, dpApp: {config: [it]}}]", "ConfigMap it", "*"},
	"local files":    {"domains: [{name: a, dpApp: {local: [it]}}]", "ConfigMap it", "*"},
	"an old setting": {"domains: [{name: a, passphraseSecret: it}]", "Secret it", "passphrase"},
	"a passphrase":   {"domains: [{name: a, settings: {passphrase: {secret: it}}}]", "Secret it", "passphrase"},
	"a generated passphrase": {
		"domains: [{name: a, settings: {passphrase: {generate: true}}}]", "Secret gw-a-passphrase", "passphrase",
	},
	"an alias": {"domains: [{name: a, passwordMap: [{alias: b, secret: it}]}]", "Secret it", "password"},
	"a generated alias": {
		"domains: [{name: a, passwordMap: [{alias: b, generate: true}]}]", "Secret gw-a-b-password", "password",
	},
	"a peering": {
		"peering: [{name: a, domain: default, tlsSecret: it, passwordSecret: it}]",
		"Secret it", "password tls.crt tls.key ca.crt",
	},
	"a generated certificate": {
		"peering: [{name: a, domain: default, passwordSecret: admin}]",
		"Secret gw-peering-tls", "tls.crt tls.key ca.crt",
	},
	"programs": {"extraExe: [it]", "ConfigMap it", "*"},
	"variables of a Secret": {
		"env: [" + variable("A", "secret", "a") + "," + variable("B", "secret", "b") + "]", "Secret it", "a b",
	},
	"a variable of a ConfigMap": {"env: [" + variable("A", "configMap", "a") + "]", "ConfigMap it", "a"},
	"a variable that is replaced": {
		"env: [" + variable("A", "configMap", "a") + "," + variable("A", "configMap", "b") + "]", "ConfigMap it", "b",
	},
	"a variable and all files": {
		"env: [" + variable("A", "configMap", "a") + "]\nextraExe: [it]", "ConfigMap it", "*",
	},
	"the SNMP generator":       {"snmp: {exporter: {enabled: true}, generator: {config: it}}", "ConfigMap it", "*"},
	"a generator that is idle": {"snmp: {generator: {config: it}}", "ConfigMap it", ""},
	"tracing":                  {"jaegerTracing: {reporterClientSecretName: it}", "Secret it", ""},
	"a pull Secret":            {"imagePullSecrets: [it]", "Secret it", ""},

	"users with named keys": {twoUsers, "Secret hashed", "a b method salt"},
	"a passphrase and an alias with named keys": {
		"domains: [{name: a, settings: {passphrase: {secret: it, key: a}}, " +
			"passwordMap: [{alias: b, secret: it, key: b}]}]", "Secret it", "a b",
	},
	"a sidecar's variable with the name of the gateway's": {
		"env: [" + variable("A", "secret", "a") + "]\n" + sidecarWith(variable("A", "secret", "b")), "Secret it", "a b",
	},
	"a volume of a Secret": {"extraVolumes: [{name: a, secret: {secretName: it}}]", "Secret it", "*"},
	"a volume with items": {
		"extraVolumes: [{name: a, configMap: {name: it, items: [{key: b, path: c}]}}]\n" +
			"extraVolumeMounts: [{name: a, mountPath: /a}]", "ConfigMap it", "b",
	},
	"a sidecar's variable of a ConfigMap": {sidecarWith(variable("A", "configMap", "a")), "ConfigMap it", "a"},
	"the login of a CSI driver": {
		"extraVolumes: [{name: a, csi: {driver: a, nodePublishSecretRef: {name: it}}}]", "Secret it", "",
	},
}

const twoUsers = `users:
- {name: reader, accessLevel: group-defined, group: g, passwordSecret: hashed, passwordKey: a}
- {name: admin, accessLevel: privileged, passwordSecret: hashed, passwordKey: b}`

func sidecarWith(variable string) string {
	return "extraInitContainers: [{name: a, image: a, restartPolicy: Always, env: [" + variable + "]}]"
}

func variable(name, kind, key string) string {
	return fmt.Sprintf("{name: %s, valueFrom: {%sKeyRef: {name: it, key: %s, optional: true}}}", name, kind, key)
}

// use gives the service a spec with the user admin, unless the fields name other users.
func (n *namespace) use(fields string) {
	if !strings.Contains(fields, "users:") {
		fields += "\nusers: [{name: admin, accessLevel: privileged, passwordSecret: admin}]"
	}
	n.cr = service(n, "license: {accept: true, use: developers}\nversion: 10.6-lts\n"+fields)
}

// write replaces an input, which is given as "Kind name".
func (n *namespace) write(object string, data map[string][]byte) {
	if kind, name, _ := strings.Cut(object, " "); kind == revision.Secret {
		n.put(&corev1.Secret{ObjectMeta: named(name), Data: data})
	} else {
		n.put(&corev1.ConfigMap{ObjectMeta: named(name), BinaryData: data})
	}
}

// template reconciles, and returns the name of the pod template.
func (n *namespace) template() string {
	require.NoError(n, n.reconcile())
	return n.status.UpdateRevision
}

// allKeys returns valid content for each key that some reference uses, and for one that none names.
func allKeys(t testing.TB, object string) map[string][]byte {
	data := map[string][]byte{}
	for _, key := range []string{"a", "b", "foreign", "generator.yaml"} {
		data[key] = []byte("# first\n")
	}
	if strings.HasPrefix(object, revision.ConfigMap) {
		return data
	}
	pair, ca, err := certs.NewPeerCertificate("gw", time.Now())
	require.NoError(t, err)
	maps.Copy(data, map[string][]byte{
		"password": []byte("password"), "passphrase": []byte("passphrase"), "method": []byte("md5"),
		"salt": []byte("salt"), "tls.crt": pair.Cert, "tls.key": pair.Key, "ca.crt": ca,
	})
	if object == "Secret hashed" {
		data["password-hashed"] = []byte("$1$salt$hash")
	}
	return data
}

func TestAnOptionalObjectWithoutTheKeyIsLikeAnAbsentOne(t *testing.T) {
	for kind, object := range map[string]string{"secret": "Secret it", "configMap": "ConfigMap it"} {
		n := newNamespace(t)
		n.use("env: [" + variable("A", kind, "a") + "]")
		before := n.template()
		n.write(object, map[string][]byte{"foreign": []byte("1")})
		assert.Equal(t, before, n.template(), kind)
		n.write(object, map[string][]byte{"a": []byte("1")})
		assert.NotEqual(t, before, n.template(), kind)
	}
}

func TestAMissingSecondKeyOfOneObjectIsNamedWithItsField(t *testing.T) {
	for field, spec := range map[string]string{
		"spec.users[1].passwordSecret": twoUsers,
		"spec.domains[0].passwordMap[1].secret": `domains: [{name: a,
  passwordMap: [{alias: a, secret: hashed, key: a}, {alias: b, secret: hashed, key: b}]}]`,
		"spec.extraVolumes[0].secret": `extraVolumes: [{name: a,
  secret: {secretName: hashed, items: [{key: a, path: a}, {key: b, path: b}]}}]`,
	} {
		n := newNamespace(t)
		data := allKeys(t, "Secret hashed")
		delete(data, "b")
		n.use(spec)
		n.write("Secret hashed", data)
		assert.ErrorContains(t, n.reconcile(), `Secret "hashed" has no key "b" (`+field+")")
	}
}
