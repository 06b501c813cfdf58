// SPDX-License-Identifier: Apache-2.0

package successor

import (
	"errors"
	"testing"

	"github.com/stretchr/testify/require"
	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client/fake"
	"sigs.k8s.io/yaml"
)

func TestAnOldPodMakesRoomOnlyInAQuotaThatCountsIt(t *testing.T) {
	const (
		high, low = "priorityClassName: high", "priorityClassName: low"
	)
	class := func(rule string) string {
		return "scopeSelector: {matchExpressions: [{scopeName: PriorityClass, operator: " + rule + "}]}"
	}
	for name, c := range map[string]struct {
		scope, running, desired string
		err                     error
	}{
		"no scope":                {"", low, high, nil},
		"a scope of all gateways": {"scopes: [NotBestEffort, NotTerminating]", low, high, nil},
		"into a listed class":     {class("In, values: [high]"), "", high, ErrRefused},
		"between listed classes":  {class("In, values: [low, high]"), low, high, nil},
		"out of an exempt class":  {class("NotIn, values: [low]"), low, high, ErrRefused},
		"no class is not exempt":  {class("NotIn, values: [low]"), "", high, nil},
		"into any class":          {"scopes: [NotTerminating, PriorityClass]", "", high, ErrRefused},
		"between any classes":     {class("Exists"), low, high, nil},
		"out of all classes":      {class("DoesNotExist"), low, "", ErrRefused},
		"still without a class":   {class("DoesNotExist"), "", "", nil},
	} {
		t.Run(name, func(t *testing.T) {
			quota := &corev1.ResourceQuota{ObjectMeta: metav1.ObjectMeta{Name: "team"}}
			require.NoError(t, yaml.Unmarshal([]byte(c.scope), &quota.Spec))
			require.NoError(t, yaml.Unmarshal([]byte("{hard: {pods: 2}, used: {pods: 2}}"), &quota.Status))
			set := &appsv1.StatefulSet{}
			set.Name, set.Spec.Selector = "gw", &metav1.LabelSelector{}
			replaced := PodOf(set, 0)
			require.NoError(t, yaml.Unmarshal([]byte(c.running), &replaced.Spec))
			require.NoError(t, yaml.Unmarshal([]byte(c.desired), &set.Spec.Template.Spec))
			scaledDown := replaced.DeepCopy()
			scaledDown.Name = "gw-1"
			live := fake.NewClientBuilder().WithObjects(quota, replaced, scaledDown).Build()
			full := apierrors.NewForbidden(corev1.Resource("pods"), "gw-0", errors.New(exceededQuota+"team, requested"))
			require.ErrorIs(t, Check(t.Context(), live, &admission{err: full}, set, &replaced.Spec), c.err)
		})
	}
}
