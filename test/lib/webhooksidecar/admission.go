// SPDX-License-Identifier: Apache-2.0

package webhooksidecar

import (
	"errors"
	"fmt"
	"strings"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/datapower-operator/datapower-operator/test/lib/env"
)

// Service is a DataPowerService for clients in this process.
func Service(s *env.Env, name string, spec ...string) *unstructured.Unstructured {
	object := env.Objects(s, env.Service(name, spec...))[1]
	object.SetNamespace(s.Namespace)
	return object
}

var errAdmitted = errors.New("a service that is wrong is not refused by the webhook")

// Admits returns an error unless the webhooks of the namespace refuse what is wrong, which only they refuse, and
// let pass what is right.
func Admits(s *env.Env) error {
	err := s.Kube.Create(s.Context(), Service(s, "dry", "version: 9.9-lts"), client.DryRunAll)
	if err == nil || !strings.Contains(err.Error(), "spec.version") {
		return fmt.Errorf("%w: %w", errAdmitted, err)
	}
	return s.Kube.Create(s.Context(), Service(s, "dry"), client.DryRunAll)
}

// UntilAdmits waits until the webhooks work.
func UntilAdmits(s *env.Env) {
	s.Helper()
	s.Until("the webhooks work", func() error { return Admits(s) })
}

// Configurations returns the webhook configurations of the operator in a namespace.
func Configurations(namespace string) []string {
	var names []string
	for _, kind := range []string{
		"mutatingwebhookconfiguration/%s.%s.defaulter", "validatingwebhookconfiguration/%s.%s.validator",
	} {
		for _, resource := range []string{"datapowerservices", "datapowermonitors"} {
			names = append(names, fmt.Sprintf(kind, namespace, resource)+".datapower.ibm.com")
		}
	}
	return names
}
