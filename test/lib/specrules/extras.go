// SPDX-License-Identifier: Apache-2.0

package specrules

import "strings"

const (
	needsSecret = "needs secret: name your own Secret, or remove the key"
	elsewhere   = ": choose another path, and copy files from there with initCmds"
	noVolume    = `spec.extraVolumes has no volume "revision": add the volume, or correct the name` +
		"; a service's lists replace those of the chart values, so repeat the site's volume and its mount"
	oneVolume = "extraVolumes: [{name: a, emptyDir: {}}]\n"
)

// mounted returns a spec that mounts an extra volume at some paths of the gateway's container.
func mounted(paths ...string) string {
	return oneVolume + "extraVolumeMounts: [{name: a, mountPath: " +
		strings.Join(paths, "}, {name: a, mountPath: ") + "}]\n"
}

// container returns a spec whose extra container has further fields.
func container(fields string) string {
	return oneVolume + "extraInitContainers: [{name: a, image: a, " + fields + "}]"
}

// inBoth completes a rule for which the chart has the webhook's message, without the type of the error.
func inBoth(rule Rule) Rule {
	_, detail, _ := strings.Cut(rule.Message, ": ")
	rule.ChartMessage = rule.Path + ": " + detail
	return rule
}
