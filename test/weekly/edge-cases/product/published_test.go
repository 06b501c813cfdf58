//go:build slow

package product_test

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/datapower-operator/datapower-operator/api/datapower"
	"github.com/datapower-operator/datapower-operator/test/lib/env"
	"github.com/datapower-operator/datapower-operator/test/lib/guide"
)

// mistakes are what kubectl says of published resources. The API server drops such fields when it is asked to.
var mistakes = map[string]string{
	"03-misspelt.yaml":       `unknown field "spec.resources.limit"`,
	"06-inline-monitor.yaml": `unknown field "spec.datapowerMonitor.value"`,
}

func TestPublishedResourcesWorkAsTheyAreOrAreRefusedWithAReason(t *testing.T) {
	t.Parallel()
	for file, object := range env.Published(t) {
		t.Run(file, func(t *testing.T) {
			t.Parallel()
			s := shared.In(t, "published-"+file[:2])
			object.SetNamespace("")
			s.Provide(object)
			text, err := object.MarshalJSON()
			require.NoError(t, err)
			_, err = s.TryApply(string(text))
			if mistake := mistakes[file]; mistake != "" {
				require.ErrorContains(t, err, mistake)
				_, err = s.TryApply(string(text), "--validate=false")
			}
			require.NoError(t, err)
			s.Ready(object.GetName())
			s.Becomes("dp/"+object.GetName(), ".status.phase", "Running")
		})
	}
}

func TestOurOwnSamplesBecomeReadyAsHelmTemplatePrintsThem(t *testing.T) {
	t.Parallel()
	s := shared.In(t, "samples")
	samples := env.File(t, "config", "samples")
	s.Apply(guide.SamplePasswords(s))
	s.Kubectl("apply", "-k", samples)
	// This package simulates no gateways, so the request of the sample "orders" cannot pass.
	s.There("sts/orders")
	revision := s.Changes("sts/orders", ".status.updateRevision", "")
	s.Kubectl("annotate", "dp/orders", datapower.AcceptRevisionAnnotation+"="+revision)
	for _, name := range []string{"gateway", "orders", "editor", "elastic"} {
		s.Ready(name)
		s.Becomes("dp/"+name, ".status.phase", "Running")
		printed := s.Helm(s.Helm("", "get", "values", name, "--output=yaml"), "template", name, env.File(t, "helm-charts", "datapowerservice"), "--values=-")
		assert.Equal(t, withoutPolicy(t, s.Helm("", "get", "manifest", name)), withoutPolicy(t, printed), name)
		s.NoDifference(printed, "--server-side", "--force-conflicts", "--filename=-")
	}
	s.NoDifference("", "-k", samples)
	assert.Empty(t, s.Field("dpm/gateway", ".metadata.ownerReferences"), "the sample's own monitor")
	assert.NotEmpty(t, s.Field("dpm/orders", ".metadata.ownerReferences"))
}
