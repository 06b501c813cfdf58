// SPDX-License-Identifier: Apache-2.0

package gate

import (
	"slices"
	"time"

	corev1 "k8s.io/api/core/v1"
)

const (
	// warmUp is the start of a soak, in which no error counts.
	warmUp = 30 * time.Second
	// averageSpan is the time before a soak from which the average of the old gateways is taken.
	averageSpan = 5 * time.Minute
	// maxCompared is the number of old gateways whose logs are read each minute.
	maxCompared = 2
)

// Log is what the gate learns from the end of a gateway's log. The zero value is a log that could not be read.
type Log struct {
	// Begins is the time of the oldest line that was read. Earlier errors are unknown, for example after a rotation.
	Begins time.Time
	// IsUnderstood is true if a line has the text format of a gateway.
	IsUnderstood bool
	// Errors has an entry for each transaction of a client for which the gateway has logged an error.
	Errors []LoggedError
}

// LoggedError is a transaction that has failed. A fault is an uncaught exception or an unreachable backend.
type LoggedError struct {
	At      time.Time
	IsFault bool
}

// count returns the errors from one time until just before another one.
func (l Log) count(from, to time.Time) (counted Errors) {
	for _, logged := range l.Errors {
		if logged.At.Before(from) || !logged.At.Before(to) {
			continue
		}
		counted.All++
		if logged.IsFault {
			counted.Faults++
		}
	}
	return counted
}

// ErrorCount is a comparison of logs that is due.
type ErrorCount struct {
	// Pods are the canary and the old gateways. Their logs are needed from the time From.
	Pods []*corev1.Pod
	From time.Time
	// Before is the check to which the count adds.
	Before ErrorCheck

	soakStart, now time.Time
}

// DueErrorCount returns the count that must precede a decision, or nil. The caller reads the logs, stores the result of
// [ErrorCount.Check], and decides again. A count is due at the start of a soak, each minute, and at the end.
func DueErrorCount(o Observation, decision Decision) *ErrorCount {
	canary := o.Canary()
	if !o.IsOnTrial() || canary == nil || decision.Result == Rejected {
		return nil
	}
	soak := o.SoakOf(canary)
	check := o.errorCheck()
	isFirst := !soak.HasBegun() || check.Subject != soak.Subject
	if !soak.HasBegun() {
		soak = decision.NewSoak
	}
	isLast := decision.Result == Passed || decision.NewSoak.Doubt != ""
	isDue := isFirst || isLast || o.Now.Sub(check.Until) >= SoakPause
	if !soak.HasBegun() || !isDue {
		return nil
	}
	if isFirst { // The totals belong to the change, so an eviction of the canary does not clear them.
		check = ErrorCheck{Subject: soak.Subject, Until: later(soak.Since.Add(warmUp), o.Now), Totals: check.Totals}
	}
	count := &ErrorCount{From: soak.Since.Add(-averageSpan), Before: check, soakStart: soak.Since, now: o.Now}
	old := OldGateways(o.Set, o.Pods)
	if check.Average != nil {
		count.From = check.Until
		old = old[:min(len(old), maxCompared)]
	}
	count.Pods = append([]*corev1.Pod{canary}, old...)
	return count
}

// Check returns the check after the count. logs has the log of each of [ErrorCount.Pods]. A minute that cannot be
// compared neither counts nor ends a series.
func (c ErrorCount) Check(logs []Log) ErrorCheck {
	check := c.Before
	canary := logs[0]
	old := slices.DeleteFunc(slices.Clone(logs[1:]), func(log Log) bool { return !log.IsUnderstood })
	if check.Average == nil && len(old) > 0 {
		check.Average = new(c.average(old))
	}
	if !c.now.After(check.Until) {
		return check
	}
	from := later(check.Until, canary.Begins) // Only the time that all logs cover can be compared.
	for _, log := range old {
		from = later(from, log.Begins)
	}
	check.Until = c.now
	switch {
	case len(logs) == 1:
		return check.skipped("no old gateway serves")
	case !canary.IsUnderstood:
		return check.skipped(describeUnusable(canary, c.Pods[0]))
	case len(old) == 0:
		return check.skipped(describeUnusable(logs[1], c.Pods[1]))
	case !from.Before(c.now):
		return check.skipped("the logs have no time in common")
	}
	span := c.now.Sub(from)
	counted := Totals{Canary: canary.count(from, c.now), Usual: check.Average.times(span.Minutes())}
	for _, log := range old {
		counted.Old = counted.Old.orMore(log.count(from, c.now))
	}
	if c.now.Sub(c.Before.Until) >= SoakPause { // The last count of a soak has only a part of a minute.
		check.Series = nextInSeries(check.Series, counted, span)
	}
	check.Totals = check.plus(counted)
	check.WhySkipped = ""
	return check
}

// average returns the errors that the worst old gateway has had in a minute before the soak. A noisy client of that
// gateway can move to the canary.
func (c ErrorCount) average(old []Log) (worst Errors) {
	for _, log := range old {
		from := later(c.soakStart.Add(-averageSpan), log.Begins)
		if span := c.soakStart.Sub(from); span >= time.Second {
			worst = worst.orMore(log.count(from, c.soakStart).times(1 / span.Minutes()))
		}
	}
	return worst
}

func describeUnusable(log Log, pod *corev1.Pod) string {
	if log.Begins.IsZero() {
		return "the log of pod " + pod.Name + " is empty or cannot be read"
	}
	return "the log of pod " + pod.Name + " has no line in the gateway's text format"
}

func later(a, b time.Time) time.Time {
	if a.After(b) {
		return a
	}
	return b
}
