// SPDX-License-Identifier: Apache-2.0

//go:build e2e

// Package byolm has the steps that the end-to-end tests olm and sdk share. They load images, install the Operator
// Lifecycle Manager (OLM), subscribe to the operator, and run gateways.
package byolm

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
	"helm.sh/helm/v3/pkg/chartutil"

	"github.com/datapower-operator/datapower-operator/test/lib/env"
)

const (
	// Operator is the name of the package, of the operator's Deployment and of its ServiceAccount.
	Operator = "datapower-operator"
	// Gateways is the namespace of the gateways, and of the operator that watches only its own namespace.
	Gateways = "gateways"
	// Everywhere is the namespace of the operator that watches all namespaces.
	Everywhere = "datapower-system"
)

// Definitions are the operator's CRDs.
var Definitions = []string{
	"crd/datapowerservices.datapower.ibm.com",
	"crd/datapowermonitors.datapower.ibm.com",
	"crd/datapowerrollouts.datapower.ibm.com",
	"crd/datapowermustgathers.datapower.ibm.com",
	"crd/datapowermustgathermanagers.datapower.ibm.com",
}

// Site is a cluster in which the Operator Lifecycle Manager installs the operator.
type Site struct {
	*env.Journey
	// Repository is the checkout under test, and Scratch is a temporary folder.
	Repository, Scratch string
	// Version is the version of the checkout, which config/olm and docs/install.md use as the tag of their images.
	Version string
}

// New connects to the empty cluster of make e2e.
func New(t *testing.T) *Site {
	chart, err := chartutil.LoadChartfile(env.File(t, "config/chart/Chart.yaml"))
	require.NoError(t, err)
	return &Site{Journey: env.NewJourney(t), Repository: env.File(t), Scratch: t.TempDir(), Version: chart.AppVersion}
}

// CSV is the name of a version's ClusterServiceVersion.
func CSV(version string) string { return Operator + ".v" + version }

// webhooks are the webhook configurations of the operator in a namespace.
func (w *Site) webhooks(namespace string) []string {
	w.Helper()
	all := w.Kubectl("get", "mutatingwebhookconfigurations,validatingwebhookconfigurations", "--output=name")
	return slices.DeleteFunc(strings.Fields(all),
		func(name string) bool { return !strings.Contains(name, "/"+namespace+".") })
}

// Runs waits until OLM has installed a version and that does its work: its replicas are ready, one of them leads,
// and its webhooks are registered, owned by the ClusterRole that OLM made for this version.
func (w *Site) Runs(namespace, version string) {
	w.Helper()
	s := w.At(namespace)
	s.Becomes("csv/"+CSV(version), ".status.phase", "Succeeded")
	s.Until("two replicas are ready, of which one leads", func() error {
		pods := s.Kubectl("get", "pods", "--selector=app.kubernetes.io/name="+Operator,
			`--output=jsonpath={range .items[*]}{.metadata.name} {.status.conditions[?(@.type=="Ready")].status} `+
				`leader={.metadata.labels.leader} `+
				`{.spec.containers[*].env[?(@.name=="OPERATOR_CONDITION_NAME")].value}{"\n"}{end}`)
		if strings.Count(pods, " True ") != 2 || strings.Count(pods, "leader=true") != 1 ||
			strings.Count(pods, "\n") != 1 || strings.Count(pods, CSV(version)) < 2 {
			return fmt.Errorf("there are %s", pods)
		}
		return nil
	})
	w.Until("the webhooks are registered", func() error { return w.registered(namespace, version) })
}

// registered returns an error unless each webhook configuration has a CA, and the ClusterRole of a version as owner.
func (w *Site) registered(namespace, version string) error {
	configurations := w.webhooks(namespace)
	for _, name := range configurations {
		found := w.Get(name)
		if found == nil || len(found.GetOwnerReferences()) != 1 ||
			env.Field(found, ".webhooks[*].clientConfig.caBundle") == "" {
			return fmt.Errorf("%s has no CA or no owner", name)
		}
		role := w.Get("clusterrole/" + found.GetOwnerReferences()[0].Name)
		if role == nil || role.GetUID() != found.GetOwnerReferences()[0].UID ||
			role.GetLabels()["olm.owner"] != CSV(version) || role.GetLabels()["olm.owner.namespace"] != namespace {
			return fmt.Errorf("%s has another owner", name)
		}
	}
	if len(configurations) != 4 {
		return fmt.Errorf("there are %v", configurations)
	}
	return nil
}

// Unsubscribe uninstalls the operator as docs/install.md says, and waits until its pods, rights and webhooks are gone.
// Its definitions stay, and what they define.
func (w *Site) Unsubscribe(namespace, version string) {
	w.Helper()
	s := w.At(namespace)
	s.Delete("subscription/"+Operator, "csv/"+CSV(version))
	s.Eventually("the operator is gone", func() bool {
		return s.Kubectl("get", "pods", "--selector=app.kubernetes.io/name="+Operator, "--output=name") == "" &&
			len(w.webhooks(namespace)) == 0 &&
			s.Kubectl("get", "clusterroles,clusterrolebindings,roles,rolebindings", "--output=name",
				"--selector=olm.owner.kind=ClusterServiceVersion,olm.owner.namespace="+namespace) == ""
	})
}
