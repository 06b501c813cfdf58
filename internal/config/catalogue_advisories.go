package config

import (
	"fmt"
)

// advisory is a critical vulnerability of DataPower, as values.yaml lists it.
type advisory struct {
	Summary  string `json:"summary"`
	Link     string `json:"link"`
	Affected []struct {
		versionRange
		Fixed string `json:"fixed"`
	} `json:"affected"`
}

// unmaintained is a range of versions that get no more security fixes, and the channel to move to.
type unmaintained struct {
	versionRange
	Successor string `json:"successor"`
}

type versionRange struct {
	From   string `json:"from"`
	Before string `json:"before"`
}

func (r versionRange) contains(exact string) bool {
	return exactVersion.MatchString(exact) &&
		compareVersions(r.From, exact) <= 0 && compareVersions(exact, r.Before) < 0
}

// Advisories returns a sentence for each known vulnerability of a version, with the version that fixes it, and a
// sentence if the version gets no more fixes. name is a version as for [Catalogue.Resolve].
func (c *Catalogue) Advisories(name string) []string {
	exact, _ := c.Resolve(name)
	var found []string
	for _, v := range c.Vulnerabilities(exact) {
		found = append(found, fmt.Sprintf("%s has %s (%s): update to %s", exact, v.ID, v.Summary, v.Fixed))
	}
	if successor := c.SuccessorOf(exact); successor != "" {
		found = append(found, fmt.Sprintf(
			"%s belongs to a release that gets no more security fixes: update to %s", exact, successor))
	}
	return found
}

// Vulnerability is a known critical vulnerability of a version. Fixed is the version that fixes it.
type Vulnerability struct {
	ID      string `json:"id"`
	Summary string `json:"summary"`
	Fixed   string `json:"fixed"`
}

// Vulnerabilities returns those of an exact version.
func (c *Catalogue) Vulnerabilities(exact string) (found []Vulnerability) {
	for _, id := range names(c.advisories) {
		for _, affected := range c.advisories[id].Affected {
			if affected.contains(exact) {
				found = append(found, Vulnerability{id, c.advisories[id].Summary, affected.Fixed})
			}
		}
	}
	return found
}

// SuccessorOf returns the channel to move to if an exact version gets no more security fixes, and otherwise "".
func (c *Catalogue) SuccessorOf(exact string) string {
	for _, release := range c.unmaintained {
		if release.contains(exact) {
			return release.Successor
		}
	}
	return ""
}
