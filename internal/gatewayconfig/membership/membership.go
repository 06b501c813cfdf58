// SPDX-License-Identifier: Apache-2.0

// Package membership decides whether the gateways of two revisions can be in the same group of a peering. Its types
// hold no secret, so the rollout record may store them.
package membership

import (
	"time"
)

// Settings are what the members of one peering must agree on.
type Settings struct {
	// Peering is "domain/name".
	Peering     string   `json:"peering"`
	Port        int      `json:"port"`
	MonitorPort int      `json:"monitorPort"`
	Password    Password `json:"password"`
	Trust       Trust    `json:"trust,omitzero"`
}

// Password identifies a password without revealing it.
type Password struct {
	// Hash is a keyed hash. Key identifies its key, because only hashes with the same key can be compared.
	Hash string `json:"hash,omitempty"`
	Key  string `json:"key,omitempty"`
	// IsDefault is true if the firmware ignores the password, and uses its default password.
	IsDefault bool `json:"isDefault,omitempty"`
}

// Difference is a setting that keeps gateways from peering.
type Difference string

// The differences. Each value is the name that a message uses.
const (
	Port            Difference = "port"
	MonitorPort     Difference = "monitorPort"
	OtherPassword   Difference = "password"
	DefaultPassword Difference = "password (one of the two firmware versions can only use its default password)"
	OtherTrust      Difference = "CA"
)

// Differences returns why a gateway with the settings next cannot join a group with the settings running. What is not
// known is no difference. The dates of the certificates do not count.
func Differences(running, next Settings) (found []Difference) {
	if running.Port != next.Port {
		found = append(found, Port)
	}
	if running.MonitorPort != next.MonitorPort {
		found = append(found, MonitorPort)
	}
	switch a, b := running.Password, next.Password; {
	case a.IsDefault != b.IsDefault:
		found = append(found, DefaultPassword)
	case !a.IsDefault && a.Key == b.Key && a.Hash != b.Hash:
		found = append(found, OtherPassword)
	}
	if distrust(running.Trust, next.Trust) {
		found = append(found, OtherTrust)
	}
	return found
}

// IsExpired reports whether a certificate of the members has expired. No gateway can join their group any more.
func (s Settings) IsExpired(now time.Time) bool {
	return s.Trust.NotAfter != 0 && now.Unix() > s.Trust.NotAfter
}
