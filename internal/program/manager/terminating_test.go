// SPDX-License-Identifier: Apache-2.0

package manager

import (
	"bytes"
	"fmt"
	"testing"

	"github.com/stretchr/testify/assert"
	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
)

func TestADeletedNamespaceLogsNoError(t *testing.T) {
	terminating := apierrors.NewForbidden(corev1.Resource("events"), "a", assert.AnError)
	terminating.ErrStatus.Details.Causes = []metav1.StatusCause{{Type: corev1.NamespaceTerminatingCause}}
	for err, isLogged := range map[error]bool{
		fmt.Errorf("create: %w", terminating):                        false,
		apierrors.NewNotFound(corev1.Resource("namespaces"), "shop"): false,
		apierrors.NewNotFound(corev1.Resource("pods"), "gw-0"):       true,
		errForbidden: true,
	} {
		var log bytes.Buffer
		parsed(t, nil).SetLogger(&log).Error(err, "Server rejected event (will not retry!)")
		assert.Equal(t, isLogged, log.Len() > 0, err)
	}
}
