// SPDX-License-Identifier: Apache-2.0

package rollouttest

import (
	"errors"
	"fmt"

	"github.com/stretchr/testify/require"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/apimachinery/pkg/util/sets"
	"k8s.io/client-go/discovery"
	"k8s.io/client-go/metadata"
	"k8s.io/client-go/rest"
)

// contact is text that a template or a YAML parser could change.
const contact = "true\n\n{{ .Values }} <no value>\n"

// CommonMetadata returns that field of the spec as JSON. team is a JSON value.
func CommonMetadata(team string) string {
	return fmt.Sprintf(`{"commonMetadata":{"labels":{"owner":"shop","team":%[1]s},`+
		`"annotations":{"contact":%[2]q,"team":%[1]s}}}`, team, contact)
}

// OwnObjects returns the objects of all kinds in the namespace, by resource and name. It leaves out the test's own
// objects, and those to which Kubernetes gives their metadata.
func (s *Service) OwnObjects() map[string]metav1.PartialObjectMetadata {
	s.Helper()
	access := rest.CopyConfig(s.Config)
	access.QPS, access.WarningHandler = -1, rest.NoWarnings{}
	served, err := discovery.NewDiscoveryClientForConfigOrDie(access).ServerPreferredNamespacedResources()
	require.NoError(s, err)
	resources, err := discovery.GroupVersionResources(
		discovery.FilteredBy(discovery.SupportsAllVerbs{Verbs: []string{"list"}}, served))
	require.NoError(s, err)
	others := sets.New("events", "pods", "controllerrevisions", "endpoints", "endpointslices", "datapowerservices",
		"serviceaccounts/default", "configmaps/kube-root-ca.crt", "configmaps/management", "configmaps/shop",
		"configmaps/moved", "secrets/gw-admin")
	lister, objects := metadata.NewForConfigOrDie(access), map[string]metav1.PartialObjectMetadata{}
	for resource := range resources {
		for _, object := range s.list(lister, resource) {
			if name := resource.Resource + "/" + object.Name; !others.HasAny(resource.Resource, name) {
				objects[name] = object
			}
		}
	}
	return objects
}

func (s *Service) list(lister metadata.Interface, resource schema.GroupVersionResource) []metav1.PartialObjectMetadata {
	s.Helper()
	list, err := lister.Resource(resource).Namespace(s.Namespace).List(s.Context(), metav1.ListOptions{})
	require.NoError(s, err)
	return list.Items
}

// AllHave waits until each of [Service.OwnObjects] has the label and the annotation team with a value. An empty value
// means that no object has them.
func (s *Service) AllHave(team string) {
	s.Helper()
	s.Until(fmt.Sprintf("all objects have the team %q", team), func() error {
		var errs []error
		for name, o := range s.OwnObjects() {
			hasContact := team == "" || o.Annotations["contact"] == contact
			if o.Labels["team"] != team || o.Annotations["team"] != team || !hasContact {
				errs = append(errs, fmt.Errorf("%s has %v and %v", name, o.Labels, o.Annotations))
			}
		}
		return errors.Join(errs...)
	})
}
