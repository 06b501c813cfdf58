//go:build slow

package rollout_test

import (
	"testing"

	"github.com/datapower-operator/datapower-operator/test/lib/rollouttest"
)

func TestAPodThatDoesNotTerminateIsNamed(t *testing.T) {
	s := shared.Start(t, "terminating", "replicas: 2")
	s.Patch("pod/gw-1", `{"metadata":{"finalizers":["example.com/backup"]}}`)
	next := s.Change("dp/gw", rollouttest.NewEnv)
	s.Says("dp/gw", "Error", "True PodNotTerminating", "does not terminate", `(pod "gw-1")`, "example.com/backup")
	s.Patch("pod/gw-1", `{"metadata":{"finalizers":null}}`)
	s.Runs(next)
	s.Says("dp/gw", "Error", "False")
}
