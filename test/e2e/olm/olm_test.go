//go:build e2e

package olm_test

import (
	"context"
	"encoding/json"
	"fmt"
	"maps"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	admissionv1 "k8s.io/api/admissionregistration/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/watch"

	"github.com/datapower-operator/datapower-operator/test/e2e/internal/smallrequests"
	"github.com/datapower-operator/datapower-operator/test/env"
)

const (
	// operator is the name of the package, of the operator's Deployment and of its ServiceAccount.
	operator = "datapower-operator"
	// gateways is the namespace of the operator that watches its own, everywhere that of the one for all namespaces.
	gateways, everywhere = "gateways", "datapower-system"
)

// definitions are the operator's.
var definitions = []string{"crd/datapowerservices.datapower.ibm.com", "crd/datapowermonitors.datapower.ibm.com", "crd/datapowerrollouts.datapower.ibm.com",
	"crd/datapowermustgathers.datapower.ibm.com", "crd/datapowermustgathermanagers.datapower.ibm.com"}

// journey is that of the operator through the Operator Lifecycle Manager.
type journey struct {
	*env.Journey
	repository, scratch string
}

func TestTheOperatorInTheLifecycleManager(t *testing.T) {
	w := &journey{Journey: env.NewJourney(t), repository: env.File(t), scratch: t.TempDir()}
	require.Nil(t, w.Get(definitions[0]), "the cluster has the operator's definitions already: uninstall the operator first")
	smallrequests.Install(w.Env)
	var has images
	w.Phase("images", func() { has = w.provide() })
	w.Phase("OLM is installed", func() { w.installLifecycleManager(has) })
	w.Phase("0.4.0 by a Subscription, for its own namespace", func() {
		w.subscribe(gateways, has.catalogues["0.4.0"])
		w.runs(gateways, "0.4.0")
	})
	w.Phase("a DataPowerService becomes Running", func() { w.serve(has.gateway) })
	before := w.identities()
	w.Phase("0.4.1 by the channel", func() { w.upgrade(has) })
	w.Phase("the examples of the bundle apply", func() { w.examples("0.4.1") })
	w.Phase("uninstalled, the gateways run on", func() {
		unregistered := w.deletions()
		w.unsubscribe(gateways, "0.4.1")
		w.Eventually("it was seen that the webhooks went", func() bool { return len(unregistered()) == 2 }) // the other kinds have none
	})
	w.Phase("0.4.1 for all namespaces takes them over", func() {
		w.subscribe(everywhere, has.catalogues["0.4.1"])
		w.runs(everywhere, "0.4.1")
		w.Until("the new operator's webhooks are reached", func() error {
			_, err := w.At(gateways).TryKubectl("", "scale", "dp/gateway", "--replicas=3")
			return err
		})
		w.running(3)
		after := w.identities()
		maps.DeleteFunc(after, func(name, _ string) bool { return before[name] == "" })
		assert.Equal(w, before, after, "gateways are not restarted")
	})
	w.Phase("chart values change the registry", func() { w.chartValues(everywhere, has.gateway) })
	w.Phase("uninstalled with its services, nothing is left", func() {
		w.At(gateways).Delete("dp/gateway")
		w.Eventually("the gateways are gone", func() bool { return len(w.identities()) == 0 })
		w.unsubscribe(everywhere, "0.4.1")
		w.Delete(definitions...)
		w.Delete("namespace/" + everywhere)
		w.Until("nothing of the operator is left", w.leftovers)
	})
	w.Phase("OLM and the objects of the test are removed", func() {
		w.Kubectl("delete", "namespace", gateways)
		w.removeLifecycleManager(has)
		smallrequests.Remove(w.Env)
	})
}

// leftovers returns an error with the objects of the cluster that bear a name of the operator.
func (w *journey) leftovers() error {
	// What OLM keeps, and the Leases, which nobody is left to delete (docs/install.md).
	stays := []string{"Operator", "PackageManifest", "Lease"}
	left := slices.DeleteFunc(w.Everything(), func(object string) bool {
		kind, name, _ := strings.Cut(object, "/")
		return slices.Contains(stays, kind) || !strings.Contains(name, "datapower") && !strings.Contains(name, "dpop-")
	})
	if len(left) > 0 {
		return fmt.Errorf("there are %v", left)
	}
	return nil
}

// csv is the name of a version's ClusterServiceVersion.
func csv(version string) string { return operator + ".v" + version }

// webhooks are the webhook configurations of the operator in a namespace.
func (w *journey) webhooks(namespace string) []string {
	w.Helper()
	return slices.DeleteFunc(strings.Fields(w.Kubectl("get", "mutatingwebhookconfigurations,validatingwebhookconfigurations", "--output=name")),
		func(name string) bool { return !strings.Contains(name, "/"+namespace+".") })
}

// runs waits until OLM has installed a version and that does its work: its replicas are ready, one of them leads, and its webhooks are
// registered, owned by the ClusterRole that OLM made for this version.
func (w *journey) runs(namespace, version string) {
	w.Helper()
	s := w.At(namespace)
	s.Becomes("csv/"+csv(version), ".status.phase", "Succeeded")
	s.Until("two replicas are ready, of which one leads", func() error {
		pods := s.Kubectl("get", "pods", "--selector=app.kubernetes.io/name="+operator,
			`--output=jsonpath={range .items[*]}{.metadata.name} {.status.conditions[?(@.type=="Ready")].status} leader={.metadata.labels.leader} {.spec.containers[*].env[?(@.name=="OPERATOR_CONDITION_NAME")].value}{"\n"}{end}`)
		if strings.Count(pods, " True ") != 2 || strings.Count(pods, "leader=true") != 1 || strings.Count(pods, "\n") != 1 || strings.Count(pods, csv(version)) < 2 {
			return fmt.Errorf("there are %s", pods)
		}
		return nil
	})
	w.Until("the webhooks are registered", func() error {
		configurations := w.webhooks(namespace)
		for _, name := range configurations {
			found := w.Get(name)
			if found == nil || len(found.GetOwnerReferences()) != 1 || env.Field(found, ".webhooks[*].clientConfig.caBundle") == "" {
				return fmt.Errorf("%s has no CA or no owner", name)
			}
			role := w.Get("clusterrole/" + found.GetOwnerReferences()[0].Name)
			if role == nil || role.GetUID() != found.GetOwnerReferences()[0].UID || role.GetLabels()["olm.owner"] != csv(version) || role.GetLabels()["olm.owner.namespace"] != namespace {
				return fmt.Errorf("%s has another owner", name)
			}
		}
		if len(configurations) != 4 {
			return fmt.Errorf("there are %v", configurations)
		}
		return nil
	})
}

// serve makes a DataPowerService of two gateways and waits until they run.
func (w *journey) serve(image string) {
	w.Helper()
	w.apply(gateways, env.Service("gateway", "replicas: 2", "image: "+image, "domains: [{name: default, dpApp: {config: [management]}}]",
		`resources: {requests: {cpu: 100m, memory: 2Gi}, limits: {cpu: "1", memory: 2Gi}}`)+`---
apiVersion: v1
kind: ConfigMap
metadata: {name: management}
data:
  management.cfg: |
    top; configure terminal;
    rest-mgmt
      admin-state enabled
      local-address 0.0.0.0 5554
    exit
`)
	w.running(2)
}

// running waits until the service is Running with so many ready pods.
func (w *journey) running(replicas int) {
	w.Helper()
	s := w.At(gateways)
	s.Becomes("statefulset/gateway", "{.status.readyReplicas} {.status.updatedReplicas}", fmt.Sprintf("%d %[1]d", replicas))
	s.Becomes("dp/gateway", ".status.phase", "Running")
}

// identities are the UIDs of the gateways' pods, and how often their containers were restarted.
func (w *journey) identities() map[string]string {
	w.Helper()
	out := map[string]string{}
	for line := range strings.Lines(w.At(gateways).Kubectl("get", "pods", "--selector=datapower.ibm.com/service=gateway",
		`--output=jsonpath={range .items[*]}{.metadata.name} {.metadata.uid} {.status.containerStatuses[*].restartCount}{"\n"}{end}`)) {
		name, identity, _ := strings.Cut(strings.TrimSpace(line), " ")
		out[name] = identity
	}
	return out
}

// upgrade gives OLM a catalogue with the next version. Meanwhile no webhook configuration may go, as the API server would let
// everything pass, and no gateway may be restarted.
func (w *journey) upgrade(has images) {
	w.Helper()
	s := w.At(gateways)
	certificates := func() string {
		return s.Field("secret/"+operator, ".metadata.uid") + s.Field("secret/"+operator+"-ca", ".metadata.uid")
	}
	before, kept := w.identities(), certificates()
	unregistered, refused := w.deletions(), w.asking()
	w.catalogue(has.catalogues["0.4.1"])
	w.runs(gateways, "0.4.1")
	s.Gone("csv/" + csv("0.4.0"))
	w.Eventually("the roles of the last version are gone", func() bool {
		return w.Kubectl("get", "clusterroles", "--selector=olm.owner="+csv("0.4.0"), "--output=name") == ""
	})
	w.runs(gateways, "0.4.1") // still, without them
	assert.Empty(w, unregistered(), "a webhook configuration was gone for a while")
	assert.Empty(w, refused(), "a webhook did not answer for a while")
	assert.Equal(w, kept, certificates(), "the new version keeps the certificates of the old one")
	w.running(2)
	assert.Equal(w, before, w.identities(), "gateways are not restarted")

	_, err := s.TryKubectl("", "patch", "dp", "gateway", "--type=merge", `--patch={"spec":{"license":{"accept":false}}}`)
	require.ErrorContains(w, err, "license")
	assert.NotNil(w, s.Get("datapowerservices.v1beta1.datapower.ibm.com/gateway"), "conversion works")
}

// deletions watches the validating webhook configurations to the end of the phase. The function that it returns names those that were
// deleted so far.
func (w *journey) deletions() func() []string {
	w.Helper()
	watcher, err := w.Kube.Watch(w.Context(), &admissionv1.ValidatingWebhookConfigurationList{})
	require.NoError(w, err)
	w.Cleanup(watcher.Stop)
	var mutex sync.Mutex
	var names []string
	go func() {
		for event := range watcher.ResultChan() {
			if configuration, is := event.Object.(*admissionv1.ValidatingWebhookConfiguration); is && event.Type == watch.Deleted {
				mutex.Lock()
				names = append(names, configuration.Name)
				mutex.Unlock()
			}
		}
	}()
	return func() []string {
		mutex.Lock()
		defer mutex.Unlock()
		return slices.Clone(names)
	}
}

// asking asks the webhooks about a harmless change, again and again to the end of the phase. The function that it returns tells what
// went wrong so far, if it went wrong twice in a row: the proxies of a busy node learn of a pod's end late.
func (w *journey) asking() func() []string {
	w.Helper()
	s := w.At(gateways)
	ctx, stop := context.WithCancel(w.Context())
	var mutex sync.Mutex
	var gaps []string
	ended := make(chan struct{})
	w.Cleanup(func() { stop(); <-ended })
	go func() {
		defer close(ended)
		for last := error(nil); ctx.Err() == nil; time.Sleep(300 * time.Millisecond) {
			_, err := s.TryKubectl("", "annotate", "dp", "gateway", "asked=yes", "--overwrite", "--dry-run=server")
			if err != nil && last != nil {
				mutex.Lock()
				gaps = append(gaps, err.Error())
				mutex.Unlock()
			}
			last = err
		}
	}()
	return func() []string {
		mutex.Lock()
		defer mutex.Unlock()
		return slices.Clone(gaps)
	}
}

// examples applies what catalogues show as examples, waits until the operator has taken notice of them, and deletes them.
func (w *journey) examples(version string) {
	w.Helper()
	s := w.At(gateways)
	var examples []map[string]any
	require.NoError(w, json.Unmarshal([]byte(s.Get("csv/" + csv(version)).GetAnnotations()["alm-examples"]), &examples))
	require.NotEmpty(w, examples)
	w.apply(gateways, "{apiVersion: v1, kind: Secret, metadata: {name: admin-credentials}, stringData: {password: change-me-please}}")
	made := []string{"secret/admin-credentials"}
	for _, content := range examples {
		example := &unstructured.Unstructured{Object: content}
		example.SetName("example-" + example.GetName())
		text, err := example.MarshalJSON()
		require.NoError(w, err)
		w.apply(gateways, string(text))
		made = append(made, example.GetKind()+"/"+example.GetName())
	}
	for _, object := range made {
		if kind, name, _ := strings.Cut(object, "/"); kind == "DataPowerService" {
			s.There("statefulset/" + name)
		}
	}
	s.Delete(made...)
	s.Gone(made...)
}

// unsubscribe uninstalls the operator as docs/install.md says, and waits until its pods, rights and webhooks are gone. Its definitions stay,
// and what they define.
func (w *journey) unsubscribe(namespace, version string) {
	w.Helper()
	s := w.At(namespace)
	s.Delete("subscription/"+operator, "csv/"+csv(version))
	s.Eventually("the operator is gone", func() bool {
		return s.Kubectl("get", "pods", "--selector=app.kubernetes.io/name="+operator, "--output=name") == "" && len(w.webhooks(namespace)) == 0 &&
			s.Kubectl("get", "clusterroles,clusterrolebindings,roles,rolebindings", "--output=name",
				"--selector=olm.owner.kind=ClusterServiceVersion,olm.owner.namespace="+namespace) == ""
	})
}
