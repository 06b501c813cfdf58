// SPDX-License-Identifier: Apache-2.0

package rolloutstate

import (
	"fmt"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/datapower-operator/datapower-operator/internal/service/operating"
)

// HeedsDoubt reports whether a doubt about the canary's errors keeps the soak from ending. Only a person's promotion,
// and a gate without a soak, override the doubt.
func (p Plan) HeedsDoubt(service metav1.Object) bool {
	asked := operating.Of(service.GetAnnotations())
	isOverridden := asked.PromoteRevision != "" && asked.PromoteRevision == p.Desired && !asked.YieldsToDoubt
	return p.Policy.AsksForSoak() && !isOverridden
}

// IsInDoubt reports whether a soak waits for a person because of the canary's errors.
func (p Plan) IsInDoubt(soak Soak, service metav1.Object) bool {
	return soak.Doubt != "" && p.HeedsDoubt(service)
}

// DescribeDoubt returns a sentence with the errors of the canary and of the old gateway.
func (s Soak) DescribeDoubt() string {
	return "the canary has logged errors for too many transactions: " + s.Doubt
}

// describeHold returns the message of the rollout's step while a doubt holds the soak.
func (s Soak) describeHold(number int64, service metav1.Object) string {
	return fmt.Sprintf("%s; %s %s: run %s, or reject the change with %s",
		s.DescribeDoubt(), s.describe(), UntilPromotion, PromoteCommand(number, service), AbortCommand(number, service))
}

// AbortCommand returns the command that rejects the revision with a [Number], and no later revision.
func AbortCommand(number int64, service metav1.Object) string {
	return fmt.Sprintf("%s --revision=%d", Command("abort", service), number)
}
