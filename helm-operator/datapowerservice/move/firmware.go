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
	hasSameVersion := f.version != "" && f.version == next.version
	return f.hasImageOf(next) || (hasSameRepository && hasSameVersion)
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

// firmwareOfPod takes the repository from the old StatefulSet, because a policy may rewrite the images of pods.
func (c comparison) firmwareOfPod(pod corev1.Pod, reconciled string) firmware {
	found := firmwareOf(c.old.ImageOf(&pod), pod.Labels[datapower.VersionLabel], reconciled)
	if c.old.Set != nil {
		image := gatewaypod.ContainerSpec(c.old.Set.Spec.Template.Spec).Image
		found.repository = firmwareOf(image, "", "").repository
	}
	return found
}

// newFirmware follows the rendered pod, because a missing licence can hold a version back.
func (c comparison) newFirmware() firmware {
	label := c.Set.Spec.Template.Labels[datapower.VersionLabel]
	if c.service.Spec.Image != "" {
		label = ""
	}
	return firmwareOf(gatewaypod.ContainerSpec(c.Set.Spec.Template.Spec).Image, label, "")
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
	if old.version != "" && old.version == next.version {
		cause = fmt.Sprintf("the move would change the repository from %s to %s", old.repository, next.repository)
	}
	return []Obstacle{{Cause: cause, Remedy: c.pinning(old, next)}}
}

// pinning says how to keep the old firmware. It offers spec.image last, because that field weakens the operator.
func (c comparison) pinning(old, next firmware) string {
	if c.canPinVersion(old, next) {
		patch := c.patchCommand(map[string]any{"version": old.version})
		return "To keep the firmware, run: " + patch + "\n" + belongsInGit
	}
	if old.image == "" {
		return "Set spec.image to an image of the old firmware: kubectl edit dp " + c.target() + "\n" + belongsInGit
	}
	var lines []string
	if old.repository != next.repository && c.service.Spec.Image == "" {
		lines = append(lines, "If all services use that repository, set the chart values registries and images.")
	}
	patch := map[string]any{"image": old.image}
	if config.ExactVersion.MatchString(old.version) && c.isLicensed(old.version) {
		patch["version"] = old.version
	}
	return strings.Join(append(lines, "To keep the image, run: "+c.patchCommand(patch), belongsInGit,
		"With spec.image, spec.version selects no image, and the operator finds fewer mistakes in your files."), "\n")
}

// canPinVersion reports whether spec.version alone selects the old firmware. No public record shows which tag a
// security refresh has that the catalogue lacks.
func (c comparison) canPinVersion(old, next firmware) bool {
	_, isInCatalogue := c.Catalogue.Resolve(old.version)
	hasImage := config.ExactVersion.MatchString(old.version) && (isInCatalogue || !strings.Contains(old.version, "sr"))
	hasSameRepository := old.repository == "" || old.repository == next.repository
	selectsOldImage := c.service.Spec.Image == "" && hasImage && hasSameRepository
	return selectsOldImage && c.isLicensed(old.version)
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
