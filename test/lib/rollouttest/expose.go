// SPDX-License-Identifier: Apache-2.0

package rollouttest

import (
	"fmt"
	"slices"

	"github.com/datapower-operator/datapower-operator/test/gateway/config"
)

// ExposedWeb is the part of a spec that exposes the listener web through a Service and an Ingress.
const ExposedWeb = "expose: {ports: [{name: web, port: 80, targetPort: 8080, ingress: {host: shop.example}}]}"

// The tests use node ports below 30086, which Kubernetes chooses only when all others are taken.

// Expose merges JSON fields into spec.expose.
func (s *Service) Expose(fields string) {
	s.Helper()
	s.Patch("dp/gw", `{"spec":{"expose":{`+fields+`}}}`)
}

// MoveListener moves the listener and the ports of the Service in one edit. more are further commands.
func (s *Service) MoveListener(name string, port int, ports, more string) string {
	s.Helper()
	s.Kubectl("create", "configmap", name, "--from-literal=a.cfg="+config.WebService("web", port)+more)
	return s.Change("dp/gw", fmt.Sprintf(`{"spec":{"expose":{"ports":[%s]},"domains":[`+
		`{"name":"default","dpApp":{"config":["management"]}},{"name":"shop","dpApp":{"config":[%q]}}]}}`, ports, name))
}

// Reaches waits until the Service has exactly these ready endpoints, each in the form pod:port.
func (s *Service) Reaches(endpoints ...string) {
	s.Helper()
	s.Eventually(fmt.Sprint("the ready endpoints are ", endpoints), func() bool {
		return slices.Equal(s.ReadyEndpoints("gw"), endpoints)
	})
}
