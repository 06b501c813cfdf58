// SPDX-License-Identifier: Apache-2.0

package requestsender

import (
	"fmt"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"k8s.io/apimachinery/pkg/types"
)

func TestANamespaceGetsItsShareBackWhenItsRoundsEnd(t *testing.T) {
	var limit turns
	now := time.Unix(1000, 0)
	service := func(n int) types.NamespacedName { return types.NamespacedName{Namespace: "shop", Name: fmt.Sprint(n)} }
	for n := range MaxRoundsOfNamespace {
		assert.Zero(t, limit.begin(service(n), now))
	}
	assert.Positive(t, limit.begin(service(MaxRoundsOfNamespace), now))
	for n := range MaxRoundsOfNamespace {
		limit.end(service(n), now)
	}
	assert.Empty(t, limit.running)
	assert.Equal(t, RoundPause, limit.begin(service(0), now))
	assert.Zero(t, limit.begin(service(MaxRoundsOfNamespace), now))
}
