// SPDX-License-Identifier: Apache-2.0

package pods

import (
	"context"
	"errors"
	"testing"
	"testing/synctest"
	"time"

	"github.com/stretchr/testify/assert"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/fake"
	"sigs.k8s.io/controller-runtime/pkg/client/interceptor"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"

	"github.com/datapower-operator/datapower-operator/api/oda"
	"github.com/datapower-operator/datapower-operator/internal/util/repeated"
)

func TestAPodThatCannotBeAnnotatedIsReportedUntilItIsGone(t *testing.T) {
	selector := map[string]string{"app": "catalog"}
	pod := &corev1.Pod{ObjectMeta: metav1.ObjectMeta{Namespace: metrics.Namespace, Name: "p", Labels: selector}}
	service := &corev1.Service{ObjectMeta: metav1.ObjectMeta{Namespace: pod.Namespace, Name: metrics.Implementation}}
	service.Spec.Selector = selector
	api := fake.NewClientBuilder().WithObjects(pod, service).WithInterceptorFuncs(interceptor.Funcs{
		Patch: func(context.Context, client.WithWatch, client.Object, client.Patch, ...client.PatchOption) error {
			return errors.New("the webhook is down")
		},
	}).Build()
	synctest.Test(t, func(t *testing.T) {
		var reported []string
		a := &Annotator{Cached: api, Client: api, Mode: oda.MetricsPrometheusAnnotations, OnWrite: func(error) {}}
		a.APIs = func(string) []oda.API { return []oda.API{metrics} }
		a.OnFailure = func(string) { reported = append(reported, a.Failure(service)) }
		for attempt := range 6 {
			if attempt == 5 {
				assert.NoError(t, api.Delete(t.Context(), pod))
			}
			_, _ = a.Reconcile(t.Context(), reconcile.Request{NamespacedName: client.ObjectKeyFromObject(pod)})
			time.Sleep(repeated.Delay)
		}
		if assert.Len(t, reported, 2) {
			assert.Contains(t, reported[0], "the webhook is down")
			assert.Empty(t, reported[1])
		}
	})
}
