// SPDX-License-Identifier: Apache-2.0

//go:build slow

package webhooks_test

import (
	"errors"
	"fmt"

	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/datapower-operator/datapower-operator/test/lib/env"
	"github.com/datapower-operator/datapower-operator/test/lib/webhooksidecar"
)

// old is a service of v1beta1 with settings that later versions do not have.
const old = `
apiVersion: datapower.ibm.com/v1beta1
kind: DataPowerService
metadata: {name: %s}
spec:
  replicas: 1
  version: 10.0.0
  license: {accept: true, use: nonproduction}
  users: [{name: admin, passwordSecret: s, accessLevel: privileged}]
  datapowerMonitor: {image: "monitor:1", lifecycleDebounceMs: 20000, monitorGatewayPeering: true}
`

// in is a service in a version.
func in(version, name string) string {
	return "datapowerservices." + version + ".datapower.ibm.com/" + name
}

// converts returns an error unless a service can be read in its old form.
func converts(s *env.Env, name string) error {
	found := webhooksidecar.Service(s, name)
	found.SetAPIVersion("datapower.ibm.com/v1beta1")
	err := s.Kube.Get(s.Context(), client.ObjectKeyFromObject(found), found)
	if err == nil && env.Field(found, ".spec.datapowerMonitor.lifecycleDebounceMs") != "20000" {
		err = errLost
	}
	return err
}

var errLost = errors.New("the settings of the monitor are lost")

// makeOld makes a service of v1beta1 once conversion works. Until then the API server only renames versions, and
// drops what the stored one does not have.
func makeOld(s *env.Env, name string) {
	s.Helper()
	s.Until("a service of v1beta1 is accepted and nothing of it is lost", func() error {
		if _, err := s.TryApply(fmt.Sprintf(old, name)); err != nil {
			return err
		}
		err := converts(s, name)
		if err != nil {
			s.Delete("dp/" + name)
		}
		return err
	})
}
