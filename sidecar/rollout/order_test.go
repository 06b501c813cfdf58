// SPDX-License-Identifier: Apache-2.0

package rollout

import (
	"fmt"
	"net/netip"
	"testing"

	"github.com/stretchr/testify/assert"
	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/datapower-operator/datapower-operator/sidecar/peering"
)

func TestThePrimaryOfAGroupThatIsGivenUpIsReplacedLast(t *testing.T) {
	key, primary := peering.Key{Domain: "shop", Name: "sessions"}, netip.AddrFrom4([4]byte{10, 0, 0, 2})
	for isGivenUp, want := range map[bool]string{false: "gw-2", true: "gw-1"} {
		state := State{Set: &appsv1.StatefulSet{Status: appsv1.StatefulSetStatus{UpdateRevision: "new"}}}
		for at := range byte(3) {
			state.Pods = append(state.Pods, &corev1.Pod{ObjectMeta: metav1.ObjectMeta{
				Name: fmt.Sprint("gw-", at), Labels: map[string]string{appsv1.ControllerRevisionHashLabelKey: "old"},
			}})
			state.Gateways = append(state.Gateways, &peering.Gateway{
				Ready: true, Address: netip.AddrFrom4([4]byte{10, 0, 0, at}),
				GivenUp:  map[peering.Key]bool{key: isGivenUp},
				Peerings: map[peering.Key]peering.Member{key: {Rows: []peering.Row{{Address: primary, Primary: true}}}},
			})
		}
		next, _ := nextOutdated(state)
		assert.Equal(t, want, next.Name)
	}
}
