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
	mayRenew := r.Stable.CryptoHash != r.Desired.CryptoHash ||
		slices.ContainsFunc(stable, func(old certificate.Use) bool { return !slices.Contains(desired, old) })
	for _, use := range desired {
		if !use.IsExpired(o.Now) {
			continue
		}
		if adds(r, use) {
			return use.Problem(o.Now) + " (" + use.Place + "); the change adds this certificate"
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

// adds reports whether the stable revision certainly lacks a certificate of the desired one.
func adds(r Record, use certificate.Use) bool {
	stable := r.Stable.Certificates
	if len(stable) >= certificate.MaxUses && use.NotAfter >= stable[len(stable)-1].NotAfter {
		return false // The record may have had no room for the certificate.
	}
	return !slices.ContainsFunc(stable, func(old certificate.Use) bool { return old.Period == use.Period }) &&
		!mayHide(closedGaps(r), Mistake{Rule: finding.CertificateDates})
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
