// SPDX-License-Identifier: Apache-2.0

package rolloutrecord

import (
	"slices"
	"time"

	"github.com/datapower-operator/datapower-operator/internal/gatewayconfig/certificate"
	"github.com/datapower-operator/datapower-operator/internal/gatewayconfig/finding"
	"github.com/datapower-operator/datapower-operator/internal/rollout/rolloutstate"
)

// expiryObstacle returns why gateways must not be restarted with the candidate's certificates, or "". A gateway checks
// the dates only at its start, so it keeps working with a certificate that expires later.
func expiryObstacle(r Record, o Observation) string {
	if r.Stable == nil || r.Stable.Checks == 0 {
		return "" // The certificates of the stable revision are unknown.
	}
	stable := r.Stable.Certificates
	desired := r.Desired.Certificates
	// One expired certificate must not keep another one from being renewed.
	isReplaced := func(old certificate.Use) bool { return !slices.ContainsFunc(desired, old.IsSame) }
	mayRenew := r.Stable.CryptoHash != r.Desired.CryptoHash || slices.ContainsFunc(stable, isReplaced)
	for _, use := range desired {
		if !use.HarmsAt(o.Now) {
			continue
		}
		if adds(r, use) {
			return use.Problem(o.Now) + " (" + use.Place + "); the change adds this certificate, or may use it"
		}
		stillWorks := slices.ContainsFunc(o.Pods, func(pod rolloutstate.Pod) bool {
			return pod.Runs(r.Stable.Name) && StartedBeforeExpiry(pod, use)
		})
		if stillWorks && !mayRenew {
			return use.Problem(o.Now) + " (" + use.Place + "); the change would restart the gateways"
		}
	}
	return ""
}

// StartedBeforeExpiry reports whether a running gateway has loaded a certificate while that certificate was valid.
func StartedBeforeExpiry(pod rolloutstate.Pod, use certificate.Use) bool {
	return !pod.Started.IsZero() && !use.IsExpired(pod.Started)
}

// adds reports whether the stable revision certainly does not use a certificate of the desired one.
func adds(r Record, use certificate.Use) bool {
	isUnused := func(old certificate.Use) bool { return old.IsUnused }
	used := slices.DeleteFunc(slices.Clone(r.Stable.Certificates), isUnused)
	if len(used) >= certificate.MaxUses && use.NotAfter >= used[len(used)-1].NotAfter {
		return false // The record may have had no room for the certificate.
	}
	closed := finding.Closed(r.Stable.Gaps, r.Desired.Gaps)
	return !slices.ContainsFunc(used, func(old certificate.Use) bool { return old.Period == use.Period }) &&
		!mayHide(closed, finding.MistakeScope{Rule: finding.CertificateDates})
}

// RestartObstacle returns why the gateways must not restart with the stable revision, or "". A rollout would be blocked
// for the same reason.
func RestartObstacle(r Record, pods []rolloutstate.Pod, now time.Time) string {
	if r.Stable == nil || r.Policy.Manual {
		return ""
	}
	r.Desired = *r.Stable
	return expiryObstacle(r, Observation{Pods: pods, Now: now})
}
