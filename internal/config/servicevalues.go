package config

import (
	"errors"
	"fmt"
	"maps"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"k8s.io/apimachinery/pkg/api/resource"
)

var (
	// imagePath matches a registry or a repository: no scheme, tag, space or slash at either end.
	imagePath = regexp.MustCompile(`^([\w.-]+|\[[0-9a-fA-F:]+\])(:[0-9]+)?(/[a-z0-9._-]+)*$`)
	// exactVersion matches a DataPower version, also that of a special build.
	exactVersion = regexp.MustCompile(`^[0-9]+(\.[0-9]+){3}[a-z0-9.]*$`)
	imageTag     = regexp.MustCompile(`^\w[\w.-]{0,127}$`)
	imageDigest  = regexp.MustCompile(`^(sha256:[0-9a-f]{64}|sha512:[0-9a-f]{128})$`)
)

// validateServiceValues checks the maps that the chart's schema leaves open. A typo in them would be ignored, or would
// give all gateways an image that cannot exist.
func validateServiceValues(defaults, merged map[string]any) error {
	var problems []string
	report := func(path, problem string) { problems = append(problems, fmt.Sprintf("at '/%s': %s", path, problem)) }
	only := func(path string, known ...string) {
		for key := range mapAt(merged, path) {
			if !slices.Contains(known, key) {
				report(path+"/"+key, "unknown key; use "+strings.Join(known, ", "))
			}
		}
	}
	matches := func(path, key string, pattern *regexp.Regexp, example string) {
		if text, _ := mapAt(merged, path)[key].(string); !pattern.MatchString(text) {
			report(path+"/"+key, "must have the form "+example)
		}
	}
	uses := slices.Sorted(maps.Keys(mapAt(defaults, "images")))
	for _, path := range []string{"registries", "images", "metering", "defaults/resources"} {
		only(path, uses...)
	}
	var images []string
	for _, use := range uses {
		images = append(images, fmt.Sprint(mapAt(merged, "images")[use]))
		matches("registries", use, imagePath, "registry.example.com/datapower")
		matches("images", use, imagePath, "datapower-prod")
		only("defaults/resources/"+use, "limits", "requests")
		for _, bound := range []string{"limits", "requests"} {
			path := "defaults/resources/" + use + "/" + bound
			only(path, "cpu", "ephemeral-storage", "memory")
			for key, value := range mapAt(merged, path) {
				if _, err := resource.ParseQuantity(fmt.Sprint(value)); err != nil && value != nil {
					report(path+"/"+key, "must be a quantity such as 12Gi or 500m")
				}
			}
		}
	}
	for channel, entry := range mapAt(merged, "catalogue/channels") {
		if entry == nil { // removes the channel
			continue
		}
		only("catalogue/channels/"+channel, "version")
		matches("catalogue/channels/"+channel, "version", exactVersion, "10.6.0.1")
	}
	for version := range mapAt(merged, "catalogue/versions") {
		if !exactVersion.MatchString(version) {
			report("catalogue/versions/"+version, "the key must have the form 10.6.0.1")
		}
		if mapAt(merged, "catalogue/versions/"+version)["tag"] != nil {
			matches("catalogue/versions/"+version, "tag", imageTag, "10.6.0.1-fix1")
		}
		only("catalogue/versions/"+version, "digests", "licenses", "tag")
		digests := "catalogue/versions/" + version + "/digests"
		only(digests, slices.Compact(slices.Sorted(slices.Values(images)))...)
		for image := range mapAt(merged, digests) {
			matches(digests, image, imageDigest, "sha256:<64 hexadecimal digits>")
		}
	}
	problems = slices.Concat(problems, danglingAliases(defaults, merged), invalidPorts(merged), mistyped(merged),
		invalidSiteLimit(merged), invalidMetering(merged), emptyCatalogueSections(defaults, merged))
	if len(problems) == 0 {
		return nil
	}
	slices.Sort(problems)
	return errors.New(strings.Join(problems, "; "))
}

func emptyCatalogueSections(defaults, merged map[string]any) (problems []string) {
	const problem = "at '/catalogue/%s': must not be empty; remove the key to keep the chart's entries"
	for name := range mapAt(defaults, "catalogue") {
		if mapAt(merged, "catalogue")[name] == nil {
			problems = append(problems, fmt.Sprintf(problem, name))
		}
	}
	return problems
}

func danglingAliases(defaults, merged map[string]any) (problems []string) {
	for alias, channel := range mapAt(merged, "catalogue/aliases") {
		// The chart's own alias may outlive a channel that the administrator removes.
		if name, _ := channel.(string); name != "" && name != mapAt(defaults, "catalogue/aliases")[alias] &&
			mapAt(merged, "catalogue/channels")[name] == nil {
			problems = append(problems, fmt.Sprintf("at '/catalogue/aliases/%s': must name a channel of catalogue.channels", alias))
		}
	}
	return problems
}

// invalidPorts finds default ports with which admission would reject every service.
func invalidPorts(values map[string]any) (problems []string) {
	for _, at := range [][2]string{{"defaults/healthCheck", "port"}, {"defaults/snmp", "port"}, {"defaults/snmp", "exporterPort"}} {
		if port, err := strconv.ParseUint(fmt.Sprint(mapAt(values, at[0])[at[1]]), 10, 16); err != nil || port == 0 {
			problems = append(problems, fmt.Sprintf("at '/%s/%s': must be a port from 1 to 65535", at[0], at[1]))
		}
	}
	return problems
}

// mapAt returns the map at a path of keys with slashes between them, nil if there is none.
func mapAt(values map[string]any, path string) map[string]any {
	for key := range strings.SplitSeq(path, "/") {
		values, _ = values[key].(map[string]any)
	}
	return values
}
