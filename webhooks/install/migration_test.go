package install

import (
	"context"
	"errors"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	apiextensionsv1 "k8s.io/apiextensions-apiserver/pkg/apis/apiextensions/v1"
	"k8s.io/apimachinery/pkg/runtime"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/fake"
	"sigs.k8s.io/controller-runtime/pkg/client/interceptor"
)

func TestAMigrationIsNeededWhileAnOldVersionMayBeStoredAndCanBeConverted(t *testing.T) {
	for name, c := range map[string]struct {
		change func(*apiextensionsv1.CustomResourceDefinition)
		want   bool
	}{
		"an old version beside":     {func(*apiextensionsv1.CustomResourceDefinition) {}, true},
		"an old version alone":      {func(d *apiextensionsv1.CustomResourceDefinition) { d.Status.StoredVersions = []string{"v1"} }, true},
		"the storage version alone": {func(d *apiextensionsv1.CustomResourceDefinition) { d.Status.StoredVersions = []string{"v2"} }, false},
		"nothing was ever stored":   {func(d *apiextensionsv1.CustomResourceDefinition) { d.Status.StoredVersions = nil }, false},
		"nothing converts":          {func(d *apiextensionsv1.CustomResourceDefinition) { d.Spec.Conversion = nil }, false},
		"conversion renames only": {func(d *apiextensionsv1.CustomResourceDefinition) {
			d.Spec.Conversion.Strategy = apiextensionsv1.NoneConverter
		}, false},
		"there is no storage version": {func(d *apiextensionsv1.CustomResourceDefinition) { d.Spec.Versions[1].Storage = false }, false},
	} {
		crd := &apiextensionsv1.CustomResourceDefinition{
			Spec: apiextensionsv1.CustomResourceDefinitionSpec{
				Versions:   []apiextensionsv1.CustomResourceDefinitionVersion{{Name: "v1", Served: true}, {Name: "v2", Served: true, Storage: true}},
				Conversion: &apiextensionsv1.CustomResourceConversion{Strategy: apiextensionsv1.WebhookConverter},
			},
			Status: apiextensionsv1.CustomResourceDefinitionStatus{StoredVersions: []string{"v1", "v2"}},
		}
		c.change(crd)
		assert.Equal(t, c.want, migrationNeeded(crd, storageVersion(crd)), name)
	}
}

// A stuck migration does not hold back an upgrade by OLM, because that upgrade may be the repair.
func TestAMigrationIsStuckWhileItsListFails(t *testing.T) {
	crd := crdOfTheBundle()
	crd.Annotations = map[string]string{HolderAnnotation: operatorIn("operators")}
	crd.Spec.Conversion = byWebhook
	crd.Status.StoredVersions = []string{"v1beta1", "v1beta3"}
	scheme := runtime.NewScheme()
	require.NoError(t, apiextensionsv1.AddToScheme(scheme))
	listErr := errors.New("conversion webhook failed")
	list := func(context.Context, client.WithWatch, client.ObjectList, ...client.ListOption) error { return listErr }
	server := fake.NewClientBuilder().WithScheme(scheme).WithObjects(crd).
		WithInterceptorFuncs(interceptor.Funcs{List: list}).Build()
	m := &Migration{Namespace: "operators", Rate: 1, Metrics: NewMigrationMetrics(nil), client: server}

	_, err := m.reconcile(t.Context(), ctrl.Request{})
	require.ErrorIs(t, err, listErr)
	assert.True(t, m.stuck)

	listErr = nil
	_, err = m.reconcile(t.Context(), ctrl.Request{})
	require.NoError(t, err)
	assert.False(t, m.stuck)
}
