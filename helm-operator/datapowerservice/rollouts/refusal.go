// SPDX-License-Identifier: Apache-2.0

package rollouts

import (
	"cmp"
	"context"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/datapower-operator/datapower-operator/api/datapower"
	"github.com/datapower-operator/datapower-operator/helm-operator/datapowerservice/assembly"
	"github.com/datapower-operator/datapower-operator/helm-operator/kind"
	"github.com/datapower-operator/datapower-operator/internal/rollout/rolloutrecord"
	"github.com/datapower-operator/datapower-operator/internal/service/revision"
)

// CheckMistakes returns a [kind.BlockedError] if the mistakes of an assembled revision forbid its deployment.
func (s *Stager) CheckMistakes(ctx context.Context, cr client.Object, assembled assembly.Result) error {
	mistakes := assembled.Mistakes
	gaps := assembled.Gaps
	first, err := s.firstRefusal(ctx, cr, mistakes)
	if err != nil {
		return err
	}
	added := rolloutrecord.MarkerRefusal(s.Record(), mistakes, assembled.Hashes[revision.ConfigMap], gaps...)
	if cause := cmp.Or(first, added); cause != "" {
		// The status gives an unusable reference time to correct itself, but only a person resolves a marker.
		return &kind.BlockedError{Reason: datapower.ReasonRenderError, Message: cause}
	}
	if cause := rolloutrecord.Refusal(s.Record(), mistakes, gaps...); cause != "" {
		return &kind.BlockedError{Reason: datapower.ReasonReferenceUnusable, Message: cause}
	}
	return nil
}

// firstRefusal is [rolloutrecord.FirstRefusal], unless a running service has only lost its record. A stager without
// readers cannot check whether the service runs, and so refuses nothing.
func (s *Stager) firstRefusal(ctx context.Context, cr client.Object, mistakes []rolloutrecord.Mistake) (string, error) {
	cause := rolloutrecord.FirstRefusal(s.Record(), mistakes)
	if cause == "" || s.Cached == nil {
		return "", nil
	}
	if s.Record().HasDesired() {
		return cause, nil
	}
	set, err := setOf(ctx, s.Cached, cr)
	if err != nil {
		return "", err
	}
	// A StatefulSet with another controller is left over from a deleted service of the same name.
	isRunning := set != nil && (metav1.GetControllerOf(set) == nil || metav1.IsControlledBy(set, cr))
	if isRunning {
		return "", nil
	}
	return cause, nil
}
