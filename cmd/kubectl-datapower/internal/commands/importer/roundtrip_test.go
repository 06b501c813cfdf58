// SPDX-License-Identifier: Apache-2.0

package importer_test

import (
	"crypto/tls"
	"encoding/base64"
	"fmt"
	"io"
	"net"
	"net/http"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/yaml"

	"github.com/datapower-operator/datapower-operator/api/datapower"
	"github.com/datapower-operator/datapower-operator/cmd/kubectl-datapower/internal/commands/exportcmd"
	"github.com/datapower-operator/datapower-operator/internal/gatewayconfig"
	"github.com/datapower-operator/datapower-operator/internal/service/gatewaypod"
	operator "github.com/datapower-operator/datapower-operator/sidecar/gateway"
	standin "github.com/datapower-operator/datapower-operator/test/gateway"
	"github.com/datapower-operator/datapower-operator/test/gateway/config"
	. "github.com/datapower-operator/datapower-operator/test/lib/plugintest"
)

// exporter is a service with one gateway, and a user with the kubectl plugin.
type exporter struct {
	*Terminal
	instance *standin.Instance
	address  string
}

// newExporter starts a gateway with what the operator assembles from manifests.
func newExporter(t *testing.T, manifests string, secrets gatewayconfig.Objects) *exporter {
	t.Helper()
	Files{"all.yaml": manifests}.Write(t)
	service, started := assembled(t, secrets, "all.yaml")
	host, err := standin.NewHost()
	require.NoError(t, err)
	authority, err := standin.NewAuthority()
	require.NoError(t, err)
	certificate, err := authority.Issue("10.0.0.1")
	require.NoError(t, err)
	e := &exporter{instance: host.NewInstance(standin.InstanceOptions{
		Name: "gw-0", Address: "10.0.0.1", Files: started,
		Certificate: func() (tls.Certificate, error) { return certificate, nil },
	})}
	listener, err := net.Listen("tcp", "127.0.0.1:0")
	require.NoError(t, err)
	e.address = listener.Addr().String()
	go func() {
		for {
			conn, err := listener.Accept()
			if err != nil {
				return
			}
			if answer, err := e.instance.Route(5554); assert.NoError(t, err) {
				go answer(conn)
			}
		}
	}()
	t.Cleanup(func() {
		require.NoError(t, listener.Close())
		e.instance.Close()
		require.NoError(t, host.Close())
	})

	service.Namespace = "prod"
	set := &appsv1.StatefulSet{ObjectMeta: metav1.ObjectMeta{Namespace: "prod", Name: "gw", UID: "set"}}
	pod := &corev1.Pod{ObjectMeta: metav1.ObjectMeta{
		Namespace: "prod", Name: "gw-0", UID: "pod", Labels: map[string]string{datapower.ServiceLabel: "gw"},
		OwnerReferences: []metav1.OwnerReference{*metav1.NewControllerRef(set, appsv1.SchemeGroupVersion.WithKind("StatefulSet"))},
	}}
	pod.Annotations = map[string]string{datapower.GatewayAnnotation: fmt.Sprintf(`{"container":%q,"certificate":%q}`,
		gatewaypod.Run(pod), operator.Fingerprint(certificate.Leaf))}
	objects := []client.Object{service, set, pod}
	for name, data := range secrets {
		objects = append(objects, &corev1.Secret{ObjectMeta: metav1.ObjectMeta{Namespace: "prod", Name: name}, Data: data})
	}
	e.Terminal = newTerminal(t, objects...)
	e.Gateways = map[string]string{"gw-0": e.address}
	return e
}

// send changes something in the gateway, as the web interface does.
func (e *exporter) send(method, path, body string) {
	e.T.Helper()
	request, err := http.NewRequestWithContext(e.T.Context(), method, "https://"+e.address+"/mgmt/"+path,
		strings.NewReader(body))
	require.NoError(e.T, err)
	request.SetBasicAuth("admin", "helloworld")
	client := &http.Client{Transport: &http.Transport{
		DisableKeepAlives: true, TLSClientConfig: &tls.Config{InsecureSkipVerify: true}, //nolint:gosec // the certificate is not what is tested
	}}
	response, err := client.Do(request)
	require.NoError(e.T, err)
	answer, err := io.ReadAll(response.Body)
	require.NoError(e.T, err)
	require.NoError(e.T, response.Body.Close())
	require.Less(e.T, response.StatusCode, 300, string(answer))
}

// export runs kubectl datapower export. It returns the ConfigMaps, and what the user is told.
func (e *exporter) export(flags ...string) (manifests, told string, err error) {
	err = e.Run(append([]string{"export", "gw", "--domain", "Shop"}, flags...)...)
	return e.Out.String(), e.Problem.String(), err
}

// managedService ends within spec.domains.
const managedService = `---
apiVersion: v1
kind: ConfigMap
metadata: {name: rest}
data: {rest.cfg: "rest-mgmt\n  admin-state enabled\n  local-address 0.0.0.0 5554\nexit\n"}
---
` + PlainService + "  domains:\n  - {name: default, dpApp: {config: [rest]}}\n  "

// A domain is changed in a running gateway, exported, committed, applied to a new service and exported again.
func TestAnExportedDomainComesBackAsItWas(t *testing.T) {
	u := offline(t, nil)
	secrets := gatewayconfig.Objects{"gw-admin": {"password": []byte("helloworld")}}
	first := newExporter(t, managedService+"- name: Shop", secrets)
	for path, body := range map[string]string{
		"config/Shop/HTTPSourceProtocolHandler/orders": `{"HTTPSourceProtocolHandler":{"name":"orders","LocalPort":8443,"UserSummary":"say \"hi\""}}`,
		"config/Shop/PasswordAlias/ldap":               `{"PasswordAlias":{"name":"ldap","Password":"hush"}}`,
		"config/Shop/CryptoKey/gw":                     `{"CryptoKey":{"name":"gw","Filename":"cert:///tls/gw.key","Alias":"ldap"}}`,
		"config/Shop/Statistics/default":               `{"Statistics":{"name":"default","mAdminState":"enabled"}}`,
		"filestore/Shop/local/xsl/a.xsl":               `{"file":{"name":"a.xsl","content":"` + base64.StdEncoding.EncodeToString([]byte("<a/>")) + `"}}`,
		"filestore/Shop/cert/tls/gw.key":               `{"file":{"name":"gw.key","content":"aHVzaA=="}}`,
	} {
		first.send(http.MethodPut, path, body)
	}
	_, _, err := first.export()
	require.ErrorIs(t, err, exportcmd.ErrNotExported)
	require.ErrorContains(t, err, "domain Shop has unsaved changes in gw-0: save them in the web interface, or add --save")
	manifests, told, err := first.export("--save")
	require.NoError(t, err, told)
	assert.NotContains(t, manifests+told, "hush")
	assert.NotContains(t, manifests, base64.StdEncoding.EncodeToString([]byte("hush")))

	// Make the Secrets and apply both.
	assert.Contains(t, told, "kubectl create secret generic shop-ldap-password --from-file=password\n")
	assert.Contains(t, told, "kubectl create secret generic shop-tls-certs --from-file=gw.key\n")
	secrets["shop-ldap-password"] = map[string][]byte{"password": []byte("hush")}
	secrets["shop-tls-certs"] = map[string][]byte{"gw.key": []byte("hush")}
	_, entry, _ := strings.Cut(told, "domains:\n")
	entry, _, _ = strings.Cut(entry, "\n\n")
	second := newExporter(t, manifests+managedService+strings.ReplaceAll(entry, "\n", "\n  "), secrets)

	before, after := first.instance.Config().Domain("Shop"), second.instance.Config().Domain("Shop")
	for class, name := range map[string]string{"HTTPSourceProtocolHandler": "orders", "CryptoKey": "gw", "Statistics": "default"} {
		assert.Equal(t, before.Object(class, name), after.Object(class, name))
	}
	again, toldAgain, err := second.export()
	require.NoError(t, err, toldAgain)
	assert.Equal(t, manifests, again)
	assert.Empty(t, toldAgain, "nothing is left to do")

	second.send(http.MethodPost, "actionqueue/Shop", `{"SaveConfig":0}`)
	again, _, err = second.export()
	require.NoError(t, err)
	assert.Equal(t, manifests, again, "the gateway has written the file itself")

	Files{"exported.yaml": manifests}.Write(t)
	require.NoError(t, u.Run("import", "exported.yaml"))
	_, imported := assembled(t, secretsOf(FilesOf(t, "gateway")["create-secrets.sh"]), "gateway")
	assert.Equal(t, "<a/>", string(imported[config.FileAt("Shop", "local:///xsl/a.xsl")]))
	var exported corev1.ConfigMap
	require.NoError(t, yaml.Unmarshal([]byte(manifests), &exported))
	assert.Equal(t, exported.Data["Shop.cfg"], FilesOf(t, "gateway")["domains/shop/Shop.cfg"], "import changes no line")
}
