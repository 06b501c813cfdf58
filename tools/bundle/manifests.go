package main

import (
	"fmt"
	"strings"
)

// manifestsOf are the manifests of the bundle by the names of their files.
func manifestsOf(o options, s sources, csv object) map[string]object {
	files := map[string]object{packageName + ".clusterserviceversion.yaml": csv}
	for _, definition := range s.definitions {
		if definition.kind() != "CustomResourceDefinition" {
			continue // a ValidatingAdmissionPolicy, which OLM does not know
		}
		delete(definition, "status")
		if definition.meta()["annotations"] == nil { // operator-sdk writes CRDs without annotations.
			definition.meta()["annotations"] = map[string]any{}
		}
		definition.meta()["annotations"].(map[string]any)["datapower.ibm.com/operator-version"] = o.version
		files[definition.name()+".yaml"] = definition
	}
	for _, installed := range s.installed {
		if !beside(installed) {
			continue
		}
		group, _, grouped := strings.Cut(fmt.Sprint(installed["apiVersion"]), "/")
		if !grouped {
			group = "core"
		}
		anywhere(installed)
		files[fmt.Sprintf("%s_%s_%s.yaml", installed.name(), group, strings.ToLower(installed.kind()))] = installed
	}
	return files
}

// beside tells of what lies in the bundle as it is. Deployment, ServiceAccount and the operator's roles are in the
// ClusterServiceVersion; the namespace and its policies are the administrator's, and so is what belongs to no namespace, roles for
// users and the priority: OLM would leave it when the operator goes. It makes roles for users itself.
func beside(o object) bool {
	return o.kind() == "Service" || o.kind() == "PodDisruptionBudget" // older versions of OLM refuse a NetworkPolicy
}

// anywhere takes the namespace off: OLM puts the objects where it installs the operator.
func anywhere(o object) {
	delete(o.meta(), "namespace")
	if labels, ok := o.meta()["labels"].(map[string]any); ok {
		delete(labels, "app.kubernetes.io/managed-by")
	}
}

// convertedDefinition is the CRD whose older versions need the operator's conversion webhook.
const convertedDefinition = "datapowerservices.datapower.ibm.com"

// withholdOlderVersions makes that CRD serve only its storage version. OLM lists all resources in each served version
// before it installs the operator, which fails while the webhook is gone. The operator serves the other versions when
// its webhook responds.
func withholdOlderVersions(definition object) {
	if definition.name() != convertedDefinition {
		return
	}
	spec, _ := definition["spec"].(map[string]any)
	versions, _ := spec["versions"].([]any)
	for _, each := range versions {
		if version, isObject := each.(map[string]any); isObject {
			version["served"] = version["storage"] == true
		}
	}
}
