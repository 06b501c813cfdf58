// SPDX-License-Identifier: Apache-2.0

package gateway

import (
	"fmt"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/client-go/informers"

	"github.com/datapower-operator/datapower-operator/api/datapower"
	"github.com/datapower-operator/datapower-operator/internal/rollout/peeringstart"
	"github.com/datapower-operator/datapower-operator/internal/service/revision"
	"github.com/datapower-operator/datapower-operator/test/gateway/config"
	"github.com/datapower-operator/datapower-operator/test/gateway/peering"
)

const (
	// released stands for a pod of version 0.0.4, which reads no signs.
	released peeringstart.Word = "released"
	// deleted stands for a pod that is deleted while the fleet reads its files. Its first state has no sign.
	deleted peeringstart.Word = "deleted"
	// restarted stands for a pod that has only the sign of its former container.
	restarted peeringstart.Word = "restarted"
)

// rolesAfterStart starts one pod with a peering for each word, and returns what each pod has become. The pods have
// already waited for the given time.
func rolesAfterStart(t *testing.T, waited time.Duration, words ...peeringstart.Word) (roles []string) {
	host, err := NewHost()
	require.NoError(t, err)
	defer func() { assert.NoError(t, host.Close()) }()
	files := config.Files{config.FolderConfig + "/auto-startup.cfg": []byte(onePeering)}
	f := &Fleet{host: host, options: FleetOptions{Files: func(*corev1.Pod) (config.Files, error) { return files, nil }}}
	f.byService = map[types.NamespacedName]map[*pod]struct{}{{}: {}}
	f.informer = informers.NewSharedInformerFactory(nil, 0)
	var pods []*pod
	model, begun := &peering.Model{}, time.Now().Add(-waited)
	for ordinal, word := range words {
		p := &pod{address: fmt.Sprint("10.244.0.", ordinal+1), begun: begun, peering: model}
		p.name.Name, p.object = fmt.Sprint("gw-", ordinal), signedPod(word, begun)
		p.object.Name = p.name.Name
		p.identity, _ = identityOf(p.object)
		if word != deleted {
			require.NoError(t, f.informer.Core().V1().Pods().Informer().GetStore().Add(p.object))
		}
		pods, f.byService[p.service][p] = append(pods, p), struct{}{}
	}
	for range 2 {
		var missing []*pod
		for _, p := range pods {
			if p.instance == nil {
				missing = append(missing, p)
			}
		}
		f.launchService(missing)
	}
	for _, p := range pods {
		switch {
		case p.instance == nil:
			roles = append(roles, "waits")
		case p.instance.Member(config.DefaultDomain, "gwd").IsPrimary():
			roles = append(roles, "founded")
		default:
			roles = append(roles, "joined")
		}
	}
	return roles
}

func signedPod(word peeringstart.Word, begun time.Time) *corev1.Pod {
	object := &corev1.Pod{ObjectMeta: metav1.ObjectMeta{UID: "uid"}}
	running := corev1.ContainerState{Running: &corev1.ContainerStateRunning{StartedAt: metav1.NewTime(begun)}}
	object.Status.ContainerStatuses = []corev1.ContainerStatus{{Name: datapower.ContainerName, State: running}}
	if word == released {
		return object
	}
	object.Annotations = map[string]string{revision.PeeringsAnnotation: "default/gwd"}
	sign := peeringstart.Sign{Word: word, Pod: object.UID, Container: begun.Unix(), Issued: begun.Unix()}
	switch word {
	case peeringstart.Unsigned, deleted:
		return object
	case restarted:
		sign = peeringstart.Sign{Word: peeringstart.Found, Pod: object.UID, Container: 1}
	default:
	}
	object.Annotations[datapower.PeeringStartAnnotation] = sign.String()
	return object
}

func TestAContainerThatARealScriptWouldHoldGetsNoGateway(t *testing.T) {
	assert.Equal(t, []string{"waits", "founded"}, rolesAfterStart(t, 2*signGrace, deleted, peeringstart.Found))
	assert.Equal(t, []string{"waits", "founded"}, rolesAfterStart(t, 2*signGrace, restarted, peeringstart.Found))
}

func TestPodsThatStartTogetherFoundAGroupEachUnlessOneWaits(t *testing.T) {
	const found, join, wait, none = peeringstart.Found, peeringstart.Join, peeringstart.Wait, peeringstart.Unsigned
	assert.Equal(t, []string{"waits", "joined", "founded"}, rolesAfterStart(t, time.Minute, wait, join, found))
	assert.Equal(t, []string{"founded", "founded"}, rolesAfterStart(t, 0, found, found))
	assert.Equal(t, []string{"joined", "founded", "joined"},
		rolesAfterStart(t, 2*signGrace, none, found, peeringstart.Next), "the machine is busy")
	assert.Equal(t, []string{"founded", "joined"}, rolesAfterStart(t, signGrace, none, none), "there is no sidecar")
	assert.Equal(t, []string{"founded", "joined"}, rolesAfterStart(t, time.Hour, wait, wait), "the sidecar has died")
	assert.Equal(t, []string{"founded", "joined"}, rolesAfterStart(t, 0, released, released))
	assert.Equal(t, []string{"founded", "founded"}, rolesAfterStart(t, time.Hour, released, released))
}
