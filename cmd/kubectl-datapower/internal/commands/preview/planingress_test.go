// SPDX-License-Identifier: Apache-2.0

package preview

import (
	"fmt"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"sigs.k8s.io/controller-runtime/pkg/client/fake"
	"sigs.k8s.io/yaml"

	"github.com/datapower-operator/datapower-operator/cmd/kubectl-datapower/internal/cli/chart"
	"github.com/datapower-operator/datapower-operator/helm-operator/datapowerservice/forecast"
)

// withTwoIngresses returns a service that offers one host through two Ingress classes, with these TLS Secrets.
func withTwoIngresses(t *testing.T, secrets [2]string) *unstructured.Unstructured {
	const manifest = `{apiVersion: datapower.ibm.com/v1beta3, kind: DataPowerService,
metadata: {name: gw, namespace: prod}, spec: {expose: {ports: [
  {name: public, port: 8080, ingress: {host: shop.example, className: public, tlsSecret: %q}},
  {name: staff, port: 8081, ingress: {host: shop.example, className: staff, tlsSecret: %q}}]}}}`
	service := &unstructured.Unstructured{}
	require.NoError(t, yaml.Unmarshal(fmt.Appendf(nil, manifest, secrets[0], secrets[1]), service))
	return service
}

func TestEachIngressOfAHostHasItsOwnTLSSecret(t *testing.T) {
	loaded, err := chart.Load("", chart.Site{})
	require.NoError(t, err)
	p := planner{remarks: newRemarks()}
	p.Chart = loaded
	p.Client = fake.NewClientBuilder().
		WithObjects(&corev1.Secret{ObjectMeta: metav1.ObjectMeta{Namespace: "prod", Name: "good"}}).Build()
	for _, c := range []struct {
		before, after [2]string
		effect        string
		notes         int
	}{
		{[2]string{"good", "good"}, [2]string{"missing", "good"}, forecast.Outage, 1},
		{[2]string{"good", "good"}, [2]string{"good", "missing"}, forecast.Outage, 1},
		{[2]string{"good", "good"}, [2]string{"missing", "missing"}, forecast.Outage, 1},
		{[2]string{"good", "missing"}, [2]string{"missing", "missing"}, forecast.Outage, 1},
		{[2]string{"good", ""}, [2]string{"good", "missing"}, forecast.Update, 1},
		{[2]string{"missing", "good"}, [2]string{"missing", "good"}, forecast.Update, 0},
	} {
		change := Change{live: withTwoIngresses(t, c.before), resource: withTwoIngresses(t, c.after)}
		got := p.withMissingIngressSecrets(t.Context(), change, forecast.Forecast{Effect: forecast.Update, Gateways: 1})
		assert.Equal(t, c.effect, got.Effect, c)
		assert.Len(t, got.Notes, c.notes, c)
	}
}
