// SPDX-License-Identifier: Apache-2.0

package histories_test

import (
	"testing"
	"time"

	"github.com/stretchr/testify/assert"

	"github.com/datapower-operator/datapower-operator/test/lib/histories"
)

func TestAWrongResponseIsAFaultOnlyIfTheRequestsWouldNoticeIt(t *testing.T) {
	wrong := histories.Version{Name: "wrong", Gated: true, WrongResponse: true}
	later := histories.Version{Name: "still wrong", Gated: true, WrongResponse: true}
	for name, c := range map[string]struct {
		// before happens while the wrong version is desired. Then a pod of the version serves becomes ready.
		before func(*scene)
		serves histories.Version
		want   string
	}{
		"strict requests":  {func(*scene) {}, wrong, "wrong-response"},
		"a wrong verdict":  {func(s *scene) { s.Passed(wrong) }, wrong, "wrong-response"},
		"lenient requests": {func(s *scene) { s.Requests(histories.LenientRequests) }, wrong, ""},
		"no gate":          {func(s *scene) { s.Desire(histories.Version{Name: "ungated"}) }, wrong, ""},
		"an acceptance":    {func(s *scene) { s.Accept(wrong) }, wrong, ""},
		"a change after an acceptance": {
			func(s *scene) { s.Accept(wrong); s.start(0, wrong, true); s.Desire(later) }, later, "wrong-response",
		},
		"requests that came too late": {
			func(s *scene) { s.Requests(histories.NoRequests); s.Requests(histories.StrictRequests) }, wrong, "",
		},
	} {
		shape := histories.Shape{Replicas: 2, Gate: true, Requests: true}
		s := &scene{Checker: histories.NewChecker(shape, time.Second)}
		s.Desire(stable)
		s.start(0, stable, true)
		s.Desire(wrong)
		c.before(s)
		s.start(1, c.serves, true)
		assert.Equal(t, c.want, append(s.Violations(), histories.Violation{})[0].Rule, name)
	}
}
