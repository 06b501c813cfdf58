// SPDX-License-Identifier: Apache-2.0

package apply

import (
	"testing"

	"github.com/stretchr/testify/assert"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
)

func TestEachObjectHasOneRelationThatAllQuestionsAgreeWith(t *testing.T) {
	const asRendered, renamed, unlabelled = "as rendered", "renamed", "without labels"
	for controller, wanted := range map[types.UID]map[string]Relation{
		gw.UID:      {asRendered: Ours, renamed: Copy, unlabelled: Ours},
		"uid-other": {asRendered: Foreign, renamed: Copy, unlabelled: Foreign},
		"":          {asRendered: Orphan, renamed: Copy, unlabelled: Foreign},
	} {
		for form, want := range wanted {
			u := object(t, "{kind: Secret, metadata: {name: a}}")
			gw.Label(u)
			u.SetOwnerReferences(nil)
			if controller != "" {
				u.SetOwnerReferences([]metav1.OwnerReference{*controlledBy("any", controller)})
			}
			switch form {
			case renamed:
				u.SetName("b")
			case unlabelled:
				u.SetLabels(nil)
			}
			typed := &metav1.ObjectMeta{
				Name: u.GetName(), Labels: u.GetLabels(), OwnerReferences: u.GetOwnerReferences(),
			}
			title := form + ", with the controller " + string(controller)
			assert.Equal(t, want, RelationOf(u, gw.UID), title)
			assert.Equal(t, want, RelationOf(typed, gw.UID), title)
			assert.Equal(t, form == asRendered, IsRendered(u), title)
			assert.Equal(t, want == Ours || want == Orphan, gw.MayWrite(u) == nil, title)
		}
	}
}
