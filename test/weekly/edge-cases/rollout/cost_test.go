// SPDX-License-Identifier: Apache-2.0

//go:build slow

package rollout_test

import (
	"net/http"
	"path"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"

	"github.com/datapower-operator/datapower-operator/test/lib/env"
	"github.com/datapower-operator/datapower-operator/test/lib/rollouttest"
)

func TestAGatedRolloutRepeatsNoReadAndNoHelmRelease(t *testing.T) {
	s := shared.Start(t, "cost", rollouttest.Gated, "expose: {ports: [{name: web, port: 8080}]}")
	since := s.Idle(env.Operator)
	s.Runs(s.Change("dp/gw", rollouttest.NewEnv))
	s.Ready("gw")
	s.Idle(env.Operator)
	counts := map[string]int{}
	for _, r := range s.Requests(env.Operator, since) {
		switch object := r.ObjectRef; {
		case r.ResponseStatus.Code >= http.StatusBadRequest: // A cache that is behind causes conflicts.
		case object.Resource == "secrets" && strings.HasPrefix(object.Name, "sh.helm.release.") && r.Verb == "patch":
			counts["release"]++
		case object.Resource == "secrets" && strings.HasPrefix(object.Name, "gw-rev-") && r.Verb == "get":
			counts["login"]++
		default:
			counts[r.Verb+" "+path.Join(object.Resource, object.Subresource)]++
		}
	}
	assert.Equal(t, 3, counts["delete pods"])
	assert.Equal(t, 1, counts["release"], "the Helm release is written once")
	assert.LessOrEqual(t, counts["login"], 3, "only the first logins, which may be parallel, read the Secret")
	assert.LessOrEqual(t, counts["list controllerrevisions"], 3, "not each step of the rollout prunes")
}
