// SPDX-License-Identifier: Apache-2.0

package inspection

import (
	"context"
	"testing"

	"github.com/stretchr/testify/assert"
	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/datapower-operator/datapower-operator/api/datapower/v1beta2"
	"github.com/datapower-operator/datapower-operator/internal/service/revision"
)

// refusing is an API server that fails its reads or its patches.
type refusing struct {
	client.Client
	get, patch error
}

func (r refusing) Get(ctx context.Context, key client.ObjectKey, o client.Object, _ ...client.GetOption) error {
	if r.get != nil {
		return r.get
	}
	return r.Client.Get(ctx, key, o)
}

func (r refusing) Patch(context.Context, client.Object, client.Patch, ...client.PatchOption) error {
	return r.patch
}

func TestALoginSaysWhetherTheAPIServerHasPreventedIt(t *testing.T) {
	secrets := corev1.Resource("secrets")
	forbidden, absent := apierrors.NewForbidden(secrets, "a", assert.AnError), apierrors.NewNotFound(secrets, "a")
	withCA := func(s *site) { s.monitor.Spec.RestManagement.TLS = &v1beta2.GatewayTLS{SecretName: "admin"} }
	withRevision := func(s *site) { s.pods[0].Annotations = map[string]string{revision.LoginAnnotation: "gw-login"} }
	for name, c := range map[string]struct {
		edit           func(*site)
		cluster        refusing
		isClusterError bool
	}{
		"the certificate is not recorded": {nil, refusing{patch: apierrors.NewInternalError(assert.AnError)}, true},
		"the password is forbidden":       {nil, refusing{get: forbidden}, true},
		"the revision is forbidden":       {withRevision, refusing{get: forbidden}, true},
		"the CA gets no response":         {withCA, refusing{get: context.DeadlineExceeded}, true},
		"the password is absent":          {nil, refusing{get: absent}, false},
		"the CA is absent":                {withCA, refusing{get: absent}, false},
		"the Secret has no CA":            {withCA, refusing{}, false},
	} {
		s := newSite(t, 1, "right", nil)
		s.pods[0].Status.ContainerStatuses = []corev1.ContainerStatus{{Name: "datapower", Ready: true}}
		if c.edit != nil {
			c.edit(s)
		}
		c.cluster.Client = s.cluster
		inspector := &Inspector{Live: c.cluster, Writer: c.cluster}
		_, problem := inspector.Login(t.Context(), s.pods[0], s.service, s.monitor, Logins{})
		assert.NotEmpty(t, problem.Reason, name)
		assert.Equal(t, c.isClusterError, problem.IsClusterError, name)
		assert.False(t, problem.Passing, "%s: the condition PeeringHealthy reports the problem", name)
	}
}
