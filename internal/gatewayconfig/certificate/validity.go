// SPDX-License-Identifier: Apache-2.0

package certificate

import (
	"fmt"
	"time"
)

const (
	day = 24 * time.Hour
	// longestNotice is how early a gateway's own certificate monitor warns by default.
	longestNotice = 30 * day
	// lifetimeShare shortens the notice for a short-lived certificate. cert-manager renews when a third of the
	// lifetime is left by default, and a renewal 15 days before the end of 90 days still comes first.
	lifetimeShare = 7
	// clockSkew is how far the clock of an issuer may be ahead.
	clockSkew = time.Minute
)

// Period is the validity of a certificate in Unix seconds. JSON cannot encode every date of a certificate as a time.
type Period struct {
	NotBefore int64 `json:"notBefore"`
	NotAfter  int64 `json:"notAfter"`
}

// IsExpired reports whether the period has ended at a time.
func (p Period) IsExpired(at time.Time) bool { return !at.Before(p.end()) }

func (p Period) end() time.Time   { return time.Unix(p.NotAfter, 0) }
func (p Period) start() time.Time { return time.Unix(p.NotBefore, 0).Add(-clockSkew) }

// Notice returns the time from which the certificate counts as expiring.
func (p Period) Notice() time.Time {
	return p.end().Add(-min(longestNotice, p.end().Sub(p.start())/lifetimeShare))
}

// UntilChange returns the time until [Use.Problem] may give another result, or 0 if it never does.
func (p Period) UntilChange(now time.Time) time.Duration {
	for _, change := range []time.Time{p.start(), p.Notice(), p.end()} {
		if change.After(now) {
			return change.Sub(now)
		}
	}
	return 0
}

// MaxUses bounds the certificates that a rollout record stores for one revision.
const MaxUses = 100

// Use is a certificate whose dates a gateway checks at its start. Rollout records store it.
type Use struct {
	// URL is how a command names the file, and Place is the input that has the file.
	URL   string `json:"url"`
	Place string `json:"place"`
	Period
	// IsUnused is true if nothing names the certificate. It is false in the records of earlier releases.
	IsUnused bool `json:"unused,omitempty"`
}

// HarmsAt reports whether a gateway that starts at a time may have objects down because of the certificate.
func (u Use) HarmsAt(start time.Time) bool { return u.IsExpired(start) && !u.IsUnused }

// IsSame reports whether two entries have the same certificate under the same URL, in whichever input.
func (u Use) IsSame(other Use) bool { return u.URL == other.URL && u.Period == other.Period }

// Problem says what is wrong with the dates at a time, what a restart would do, and what to do. It is empty if all is
// well. The text stays the same while time passes, so that it causes no write of a status.
func (u Use) Problem(now time.Time) string {
	const effect = "has the objects that use the certificate down"
	describe := func(format string, date int64) string {
		return fmt.Sprintf("the certificate %.200q "+format, u.URL, time.Unix(date, 0).UTC().Format(time.RFC3339))
	}
	switch {
	case u.IsExpired(now) && u.IsUnused:
		return describe("expired at %s, and nothing names it: remove or renew it", u.NotAfter)
	case u.IsExpired(now):
		return describe("expired at %s, so a gateway that starts or restarts "+effect+": renew it", u.NotAfter)
	case now.Before(u.start()):
		return describe("is not valid before %s, so a gateway that starts or restarts earlier "+effect+
			": use a certificate that is valid now", u.NotBefore)
	case !now.Before(u.Notice()):
		return describe("expires at %s, and a gateway that starts or restarts later "+effect+": renew it", u.NotAfter)
	}
	return ""
}
