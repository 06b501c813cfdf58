// SPDX-License-Identifier: Apache-2.0

package status

import (
	"cmp"
	"fmt"
	"slices"
	"time"

	"github.com/datapower-operator/datapower-operator/api/datapower"
	"github.com/datapower-operator/datapower-operator/internal/gatewayconfig/certificate"
	"github.com/datapower-operator/datapower-operator/internal/util/delay"
)

const (
	// maxNamed leaves room for other warnings beside those about certificates and Secrets.
	maxNamed = 5
	// longestTimer bounds the effect of a clock that is set while the timer runs.
	longestTimer = 24 * time.Hour
)

// certificatesOf returns the certificates that the gateways run, and those that they are to get.
func certificatesOf(in Input) []certificate.Use {
	if in.Record.Stable == nil {
		return in.Record.Desired.Certificates
	}
	return slices.Concat(in.Record.Stable.Certificates, in.Record.Desired.Certificates)
}

// certificateWarnings names the certificates that have expired, expire soon or are not yet valid.
func certificateWarnings(in Input) (warnings problems) {
	isWithheld := planOf(in).HoldsChange() && !isSoaking(in)
	byExpiry := func(a, b certificate.Use) int { return cmp.Compare(a.NotAfter, b.NotAfter) }
	for _, use := range slices.SortedStableFunc(slices.Values(certificatesOf(in)), byExpiry) {
		found := problem{severity: severityWarning, cause: use.Problem(in.Now), place: use.Place}
		isNew := in.Record.Stable != nil && !slices.ContainsFunc(in.Record.Stable.Certificates, use.IsSame)
		switch found.kind = datapower.WarningCertificateExpiring; {
		case isNew && isWithheld: // No client gets this certificate, so the alert is not critical.
			found.kind = datapower.WarningConfiguration
		case use.IsExpired(in.Now):
			found.kind = datapower.WarningCertificateExpired
		case in.Now.Unix() < use.NotBefore:
			found.kind = datapower.WarningCertificateNotYetValid
		}
		if found.cause != "" && !slices.Contains(warnings, found) {
			warnings = append(warnings, found)
		}
	}
	if more := len(warnings) - maxNamed; more > 0 {
		rest := warn(warnings[maxNamed].kind, fmt.Sprintf("the dates of %d more need attention too", more))
		return append(warnings[:maxNamed], rest...)
	}
	return warnings
}

// certificateRequeue returns the time until [certificateWarnings] may change, or 0.
func certificateRequeue(in Input) (requeue time.Duration) {
	for _, use := range certificatesOf(in) {
		requeue = delay.Soonest(requeue, use.UntilChange(in.Now))
	}
	return min(requeue, longestTimer)
}

// waitingSecrets names the changed Secrets of a rejected or blocked change. A renewal joins such a change silently.
func waitingSecrets(in Input) []string {
	names := changedSecrets(in)
	if names == "" || !planOf(in).Verdict.Rejected() {
		return nil
	}
	return []string{"the new content of Secret " + names + " reaches no gateway while the rollout is stopped"}
}

// changedSecrets names the Secrets whose content differs between the stable and the desired revision, or returns "".
func changedSecrets(in Input) string {
	if in.Record.Stable == nil {
		return ""
	}
	var changed []string
	for name, hash := range in.Record.Desired.Secrets {
		if old, wasUsed := in.Record.Stable.Secrets[name]; wasUsed && old != hash {
			changed = append(changed, name)
		}
	}
	if len(changed) == 0 {
		return ""
	}
	slices.Sort(changed)
	names := quoted(changed[:min(len(changed), maxNamed)])
	if more := len(changed) - maxNamed; more > 0 {
		names += fmt.Sprintf(" and %d more", more)
	}
	return names
}
