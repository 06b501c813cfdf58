// SPDX-License-Identifier: Apache-2.0

package exposedapi

import (
	"fmt"
	"strings"
	"testing"

	"github.com/prometheus/client_golang/prometheus"
	"github.com/prometheus/client_golang/prometheus/testutil"
	"github.com/prometheus/common/expfmt"
	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/datapower-operator/datapower-operator/api/oda"
)

func TestOnlyFailingAPIsHaveSeriesAndEachScrapeOmitsTheSame(t *testing.T) {
	const metric = "datapower_operator_exposed_api_failing"
	m, err := NewMetrics(prometheus.NewRegistry())
	require.NoError(t, err)
	set := func(name, conditionType string, status metav1.ConditionStatus, reason string) {
		m.setConditions(oda.Key{Kind: "ExposedAPI", Namespace: "ns", Name: name},
			[]metav1.Condition{{Type: conditionType, Status: status, Reason: reason}})
	}
	scrape := func() []string {
		text, err := testutil.CollectAndFormat(m, expfmt.TypeTextPlain, metric)
		require.NoError(t, err)
		return strings.Split(strings.TrimSpace(string(text)), "\n")[2:] // The first lines are HELP and TYPE.
	}
	set("a", "Ready", "False", "NoReadyEndpoint")
	set("b", "Routed", "False", "PathConflict")
	set("c", "Routed", "False", "External")
	set("d", "Routed", "False", "Internal")
	set("e", "Routed", "Unknown", "")
	set("f", "Ready", "True", "")
	set("g", "Monitored", "False", "")
	assert.Equal(t, []string{
		metric + `{condition="Ready",kind="ExposedAPI",name="a",namespace="ns"} 1`,
		metric + `{condition="Routed",kind="ExposedAPI",name="b",namespace="ns"} 1`,
	}, scrape())

	for i := range 2 * maxFailingSeries {
		set(fmt.Sprint("many", i), "Ready", "False", "NoReadyEndpoint")
	}
	first := scrape()
	assert.Len(t, first, maxFailingSeries)
	assert.Equal(t, first, scrape())
}
