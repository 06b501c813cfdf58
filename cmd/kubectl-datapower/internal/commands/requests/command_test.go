// SPDX-License-Identifier: Apache-2.0

package requests

import (
	"context"
	"encoding/json"
	"errors"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/datapower-operator/datapower-operator/api/datapower"
	"github.com/datapower-operator/datapower-operator/cmd/kubectl-datapower/internal/cli"
	"github.com/datapower-operator/datapower-operator/cmd/kubectl-datapower/internal/commands/gateways"
	"github.com/datapower-operator/datapower-operator/internal/config"
	. "github.com/datapower-operator/datapower-operator/test/lib/plugintest"
)

const (
	plain = "rolloutGate: {requests: [{name: plain, port: 8080}]}"
	// withSecret passes if the gateway repeats the value of the Secret client.
	withSecret = "rolloutGate: {requests: [{name: login, port: 8080, expect: {bodyContains: hush-id}, " +
		"headers: [{name: X-Client, valueFrom: {secretKeyRef: {name: client, key: id}}}]}]}"
)

func clientSecret(id string) *corev1.Secret {
	return &corev1.Secret{
		ObjectMeta: metav1.ObjectMeta{Namespace: "prod", Name: "client"}, Data: map[string][]byte{"id": []byte(id)},
	}
}

func TestTheTableShowsEachResponseOfASimulatedGateway(t *testing.T) {
	u := terminal(t, simulated(t), `rolloutGate: {requests: [
  {name: greeting, port: 8080, expect: {bodyContains: hello}},
  {name: farewell, port: 8080, expect: {bodyContains: bye}},
  {name: order, port: 8080, method: POST},
  {name: closed, port: 8081}]}`, running("gw-0"))
	err := u.Run("test", "gw")
	require.ErrorIs(t, err, ErrNotPassed)
	require.ErrorContains(t, err, "3 of 4")
	Golden(t, "test.txt", u.Out.String())
}

func TestRequestsGoToEachRunningGatewayAndToNoOtherPod(t *testing.T) {
	foreign := running("other")
	foreign.OwnerReferences = nil
	u := terminal(t, echo(t), withSecret, clientSecret("hush-id\n"),
		running("gw-0"), waiting("gw-1"), running("gw-2"), foreign)
	require.NoError(t, u.Run("test", "dp/gw", "-o", "json"))
	var report Report
	require.NoError(t, json.Unmarshal(u.Out.Bytes(), &report))
	assert.Equal(t, []ResultView{
		{Gateway: "gw-0", Request: "login", Status: 200, Result: "Passed"},
		{Gateway: "gw-2", Request: "login", Status: 200, Result: "Passed"},
	}, report.Results)
	assert.Contains(t, u.Problem.String(), "not running: gw-1\n")
}

func TestAFailureShowsNoBodyAndNoHeader(t *testing.T) {
	u := terminal(t, echo(t), withSecret, clientSecret("hush-other"), running("gw-0"))
	for _, format := range []string{"", "json"} {
		err := u.Run("test", "gw", "-o", format)
		require.ErrorIs(t, err, ErrNotPassed)
		assert.Contains(t, u.Out.String(), "WrongBody")
		assert.NotContains(t, u.Out.String()+u.Problem.String()+err.Error(), "hush")
	}
}

func TestRequestsFromTheChartValuesAreSent(t *testing.T) {
	values := &corev1.ConfigMap{Data: map[string]string{config.ServiceValuesKey: plain}}
	values.Namespace, values.Name = datapower.DefaultOperatorNamespace, config.AcceptedValuesConfigMap
	u := terminal(t, echo(t), "{}", values, running("gw-0"))
	require.NoError(t, u.Run("test", "gw"))
	assert.Regexp(t, `gw-0 +plain +200 +Passed`, u.Out.String())
}

func TestAFileHasPriorityOverTheCluster(t *testing.T) {
	const secret = "---\n{apiVersion: v1, kind: Secret, metadata: {name: client}, stringData: {id: hush-id}}\n"
	u := terminal(t, echo(t), plain, clientSecret("outdated"), running("gw-0"))
	u.Input = PlainService + "  " + withSecret + "\n"
	require.ErrorIs(t, u.Run("test", "gw", "-f", "-"), ErrNotPassed)
	u.Input += secret
	require.NoError(t, u.Run("test", "gw", "-f", "-"))
	assert.Regexp(t, `gw-0 +login +200 +Passed`, u.Out.String())
	assert.NotContains(t, u.Out.String(), "plain")

	u.Input = strings.Replace(u.Input, "expect:", "expects:", 1)
	require.ErrorContains(t, u.Run("test", "gw", "-f", "-"), "expects", "a typo must not weaken the check")
	u.Input = strings.Replace(PlainService, "{name: gw}", "{name: gw, namespace: test}", 1)
	require.ErrorIs(t, u.Run("test", "gw", "-f", "-"), cli.ErrNoService)
}

// withoutAccess refuses to read Secrets and ConfigMaps.
type withoutAccess struct{ client.Client }

func (c withoutAccess) Get(ctx context.Context, key client.ObjectKey, into client.Object, _ ...client.GetOption) error {
	switch into.(type) {
	case *corev1.Secret, *corev1.ConfigMap:
		return apierrors.NewForbidden(corev1.Resource("objects"), key.Name, errors.New("no role"))
	}
	return c.Client.Get(ctx, key, into)
}

func TestEachObstacleComesWithARemedy(t *testing.T) {
	one := func(pod *corev1.Pod) []client.Object { return []client.Object{pod} }
	for name, c := range map[string]struct {
		spec        string
		pods        []client.Object
		isForbidden bool
		err         error
		want        string
	}{
		"no gate":     {spec: "{}", err: ErrNoRequests, want: "has no rollout gate: add spec.rolloutGate.requests"},
		"no requests": {spec: "rolloutGate: {}", err: ErrNoRequests, want: "add spec.rolloutGate.requests"},
		"no pod":      {spec: plain, err: gateways.ErrNoPods, want: "see kubectl datapower status gw"},
		"no running pod": {
			spec: plain, pods: one(waiting("gw-0")), err: ErrNotRunning, want: "see kubectl datapower status gw",
		},
		"a missing Secret": {
			spec: withSecret, pods: one(running("gw-0")), err: ErrNotPassed,
			want: "NotSent: Secret client does not exist: check that the Secret exists",
		},
		"no permission for the Secret": {
			spec: withSecret, pods: one(running("gw-0")), isForbidden: true, err: ErrNotPassed,
			want: "NotSent: read Secret client: .* forbidden: .* that you may get it",
		},
		"no permission for the chart values": {spec: "{}", isForbidden: true, err: ErrNoRequests, want: "--values"},
		"a refused tunnel": {
			spec: plain, pods: one(running("gw-1")), err: ErrNotPassed,
			want: "NotSent: forward port 8080 of pod gw-1: .* that you may create pods/portforward",
		},
	} {
		t.Run(name, func(t *testing.T) {
			u := terminal(t, simulated(t), c.spec, c.pods...)
			if c.isForbidden {
				u.Objects = withoutAccess{u.Objects}
			}
			err := u.Run("test", "gw")
			require.ErrorIs(t, err, c.err)
			assert.Regexp(t, c.want, u.Out.String()+u.Problem.String()+err.Error())
		})
	}
}

func TestShowResponsePrintsTheBodyButNoOtherHeaderThanTheContentType(t *testing.T) {
	u := terminal(t, echo(t), withSecret, clientSecret("other\u009b"), running("gw-0"))
	for _, format := range []string{"", "json"} {
		require.ErrorIs(t, u.Run("test", "gw", "--show-response", "-o", format), ErrNotPassed)
		assert.Regexp(t, `(?s)text/plain.*hush-body other\\+u009b`, u.Out.String())
		assert.NotContains(t, u.Out.String(), "hush-header")
	}
}
