// SPDX-License-Identifier: Apache-2.0

//go:build slow

package datapower_test

import (
	"fmt"
	"os"
	"regexp"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	apiextensionsv1 "k8s.io/apiextensions-apiserver/pkg/apis/apiextensions/v1"
	"sigs.k8s.io/yaml"

	"github.com/datapower-operator/datapower-operator/api/internal/crdtest"
)

// maxClientSideApply is the maximum size of all annotations of an object, in bytes. kubectl apply stores the whole
// object in one of them.
const maxClientSideApply = 256 * 1024

// definitions are those of IBM's operator up to 1.13: names, then the versions with their subresources and columns. The
// columns that IBM's operator does not have come last.
var definitions = map[string]string{
	servicesFile: `datapowerservices datapowerservice [dp] DataPowerService DataPowerServiceList [all apic integration cp4i]
v1beta1 served status
  Ready string .status.conditions[?(@.type=="Ready")].status
  Summary string .status.conditions[?(@.type=="Ready")].message
  Version string .status.versions.reconciled
  Error string .status.conditions[?(@.type=="ReconcileError")].message
  Age date .metadata.creationTimestamp
v1beta2 served status
  Phase string .status.phase
  Ready string .status.conditions[?(@.type=="Ready")].status
  Summary string .status.conditions[?(@.type=="Ready")].message
  Version string .status.versions.reconciled
  Age date .metadata.creationTimestamp
v1beta3 served stored status scale .spec.replicas .status.replicas .status.labelSelector
  Phase string .status.phase
  Ready string .status.conditions[?(@.type=="Ready")].status
  Summary string .status.summary
  Version string .status.versions.reconciled
  Age date .metadata.creationTimestamp
  Rollout string .status.rolloutState
  Gateways string .status.gateways
`,
	monitorsFile: `datapowermonitors datapowermonitor [dpm] DataPowerMonitor DataPowerMonitorList [all apic integration cp4i]
v1beta2 served stored status
  Phase string .status.phase
  Last Event string .status.lastEvent
  Work Pending boolean .status.workPending
  Work In-Progress boolean .status.workInProgress
  Age date .metadata.creationTimestamp
  Peering Healthy string .status.conditions[?(@.type=="PeeringHealthy")].status
  Reason string .status.conditions[?(@.type=="PeeringHealthy")].reason
  Last Work string .status.lastWork.result wide
`,
	rolloutsFile: `datapowerrollouts datapowerrollout [dpr] DataPowerRollout DataPowerRolloutList [all apic integration cp4i]
v1beta1 served stored status
  Next Partition integer .spec.nextPartition
  Ready Partition integer .status.readyPartition
  Work In-Progress boolean .status.workInProgress
  Work Complete boolean .status.workComplete
  Age date .metadata.creationTimestamp
  Reason string .status.conditions[?(@.type=="Progressing")].reason wide
`,
	gathersFile: `datapowermustgathers datapowermustgather [dpmg] DataPowerMustGather DataPowerMustGatherList [all apic integration cp4i]
v1beta1 served stored status
  Service_Name string .spec.serviceName
  Available integer .status.availableCount
  Collected string .status.conditions[?(@.type=="Collected")].status wide
  Reason string .status.conditions[?(@.type=="Collected")].reason wide
`,
	managersFile: `datapowermustgathermanagers datapowermustgathermanager [dpmgm] DataPowerMustGatherManager DataPowerMustGatherManagerList [all apic integration cp4i]
v1beta1 served stored status
  Service_Name string .spec.serviceName
`,
}

// describe returns a CustomResourceDefinition in the form of definitions.
func describe(crd *apiextensionsv1.CustomResourceDefinition) string {
	n, text := crd.Spec.Names, &strings.Builder{}
	fmt.Fprintln(text, n.Plural, n.Singular, n.ShortNames, n.Kind, n.ListKind, n.Categories)
	for _, v := range crd.Spec.Versions {
		text.WriteString(v.Name + when(v.Served, " served") + when(v.Storage, " stored") + when(v.Subresources.Status != nil, " status"))
		if scale := v.Subresources.Scale; scale != nil {
			fmt.Fprint(text, " scale ", scale.SpecReplicasPath, " ", scale.StatusReplicasPath, " ", *scale.LabelSelectorPath)
		}
		for _, c := range v.AdditionalPrinterColumns {
			fmt.Fprint(text, "\n  ", c.Name, " ", c.Type, " ", c.JSONPath, when(c.Priority == 1, " wide"))
		}
		text.WriteString("\n")
	}
	return text.String()
}

func when(is bool, word string) string {
	if is {
		return word
	}
	return ""
}

func TestDefinitionsAreThoseThatUsersKnow(t *testing.T) {
	for file, want := range definitions {
		crd := crdtest.Load(t, file).CRD
		assert.Equal(t, want, describe(crd))
		assert.Equal(t, "datapower.ibm.com", crd.Spec.Group)
		assert.Equal(t, apiextensionsv1.NamespaceScoped, crd.Spec.Scope)
		assert.Equal(t, apiextensionsv1.NoneConverter, crd.Spec.Conversion.Strategy)
		assert.Equal(t, map[string]string{
			"app.kubernetes.io/instance": "datapower-operator", "app.kubernetes.io/managed-by": "datapower-operator", "app.kubernetes.io/name": crd.Name,
		}, crd.Labels)
		assert.Contains(t, crd.Annotations, "datapower.ibm.com/operator-version")
	}
}

func TestDefinitionsAreSmallEnoughForKubectlApply(t *testing.T) {
	for file := range definitions {
		text, err := os.ReadFile(file)
		require.NoError(t, err)
		annotation, err := yaml.YAMLToJSON(text)
		require.NoError(t, err)
		// 16 KiB remain for the other annotations.
		assert.Less(t, len(annotation), maxClientSideApply-16*1024, file)
	}
}

// TestEveryFieldIsDescribed keeps kubectl explain useful.
func TestEveryFieldIsDescribed(t *testing.T) {
	for file := range definitions {
		for _, v := range crdtest.Load(t, file).CRD.Spec.Versions {
			requireDescriptions(t, v.Schema.OpenAPIV3Schema, v.Name)
		}
	}
}

// trimmed matches the fields below which hack/internal/crdtrim removes the descriptions.
var trimmed = regexp.MustCompile(`\.spec\.(extraInitContainers\[]|extraVolumes\[]|datapowerMonitor)\.\w+$`)

func requireDescriptions(t *testing.T, schema *apiextensionsv1.JSONSchemaProps, path string) {
	t.Helper()
	if trimmed.MatchString(path) {
		return
	}
	for name := range schema.Properties {
		child := schema.Properties[name]
		if path != "metadata" && name != "metadata" {
			assert.NotEmpty(t, child.Description, "%s.%s", path, name)
		}
		requireDescriptions(t, &child, path+"."+name)
	}
	if schema.Items != nil && schema.Items.Schema != nil {
		requireDescriptions(t, schema.Items.Schema, path+"[]")
	}
}
