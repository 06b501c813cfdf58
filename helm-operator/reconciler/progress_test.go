package reconciler

import (
	"testing"

	"github.com/stretchr/testify/assert"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/utils/ptr"
)

func TestASpecThatIsNotDeployedNeverLooksFinished(t *testing.T) {
	type conditions = []metav1.Condition
	notDeployed := func(reason string) metav1.Condition {
		return metav1.Condition{Type: "Deployed", Status: "False", Reason: reason}
	}
	invalid := conditions{notDeployed("RenderError"), {Type: "Irreconcilable", Status: "True", Reason: "RenderError"}}
	for name, test := range map[string]struct {
		release, ofKind conditions
		expected        string
	}{
		"deployed":                  {release: conditions{{Type: "Deployed", Status: "True"}}},
		"hibernating":               {release: conditions{notDeployed("Hibernated")}},
		"a CRD is missing":          {release: conditions{notDeployed("KindNotServed")}},
		"waiting":                   {release: conditions{notDeployed("KindNotListed")}, expected: "Reconciling"},
		"invalid":                   {release: invalid, expected: "Stalled"},
		"the kind waits for a fix":  {invalid, conditions{{Type: "Ready"}, {Type: "Reconciling"}}, "Reconciling"},
		"the kind has other things": {invalid, conditions{{Type: "Ready", Status: "True"}}, "Stalled"},
	} {
		progress := ptr.Deref(progressOf(test.release, test.ofKind), metav1.Condition{})
		assert.Equal(t, test.expected, progress.Type, name)
	}
}
