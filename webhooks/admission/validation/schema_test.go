package validation_test

import (
	"testing"

	"github.com/stretchr/testify/assert"

	"github.com/datapower-operator/datapower-operator/webhooks/admission/validation"
)

// The API server validates writes before it calls the webhook, but stored objects may be older than the schema.
func TestWhatTheSchemaRefusesIsRefusedWhenItIsStored(t *testing.T) {
	t.Parallel()
	for name, test := range map[string]struct{ spec, want string }{
		"a bound":           {`replicas: -1`, `spec.replicas: Invalid value: should be greater than or equal to 0`},
		"a list of values":  {`cryptoMode: fips`, `spec.cryptoMode: Unsupported value: supported values: "permissive", "fips-140-3-l1"`},
		"a key of a list":   {`domains: [{name: a}, {name: a}]`, `spec.domains[1]: Duplicate value`},
		"a rule of a field": {`domains: [{name: ..}]`, `spec.domains[0].name: Invalid value: name must not be '.' or '..', because a directory is named after the domain: choose another name`},
		"a rule of several": {
			`podAutoScaling: {method: HPA, hpa: {minReplicas: 3, maxReplicas: 3}}`,
			`spec.podAutoScaling.hpa.maxReplicas: Forbidden: maxReplicas must be greater than minReplicas: ` +
				`raise maxReplicas or lower minReplicas`,
		},
		"a quantity": {`resources: {limits: {memory: 2G}}`, `spec.resources.limits.memory: Invalid value: limits.memory must be at least 2Gi: raise it (a G is less than a Gi)`},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			errors, _ := validation.Stored(service(t, test.spec), smallCatalogue{})
			assert.Equal(t, []string{test.want}, texts(errors))
		})
	}
}
