//go:build slow

package product_test

import (
	"crypto/tls"
	"crypto/x509"
	"fmt"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/datapower-operator/datapower-operator/internal/service/revision"
	"github.com/datapower-operator/datapower-operator/test/lib/env"
)

const shopDomain = "domains: [{name: shop, dpApp: {config: [shop]}}]"

func shopFile(text string) string {
	return fmt.Sprintf("{apiVersion: v1, kind: ConfigMap, metadata: {name: shop}, data: {shop.cfg: %q}}", text)
}

func TestARevisionStaysAsLongAsItsPodsAndItsConfigMapsOneLonger(t *testing.T) {
	t.Parallel()
	s := shared.In(t, "revisions")
	s.Apply(shopFile("# first"))
	s.Apply(env.Service("gw", shopDomain, "updateStrategy: {mode: manual, partition: 1}"))
	s.Ready("gw")
	first, old := revisionOf(s, "gw-0"), gatewayPod(s, "gw-0")
	change := func(text string) {
		was := s.Field("statefulset/gw", ".status.updateRevision")
		s.Kubectl("annotate", "dp/gw", "datapower.ibm.com/pause=true") // two edits, one revision
		s.Says("dp/gw", "Warning", "True", "paused")
		s.Apply(shopFile("# " + text))
		s.Patch("secret/gw-admin", `{"stringData":{"password":"`+text+`"}}`)
		s.Kubectl("annotate", "dp/gw", "datapower.ibm.com/pause-")
		s.Changes("statefulset/gw", ".status.updateRevision", was)
	}
	change("second")
	s.Delete("pod/gw-0")
	s.Eventually("the pod is back", func() bool { return gatewayPod(s, "gw-0").UID != old.UID })
	assert.Equal(t, first, revisionOf(s, "gw-0"))
	for _, object := range first {
		assert.Equal(t, "true", s.Field(object, ".immutable"), object)
	}
	login, err := revision.Login(t.Context(), s.Kube, s.Get("dp/gw"), old)
	require.NoError(t, err)
	assert.Equal(t, revision.Credentials{Username: "admin", Password: "s3cret"}, login)

	s.Delete(first[0])
	s.Says("dp/gw", "Warning", "True", "has lost Secret "+strings.TrimPrefix(first[0], "secret/"))
	s.Kubectl("create", "secret", "generic", strings.TrimPrefix(first[0], "secret/"), "--from-literal=password=other")
	s.Gone(first[0])

	s.Patch("dp/gw", `{"spec":{"updateStrategy":null}}`)
	s.Gone(slices.DeleteFunc(slices.Clone(first), func(o string) bool {
		return !strings.HasPrefix(o, "secret/") || o == first[1] // The generated Secrets have not changed.
	})...)
	s.Says("dp/gw", "Warning", "False")
	inputs, err := revision.Inputs(t.Context(), s.Kube, s.Namespace, &old.Spec)
	require.NoError(t, err)
	assert.Equal(t, "# first", string(inputs.ConfigMaps["shop"]["shop.cfg"]))

	change("third")
	s.Gone(first[len(first)-1])
	_, err = revision.Inputs(t.Context(), s.Kube, s.Namespace, &old.Spec)
	assert.ErrorIs(t, err, revision.ErrNotKept)
}

func TestAPodBelowAPartitionReturnsAlthoughTheSpecDropsWhatItNeeds(t *testing.T) {
	t.Parallel()
	s := shared.In(t, "revision-leftovers")
	s.Apply(env.Service("gw", "snmp: {exporter: {enabled: true}}", "updateStrategy: {mode: manual, partition: 1}"))
	s.Ready("gw")
	s.Kubectl("create", "serviceaccount", "own")
	was, uid := s.Field("statefulset/gw", ".status.updateRevision"), s.Field("pod/gw-0", ".metadata.uid")
	s.Patch("dp/gw", `{"spec":{"snmp":null,"serviceAccountName":"own"}}`)
	s.Changes("statefulset/gw", ".status.updateRevision", was)
	s.Says("dp/gw", "Deployed", "True")
	next := s.Field("statefulset/gw", ".status.updateRevision")
	leftovers := []string{"configmap/gw-snmp", "serviceaccount/gw-datapower"}
	s.Kubectl(append([]string{"get"}, leftovers...)...)
	s.Delete("pod/gw-0")
	s.Changes("pod/gw-0", ".metadata.uid", uid)
	s.Becomes("pod/gw-0", ".spec.serviceAccountName", "gw-datapower")

	s.Patch("dp/gw", `{"spec":{"updateStrategy":null}}`)
	s.Gone(leftovers...)
	assert.Equal(t, "own", s.Field("pod/gw-0", ".spec.serviceAccountName"))
	assert.Equal(t, next, s.Field("statefulset/gw", ".status.updateRevision"), "no second update")
}

func TestADeletedObjectOfARevisionReturnsAndAPlantedOneIsReplaced(t *testing.T) {
	t.Parallel()
	s := running(t, "revision-planted")
	objects := revisionOf(s, "gw-0")
	for _, object := range objects {
		const content = "{.data}{.binaryData}"
		was := s.Field(object, content)
		s.Delete(object)
		s.Becomes(object, content, was)
	}

	s.Kubectl("annotate", "dp/gw", "datapower.ibm.com/pause=true")
	s.Says("dp/gw", "Warning", "True", "paused")
	planted := s.Get(objects[0]) // with the labels, the owner and the seal of the real one
	original := s.Field(objects[0], ".data")
	s.Delete(objects[0])
	planted.SetFinalizers([]string{"example.test/stay"})
	planted.SetResourceVersion("")
	planted.Object["stringData"] = map[string]any{"password": "planted"}
	require.NoError(t, s.Kube.Create(t.Context(), planted))
	s.Kubectl("annotate", "dp/gw", "datapower.ibm.com/pause-")
	s.Becomes(objects[0], ".data", original)
	s.Eventually("an event names the object", func() bool {
		events := s.Kubectl("get", "events", "--field-selector=reason=RevisionObjectReplaced")
		return strings.Contains(events, planted.GetName())
	})
	s.Says("dp/gw", "ReleaseFailed", "False")
	assert.Equal(t, "1", s.Field("statefulset/gw", ".metadata.generation"))
}

func TestFindingsAreConditionsAndAnErrorChangesNothing(t *testing.T) {
	t.Parallel()
	s := shared.In(t, "revision-findings")
	s.Apply(shopFile("# comment\nexec config:///absent.cfg\n"))
	s.Apply(env.Service("gw", shopDomain))
	s.Ready("gw")
	s.Says("dp/gw", "Warning", "True", "shop.cfg", "absent.cfg")
	stored := func() string {
		return s.Kubectl("get", "configmaps,secrets", "--selector="+revision.Label, "--output=name")
	}
	before := stored()
	s.Patch("secret/gw-admin", `{"stringData":{"password":"hush\nhush"}}`)
	service := s.Says("dp/gw", "Irreconcilable", "True ReferenceUnusable", "gw-admin", "password")
	assert.NotContains(t, fmt.Sprint(service.Object), "hush")
	assert.Equal(t, before, stored())
	assert.Equal(t, "1", s.Field("statefulset/gw", ".metadata.generation"))
}

func TestHibernationKeepsTheMonitorsSettingsAndTheStableRevision(t *testing.T) {
	t.Parallel()
	s := running(t, "hibernated-monitor")
	objects := revisionOf(s, "gw-0")
	s.Patch("dpm/gw", `{"spec":{"lifecycleDebounceMs":7000}}`)
	s.Kubectl("annotate", "dp/gw", "datapower.ibm.com/hibernate=true")
	s.Gone("pod/gw-0")
	s.Says("dp/gw", "Deployed", "False Hibernated")
	for _, object := range objects {
		assert.NotNil(t, s.Get(object), object)
	}
	s.Kubectl("annotate", "dp/gw", "datapower.ibm.com/hibernate-")
	s.There("pod/gw-0")
	s.Ready("gw")
	assert.Equal(t, objects, revisionOf(s, "gw-0"))
	assert.Equal(t, "7000", s.Field("dpm/gw", ".spec.lifecycleDebounceMs"))
}

func TestAPeeringNeedsOnlyNameAndDomain(t *testing.T) {
	t.Parallel()
	s := running(t, "implied-peering")
	s.Kubectl("patch", "dpm/gw", "--type=merge", `--patch={"spec":{"lifecycleDebounceMs":7000}}`)
	s.Patch("dp/gw", `{"spec":{"peering":[{"name":"sessions","domain":"default"}]}}`)
	const settings = "{.spec.monitorGatewayPeering} {.spec.lifecycleDebounceMs}"
	s.Becomes("dpm/gw", settings, "true 7000")
	s.Becomes("dp/gw", ".status.generated[*].name", "gw-peering-tls gw-peering-auth")

	secret := &corev1.Secret{}
	require.NoError(t, s.Kube.Get(t.Context(), client.ObjectKey{Namespace: s.Namespace, Name: "gw-peering-tls"}, secret))
	pair, err := tls.X509KeyPair(secret.Data["tls.crt"], secret.Data["tls.key"])
	require.NoError(t, err)
	roots := x509.NewCertPool()
	require.True(t, roots.AppendCertsFromPEM(secret.Data["ca.crt"]))
	for _, usage := range []x509.ExtKeyUsage{x509.ExtKeyUsageServerAuth, x509.ExtKeyUsageClientAuth} {
		_, err = pair.Leaf.Verify(x509.VerifyOptions{Roots: roots, KeyUsages: []x509.ExtKeyUsage{usage}})
		assert.NoError(t, err)
	}

	s.Patch("dp/gw", `{"spec":{"peering":null}}`)
	s.Becomes("dpm/gw", settings, "false 7000")
}

func TestARefusedSpecThatReturnsIsTriedAtOnce(t *testing.T) {
	t.Parallel()
	s := running(t, "reapplied")
	s.Kubectl("create", "service", "clusterip", "gw", "--tcp=80")
	const exposed = `{"spec":{"expose":{"ports":[{"name":"http","port":80}]}}}`
	for range 3 { // a back-off that was not reset would be 40 s the last time
		s.Patch("dp/gw", exposed)
		s.Says("dp/gw", "Initialized", "True")
		require.Contains(t, env.Condition(s.Get("dp/gw"), "ReleaseFailed"), "True", "by the first reconcile of this generation")
		assert.NotEmpty(t, s.Field("dp/gw", ".status.refusedObjects"))
		s.Patch("dp/gw", `{"spec":{"expose":null}}`)
		s.Says("dp/gw", "ReleaseFailed", "False")
		assert.Empty(t, s.Field("dp/gw", ".status.refusedObjects"))
	}
}
