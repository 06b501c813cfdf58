// SPDX-License-Identifier: Apache-2.0

package gateway

import (
	"fmt"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/types"

	"github.com/datapower-operator/datapower-operator/test/gateway/config"
	"github.com/datapower-operator/datapower-operator/test/gateway/peering"
)

// primariesAfterStart starts pods 1 and 2 with a peering beside pod 0, which has none. The pods have already waited
// for the given time.
func primariesAfterStart(t *testing.T, waited time.Duration) (primaries int) {
	host, err := NewHost()
	require.NoError(t, err)
	defer func() { assert.NoError(t, host.Close()) }()
	files := config.Files{config.FolderConfig + "/auto-startup.cfg": []byte(onePeering)}
	f := &Fleet{host: host, options: FleetOptions{Files: func(*corev1.Pod) (config.Files, error) { return files, nil }}}
	f.byService = map[types.NamespacedName]map[*pod]struct{}{{}: {}}
	var pods []*pod
	model := &peering.Model{}
	for ordinal := range 3 {
		p := &pod{address: fmt.Sprint("10.244.0.", ordinal+1), begun: time.Now().Add(-waited), peering: model}
		p.name.Name = fmt.Sprint("gw-", ordinal)
		pods, f.byService[p.service][p] = append(pods, p), struct{}{}
	}
	pods[0].instance = host.NewInstance(InstanceOptions{})

	f.launchTogether(pods[1:])
	if pods[2].instance == nil {
		f.launchTogether(pods[2:])
	}
	for _, p := range pods[1:] {
		require.NotNil(t, p.instance)
		if p.instance.Member(config.DefaultDomain, "gwd").IsPrimary() {
			primaries++
		}
	}
	return primaries
}

func TestPodsThatStartTogetherFoundAGroupEachUnlessOneWaits(t *testing.T) {
	assert.Equal(t, 1, primariesAfterStart(t, 0))
	assert.Equal(t, 2, primariesAfterStart(t, time.Hour), "both pods have given up waiting")
}
