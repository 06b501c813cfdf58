// SPDX-License-Identifier: Apache-2.0

package config

import (
	"fmt"
	"regexp"
	"strconv"
	"strings"
)

// siteLimitPattern matches a number of services, or a percentage of at most 100.
var siteLimitPattern = regexp.MustCompile(`^([0-9]{1,6}|([0-9]{1,2}|100)%)$`)

// SiteLimit is the chart value siteChanges.maxConcurrent: a number or a percentage.
type SiteLimit string

// defaultSiteLimit applies if the value is null. The chart has the same.
const defaultSiteLimit SiteLimit = "10%"

// SiteLimit returns how many services may have an unfinished site change.
func (s *Service) SiteLimit() SiteLimit { return siteLimitOf(s.Values) }

func siteLimitOf(values map[string]any) SiteLimit {
	if value := mapAt(values, "siteChanges")["maxConcurrent"]; value != nil {
		return SiteLimit(fmt.Sprint(value))
	}
	return defaultSiteLimit
}

// IsUnlimited reports whether all services may change at once.
func (l SiteLimit) IsUnlimited() bool { return l == "100%" }

// Of returns the limit for a site with a number of services. A percentage is rounded up.
func (l SiteLimit) Of(services int) int {
	digits, isPercentage := strings.CutSuffix(string(l), "%")
	number, _ := strconv.Atoi(digits) // The chart values are validated.
	if isPercentage {
		return (number*services + 99) / 100
	}
	return number
}

func invalidSiteLimit(values map[string]any) []string {
	if siteLimitPattern.MatchString(string(siteLimitOf(values))) {
		return nil
	}
	return []string{"at '/siteChanges/maxConcurrent': must be a number such as 2, or a percentage from 0% to 100%"}
}
