// SPDX-License-Identifier: Apache-2.0

package exportcmd

import (
	"encoding/base64"
	"fmt"
	"maps"
	"net/http/httptest"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/datapower-operator/datapower-operator/api/datapower/v1beta3"
	"github.com/datapower-operator/datapower-operator/cmd/kubectl-datapower/internal/cli"
	. "github.com/datapower-operator/datapower-operator/test/lib/plugintest"
)

// shopWith is a gateway that has the domain shop with these commands.
func shopWith(commands string, more Answers) Answers {
	a := Answers{
		"GET /mgmt/domains/config/": `{"domain":[{"name":"default"},{"name":"shop"}]}`,
		"GET /mgmt/status/default/DomainStatus": Status("DomainStatus",
			`[{"Domain":"default","SaveNeeded":"on"},{"Domain":"shop","SaveNeeded":"off"}]`),
		"GET /mgmt/filestore/shop/config/shop.cfg": fmt.Sprintf(`{"file":%q}`,
			base64.StdEncoding.EncodeToString([]byte(commands))),
		"GET /mgmt/filestore/shop/local": `{"filestore":{"location":{"name":"local:"}}}`,
		"GET /mgmt/filestore/shop/config": `{"filestore":{"location":` +
			`{"name":"config:","file":{"name":"shop.cfg"}}}}`,
	}
	maps.Copy(a, more)
	return a
}

func TestExportPrintsTheDomainAndWhatIsMissing(t *testing.T) {
	without := Answers{"GET /mgmt/domains/config/": `{"domain":{"name":"default"}}`}
	u := newTerminal(t)
	GatewaysOf(t, u, Serve(t, without),
		Serve(t, shopWith("http x\n  client-secret hush\n  password-alias db\nexit\n", Answers{
			"GET /mgmt/filestore/shop/config": `{"filestore":{"location":` +
				`{"file":[{"name":"shop.cfg"},{"name":"more.cfg"}]}}}`,
		})))
	require.NoError(t, u.Run("export", "gw", "--domain", "shop"))
	Golden(t, "export.yaml", u.Out.String())
	Golden(t, "export.txt", u.Problem.String())
}

func TestExportNamesOnlyCertificatesThatAreNew(t *testing.T) {
	u := newTerminal(t)
	GatewaysOf(t, u, Serve(t, shopWith("certificate a cert:///a.crt\ncertificate b cert:///b.crt\n"+
		"certificate c sharedcert:///c.crt", nil)))
	service := &v1beta3.DataPowerService{}
	require.NoError(t, u.Objects.Get(t.Context(), client.ObjectKey{Namespace: "prod", Name: "gw"}, service))
	service.Spec.Domains = []v1beta3.Domain{{
		Name: "shop", DPApp: &v1beta3.DPApp{Config: []string{"shop-config"}},
		Certs: []v1beta3.Cert{{CertType: "usrcerts", Secret: "shop-certs"}, {CertType: "sharedcerts", Secret: "all"}},
	}}
	require.NoError(t, u.Objects.Update(t.Context(), service))
	for name, key := range map[string]string{"shop-certs": "a.crt", "all": "c.crt"} {
		require.NoError(t, u.Objects.Create(t.Context(), &corev1.Secret{
			ObjectMeta: metav1.ObjectMeta{Namespace: "prod", Name: name}, Data: map[string][]byte{key: []byte("hush")},
		}))
	}
	require.NoError(t, u.Run("export", "gw", "--domain", "shop"))
	assert.Contains(t, u.Problem.String(), "  add to the Secret shop-certs: b.crt\n")
	assert.NotContains(t, u.Problem.String(), "spec", "the entry is right")
}

func TestExportLosesNoChangeSilently(t *testing.T) {
	unsaved := Answers{
		"GET /mgmt/status/default/DomainStatus":        Status("DomainStatus", `{"Domain":"shop","SaveNeeded":"on"}`),
		`POST /mgmt/actionqueue/shop {"SaveConfig":0}`: `{"SaveConfig":"Operation completed."}`,
	}
	u := newTerminal(t)
	GatewaysOf(t, u, Serve(t, shopWith("http old\nexit", nil)), Serve(t, shopWith("http new\nexit", nil)),
		Serve(t, shopWith("http new\nexit", unsaved)))
	for name, c := range map[string]struct {
		flags []string
		want  string
	}{
		"unsaved changes in one gateway": {
			nil, "domain shop has unsaved changes in gw-2: save them in the web interface, or add --save",
		},
		"gateways that differ": {
			[]string{"--save"},
			"domain shop is not the same in gw-0, gw-1, gw-2: name the gateway that you changed with --gateway",
		},
		"an unknown gateway": {[]string{"--gateway", "gw-7"}, "gw has no gateway gw-7"},
	} {
		t.Run(name, func(t *testing.T) {
			err := u.Run(append([]string{"export", "gw", "--domain", "shop"}, c.flags...)...)
			require.ErrorIs(t, err, ErrNotExported)
			require.ErrorContains(t, err, c.want)
			assert.Empty(t, u.Out.String())
		})
	}
	require.NoError(t, u.Run("export", "gw", "--domain", "shop", "--gateway", "gw-1"))
	assert.Contains(t, u.Out.String(), "http new")
	require.ErrorIs(t, u.Run("export", "gw", "--domain", "default"), cli.ErrUsage)
}

func TestExportFailsIfASelectedGatewayCannotBeRead(t *testing.T) {
	lacksFile := Answers{"GET /mgmt/filestore/shop/local": `{"filestore":{"location":{"file":{"name":"gone.js"}}}}`}
	for _, second := range []*httptest.Server{nil, Serve(t, shopWith("http new\nexit", lacksFile))} {
		u := newTerminal(t)
		GatewaysOf(t, u, Serve(t, shopWith("http old\nexit", nil)), second)
		assert.Regexp(t, "gw-1 could not be read.* --gateway", u.Run("export", "gw", "--domain", "shop"))
		assert.Empty(t, u.Out.String())
		require.ErrorIs(t, u.Run("export", "gw", "--domain", "shop", "--gateway", "gw-1"), ErrNotExported)
		require.NoError(t, u.Run("export", "gw", "--domain", "shop", "--gateway", "gw-0"))
	}
}

func TestExportReadsTheFoldersOfConfigAndLeavesOutALargeFile(t *testing.T) {
	const store = "GET /mgmt/filestore/shop/"
	file := func(content string) string {
		return fmt.Sprintf(`{"file":%q}`, base64.StdEncoding.EncodeToString([]byte(content)))
	}
	folder := func(members string) string { return `{"filestore":{"location":{` + members + "}}}" }
	u := newTerminal(t)
	GatewaysOf(t, u, Serve(t, shopWith("exec config:///parts/a.cfg", Answers{
		store + "config":             folder(`"file":{"name":"shop.cfg"},"directory":{"name":"config:/parts"}`),
		store + "config/parts":       folder(`"file":[{"name":"a.cfg"},{"name":"b.cfg"}]`),
		store + "config/parts/a.cfg": file("http orders\nexit"),
		store + "local":              folder(`"file":[{"name":"a.jar"},{"name":"b.js"}]`),
		store + "local/a.jar":        file(strings.Repeat("a", 13<<20)),
		store + "local/b.js":         file("password = 'Zq81vTx0'"),
	})))
	require.NoError(t, u.Run("export", "gw", "--domain", "shop"))
	assert.Contains(t, u.Out.String(), "http orders")
	assert.Regexp(t, "does not execute.*\n\n  config:///parts/b.cfg\n", u.Problem.String())
	assert.Regexp(t, "markers.*does not fit.*\n\n  local:///a.jar\n", u.Problem.String())
	assert.Regexp(t, "Replaced by markers.*\n\n  local:///b.js in the gateway: line 1\n", u.Problem.String())
}
