// SPDX-License-Identifier: Apache-2.0

package successor

import (
	"context"
	"errors"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"sigs.k8s.io/controller-runtime/pkg/client"
)

// admission answers a dry run with its error, and counts the lists.
type admission struct {
	client.Client
	err   error
	lists int
}

func (a *admission) Create(context.Context, client.Object, ...client.CreateOption) error {
	return a.err
}

func (a *admission) List(context.Context, client.ObjectList, ...client.ListOption) error {
	a.lists++
	return nil
}

func TestQuotasAreReadUnlessTheDryRunHasAdmittedTheOnlyPod(t *testing.T) {
	exceeded := apierrors.NewForbidden(corev1.Resource("pods"), "gw-0", errors.New(exceededQuota+"team, requested"))
	for _, test := range []struct {
		replicas int32
		err      error
		lists    int
	}{{1, nil, 0}, {2, nil, 1}, {1, exceeded, 1}} {
		server := &admission{err: test.err}
		set := &appsv1.StatefulSet{Spec: appsv1.StatefulSetSpec{Replicas: &test.replicas}}
		require.NoError(t, Check(t.Context(), server, server, set, &set.Spec.Template.Spec))
		assert.Equal(t, test.lists, server.lists, "%+v", test)
	}
}
