// SPDX-License-Identifier: Apache-2.0

package rollouts

import (
	"cmp"
	"encoding/json"
	"fmt"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"github.com/datapower-operator/datapower-operator/api/datapower"
	"github.com/datapower-operator/datapower-operator/helm-operator/datapowerservice/assembly"
	"github.com/datapower-operator/datapower-operator/helm-operator/kind"
	"github.com/datapower-operator/datapower-operator/internal/rollout/rolloutrecord"
	"github.com/datapower-operator/datapower-operator/internal/service/foreign"
)

// CheckMistakes returns a [kind.BlockedError] if the mistakes of an assembled revision forbid its deployment. standing
// may send requests, so it is called only if its result matters.
func (s *Stager) CheckMistakes(
	cr *unstructured.Unstructured, assembled assembly.Result, standing func() (foreign.Standing, error),
) error {
	if len(assembled.Mistakes) == 0 {
		return nil
	}
	first, err := s.firstRefusal(assembled, standing)
	if err != nil {
		return err
	}
	spec, err := json.Marshal(cr.Object["spec"])
	if err != nil {
		return fmt.Errorf("encode the spec: %w", err)
	}
	next := assembled.Describe(rolloutrecord.Revision{Spec: spec})
	if cause := cmp.Or(first, rolloutrecord.MarkerRefusal(s.Record(), next)); cause != "" {
		// The status gives an unusable reference time to correct itself, but only a person resolves a marker.
		return &kind.BlockedError{Reason: datapower.ReasonRenderError, Message: cause}
	}
	if cause := rolloutrecord.Refusal(s.Record(), next); cause != "" {
		return &kind.BlockedError{Reason: datapower.ReasonReferenceUnusable, Message: cause}
	}
	return nil
}

// firstRefusal is [rolloutrecord.FirstRefusal]. A stager without readers cannot check whether the service runs, and so
// refuses nothing.
func (s *Stager) firstRefusal(assembled assembly.Result, standing func() (foreign.Standing, error)) (string, error) {
	refusalAs := func(standing foreign.Standing) string {
		return rolloutrecord.FirstRefusal(s.Record(), standing, assembled.Mistakes, assembled.Gaps...)
	}
	if s.Cached == nil || refusalAs(foreign.New)+refusalAs(foreign.Moving) == "" {
		return "", nil
	}
	found, err := standing()
	return refusalAs(found), err
}
