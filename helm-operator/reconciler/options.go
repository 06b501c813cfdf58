package reconciler

import (
	"fmt"
	"time"

	"github.com/datapower-operator/datapower-operator/api/datapower"
	"github.com/datapower-operator/datapower-operator/internal/config"
	"github.com/datapower-operator/datapower-operator/internal/service/operating"
)

const (
	// ReconcilePeriodAnnotation overrides the watch's reconcilePeriod.
	ReconcilePeriodAnnotation = "helm.sdk.operatorframework.io/reconcile-period"
	// pauseDurationAnnotation records the duration that the expiration of a pause was computed from.
	pauseDurationAnnotation = "datapower.ibm.com/pause-duration"
	// minimumPeriod keeps a user from filling the workers with reconciles of one resource.
	minimumPeriod = 10 * time.Second
)

// unsupportedAnnotations are annotations of other helm-operators that have no effect here, with the reason.
var unsupportedAnnotations = map[string]string{
	"helm.sdk.operatorframework.io/uninstall-wait":          "the garbage collector deletes the objects; use 'kubectl delete --cascade=foreground' to wait for it",
	"helm.sdk.operatorframework.io/install-disable-hooks":   "charts have no hooks",
	"helm.sdk.operatorframework.io/upgrade-disable-hooks":   "charts have no hooks",
	"helm.sdk.operatorframework.io/uninstall-disable-hooks": "charts have no hooks",
	"helm.sdk.operatorframework.io/install-description":     "the operator keeps one revision of a release",
	"helm.sdk.operatorframework.io/upgrade-description":     "the operator keeps one revision of a release",
	"helm.sdk.operatorframework.io/uninstall-description":   "the operator keeps one revision of a release",
	"helm.sdk.operatorframework.io/upgrade-force":           "the operator never deletes an object in order to change it",
	"helm.sdk.operatorframework.io/rollback-force":          "the operator never rolls back",
}

// options are the settings that a user makes by annotations on a custom resource.
type options struct {
	// paused stops all changes until the given time. Without a time the pause has no end.
	paused bool
	until  time.Time
	// hibernate deletes the rendered objects and keeps the custom resource.
	hibernate bool
	// period overrides the watch's reconcile period when it is positive.
	period time.Duration
	// ignored adds to the watch's rules.
	ignored []config.IgnoreRule
	// set and remove are the annotations to write before anything else.
	set    map[string]string
	remove []string
	// invalid lists annotations that have no effect, with the reason.
	invalid []string
}

// readOptions interprets annotations at the time now.
func readOptions(annotations map[string]string, now time.Time) options {
	asked := operating.Of(annotations)
	o := options{hibernate: asked.Hibernate}
	o.readPause(annotations, now)
	if v, ok := annotations[ReconcilePeriodAnnotation]; ok {
		d, err := time.ParseDuration(v)
		if err != nil || d < minimumPeriod {
			o.reject(ReconcilePeriodAnnotation, v, "a duration of at least 10s")
		} else {
			o.period = d
		}
	}
	var err error
	if o.ignored, err = config.ParseIgnoreRules(asked.IgnoreDrift); err != nil {
		o.invalid = append(o.invalid, fmt.Sprintf("annotation %s is ignored: %v", operating.IgnoreDriftAnnotation, err))
	}
	for key := range annotations {
		if reason, known := unsupportedAnnotations[key]; known {
			o.invalid = append(o.invalid, fmt.Sprintf("annotation %s is ignored: %s", key, reason))
		}
	}
	return o
}

// readPause reads the pause annotation. "true" pauses without an end. A duration of at least a minute pauses until the
// expiration, which the operator writes into a second annotation. Another duration starts the pause anew. After the
// expiration the operator removes the annotations.
func (o *options) readPause(annotations map[string]string, now time.Time) {
	pause := operating.Of(annotations).Pause
	value := annotations[datapower.PauseAnnotation]
	expiration, hasExpiration := annotations[datapower.PauseExpirationAnnotation]
	recorded, hasDuration := annotations[pauseDurationAnnotation]
	if pause.Invalid {
		o.reject(datapower.PauseAnnotation, value, `"true" or a duration of at least 1m`)
		return
	}
	if pause.Duration == 0 {
		o.paused = pause.Indefinite
		if hasExpiration || hasDuration {
			o.remove = []string{datapower.PauseExpirationAnnotation, pauseDurationAnnotation}
		}
		return
	}
	until, err := time.Parse(time.RFC3339, expiration)
	if !hasExpiration || err != nil || hasDuration && recorded != value {
		until = now.Add(pause.Duration).Truncate(time.Second)
		o.set = map[string]string{
			datapower.PauseExpirationAnnotation: until.UTC().Format(time.RFC3339), pauseDurationAnnotation: value,
		}
	}
	if !now.Before(until) {
		o.remove = []string{datapower.PauseAnnotation, datapower.PauseExpirationAnnotation, pauseDurationAnnotation}
		return
	}
	o.paused, o.until = true, until
}

// untilResumed returns the time until a pause ends, or 0 if the pause has no end.
func (o *options) untilResumed(now time.Time) time.Duration {
	if o.until.IsZero() {
		return 0
	}
	return max(o.until.Sub(now), time.Second)
}

func (o *options) reject(annotation, value, form string) {
	o.invalid = append(o.invalid, fmt.Sprintf("annotation %s is ignored: %q is not %s", annotation, value, form))
}
