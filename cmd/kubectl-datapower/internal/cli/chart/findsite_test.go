// SPDX-License-Identifier: Apache-2.0

package chart

import (
	"testing"

	"github.com/stretchr/testify/assert"
	corev1 "k8s.io/api/core/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/fake"

	"github.com/datapower-operator/datapower-operator/internal/config"
)

func TestTheOperatorIsFoundWhereTheUserMayLook(t *testing.T) {
	for _, c := range []struct {
		operators        []string
		maySearch, fails bool
		want             string
	}{
		{operators: []string{"own", "datapower-system"}, want: "datapower-system"},
		{operators: []string{"openshift-operators"}, want: "openshift-operators"},
		{operators: []string{"own"}, want: "own"},
		{operators: []string{"elsewhere"}},
		{operators: []string{"elsewhere"}, maySearch: true, want: "elsewhere"},
		{operators: []string{"elsewhere", "own"}, maySearch: true, fails: true},
	} {
		cluster := fake.NewClientBuilder()
		for _, namespace := range c.operators {
			accepted := &corev1.ConfigMap{Data: map[string]string{config.ServiceValuesKey: namespace}}
			accepted.Namespace, accepted.Name = namespace, config.AcceptedValuesConfigMap
			cluster.WithObjects(accepted)
		}
		if c.maySearch { // Without the index, the search fails.
			nameOf := func(o client.Object) []string { return []string{o.GetName()} }
			cluster.WithIndex(&corev1.ConfigMap{}, "metadata.name", nameOf)
		}
		site, err := FindSite(t.Context(), cluster.Build(), "own")
		assert.Equal(t, c.fails, err != nil, c)
		assert.Equal(t, c.want, site.Values[config.ServiceValuesKey], c)
	}
}
