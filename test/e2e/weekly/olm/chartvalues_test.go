//go:build e2e

package olm_test

import (
	"fmt"

	"github.com/stretchr/testify/assert"

	"github.com/datapower-operator/datapower-operator/api/datapower"
	"github.com/datapower-operator/datapower-operator/internal/config"
	"github.com/datapower-operator/datapower-operator/test/e2e/internal/byolm"
	"github.com/datapower-operator/datapower-operator/test/e2e/internal/mirror"
)

// chartValues edits the ConfigMap of the operator in a namespace: valid values first, then a typo. It goes with the namespace.
func (w *journey) chartValues(namespace, image string) {
	const name, key = config.ChartValuesConfigMap, config.ServiceValuesKey
	s := w.At(namespace)
	running, operators := w.Identities(), mirror.Operators(s)
	s.Kubectl("create", "configmap", name, "--from-literal="+key+"="+mirror.Values(image))
	s.Event(name, datapower.ReasonChartValuesAccepted)
	s.Patch("configmap/"+name, fmt.Sprintf(`{"data":{%q:"registrys: {}"}}`, key))
	s.Event(name, datapower.ReasonChartValuesRejected, "registrys")
	mirror.Serves(w.At(byolm.Gateways), image)
	assert.Equal(w, running, w.Identities(), "other gateways were restarted")
	assert.Equal(w, operators, mirror.Operators(s), "the operator's containers were restarted")
}
