package validation_test

import (
	"encoding/json"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"github.com/datapower-operator/datapower-operator/api/datapower"
	"github.com/datapower-operator/datapower-operator/api/datapower/v1beta2"
	"github.com/datapower-operator/datapower-operator/webhooks/admission/validation"
)

func TestMonitors(t *testing.T) {
	t.Parallel()
	late := []string{`metadata.name names an existing DataPowerService: ` +
		`the operator creates its monitor, unless yours is first`}
	lonely := []string{`metadata.name is not a valid name for a DataPowerService: ` +
		`give the monitor the name of its service`}
	tests := map[string]struct {
		name, spec       string
		serviceExists    bool
		errors, warnings []string
	}{
		"the defaults":            {"gw", `{lifecycleDebounceMs: 10000, peeringRecoveryCheckIntervalMs: 1000, monitorGatewayPeering: false}`, false, nil, nil},
		"no settings":             {"gw", `{}`, false, nil, nil},
		"the least times":         {"gw", `{lifecycleDebounceMs: 1000, peeringRecoveryCheckIntervalMs: 1000}`, false, nil, nil},
		"made after its service":  {"gw", `{}`, true, nil, late},
		"a name that is too long": {strings.Repeat("a", 53), `{}`, false, nil, lonely},
		"a name with a dot":       {"a.b", `{}`, false, nil, lonely},
		"an interval that nothing uses": {
			"gw", `{peeringRecoveryCheckIntervalMs: 2000}`, false, nil,
			[]string{`spec.peeringRecoveryCheckIntervalMs has no effect without monitorGatewayPeering or spec.peering`},
		},
		"pinned certificates": {"gw", `{monitorGatewayPeering: true, restManagement: {port: 5555, tls: {secretName: certs, serverName: gw.example.com}}}`, false, nil, nil},
		"the request for the firmware uses the interface": {
			"gw", `{restManagement: {port: 5554}}`, false, nil, nil,
		},
		"gateways that are not verified": {
			"gw", `{monitorGatewayPeering: true, restManagement: {tls: {insecureSkipVerify: true, serverName: a}}}`, false, nil, []string{
				`spec.restManagement.tls.serverName has no effect: insecureSkipVerify is true`,
				`spec.restManagement.tls.insecureSkipVerify lets an attacker who can redirect the operator's ` +
					`connections read the administrator's password: ` +
					`remove tls for trust on first use, or set secretName to a Secret with ca.crt or tls.crt`,
			},
		},
		"metrics use the interface, too": {"gw", `{metrics: {enabled: true}, restManagement: {port: 5554}}`, false, nil, nil},
		"a Secret that cannot exist": {"gw", `{monitorGatewayPeering: true, restManagement: {tls: {secretName: A}}}`, false, []string{
			`spec.restManagement.tls.secretName: Invalid value: must be the name of a Secret: lower-case letters, digits, '-' and '.', at most 253 characters`,
		}, nil},
		"an interval that something uses": {"gw", `{peeringRecoveryCheckIntervalMs: 2000, monitorGatewayPeering: true}`, false, nil, nil},
	}
	for name, test := range tests {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			monitor := &v1beta2.DataPowerMonitor{}
			monitor.Name = test.name
			decode(t, overlaid(t, test.spec, ``), &monitor.Spec)
			errors, warnings := validation.Monitor(monitor, nil, test.serviceExists)
			assert.Equal(t, test.errors, texts(errors))
			assert.Equal(t, test.warnings, warnings)
		})
	}
}

func TestUnchangedMonitorsAreNotValidatedAgain(t *testing.T) {
	t.Parallel()
	broken := &v1beta2.DataPowerMonitor{Spec: v1beta2.DataPowerMonitorSpec{MonitorGatewayPeering: new(true),
		RestManagement: &v1beta2.RestManagement{TLS: &v1beta2.GatewayTLS{SecretName: "A"}},
	}}
	errors, warnings := validation.Monitor(broken.DeepCopy(), broken, true)
	assert.Empty(t, errors)
	assert.Empty(t, warnings)

	errors, warnings = validation.Monitor(broken, &v1beta2.DataPowerMonitor{}, true)
	assert.Len(t, errors, 1)
	assert.Empty(t, warnings, "an update is never late")

	broken.DeletionTimestamp = &metav1.Time{}
	errors, _ = validation.Monitor(broken, nil, false)
	assert.Empty(t, errors)
}

const oldValid = `license: {accept: true, use: production}
version: 10.6-lts
users: [{name: admin, passwordSecret: admin-credentials, accessLevel: privileged}]
`

var oldVersions = []string{"v1beta1", "v1beta2"}

// older returns a valid service of an old version with these spec fields replaced.
func older(t testing.TB, version, spec string) *unstructured.Unstructured {
	t.Helper()
	raw, err := json.Marshal(map[string]any{
		"apiVersion": "datapower.ibm.com/" + version, "kind": "DataPowerService", "metadata": map[string]any{"name": "gw"}, "spec": overlaid(t, oldValid, spec),
	})
	require.NoError(t, err)
	svc := &unstructured.Unstructured{}
	require.NoError(t, svc.UnmarshalJSON(raw))
	return svc
}

func TestServicesOfOldVersions(t *testing.T) {
	t.Parallel()
	const memory = `spec.resources.limits.memory: Invalid value: must be a quantity, for example 8Gi`
	only1 := oldVersions[:1]
	tests := map[string]struct {
		spec             string
		versions         []string
		errors, warnings []string
	}{
		"a plain one": {``, oldVersions, nil, nil},
		"a rule of all": {`replicas: -1`, oldVersions, []string{`spec.replicas: Invalid value: ` +
			`should be greater than or equal to 0`}, nil},
		"an unknown channel":     {`version: 9-lts`, oldVersions, []string{`spec.version: Invalid value: must be an exact version such as 10.6.0.1 or one of the channels 10.0-cd, 10.0-lts, 10.5-cd, 10.5-lts, 10.6-cd, 10.6-lts, 11.0-sc2`}, nil},
		"too little memory":      {`resources: {limits: {memory: 1Gi}}`, oldVersions, []string{`spec.resources.limits.memory: Invalid value: limits.memory must be at least 2Gi: raise it (a G is less than a Gi)`}, nil},
		"memory that is none":    {`resources: {limits: {memory: lots}}`, oldVersions, []string{memory}, nil},
		"a request that is none": {`resources: {requests: {memory: lots}}`, oldVersions, []string{strings.Replace(memory, "limits", "requests", 1)}, nil},
		"few cores in v1beta2":   {`resources: {requests: {cpu: 500m}}`, oldVersions[1:], nil, nil},
		"defaults of the monitor's Deployment": {
			`datapowerMonitor: {image: "docker.io/ibmcom/datapower-monitor:latest", livenessProbePort: 8080, xmlMgmtPort: 5550,
			  resources: {requests: {cpu: 250m, memory: 256Mi}, limits: {cpu: 500m, memory: 1Gi}}}`, only1, nil, nil,
		},
		"settings of the monitor's Deployment": {
			`datapowerMonitor: {image: a, livenessProbePort: 1, xmlMgmtPort: 2, resources: {}, env: [{name: A}], lifecycleDebounceMs: 5, peeringRecoveryCheckIntervalMs: 1000}`,
			only1, nil, []string{
				`spec.datapowerMonitor.image has no effect: the monitor is part of the operator`,
				`spec.datapowerMonitor.livenessProbePort has no effect: the monitor is part of the operator`,
				`spec.datapowerMonitor.resources has no effect: the monitor is part of the operator`,
				`spec.datapowerMonitor.env has no effect: the monitor is part of the operator`,
				`spec.datapowerMonitor.xmlMgmtPort has no effect: the operator uses rest-mgmt`,
				`spec.datapowerMonitor.lifecycleDebounceMs is too short: the DataPowerMonitor gets 1000`,
			},
		},
	}
	for name, test := range tests {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			for _, version := range test.versions {
				errors, warnings := validation.OlderService(older(t, version, test.spec), nil, loadCatalogue(t))
				assert.Equal(t, test.errors, texts(errors), version)
				assert.Equal(t, test.warnings, warnings, version)
			}
		})
	}
}

func TestUpdatesOfOldVersions(t *testing.T) {
	t.Parallel()
	c := loadCatalogue(t)
	const removed = `spec.storage: Forbidden: persistent storage must not be removed from an existing service: undo the edit; docs/guides/persistence.md shows how to change storage and keep the data`
	for _, version := range oldVersions {
		errors, _ := validation.OlderService(older(t, version, ``), older(t, version, `storage: [{type: persistent, path: /a, size: 1Gi}]`), c)
		assert.Equal(t, []string{removed}, texts(errors))

		broken := older(t, version, `resources: {limits: {memory: lots}}`)
		errors, warnings := validation.OlderService(broken, broken.DeepCopy(), c)
		assert.Empty(t, errors, "an unchanged spec is not validated again")
		assert.Empty(t, warnings)
		broken.SetDeletionTimestamp(&metav1.Time{Time: time.Unix(1, 0)})
		errors, _ = validation.OlderService(broken, nil, c)
		assert.Empty(t, errors, "an object that is being deleted is not validated")
	}
}

func TestAnOldServiceWhoseSettingsDoNotFitIsRefused(t *testing.T) {
	t.Parallel()
	svc := older(t, "v1beta1", `datapowerMonitor: {image: x}`)
	svc.SetAnnotations(map[string]string{"a": strings.Repeat("x", 256*1024-1), datapower.PauseAnnotation: "x"})
	for _, old := range []*unstructured.Unstructured{nil, older(t, "v1beta1", ``)} {
		errors, _ := validation.OlderService(svc, old, loadCatalogue(t))
		require.Len(t, errors, 1)
		assert.Contains(t, errors[0].Error(), `metadata.annotations: Invalid value: DataPowerService`)
		assert.Contains(t, errors[0].Error(), "does not fit into the annotations")
		assert.Contains(t, errors[0].Error(), "read and write the object as datapower.ibm.com/v1beta1, which loses nothing, or make its annotations smaller")
	}
	errors, _ := validation.OlderService(older(t, "v1beta1", `debug: true`), svc, loadCatalogue(t))
	require.Len(t, errors, 1)
}

// A write in that version would lose the data that the conversion omitted.
func TestAnOldVersionThatShowsOnlyAPartIsReadOnly(t *testing.T) {
	t.Parallel()
	const refusal = `metadata.annotations[datapower.ibm.com/conversion-incomplete]: Forbidden: writing the object in ` +
		`this API version would lose fields: ` +
		`write it as datapower.ibm.com/v1beta3, or make its annotations smaller there`
	for _, version := range oldVersions {
		whole, part := older(t, version, ``), older(t, version, ``)
		part.SetAnnotations(map[string]string{"datapower.ibm.com/conversion-incomplete": "v1beta3"})
		for name, objects := range map[string][2]*unstructured.Unstructured{"edited": {part, part}, "replaced": {whole, part}, "copied": {part, nil}} {
			errors, _ := validation.OlderService(objects[0], objects[1], smallCatalogue{})
			assert.Equal(t, []string{refusal}, texts(errors), name)
		}
	}
}

// The API server converts the whole object there and back, without calling the webhook of the old version, for writes
// to subresources and for server-side apply by a manager that used the old version before.
func TestAServiceThatLostAPartOfItsSpecIsBlocked(t *testing.T) {
	t.Parallel()
	const refusal = `metadata.annotations[datapower.ibm.com/conversion-incomplete]: Forbidden: the object lost ` +
		`fields when it was written with an older API version: complete its spec, then remove this annotation`
	lost := service(t, ``)
	lost.Annotations = map[string]string{"datapower.ibm.com/conversion-incomplete": "v1beta3"}
	errors, _ := validation.Stored(lost, smallCatalogue{})
	assert.Equal(t, []string{refusal}, texts(errors))
	errors, _ = validation.Service(lost, service(t, ``), smallCatalogue{})
	assert.Equal(t, []string{refusal}, texts(errors), "when it is added")
	errors, _ = validation.Service(lost, lost.DeepCopy(), smallCatalogue{})
	assert.Empty(t, errors, "its labels may change")

	lost.Annotations = map[string]string{"datapower.ibm.com/conversion-incomplete": "v1beta1"}
	errors, _ = validation.Stored(lost, smallCatalogue{})
	assert.Empty(t, errors, "what only an old version had has no meaning")
}
