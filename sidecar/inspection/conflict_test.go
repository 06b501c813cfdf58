// SPDX-License-Identifier: Apache-2.0

package inspection

import (
	"fmt"
	"testing"

	"github.com/stretchr/testify/assert"
	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
)

// The sidecar also writes signs and readiness gates on a starting pod, so such a conflict is normal.
func TestAConflictWhileRecordingACertificateAsksNothingOfTheUser(t *testing.T) {
	conflict := apierrors.NewConflict(corev1.Resource("pods"), "gw-0", assert.AnError)
	problem := ProblemOf(true, fmt.Errorf("%w: %w", ErrNotRecorded, conflict))
	assert.True(t, problem.Passing)
	assert.Contains(t, problem.Message, "tries again")
	assert.NotContains(t, problem.Message, "permission")
}
