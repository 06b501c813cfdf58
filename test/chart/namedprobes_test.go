// SPDX-License-Identifier: Apache-2.0

package chart_test

import (
	"testing"

	"github.com/stretchr/testify/assert"
)

func TestProbesReachTheHealthCheckWhateverItsPortIsCalled(t *testing.T) {
	const (
		liveness  = "livenessProbe: {httpGet: {path: /healthz, port: health-check}}"
		readiness = "readinessProbe: {httpGet: {path: /healthz, port: health-check}}"
		renamed   = "containerPorts: [{name: probes, containerPort: 7879}]"
	)
	for name, c := range map[string]struct {
		values              []string
		liveness, readiness any
	}{
		"the port has its name":      {[]string{liveness, readiness}, "health-check", "health-check"},
		"the port has a new name":    {[]string{liveness, readiness, renamed}, int64(7879), int64(7879)},
		"a ready pod stays as it is": {[]string{liveness, renamed}, "health-check", int64(7879)},
	} {
		t.Run(name, func(t *testing.T) {
			rendered := render(t, values(t, append([]string{minimal}, c.values...)...))
			assert.Equal(t, c.liveness, rendered.at(gateway+"livenessProbe|httpGet|port"))
			assert.Equal(t, c.readiness, rendered.at(gateway+"readinessProbe|httpGet|port"))
		})
	}
}
