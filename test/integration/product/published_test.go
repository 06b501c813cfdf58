//go:build slow

package product_test

import (
	"cmp"
	"fmt"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime"

	"github.com/datapower-operator/datapower-operator/api/datapower"
	"github.com/datapower-operator/datapower-operator/api/datapower/v1beta3"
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
			provide(s, object)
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

// provide creates what a service names: Secrets, ConfigMaps and storage classes.
func provide(s *env.Env, object *unstructured.Unstructured) {
	s.Helper()
	service := &v1beta3.DataPowerService{}
	require.NoError(s, runtime.DefaultUnstructuredConverter.FromUnstructured(object.Object, service))
	for _, ref := range v1beta3.References(service) {
		data := cmp.Or(ref.Key, ref.Name+".cfg") + ": '# content'"
		if ref.Kind == "Secret" {
			data = cmp.Or(ref.Key, ref.Name+".pem") + ": Y29udGVudA=="
		}
		if ref.Name == service.Spec.Users[0].PasswordSecret {
			data = "password: Y29udGVudA=="
		}
		s.Apply(fmt.Sprintf("{apiVersion: v1, kind: %s, metadata: {name: %s}, data: {%s}}", ref.Kind, ref.Name, data))
	}
	for _, storage := range service.Spec.Storage {
		if storage.Class != "" {
			s.Apply(fmt.Sprintf("{apiVersion: storage.k8s.io/v1, kind: StorageClass, metadata: {name: %s}, provisioner: cluster.datapower.test/simulated}", storage.Class))
		}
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
