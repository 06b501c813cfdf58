//go:build slow

package rollout_test

import "testing"

func TestAPodThatDoesNotTerminateIsNamed(t *testing.T) {
	s := start(t, "terminating", "replicas: 2")
	s.Patch("pod/gw-1", `{"metadata":{"finalizers":["example.com/backup"]}}`)
	next := s.change("dp/gw", newEnv)
	s.Says("dp/gw", "Error", "True PodNotTerminating", "does not terminate", `(pod "gw-1")`, "example.com/backup")
	s.Patch("pod/gw-1", `{"metadata":{"finalizers":null}}`)
	s.runs(next)
	s.Says("dp/gw", "Error", "False")
}
