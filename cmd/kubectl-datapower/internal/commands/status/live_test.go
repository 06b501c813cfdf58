// SPDX-License-Identifier: Apache-2.0

package status

import (
	"context"
	"errors"
	"regexp"
	"strings"
	"testing"
	"testing/synctest"
	"time"
	"unicode/utf8"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/apimachinery/pkg/watch"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/interceptor"

	"github.com/datapower-operator/datapower-operator/api/datapower"
	"github.com/datapower-operator/datapower-operator/api/datapower/v1beta3"
	"github.com/datapower-operator/datapower-operator/cmd/kubectl-datapower/internal/cli"
	. "github.com/datapower-operator/datapower-operator/test/lib/plugintest"
)

// verifying returns the screen of a service whose canary retries a request.
func verifying() Screen {
	return Screen{
		Service: ServiceView{
			Namespace: "prod", Name: "shop", Phase: "Pending", Version: "10.6.0.11", Desired: 2, Ready: 2,
		},
		Revision: "shop-7d4b5f9c8",
		Rollout:  "Verifying", Cause: "shop-local/hello.js", Step: &v1beta3.Step{Message: "checking shop-2"},
		Canary: &v1beta3.Canary{Pod: "shop-2", Deadline: new(Before(-110 * time.Second)), Checks: []v1beta3.Check{
			{Name: "objects", Result: v1beta3.CheckPassed},
			{Name: "request greeting", Result: v1beta3.CheckRetrying, Message: "the status is 503 instead of 2xx"},
		}},
		Pods: []PodView{
			{Name: "shop-0", Revision: "shop-6c8db749fb", Traffic: true, Ready: true},
			{Name: "shop-1", Revision: "shop-6c8db749fb", Traffic: true, Ready: true},
			{Name: "shop-2", Revision: "shop-7d4b5f9c8", State: "Running"},
		},
	}
}

func frameOf(s Screen, width, height int, isColoured bool) string {
	frame := draw(sectionsOf(s), width, height, isColoured, Now)
	return strings.ReplaceAll(frame, clearLine, "")
}

func TestTheLiveViewShowsTheCanary(t *testing.T) {
	plain := frameOf(verifying(), maxTextWidth, 24, false)
	coloured := frameOf(verifying(), maxTextWidth, 24, true)
	Golden(t, "live.txt", plain)
	assert.Contains(t, coloured, "\x1b[32mServing   yes\x1b[0m")
	assert.Equal(t, plain, regexp.MustCompile(`\x1b\[\d+m`).ReplaceAllString(coloured, ""))
}

func TestEveryFrameFitsTheTerminalAndHasNoForgedControls(t *testing.T) {
	s, forged := verifying(), "\x1b[2J\u009b\t"+strings.Repeat("ü", 200)+strings.Repeat(" word", 100)
	s.Cause, s.Step.Message, s.Pods[2].State, s.Canary.Checks[1].Name = forged, forged, forged, forged
	s.Problems = []ProblemView{{Reason: forged, Message: forged, NextStep: forged}}
	for width := 2*cli.LabelWidth + 1; width <= maxTextWidth; width += 13 {
		for _, height := range []int{3, 24, 500} {
			frame := frameOf(s, width, height, false)
			assert.NotRegexp(t, `[\x00-\x09\x0b-\x1f\x{80}-\x{9f}]`, frame)
			used := 0
			for row := range strings.SplitSeq(frame, "\n") {
				used += max(1, (utf8.RuneCountInString(row)+width-1)/width)
			}
			require.LessOrEqual(t, used, height, frame)
		}
	}
}

func TestAPipeGetsOneLineForEachChange(t *testing.T) {
	var out strings.Builder
	s := verifying()
	printed := printChanges(&out, sectionsOf(s)[0], nil, Now)
	assert.Contains(t, out.String(), "12:00:00 Step      checking shop-2, 110 s left\n")
	out.Reset()
	s.Pods = nil
	printChanges(&out, sectionsOf(s)[0], printed, Now.Add(time.Second))
	assert.Equal(t, "12:00:01 Service   prod/shop: Pending, 2 of 2 gateways ready\n12:00:01 Serving   no\n",
		out.String())
}

func TestServingNamesAListenerThatIsDown(t *testing.T) {
	pod := Pod("gw-0", "10.0.0.1", corev1.ConditionTrue)
	pod.Status.Conditions = append(pod.Status.Conditions, corev1.PodCondition{
		Type: datapower.PodConditionObjectsUp, Status: corev1.ConditionFalse, Reason: datapower.ReasonPortClosed,
		Message: "a file is missing; nothing listens on exposed port 8080",
	})
	assert.Contains(t, screenOf(t, Service(), pod), "Serving   nothing listens on exposed port 8080 of pod gw-0\n")
}

func TestTheViewFollowsTheServiceWhateverHappensToItsWatches(t *testing.T) {
	for name, watchErr := range map[string]error{
		"forbidden": apierrors.NewForbidden(schema.GroupResource{}, "", errors.New("no")),
		"failed":    errors.New("connection refused"),
		"lost":      nil,
	} {
		synctest.Test(t, func(t *testing.T) {
			cluster, isWatcher := newTerminal(t, Service()).Objects.(client.WithWatch)
			require.True(t, isWatcher)
			start, service := time.Now(), Service()
			flaky := interceptor.NewClient(cluster, interceptor.Funcs{
				Watch: func(context.Context, client.WithWatch, client.ObjectList, ...client.ListOption) (
					watch.Interface, error,
				) {
					return watch.NewEmptyWatch(), watchErr
				},
				List: func(ctx context.Context, c client.WithWatch, l client.ObjectList, o ...client.ListOption) error {
					if since := time.Since(start); since > 0 && since < pollInterval {
						return errors.New("the API server restarts")
					}
					return c.List(ctx, l, o...)
				},
			})
			var seen []string
			err := follow(t.Context(), cli.Clients{Objects: flaky, Namespace: "prod"}, "gw", func(s Screen, err error) {
				switch {
				case err != nil && len(seen) == 0:
					seen = append(seen, "failure")
					require.NoError(t, cluster.Get(t.Context(), client.ObjectKeyFromObject(service), service))
					service.Status.RolloutState = "Verifying"
					require.NoError(t, cluster.Update(t.Context(), service))
				case s.Rollout == "Verifying" && len(seen) == 1:
					seen = append(seen, s.Rollout)
					require.NoError(t, cluster.Delete(t.Context(), service))
				}
				require.Less(t, time.Since(start), resyncInterval, "%s: the view did not poll", name)
			})
			assert.True(t, apierrors.IsNotFound(err), name)
			assert.Equal(t, []string{"failure", "Verifying"}, seen, name)
		})
	}
}

func TestAFinishedChangeDoesNotReadLikeTheCauseOfAProblem(t *testing.T) {
	s := verifying()
	s.Problems = []ProblemView{{Reason: "ReferenceNotFound", Message: "Secret admin does not exist"}}
	assert.NotContains(t, frameOf(s, maxTextWidth, 24, false), "finished")
	s.Rollout, s.Step = "Stable", nil
	assert.Contains(t, frameOf(s, maxTextWidth, 24, false), "Change    shop-local/hello.js (finished)\n")
}
