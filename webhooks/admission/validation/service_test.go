package validation_test

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/datapower-operator/datapower-operator/api/datapower"
	"github.com/datapower-operator/datapower-operator/api/datapower/v1beta3"
	"github.com/datapower-operator/datapower-operator/webhooks/admission/validation"
)

func TestAllErrorsComeAtOnceAndShowNoValue(t *testing.T) {
	t.Parallel()
	for name, spec := range map[string]string{
		"of the schema": `license: {use: hunter2, license: hunter2}
version: hunter2
cryptoMode: hunter2
users: [{name: "hunter2\n", passwordSecret: hunter2_, accessLevel: hunter2, group: hunter2}]
storage: [{type: hunter2, path: "hunter2:"}]`,
		"of its rules": `version: hunter2
image: " hunter2"
env: [{name: "hunter2=", value: hunter2}]
initCmds: ["echo hunter2"]
domains: [{name: hunter2, passphraseSecret: hunter2, settings: {passphrase: {secret: hunter2, generate: true}}}]
storage: [{type: ephemeral, path: "hunter2:"}]`,
	} {
		errors, warnings := validation.Stored(service(t, spec), smallCatalogue{})
		assert.Greater(t, len(errors), 4, name)
		for _, text := range append(texts(errors), warnings...) {
			assert.NotContains(t, text, "hunter2", name)
		}
	}
}

func TestNamesOfServices(t *testing.T) {
	t.Parallel()
	const long = `metadata.name: Invalid value: metadata.name must have at most 52 characters, because names of pods and labels are built from it: choose a shorter name`
	const form = `metadata.name: Invalid value: metadata.name must start with a letter and contain only lower-case letters, digits and '-', because a Service is named after it: choose another name`
	for name, want := range map[string][]string{
		strings.Repeat("a", 52): nil, "a-1": nil, "": nil,
		strings.Repeat("a", 53): {long}, "1a": {form}, "a.b": {form}, strings.Repeat("1", 53): {long, form},
	} {
		svc := service(t, ``)
		svc.Name = name
		errors, _ := validation.Service(svc, nil, smallCatalogue{})
		assert.Equal(t, want, texts(errors), name)
		changed := svc.DeepCopy()
		changed.Spec.Debug = new(true)
		errors, _ = validation.Service(changed, svc, smallCatalogue{})
		assert.Empty(t, errors, "a name that is there stays")
	}
}

func TestAnnotationsThatSteerTheOperator(t *testing.T) {
	t.Parallel()
	const pause = `metadata.annotations[datapower.ibm.com/pause]: Invalid value: must be "true" or a duration of at least 1m, for example "2h"`
	const stop = `metadata.annotations[datapower.ibm.com/stop] should be "true" or "false"; this value has no effect`
	tests := map[string]struct {
		key, value       string
		errors, warnings []string
	}{
		"a pause without end":           {datapower.PauseAnnotation, "true", nil, nil},
		"a pause that is off":           {datapower.PauseAnnotation, "false", nil, nil},
		"a pause of a minute":           {datapower.PauseAnnotation, "1m", nil, nil},
		"a pause of seconds":            {datapower.PauseAnnotation, "59s", []string{pause}, nil},
		"a pause that is none":          {datapower.PauseAnnotation, "later", []string{pause}, nil},
		"an empty pause":                {datapower.PauseAnnotation, "", []string{pause}, nil},
		"a stop":                        {datapower.StopAnnotation, "true", nil, nil},
		"a stop that is none":           {datapower.StopAnnotation, "yes", nil, []string{stop}},
		"an annotation of another tool": {"example.com/pause", "x", nil, nil},
	}
	for name, test := range tests {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			svc := service(t, ``)
			svc.Annotations = map[string]string{test.key: test.value}
			errors, warnings := validation.Service(svc, nil, smallCatalogue{})
			assert.Equal(t, test.errors, texts(errors))
			assert.Equal(t, test.warnings, warnings)

			errors, warnings = validation.Service(svc, service(t, ``), smallCatalogue{})
			assert.Equal(t, test.errors, texts(errors), "when it is added")
			assert.Equal(t, test.warnings, warnings, "when it is added")

			errors, warnings = validation.Service(svc, svc.DeepCopy(), smallCatalogue{})
			assert.Empty(t, errors, "when it stays")
			assert.Empty(t, warnings, "when it stays")

			errors, _ = validation.Stored(svc, smallCatalogue{})
			assert.Empty(t, errors, "when it is stored")
		})
	}
}

func TestALicenceWithoutID(t *testing.T) {
	t.Parallel()
	const warning = `spec.license.license is not set, because the service was created with an older API version: ` +
		`set the licence ID`
	const refusal = `spec.license.license: Required value: ` +
		`set the ID of the licence that you accept, for example L-EYGU-PVGRBC`
	unnamed := service(t, `license: {accept: true, use: production}`)
	errors, _ := validation.Service(unnamed, nil, smallCatalogue{})
	assert.Equal(t, []string{refusal}, texts(errors), "a creation names it")

	errors, warnings := validation.Stored(unnamed, smallCatalogue{})
	assert.Empty(t, errors, "a stored service may be older")
	assert.Equal(t, []string{warning}, warnings)

	scaled := unnamed.DeepCopy()
	scaled.Spec.Replicas = new(int32(3))
	errors, warnings = validation.Service(scaled, unnamed, smallCatalogue{})
	assert.Empty(t, errors, "an update of something else keeps it")
	assert.Equal(t, []string{warning}, warnings)

	moved := unnamed.DeepCopy()
	moved.Spec.License.Use = v1beta3.LicenseUseDevelopers
	errors, _ = validation.Service(moved, unnamed, smallCatalogue{})
	assert.Equal(t, []string{refusal}, texts(errors), "an update of the licence names it")
}

func TestAnUnchangedSpecIsNotValidatedAgain(t *testing.T) {
	t.Parallel()
	broken := service(t, `image: " x"`)
	labelled := broken.DeepCopy()
	labelled.Labels = map[string]string{"a": "b"}
	errors, warnings := validation.Service(labelled, broken, smallCatalogue{})
	assert.Empty(t, errors)
	assert.Empty(t, warnings)
}

func TestAServiceThatIsBeingDeletedIsNotValidated(t *testing.T) {
	t.Parallel()
	svc := service(t, `image: " x"`)
	svc.DeletionTimestamp = &metav1.Time{}
	for _, old := range []*v1beta3.DataPowerService{nil, service(t, ``)} {
		errors, warnings := validation.Service(svc, old, smallCatalogue{})
		assert.Empty(t, errors)
		assert.Empty(t, warnings)
	}
	errors, _ := validation.Stored(svc, smallCatalogue{})
	assert.Empty(t, errors)
}

var warningTests = map[string]struct {
	spec string
	want []string
}{
	"an unknown licence": {
		`license: {accept: true, use: production, license: L-ZZZZ-ZZZZZZ}
version: 10.5-lts`,
		[]string{`spec.license.license is not in the catalogue: check that it belongs to the version and the use`},
	},
	"a licence for another use": {
		`license: {accept: true, use: production, license: L-CCCC-CCCCCC}
version: 10.5-lts`,
		[]string{`spec.license.license does not cover the use production: it covers only nonproduction, developers`},
	},
	"a stale licence": {
		`license: {accept: true, use: developers, license: L-CCCC-CCCCCC}
version: 10.6-lts`,
		[]string{`spec.license.license does not belong to spec.version: accept one of L-BBBB-BBBBBB`}, // the other one is for production
	},
	"an unknown version": {`version: 10.9.9.9sr2`, []string{`spec.version is not in the catalogue: ` +
		`check that the version exists`}},
	"a former name of a channel": {
		`{version: 10.6-eus, license: {accept: true, use: production, license: L-AAAA-AAAAAA}}`,
		[]string{`spec.version is an outdated name: use 10.6-lts`},
	},
	"a former name of a version":    {`version: 10.4-old`, []string{`spec.version is an outdated name: use 10.4.0.1`}},
	"a group of a privileged user":  {`users: [{name: a, passwordSecret: s, accessLevel: privileged, group: g}]`, []string{`spec.users[0].group has no effect: the user is privileged`}},
	"the old field of a passphrase": {`domains: [{name: a, passphraseSecret: s}]`, []string{`spec.domains[0].passphraseSecret is deprecated: use settings.passphrase.secret, which does the same`}},
	"a variable that is overwritten": {
		`env: [{name: A, value: x}, {name: B}, {name: A, value: z}]`, []string{`spec.env[0] has no effect: a later variable has the same name`},
	},
	"timeouts of a watchdog that is off": {`healthCheck: {watchdog: {enabled: false, hardTimeoutSeconds: 20}}`, []string{`spec.healthCheck.watchdog has no effect: enabled is false`}},
	"a volume mode":                      {`storage: [{type: ephemeral, path: /a, volumeMode: Filesystem}]`, []string{`spec.storage[0].volumeMode is deprecated and ignored: the mode is always Filesystem`}},
	"claims of an ephemeral volume": {
		`storage: [{type: ephemeral, path: /a, class: c, selector: {}, deleteClaim: true}]`,
		[]string{
			`spec.storage[0].class has no effect: the type is ephemeral`, `spec.storage[0].selector has no effect: the type is ephemeral`,
			`spec.storage[0].deleteClaim has no effect: the type is ephemeral`,
		},
	},
	"claims of which some are deleted": {
		`storage: [{type: persistent, path: /a, size: 1Gi, deleteClaim: true}, {type: persistent, path: /b, size: 1Gi}]`, nil,
	},
	"settings of other methods": {
		`podAutoScaling: {hpa: {maxReplicas: 2}, vpa: {}}`,
		[]string{`spec.podAutoScaling.hpa has no effect: method is not HPA`, `spec.podAutoScaling.vpa has no effect: method is not VPA`},
	},
	"a partition of automatic updates": {`updateStrategy: {mode: automatic, partition: 1}`, []string{`spec.updateStrategy.partition has no effect: mode is automatic`}},
	"a history of manual updates": {
		`updateStrategy: {mode: manual, partition: 1, rolloutHistoryLimit: 1}`, []string{`spec.updateStrategy.rolloutHistoryLimit has no effect: mode is manual`},
	},
	"md5 in FIPS mode": {
		`{cryptoMode: fips-140-3-l1, image: example.com/fips:1, rbm: {passwordHashAlgorithm: md5}}`,
		[]string{`spec.rbm.passwordHashAlgorithm may lock users out: cryptoMode fips-140-3-l1 does not support md5`},
	},
	"an empty snmp": {`snmp: {}`, []string{`spec.snmp has no effect: it is empty`}},
	"an exporter that is off": {
		`snmp: {exporter: {enabled: false, port: 1}, generator: {config: c}}`,
		[]string{`spec.snmp.exporter.port has no effect: the exporter is not enabled`, `spec.snmp.generator has no effect: the exporter is not enabled`},
	},
	"a pull secret named twice": {`imagePullSecrets: [a, b, a]`, []string{`spec.imagePullSecrets[2] has no effect: an earlier entry has the same name`}},
	"a binding": {`createServiceBinding: automatic`, []string{`spec.createServiceBinding is ignored: ` +
		`this operator creates no DataPowerServiceBinding`}},
	"tracing": {
		`{jaegerTracing: {}, odTracing: {enabled: true, imageAgent: a, imageCollector: b, imagePullPolicy: c, odTracingDataHostname: d, odTracingRegistrationHostname: e}}`,
		[]string{
			`spec.odTracing is deprecated and ignored: DataPower no longer has this feature`,
			`spec.jaegerTracing is deprecated and ignored: DataPower no longer has this feature`,
		},
	},
}

func TestWarnings(t *testing.T) {
	t.Parallel()
	for name, test := range warningTests {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			errors, warnings := validation.Service(service(t, test.spec), nil, smallCatalogue{})
			require.Empty(t, texts(errors))
			assert.Equal(t, test.want, warnings)
			for _, warning := range warnings {
				assert.LessOrEqual(t, len(warning), 120, "API servers cut long warnings")
			}
		})
	}
}

func TestEveryVersionOfTheChartsCatalogueIsAccepted(t *testing.T) {
	t.Parallel()
	c := loadCatalogue(t)
	for _, version := range append(c.Channels(), "10.0.0", "10.0.1", "10.0-eus", "10.6.0.1", "11.0.0.1sr1") {
		errors, _ := validation.Service(service(t, `version: "`+version+`"`), nil, c)
		assert.Empty(t, texts(errors), version)
	}
	_, warnings := validation.Service(service(t, `version: 10.0-eus
license: {accept: true, use: production, license: L-RJON-CCCPAN}`), nil, c)
	assert.Equal(t, []string{
		"spec.version is an outdated name: use 10.0-lts",
		"spec.version 10.0.1.19 belongs to a release that gets no more security fixes: update to 10.6-lts",
	}, warnings)
}

func TestASpecialBuildNeedsItsImage(t *testing.T) {
	t.Parallel()
	c := loadCatalogue(t)
	errors, _ := validation.Service(service(t, `version: 10.6.0.6em5`), nil, c)
	assert.Contains(t, strings.Join(texts(errors), "\n"), "name its image in spec.image, or write 10.6.0.6")
	errors, warnings := validation.Service(service(t, "version: 10.6.0.6em5\nimage: registry.example.com/gateway:1"), nil, c)
	assert.Empty(t, texts(errors))
	assert.Contains(t, warnings, "spec.version is a special build: the gateways run the image in spec.image")
}

func TestAShortGracePeriodAndAVulnerableVersionGetWarnings(t *testing.T) {
	t.Parallel()
	_, warnings := validation.Service(service(t, `terminationGracePeriodSeconds: 10`), nil, smallCatalogue{})
	assert.Equal(t, []string{"spec.terminationGracePeriodSeconds leaves clients at most 5 s to move to other gateways: raise it"}, warnings)

	_, warnings = validation.Service(service(t, `version: 10.6.0.1`), nil, loadCatalogue(t))
	require.NotEmpty(t, warnings)
	assert.Regexp(t, `^spec.version 10.6.0.1 has CVE-2026-14269 .*: update to 10.6.0.11$`, warnings[len(warnings)-1])
}

func TestOnlyARequestThatNewlyAsksForAReadOnlyRootIsRefused(t *testing.T) {
	t.Parallel()
	catalogue := loadCatalogue(t)
	writable, readOnly := service(t, "readOnlyRootFilesystem: false"), service(t, "readOnlyRootFilesystem: true")
	scaled := service(t, "{readOnlyRootFilesystem: true, replicas: 3}")
	for name, test := range map[string]struct {
		old, changed       *v1beta3.DataPowerService
		refusals, warnings int
	}{
		"false":          {nil, writable, 0, 0},
		"a creation":     {nil, readOnly, 1, 0},
		"a change":       {writable, readOnly, 1, 0},
		"another field":  {readOnly, scaled, 0, 1},
		"the correction": {readOnly, writable, 0, 0},
	} {
		refusals, warnings := validation.Service(test.changed, test.old, catalogue)
		assert.Len(t, refusals, test.refusals, name)
		assert.Equal(t, test.warnings, strings.Count(strings.Join(warnings, " "), "spec.readOnlyRoot"), name)
	}
	refusals, warnings := validation.Stored(readOnly, catalogue)
	assert.Empty(t, refusals)
	assert.Contains(t, warnings[0], "spec.readOnlyRootFilesystem has no effect")
}
