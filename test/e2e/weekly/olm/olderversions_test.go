// SPDX-License-Identifier: Apache-2.0

//go:build e2e

package olm_test

import (
	"errors"
	"strings"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/datapower-operator/datapower-operator/test/e2e/internal/byolm"
)

// Before OLM replaces a CRD, it lists all resources in each version that both CRDs serve, and validates them with the
// new schema. One error fails the installation.

// withoutLicence is a service whose version is not in the catalogue, so the conversion finds no licence ID.
const withoutLicence = "without-licence"

func (w *journey) storeWithoutLicence() {
	w.Until("v1beta1 can be read", w.readOldestVersion)
	w.ApplyIn(byolm.Gateways, `
apiVersion: datapower.ibm.com/v1beta2
kind: DataPowerService
metadata: {name: `+withoutLicence+`}
spec:
  license: {accept: true, use: nonproduction}
  version: 10.6.0.97
  replicas: 0
  users: [{name: admin, passwordSecret: admin, accessLevel: privileged}]`)
	stored := w.At(byolm.Gateways).Kubectl("get", "dp", withoutLicence, "--output=jsonpath={.spec.license}")
	require.JSONEq(w, `{"accept": true, "use": "nonproduction"}`, stored)
}

// readOldestVersion returns an error unless the webhook converts the running service to v1beta1.
func (w *journey) readOldestVersion() error {
	const path = "/apis/datapower.ibm.com/v1beta1/namespaces/" + byolm.Gateways + "/datapowerservices/gateway"
	service, err := w.TryKubectl("", "get", "--raw", path)
	if err == nil && !strings.Contains(service, `"nodes":`) {
		return errors.New("the service lacks status.nodes, so it was not converted: " + service)
	}
	return err
}

// deleteOperatorsNamespace also deletes the conversion webhook. It returns when a list in v1beta1 fails.
func (w *journey) deleteOperatorsNamespace() {
	w.Kubectl("delete", "namespace", byolm.Everywhere, "--wait=false")
	w.Gone("namespace/" + byolm.Everywhere)
	require.ErrorContains(w, w.readOldestVersion(), "conversion webhook")
	// The API server answers a list from its cache of converted services, until it restarts or a service changes.
	w.Until("a service changes", func() error {
		_, err := w.At(byolm.Gateways).TryKubectl("", "annotate", "dp", "gateway", "changed=yes", "--overwrite")
		return err
	})
	w.Eventually("a list in v1beta1 fails", func() bool {
		_, err := w.TryKubectl("", "get", "--raw", "/apis/datapower.ibm.com/v1beta1/datapowerservices?limit=500")
		return err != nil && strings.Contains(err.Error(), "conversion webhook")
	})
}

// reinstall subscribes again after the operator's namespace was deleted.
func (w *journey) reinstall(has byolm.Images, version string) {
	w.Until("v1beta1 can be read", w.readOldestVersion)
	before := w.Identities()
	w.deleteOperatorsNamespace()
	w.Subscribe(byolm.Everywhere, has.Catalogues[version])
	w.Runs(byolm.Everywhere, version)
	w.Until("v1beta1 can be read", w.readOldestVersion)
	w.Running(len(before))
	assert.Equal(w, before, w.Identities(), "gateways are not restarted")
}
