package routing

import (
	"errors"
	"fmt"
	"strings"
	"testing"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"github.com/datapower-operator/datapower-operator/test/lib/env"
)

// Case is a world with the status that each of its APIs has after the last step.
type Case struct {
	World
	want map[string]status
}

// status has the beginnings of two conditions, such as "True" or "False PathConflict", and the URL. Empty fields are
// not compared.
type status struct {
	routed, policies, url string
	// works is true if the requests arrive although Routed is Unknown.
	works bool
	// answer is what a request for the URL gets instead of the Service. Only [Istiod.CheckAnswers] compares it.
	answer string
}

// Play applies all steps. The routes of one step are not younger than those of the next step.
func (c Case) Play(t *testing.T, e *env.Env) *Scene {
	t.Helper()
	s := c.Start(t, e)
	for _, step := range c.Steps[1:] {
		s.reported()
		s.Step(step)
	}
	return s
}

// Check returns an error for each API of a scene that does not have the expected status.
func (c Case) Check(s *Scene) error {
	s.Helper()
	apis := s.reported()
	if len(apis) != len(c.want) {
		return fmt.Errorf("the case has %d APIs, but expects a status of %d", len(apis), len(c.want))
	}
	var problems []error
	for name, api := range apis {
		if want, found := c.want[name]; !found || !want.matches(statusOf(api)) {
			problems = append(problems, fmt.Errorf("%s has %+v, should have %+v", name, statusOf(api), want))
		}
	}
	return errors.Join(problems...)
}

// CheckAnswers returns an error for each API of a judged scene whose URL does not get the expected answer.
func (i Istiod) CheckAnswers(c Case, s *Scene) error {
	s.Helper()
	var problems []error
	for name, api := range s.reported() {
		want, address := c.want[name].answer, urlOf(api)
		if want == "" {
			continue
		}
		at, _ := s.world.atPod(address)
		if got := i.follow(s, s.expand("$gw"), map[string]arrival{address: at}).Answers[address]; got != want {
			problems = append(problems, fmt.Errorf("%s: %s gets %q, should get %q", name, address, got, want))
		}
	}
	return errors.Join(problems...)
}

// Unverified returns the number of APIs that must have the outcome [Unverified].
func (c Case) Unverified() int {
	count := 0
	for _, want := range c.want {
		if want.works {
			count++
		}
	}
	return count
}

func statusOf(api *unstructured.Unstructured) status {
	return status{
		routed: env.Condition(api, "Routed"), policies: env.Condition(api, "PoliciesEnforced"), url: urlOf(api),
	}
}

func (want status) matches(got status) bool {
	sameURL := want.url == "" || want.url == got.url
	return sameURL && strings.HasPrefix(got.routed, want.routed) && strings.HasPrefix(got.policies, want.policies)
}
