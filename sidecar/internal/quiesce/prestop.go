// SPDX-License-Identifier: Apache-2.0

package quiesce

import (
	"cmp"
	"path"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"time"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/utils/ptr"

	"github.com/datapower-operator/datapower-operator/internal/service/gatewaypod"
)

// preStop is the time from the deletion of a pod until its gateway gets SIGTERM.
type preStop struct {
	duration time.Duration
	// exact is false for a hook other than sleep. The duration is then the grace period, which is an upper limit.
	exact bool
}

// Containers returns as much of a pod's containers as a cache must keep for this package.
func Containers(pod *corev1.Pod) []corev1.Container {
	gateway := gatewaypod.ContainerSpec(pod.Spec)
	if pod.DeletionTimestamp == nil || gateway.Name == "" {
		return nil
	}
	return []corev1.Container{{Name: gateway.Name, Lifecycle: gateway.Lifecycle}}
}

func preStopWait(pod *corev1.Pod) preStop {
	lifecycle := ptr.Deref(gatewaypod.ContainerSpec(pod.Spec).Lifecycle, corev1.Lifecycle{})
	seconds, sleeps := sleepOf(ptr.Deref(lifecycle.PreStop, corev1.LifecycleHandler{}))
	if !sleeps {
		return preStop{duration: gracePeriod(pod)}
	}
	return preStop{time.Duration(min(seconds, gracePeriod(pod).Seconds()) * float64(time.Second)), true}
}

// sleepOf returns the seconds of a hook that does nothing but sleep.
func sleepOf(hook corev1.LifecycleHandler) (seconds float64, sleeps bool) {
	if hook.Sleep != nil {
		return float64(hook.Sleep.Seconds), true
	}
	return sleepCommand(ptr.Deref(hook.Exec, corev1.ExecAction{}).Command)
}

var (
	shells = []string{"sh", "bash", "ash", "dash"}
	// launchers run the command that follows them.
	launchers = []string{"exec", "env", "busybox"}
	// scriptOption matches the option with which a shell runs its next argument, such as -c or -ec.
	scriptOption = regexp.MustCompile(`^-[a-z]*c[a-z]*$`)
	// interval matches an argument of sleep.
	interval      = regexp.MustCompile(`^(\d+\.?\d*|\.\d+|inf|infinity)([smhd]?)$`)
	secondsOfUnit = map[string]float64{"m": 60, "h": 60 * 60, "d": 24 * 60 * 60}
)

// sleepCommand understands a command line that runs sleep, either directly or as the only command of a shell.
func sleepCommand(words []string) (seconds float64, sleeps bool) {
	if len(words) < 2 {
		return 0, false
	}
	switch program := path.Base(words[0]); {
	case slices.Contains(launchers, program):
		return sleepCommand(words[1:])
	case slices.Contains(shells, program) && len(words) == 3 && scriptOption.MatchString(words[1]):
		return sleepCommand(strings.Fields(strings.TrimRight(words[2], "; \n")))
	case program != "sleep":
		return 0, false
	}
	for _, argument := range words[1:] { // sleep adds its arguments up.
		match := interval.FindStringSubmatch(argument)
		if match == nil {
			return 0, false
		}
		number, _ := strconv.ParseFloat(match[1], 64) // A number that is too large becomes infinity.
		seconds += number * cmp.Or(secondsOfUnit[match[2]], 1)
	}
	return seconds, true
}
