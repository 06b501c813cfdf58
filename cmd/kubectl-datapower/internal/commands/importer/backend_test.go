// SPDX-License-Identifier: Apache-2.0

package importer_test

import (
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/util/intstr"

	"github.com/datapower-operator/datapower-operator/api/datapower/v1beta3"
	"github.com/datapower-operator/datapower-operator/cmd/kubectl-datapower/internal/cli"
	simulated "github.com/datapower-operator/datapower-operator/test/gateway/config"
	"github.com/datapower-operator/datapower-operator/test/lib/pki"
	. "github.com/datapower-operator/datapower-operator/test/lib/plugintest"
)

// assertProxyStarts creates the project of a proxy for a backend, lints the project and starts its gateway. The text of
// the backend's CA is empty for plain HTTP.
func assertProxyStarts(t *testing.T, url, ca string) {
	const checkPath = `/health?a="b"&c={d}:\`
	u := offline(t, Files{"ca": ca})
	args := []string{"init", "shop", acceptFree, "--backend", url + "/", "--check-path", checkPath}
	if ca != "" {
		args = append(args, "--backend-ca=ca")
	}
	require.NoError(t, u.Run(args...), url)
	require.NoError(t, u.Run("lint", "--strict", "shop"), u.Out.String())
	assert.Equal(t, "Errors: 0, warnings: 0.\n", u.Out.String())
	assert.Contains(t, FilesOf(t, "shop")["README.md"], "rollout retry shop")

	service, files := startProject(t, "shop")
	assert.Equal(t, checkPath, service.Spec.RolloutGate.Requests[0].Path)
	gateway := simulated.Load(files)
	assert.Empty(t, gateway.Errors)
	assert.Empty(t, gateway.Unchecked)
	assert.Empty(t, gateway.Down())
	backend, _ := gateway.Backend("shop", "http")
	assert.Equal(t, url, backend.URL)
	assertPassesResponsesOn(t, gateway)
	assertProbesHealthz(t, service.Spec)
}

// assertPassesResponsesOn checks the settings without which a gateway changes a backend's status, redirects or caching.
func assertPassesResponsesOn(t *testing.T, gateway *simulated.Config) {
	service := gateway.Domain("shop").ServiceBehind("http")
	for setting, want := range map[string]bool{
		"ProxyHTTPResponse": true, "FollowRedirects": false,
		"RewriteLocationHeader": true, "AllowCacheControlHeader": true,
	} {
		assert.Equal(t, want, service.On(setting), setting)
	}
}

func assertProbesHealthz(t *testing.T, spec v1beta3.DataPowerServiceSpec) {
	want := &corev1.Probe{}
	want.HTTPGet = &corev1.HTTPGetAction{Path: "/healthz", Port: intstr.FromString("health-check")}
	assert.Equal(t, want, spec.LivenessProbe)
	assert.Equal(t, want, spec.ReadinessProbe)
}

func TestAProxyForAnHTTPSBackendPassesLintAndStarts(t *testing.T) {
	assertProxyStarts(t, "https://orders:8443", pki.PEM(pki.Root()))
}

func TestAWrongBackendSaysWhatToDoAndWritesNothing(t *testing.T) {
	root := pki.Root()
	ca := pki.PEM(root)
	files := Files{
		"ca": ca, "key": ca + root.Key(), "cut": ca + ca[:200], "empty": "", "many": strings.Repeat(ca, 21),
		"leaf": pki.PEM(root.LeafUntil(time.Now().Add(time.Hour))),
		"old":  ca + pki.PEM(root.LeafUntil(time.Now().Add(-time.Hour))), "large": strings.Repeat(" ", 2<<20),
	}
	u := offline(t, files)
	for remedy, lines := range map[string][]string{
		"must have the form": {
			"", "orders:8080", "ftp://a", "http://", `http://a";exit`, "http://a;b", "http://a\nexit", `http://a\`,
			"http://a%22", "http://[::1%25a;b]", "http://${HOST}", "http://u:hush%@a",
		},
		"must not have credentials": {"http://u:hush@a", "http://hush@a"},
		"must not have a path":      {"http://a/hush", "http://a?hush", "http://a/?", "http://a#"},
		"port from 1 to 65535":      {"http://a:0", "http://a:65536", "http://a:"},
		"own Service":               {"http://shop:8080", "http://shop.prod.svc --namespace=prod"},
		"must begin with a slash": {
			"http://a --check-path=", "http://a --check-path=a", "http://a --check-path=/\na",
			"http://a --check-path=/%",
		},
		"add --backend-ca": {"https://a"}, "only for HTTPS": {"http://a --backend-ca=ca"},
		"has a private key": {"https://a --backend-ca=key"}, "2 has expired": {"https://a --backend-ca=old"},
		"root CA":      {"https://a --backend-ca=leaf"},
		"is damaged":   {"https://a --backend-ca=cut", "https://a --backend-ca=empty"},
		"more than 20": {"https://a --backend-ca=many"}, "larger than": {"https://a --backend-ca=large"},
	} {
		for _, line := range lines {
			err := u.Run(strings.Split("init shop "+acceptFree+" --backend="+line, " ")...)
			require.ErrorIs(t, err, cli.ErrUsage, line)
			assert.ErrorContains(t, err, remedy, line)
			assert.NotContains(t, err.Error(), "hush")
			assert.NoDirExists(t, "shop")
		}
	}
	assert.ErrorContains(t, u.Run("init", "shop", acceptFree, "--check-path=/"), "add --backend URL")
}
