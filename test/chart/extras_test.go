// SPDX-License-Identifier: Apache-2.0

package chart_test

import (
	"fmt"
	"testing"

	"github.com/stretchr/testify/assert"
)

func TestExtrasCannotGiveAPodMorePrivileges(t *testing.T) {
	for field, spec := range map[string]string{
		"securityContext": "extraInitContainers: [{name: a, image: a, securityContext: {runAsUser: 0}}]",
		"hostPort":        "extraInitContainers: [{name: a, image: a, ports: [{containerPort: 1, hostPort: 1}]}]",
		"hostPath":        "extraVolumes: [{name: a, hostPath: {path: /a}}]",
	} {
		assert.Contains(t, renderError(t, values(t, minimal, spec)), field)
	}
	m := render(t, values(t, minimal, "runAsRoot: true", "extraInitContainers: [{name: a, image: a}]"))
	unprivileged := render(t, values(t, minimal)).at(gateway + "securityContext")
	assert.Equal(t, unprivileged, m.at(pod+"initContainers|name=a|securityContext"))
	assert.Equal(t, true, m.at(pod+"securityContext|runAsNonRoot"))
}

func TestEmptyExtrasAndTheSettingsOfTheServiceKeepThePodTemplate(t *testing.T) {
	const template = "StatefulSet|spec|template"
	m := render(t, values(t, minimal, `{extraInitContainers: [], extraVolumes: [], extraVolumeMounts: [],
  automountServiceAccountToken: false,
  expose: {sessionAffinity: ClientIP, ipFamilyPolicy: PreferDualStack, ports: [{name: a, port: 1}]}}`))
	assert.Equal(t, render(t, values(t, minimal)).at(template), m.at(template))
}

func TestWithoutTheOperatorVolumesKeepTheNamesOfTheirSources(t *testing.T) {
	m := render(t, values(t, minimal,
		"extraVolumes: [{name: a, secret: {secretName: s}}, {name: b, configMap: {name: c}}]"))
	assert.Equal(t, "s", m.at(pod+"volumes|name=a|secret|secretName"))
	assert.Equal(t, "c", m.at(pod+"volumes|name=b|configMap|name"))
}

func TestTheTextOfExtrasStaysAsItIs(t *testing.T) {
	for _, text := range []string{"<no value>", "a\n", " a\n\n", "a\n---\nb", "{{ a }}", "0440", "\u0085"} {
		m := render(t, values(t, minimal, fmt.Sprintf(`{extraInitContainers: [{name: a, image: a, args: [%[1]q]}],
  extraVolumes: [{name: a, csi: {driver: a, volumeAttributes: {text: %[1]q}}}],
  extraVolumeMounts: [{name: a, mountPath: /a, subPath: %[1]q}]}`, text)))
		assert.Equal(t, []any{text}, m.at(pod+"initContainers|name=a|args"))
		assert.Equal(t, text, m.at(pod+"volumes|name=a|csi|volumeAttributes|text"))
		assert.Equal(t, text, m.at(gateway+"volumeMounts|name=a|subPath"))
	}
}
