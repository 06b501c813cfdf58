// SPDX-License-Identifier: Apache-2.0

//go:build slow

package chart_test

import (
	"fmt"
	"slices"
	"testing"

	"github.com/stretchr/testify/assert"
	appsv1 "k8s.io/api/apps/v1"

	"github.com/datapower-operator/datapower-operator/test/lib/specrules"
)

func TestNoNameOrDirectoryOfTheOperatorCanBeTaken(t *testing.T) {
	const everything = `{extraExe: [a], peering: [{name: a, domain: default}], storage: [{type: ephemeral, path: /a}],
  snmp: {exporter: {enabled: true}, generator: {config: a}}}`
	set := render(t, values(t, minimal, everything)).find("StatefulSet")
	own := decode[appsv1.StatefulSet](t, set).Spec.Template.Spec
	catalogue := configWith(t, "").Catalogue
	isRefused := func(field, format, value string) {
		rule := specrules.Rule{Refused: fmt.Sprintf(format, value), ChartMessage: field + ": "}
		assert.ErrorContains(t, refusalsInGo(t, rule, catalogue).ToAggregate(), field, value)
	}
	for _, container := range slices.Concat(own.InitContainers, own.Containers) {
		isRefused("spec.extraInitContainers[0].name", "extraInitContainers: [{name: %s, image: a}]", container.Name)
	}
	for _, volume := range own.Volumes {
		isRefused("spec.extraVolumes[0].name", "extraVolumes: [{name: %s, emptyDir: {}}]", volume.Name)
	}
	folders := []string{
		"/opt/ibm/datapower/drouter/config", "/opt/ibm/datapower/drouter/local/shop",
		"/opt/ibm/datapower/root/secure/usrcerts/shop", "/opt/ibm/datapower/root/secure/sharedcerts",
	}
	for _, mount := range own.Containers[0].VolumeMounts {
		folders = append(folders, mount.MountPath)
	}
	for _, folder := range folders {
		isRefused("spec.extraVolumeMounts[0].mountPath", `{storage: [{type: ephemeral, path: /a}],
  extraVolumes: [{name: a, emptyDir: {}}], extraVolumeMounts: [{name: a, mountPath: %s}]}`, folder)
	}
}
