// SPDX-License-Identifier: Apache-2.0

package admission_test

import (
	"encoding/json"
	"fmt"
	"strings"
	"testing"

	"github.com/prometheus/client_golang/prometheus"
	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	admissionv1 "k8s.io/api/admission/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/utils/clock"
	"sigs.k8s.io/yaml"

	"github.com/datapower-operator/datapower-operator/internal/config"
	"github.com/datapower-operator/datapower-operator/webhooks/admission"
	"github.com/datapower-operator/datapower-operator/webhooks/admission/defaults"
	"github.com/datapower-operator/datapower-operator/webhooks/conversion"
)

var olderVersions = []string{"v1beta1", "v1beta2"}

// olderRig edits stored services in older versions.
type olderRig struct {
	rig
	t         *testing.T
	site      defaults.Defaults
	converter conversion.Converter
}

// newOlderRig takes chart values in YAML.
func newOlderRig(t *testing.T, values string) *olderRig {
	t.Helper()
	configured, err := config.LoadWith("../../watches.yaml", func(string) string { return "" },
		config.ChartValues{config.ServiceValuesKey: values})
	require.NoError(t, err)
	service := configured.Service
	site, err := defaults.FromValues(service.Values)
	require.NoError(t, err)
	webhooks := &admission.Webhooks{
		Defaults: site, Catalogue: service.Catalogue, Effective: service.Decode,
		Metrics: admission.NewMetrics(prometheus.NewRegistry()), Clock: clock.RealClock{},
	}
	known := service.Catalogue
	converter := conversion.Converter{CurrentName: known.CurrentName, LicenseID: known.OnlyLicense}
	return &olderRig{rig: rig{handlers: webhooks.Handlers()}, t: t, site: site, converter: converter}
}

// stored creates a service with further fields in one version, and returns it as a client of another version reads it.
func (r *olderRig) stored(createdAs, fields, readAs string) string {
	manifest := good
	if createdAs != "v1beta3" {
		manifest = strings.NewReplacer("v1beta3", createdAs, ", license: L-EYGU-PVGRBC", "").Replace(good)
	}
	raw, err := defaults.JSON([]byte(r.patched(manifest, fields)), nil, r.site)
	require.NoError(r.t, err)
	for _, version := range []string{"v1beta3", readAs} {
		raw, err = r.converter.ConvertObject(raw, "datapower.ibm.com/"+version)
		require.NoError(r.t, err)
	}
	return string(raw)
}

// patched replaces top-level fields of the spec, and removes those that are null.
func (r *olderRig) patched(service, fields string) string {
	var object, changes map[string]any
	require.NoError(r.t, yaml.Unmarshal([]byte(service), &object))
	require.NoError(r.t, yaml.Unmarshal([]byte("{"+fields+"}"), &changes))
	for name, value := range changes {
		require.NoError(r.t, unstructured.SetNestedField(object, value, "spec", name))
		if value == nil {
			unstructured.RemoveNestedField(object, "spec", name)
		}
	}
	raw, err := json.Marshal(object)
	require.NoError(r.t, err)
	return string(raw)
}

func (r *olderRig) update(path, stored, fields string) *admissionv1.AdmissionResponse {
	return r.post(r.t, path, review(r.t, admissionv1.Update, r.patched(stored, fields), stored, nil))
}

func TestAnUpdateThatKeepsTheCPURequestAddsNoLimit(t *testing.T) {
	r := newOlderRig(t, "{}")
	stored := r.stored("v1beta2", "resources: {requests: {cpu: 4}}", "v1beta3")
	for cpu, getsLimit := range map[string]bool{"4": false, "4000m": false, "6": true} {
		response := r.update(defaultService, stored, "resources: {requests: {cpu: "+cpu+"}, limits: {memory: 8Gi}}")
		require.True(t, response.Allowed)
		assert.Equal(t, getsLimit, strings.Contains(string(response.Patch), "/limits/cpu"), cpu)
	}
}

func TestDefaultProbesOfAnOlderVersionFollowTheHiddenHealthCheck(t *testing.T) {
	r := newOlderRig(t, "{}")
	const check = "healthCheck: {probe: {port: 7880}, watchdog: {enabled: true}}"
	for _, version := range olderVersions {
		stored := r.stored("v1beta3", check, version)
		raw, err := defaults.JSON([]byte(r.patched(stored, "readinessProbe: null, livenessProbe: null")), nil, r.site)
		require.NoError(t, err)
		assert.JSONEq(t, stored, string(raw), "%s must get the same probes as v1beta3", version)
	}
}

func TestARefusalNamesTheHiddenFieldThatCausesIt(t *testing.T) {
	const mount = "extraVolumes: [{name: a, emptyDir: {}}], extraVolumeMounts: [{name: a, mountPath: /a}]"
	const storage = "storage: [{type: ephemeral, path: /a}]"
	for name, c := range map[string]struct{ chart, stored, edit, hidden string }{
		"a request above the hidden limit": {
			stored: "resources: {requests: {cpu: 4}}", edit: "resources: {requests: {cpu: 6}, limits: {memory: 8Gi}}",
			hidden: "spec.resources.limits.cpu",
		},
		"storage at a hidden mount":    {stored: mount, edit: storage, hidden: "spec.extraVolumeMounts[0].mountPath"},
		"storage at the chart's mount": {chart: mount, edit: storage, hidden: "spec.extraVolumeMounts[0].mountPath"},
		"a mistake in a shown field":   {stored: mount, edit: "version: 9-lts"},
	} {
		r := newOlderRig(t, "{"+c.chart+"}")
		for _, version := range olderVersions {
			response := r.update(validateService, r.stored("v1beta3", c.stored, version), c.edit)
			require.False(t, response.Allowed, "%s in %s", name, version)
			if c.hidden == "" {
				assert.NotContains(t, response.Result.Message, "v1beta3", name)
			} else {
				assert.Contains(t, response.Result.Message,
					version+" does not show "+c.hidden+": changing such a field needs v1beta3", name)
			}
		}
	}
}

func TestHiddenFieldsThatTheAnnotationBringsAreValidated(t *testing.T) {
	r := newOlderRig(t, "{}")
	stored := r.stored("v1beta3", "", "v1beta2")
	for fields, refusal := range map[string]string{
		"expose: {ports: [{name: a, port: 80}], loadBalancerClass: a}": "needs the type LoadBalancer",
		"hostAliases: [{ip: nowhere}]":                                 "spec.hostAliases[0].ip",
	} {
		written := r.stored("v1beta3", fields, "v1beta2")
		response := r.post(t, validateService, review(t, admissionv1.Update, written, stored, nil))
		require.False(t, response.Allowed, fields)
		assert.Contains(t, response.Result.Message, refusal)
		assert.Contains(t, response.Result.Message, "needs v1beta3")
	}
}

func TestAWriteInAnOlderVersionWarnsOfHiddenFieldsThatAreNoDefaults(t *testing.T) {
	r := newOlderRig(t, "{imagePullPolicy: Always}")
	for _, c := range []struct{ createdAs, fields, hidden string }{
		{"v1beta1", "", ""},
		{"v1beta2", "", ""},
		{"v1beta3", "", ""},
		{"v1beta3", "resources: {requests: {cpu: 4}, limits: {cpu: '4'}}", ""},
		{"v1beta3", "resources: {requests: {cpu: 4}, limits: {cpu: 8}}", "spec.resources.limits.cpu"},
		{"v1beta3", "expose: {type: LoadBalancer, ports: [{name: web, port: 8080}]}", "spec.expose"},
		{"v1beta3", "runAsRoot: true, imagePullPolicy: IfNotPresent", "spec.imagePullPolicy, spec.runAsRoot"},
		{
			"v1beta3", "storage: [{type: persistent, path: /a, size: 1Gi}], domains: [{name: a, passphraseSecret: p}]",
			"spec.domains[0].passphraseSecret",
		},
	} {
		for _, version := range olderVersions {
			var want []string
			if c.hidden != "" {
				want = []string{version + " does not show stored fields that stay in effect: " + c.hidden +
					"; an apply does not remove such a field, even in v1beta3: use kubectl edit dp gw -n ns"}
			}
			response := r.update(validateService, r.stored(c.createdAs, c.fields, version), "")
			require.True(t, response.Allowed, c.fields)
			assert.Equal(t, want, response.Warnings, "%s from %s in %s", c.fields, c.createdAs, version)
		}
	}
}

func TestAnUpgradeInAnOlderVersionSaysThatTheLicenceNeedsV1beta3(t *testing.T) {
	r := newOlderRig(t, "{}")
	for _, version := range olderVersions {
		response := r.update(validateService, r.stored(version, "version: 10.5-lts", version), "version: 10.6-lts")
		require.True(t, response.Allowed)
		assert.Equal(t, []string{"spec.license.license does not belong to spec.version: " +
			"accept one of L-EYGU-PVGRBC (the field needs v1beta3)"}, response.Warnings, version)
	}
}

// Allocations stand for the work, because they do not depend on the machine's load.
func TestTheWorkOfARefusalGrowsLinearlyWithItsErrors(t *testing.T) {
	r := newOlderRig(t, "{}")
	stored := r.stored("v1beta3", "runAsRoot: true", "v1beta2")
	allocations := func(mistakes int) float64 {
		edit := fmt.Sprintf("imagePullSecrets: [%s]", strings.Repeat("No_Name, ", mistakes))
		return testing.AllocsPerRun(1, func() {
			require.GreaterOrEqual(t, len(r.update(validateService, stored, edit).Result.Details.Causes), mistakes)
		})
	}
	assert.Less(t, allocations(400), 5*allocations(100))
}
