// SPDX-License-Identifier: Apache-2.0

package move

import (
	"cmp"
	"fmt"
	"regexp"
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/utils/ptr"

	"github.com/datapower-operator/datapower-operator/api/datapower"
	"github.com/datapower-operator/datapower-operator/api/datapower/v1beta3"
	"github.com/datapower-operator/datapower-operator/internal/config"
	"github.com/datapower-operator/datapower-operator/internal/service/gatewaypod"
)

const belongsInGit = "Make the same change in Git, or the next apply takes it back."

var (
	// imageParts has the groups repository, tag and digest.
	imageParts = regexp.MustCompile(`(?s)^(.*?)(?::([^:/@]+))?(?:@([^@]*))?$`)
	// versionLike also matches special builds, such as 10.6.0.6em5.
	versionLike = regexp.MustCompile(`^\d+(\.\d+){3}[\w.-]*$`)
)

// firmware is what a pod shows of its firmware. version is empty if it is unknown.
type firmware struct{ image, repository, digest, version string }

// firmwareOf takes the version from the first of the label, the tag and the fallback that has one. The label follows
// spec.version even with spec.image, so a tag with another version makes the version unknown.
func firmwareOf(image, label, fallback string) firmware {
	parts := imageParts.FindStringSubmatch(image)
	tag := versionLike.FindString(parts[2])
	found := firmware{image: image, repository: parts[1], digest: parts[3]}
	found.version = cmp.Or(versionLike.FindString(label), tag, versionLike.FindString(fallback))
	if tag != "" && tag != found.version {
		found.version = ""
	}
	return found
}

func (f firmware) hasImageOf(other firmware) bool {
	hasSameDigest := f.digest != "" && f.digest == other.digest && f.repository == other.repository
	return f.image == other.image || hasSameDigest
}

// isKeptBy reports whether the next pods run the same firmware. An unknown repository differs from none.
func (f firmware) isKeptBy(next firmware) bool {
	hasSameRepository := f.repository == "" || f.repository == next.repository
	return f.hasImageOf(next) || (hasSameRepository && f.version != "" && f.version == next.version)
}

// oldFirmware returns the firmware of each old pod. Without any, only the status has a version.
func (c comparison) oldFirmware() (found []firmware) {
	reconciled := ptr.Deref(c.service.Status.Versions, v1beta3.Versions{}).Reconciled
	for _, pod := range c.samples() {
		found = append(found, c.firmwareOfPod(pod, reconciled))
	}
	if len(found) == 0 && reconciled != "" && c.service.Spec.Image == "" {
		found = append(found, firmwareOf("", "", reconciled))
	}
	return found
}

// firmwareOfPod prefers the old StatefulSet's template, because a policy may rewrite the images of pods. Once the move
// has deleted that StatefulSet, the repository has been checked, and can no longer be told.
func (c comparison) firmwareOfPod(pod corev1.Pod, reconciled string) firmware {
	label := pod.Labels[datapower.VersionLabel]
	running := firmwareOf(gatewayOf(pod.Spec).Image, label, reconciled)
	if c.old.IsAdoptable() {
		running.repository = ""
	}
	if c.old.Set == nil {
		return running
	}
	template := firmwareOf(gatewayOf(c.old.Set.Spec.Template.Spec).Image, label, reconciled)
	if gatewaypod.Revision(&pod) == c.old.Set.Status.UpdateRevision {
		return template
	}
	running.repository = template.repository
	return running
}

// newFirmware follows the rendered pod, because a missing licence can hold a version back.
func (c comparison) newFirmware() firmware {
	label := c.Set.Spec.Template.Labels[datapower.VersionLabel]
	if c.service.Spec.Image != "" {
		label = ""
	}
	return firmwareOf(gatewayOf(c.Set.Spec.Template.Spec).Image, label, "")
}

// otherFirmware reports a change of the firmware. One old pod with the new firmware shows that the user wants it.
func (c comparison) otherFirmware() []Obstacle {
	all := c.oldFirmware()
	next := c.newFirmware()
	if len(all) == 0 || slices.ContainsFunc(all, func(old firmware) bool { return old.isKeptBy(next) }) {
		return nil
	}
	old := all[0]
	cause := fmt.Sprintf("the move would change the firmware from %s to %s", old, next)
	if c.canPinVersion(old, next) {
		patch := map[string]any{"version": old.version}
		remedy := "To keep the firmware, run: " + c.patchCommand(patch) + "\n" + belongsInGit
		return []Obstacle{{Cause: cause, Remedy: remedy}}
	}
	if old.image == "" {
		return []Obstacle{{Cause: cause, Remedy: "Set spec.image to an image of the old firmware: kubectl edit dp " +
			c.target() + "\n" + belongsInGit}}
	}
	patch := map[string]any{"image": old.image}
	if config.ExactVersion.MatchString(old.version) && c.isLicensed(old.version) {
		patch["version"] = old.version
	}
	return []Obstacle{{Cause: cause, Remedy: "To keep the image, run: " + c.patchCommand(patch) + "\n" + belongsInGit +
		"\nWith spec.image, spec.version selects no image, and the operator finds fewer mistakes in your files."}}
}

// canPinVersion reports whether spec.version alone selects the old firmware. No public record shows which tag a
// security refresh has that the catalogue lacks.
func (c comparison) canPinVersion(old, next firmware) bool {
	_, isInCatalogue := c.Catalogue.Resolve(old.version)
	hasImage := config.ExactVersion.MatchString(old.version) && (isInCatalogue || !strings.Contains(old.version, "sr"))
	hasSameRepository := old.repository == "" || old.repository == next.repository
	return c.service.Spec.Image == "" && hasImage && hasSameRepository && c.isLicensed(old.version)
}

// isLicensed reports whether a version needs no other licence than the service has now.
func (c comparison) isLicensed(version string) bool {
	licenses := c.Catalogue.LicensesOf(version)
	named := c.service.Spec.License.License
	isUnknown := len(licenses) == 0 || named == ""
	return isUnknown || slices.Contains(licenses, named) ||
		slices.Equal(licenses, c.Catalogue.LicensesOf(c.service.Spec.Version))
}

// String names the version and the image.
func (f firmware) String() string {
	return strings.TrimSuffix(cmp.Or(f.version, "an unknown version")+" ("+f.image+")", " ()")
}
