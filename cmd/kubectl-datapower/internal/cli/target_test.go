// SPDX-License-Identifier: Apache-2.0

package cli

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"k8s.io/cli-runtime/pkg/genericclioptions"

	"github.com/datapower-operator/datapower-operator/internal/service/reasons"
)

func TestEachPrintedCommandNamesTheCluster(t *testing.T) {
	target := Target{&genericclioptions.ConfigFlags{
		KubeConfig: new("/Jo's files/$config"), Context: new("prod"), BearerToken: new("hush"),
		APIServer: new("https://jo:hush@api.example"),
	}}
	const flags = ` --kubeconfig '/Jo'"'"'s files/$config' --context prod --server https://api.example --token TOKEN`
	assert.Equal(t, "run kubectl datapower"+flags+" logs gw, or kubectl"+flags+" get pods if kubectl works",
		target.Qualify("run kubectl datapower logs gw, or kubectl get pods if kubectl works"))
	catalogue, err := reasons.Load()
	require.NoError(t, err)
	for _, step := range catalogue.Steps {
		assert.Equal(t, strings.Count(step, "kubectl "), strings.Count(target.Qualify(step), flags), step)
		assert.Equal(t, step, Target{genericclioptions.NewConfigFlags(false)}.Qualify(step))
	}

	var out strings.Builder
	require.NoError(t, WriteJSON(target.Writer(&out), "kubectl get pods"))
	assert.Equal(t, "\"kubectl get pods\"\n", out.String(), "Data must stay as it is.")
}

func TestAPrintableTextCannotControlATerminal(t *testing.T) {
	assert.Equal(t, `\x1b[2J\a\r\x00\x9b\u009b\u202e`, Printable("\x1b[2J\a\r\x00\x9b\u009b\u202e"))
	assert.Equal(t, "{\"größe\":\t\"大\\\"}\n", Printable("{\"größe\":\t\"大\\\"}\r\n"))
}

func TestACommandWithoutANamespaceGetsThatOfTheCommandLine(t *testing.T) {
	target := Target{&genericclioptions.ConfigFlags{Namespace: new("test")}}
	assert.Equal(t, "run kubectl -n test delete pod gw-0, or kubectl edit dp gw -n test",
		target.Qualify("run kubectl delete pod gw-0, or kubectl edit dp gw -n test"))
}

func TestJSONKeepsItsValuesButCannotControlATerminal(t *testing.T) {
	var out strings.Builder
	require.NoError(t, WriteJSON(&out, "ö\r\n\x7f\u009b\u202e\U000e0001"))
	assert.Equal(t, `"ö\r\n\u007f\u009b\u202e\udb40\udc01"`+"\n", out.String())
}
