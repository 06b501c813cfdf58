//go:build slow

// Package webhooks_test tests the conversion webhook, the repair of both kinds of webhook, and the rotation of their
// certificates. Each test starts its own API server, which calls the sidecar by URL or, with several replicas, by
// Service. Some certificates last only seconds, so the package must not run beside a busy package.
package webhooks_test

import (
	"encoding/base64"
	"fmt"
	"maps"
	"os"
	"path/filepath"
	"strings"
	"syscall"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/datapower-operator/datapower-operator/api/datapower"
	"github.com/datapower-operator/datapower-operator/internal/program/certs"
	"github.com/datapower-operator/datapower-operator/test/cluster"
	"github.com/datapower-operator/datapower-operator/test/lib/env"
	"github.com/datapower-operator/datapower-operator/test/lib/webhooksidecar"
	"github.com/datapower-operator/datapower-operator/webhooks/install"
)

func TestTheWebhooksSurviveWhatHappensToThem(t *testing.T) {
	e := env.New(t, cluster.Options{Nodes: 2})
	gateways, published := e.In(t, "gateways"), e.In(t, "published")
	a := installation(t, e, "operators-a")
	first := webhooksidecar.Start(a, "--conversion=both", "WATCH_NAMESPACE=published").UntilReady()
	makeOld(gateways, "old")
	untilConverts := func() {
		t.Helper()
		gateways.Until("conversion works", func() error { return converts(gateways, "old") })
	}
	t.Run("published resources are read and edited in every version", func(t *testing.T) { edited(t, published.With(t)) })
	t.Run("what is damaged is repaired", func(t *testing.T) { damaged(t, a.With(t), published, untilConverts) })
	t.Run("the pods follow those of the operator", func(t *testing.T) { followsTheOperator(a.With(t)) })

	b := installation(t, e, "operators-b")
	second := webhooksidecar.Start(b, "--conversion=both")
	b.Eventually("b stands by", func() bool { return strings.Contains(second.Log(0), "another operator manages the conversion webhook") })
	assert.Nil(t, b.Get(deployment))
	a.Delete("deployment/datapower-operator")
	b.Becomes(deployment, managedBy, "operators-b/datapower-operator")
	a.Gone(deployment, "service/"+install.ConversionName, "secret/"+install.ConversionSecret)
	b.Becomes("clusterrolebinding/"+install.AccountName, ".subjects[*].namespace", "operators-b")
	first.Stop(syscall.SIGTERM)
	untilConverts()

	second.Stop(syscall.SIGKILL)
	assert.NotNil(t, gateways.Get(in("v1beta3", "old")), "the stored version needs no webhook")
	require.ErrorContains(t, converts(gateways, "old"), "conversion webhook", "an old version says what is missing")
	webhooksidecar.Start(b, "--conversion=both").UntilReady()
	untilConverts()

	// The next operator may delete nothing outside of its namespace. Events say what is left, and the command to delete it.
	b.Program("sidecar").Stop(syscall.SIGKILL)
	b.Delete("deployment/datapower-operator")
	c := installation(t, e, "operators-c")
	c.Apply(`
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata: {name: restricted}
rules: [{apiGroups: ["*"], resources: ["*"], verbs: [get, list, watch, create, update, patch, escalate, bind]}]`)
	c.Kubectl("create", "clusterrolebinding", "restricted", "--clusterrole=restricted", "--user=restricted")
	c.Kubectl("create", "rolebinding", "restricted", "--clusterrole=cluster-admin", "--user=restricted")
	webhooksidecar.StartAs(c, c.KubeconfigFor("restricted", "system:authenticated"), "--conversion=both")
	c.Becomes(deployment, managedBy, "operators-c/datapower-operator")
	untilConverts()
	for _, left := range []string{deployment, "secret/" + install.ConversionSecret, "service/" + install.ConversionName} {
		c.Event(install.ConversionName, "Forbidden", "Delete it: kubectl delete -n operators-b "+left)
	}
}

// followsTheOperator gives the operator's pods a label and pull Secrets, as the manual describes.
func followsTheOperator(s *env.Env) {
	const inherited = "{.spec.template.metadata.labels.team} {.spec.template.spec.imagePullSecrets[*].name}"
	s.Apply("{apiVersion: v1, kind: ServiceAccount, metadata: {name: datapower-operator}}")
	s.Patch("deployment/datapower-operator",
		`{"spec":{"template":{"metadata":{"labels":{"team":"a"}},"spec":{"serviceAccountName":"datapower-operator"}}}}`)
	s.Becomes(deployment, inherited, "a ")
	s.Patch("serviceaccount/datapower-operator", `{"imagePullSecrets":[{"name":"of-the-account"}]}`)
	s.Becomes(deployment, inherited, "a of-the-account")
	s.Patch("deployment/datapower-operator", `{"spec":{"template":{
		"metadata":{"labels":{"team":null}},"spec":{"imagePullSecrets":[{"name":"of-the-pod"}]}}}}`)
	s.Becomes(deployment, inherited, " of-the-pod")
}

// edited applies what people published, edits it in every version, and reads it as it was written.
func edited(t *testing.T, s *env.Env) {
	own, err := os.ReadFile(filepath.Join("testdata", "all-versions.yaml"))
	require.NoError(t, err)
	objects := env.Objects(t, string(own))
	for _, object := range env.Published(t) {
		objects = append(objects, object)
	}
	for _, object := range objects {
		version, name := object.GroupVersionKind().Version, object.GetName()
		object.SetNamespace("")
		text, err := object.MarshalJSON()
		require.NoError(t, err)
		s.Apply(string(text), "--validate=false")
		before := s.Get(in(version, name))
		requireKept(t, object.Object["spec"], before.Object["spec"])
		for _, other := range []string{"v1beta1", "v1beta2", "v1beta3"} {
			for _, replicas := range []any{int64(7), before.Object["spec"].(map[string]any)["replicas"]} {
				s.Patch(in(other, name), fmt.Sprintf(`{"spec":{"replicas":%v}}`, replicas))
				require.NoError(t, unstructured.SetNestedField(before.Object, replicas, "spec", "replicas"))
				assert.Equal(t, before.Object["spec"], s.Get(in(version, name)).Object["spec"], "%s %s after an edit in %s", version, name, other)
			}
		}
		// The settings of the monitor wait for their DataPowerMonitor.
		_, hadMonitor, _ := unstructured.NestedMap(object.Object, "spec", "datapowerMonitor")
		assert.Equal(t, hadMonitor, s.Get(in("v1beta3", name)).GetAnnotations()[datapower.MonitorSettingsAnnotation] != "")
	}
}

// requireKept checks that what was sent is there, but for fields that the version does not have.
func requireKept(t *testing.T, sent, got any) {
	t.Helper()
	switch sent := sent.(type) {
	case map[string]any:
		got, _ := got.(map[string]any)
		for name, value := range sent {
			if now, kept := got[name]; kept {
				requireKept(t, value, now)
			}
		}
	case []any:
		require.Len(t, got, len(sent))
		for i := range sent {
			requireKept(t, sent[i], got.([]any)[i])
		}
	default:
		require.EqualValues(t, sent, got)
	}
}

// damaged does harm to one thing after the other of what the operator in a namespace installs.
func damaged(t *testing.T, s, watched *env.Env, untilConverts func()) {
	conversion := []string{
		deployment, "service/" + install.ConversionName, "secret/" + install.ConversionSecret, "secret/" + install.ConversionCASecret,
		"serviceaccount/" + install.AccountName, "clusterrole/" + install.AccountName, "clusterrolebinding/" + install.AccountName,
	}
	for _, object := range conversion {
		s.Becomes(object, ".metadata.ownerReferences[*].uid", s.Field(definition, ".metadata.uid"))
	}
	s.Becomes(deployment, "{.status.readyReplicas} {.spec.template.spec.containers[*].image}", "2 operator:1")
	fields := map[string]string{
		deployment: "{.spec['replicas','paused','template']} {" + managedBy + "}", conversion[1]: ".spec['selector','ports']", conversion[6]: ".subjects",
		definition: "{.spec.conversion.strategy} {.spec.conversion.webhook.clientConfig['url','service']}",
	}
	configured := webhooksidecar.Configurations(s.Namespace)
	for _, configuration := range configured {
		fields[configuration] = ".webhooks[*]['name','failurePolicy','rules','namespaceSelector']"
	}
	state := func() map[string]string {
		now := map[string]string{}
		for object, path := range fields {
			if found := s.Get(object); found != nil {
				now[object] = env.Field(found, path)
			}
		}
		return now
	}
	right := state()
	foreign, err := certs.NewCA("somebody else", time.Now(), certs.DefaultPolicy())
	require.NoError(t, err)
	stranger := base64.StdEncoding.EncodeToString(foreign.Cert)

	type damage struct{ name, objects, patch string } // without a patch, objects are deleted
	damages := []damage{
		{"a configuration is deleted", configured[0], ""},
		{"a bundle is emptied", configured[0], `[{"op":"remove","path":"/webhooks/0/clientConfig/caBundle"}]`},
		{"a bundle is another's", configured[0], `[{"op":"replace","path":"/webhooks/0/clientConfig/caBundle","value":"` + stranger + `"}]`},
		{"a rule is changed", configured[0], `[{"op":"replace","path":"/webhooks/0/rules/0/apiVersions","value":["v1"]}]`},
		{"the policy is changed", configured[0], `[{"op":"replace","path":"/webhooks/0/failurePolicy","value":"Ignore"}]`},
		{"all entries are deleted", configured[2], `{"webhooks":null}`},
		{"the Service is deleted", conversion[1], ""},
		{"the Service selects something else", conversion[1], `{"spec":{"selector":{"app":"other"}}}`},
		{"the Deployment is deleted", deployment, ""},
		{"the Deployment does not run", deployment, `{"spec":{"replicas":0,"paused":true,"template":{"spec":{"nodeSelector":{"no":"where"}}}}}`},
		{"the Deployment has no manager", deployment, `{"metadata":{"annotations":{"datapower.ibm.com/managed-by":null}}}`},
		{"the binding is that of somebody else", conversion[6], `{"subjects":[]}`},
		{"the definition has another CA", definition, `{"spec":{"conversion":{"webhook":{"clientConfig":{"caBundle":"` + stranger + `"}}}}}`},
		{"the definition has no CA", definition, `{"spec":{"conversion":{"webhook":{"clientConfig":{"caBundle":null}}}}}`},
		{"the definition has no webhook", definition, `{"spec":{"conversion":{"strategy":"None","webhook":null}}}`},
		{"the definition leads elsewhere", definition,
			`{"spec":{"conversion":{"webhook":{"clientConfig":{"url":null,"service":{"namespace":"default","name":"changeme","port":9090}}}}}}`},
	}
	secrets := map[string]string{"secret/datapower-operator": "secret/datapower-operator-ca", conversion[2]: conversion[3]}
	for leaf, ca := range secrets {
		damages = append(damages,
			damage{"the leaf is deleted", leaf, ""}, damage{"the CA is deleted", ca, ""}, damage{"both are deleted", ca + " " + leaf, ""},
			damage{"the leaf's key is another's", leaf, `{"data":{"tls.key":"` + s.Field(ca, `.data.tls\.key`) + `"}}`},
			damage{"the leaf is no certificate", leaf, `{"data":{"tls.crt":"bm9uZQ=="}}`},
			damage{"the leaf is frozen", leaf, `{"immutable":true,"data":{"tls.crt":"bm9uZQ=="}}`},
			damage{"the bundle is empty", leaf, `{"data":{"ca.crt":""}}`},
			damage{"the bundle is rubbish", leaf, `{"data":{"ca.crt":"bm9uZQ=="}}`},
			damage{"the CA's key is lost", ca, `{"data":{"tls.key":""}}`})
	}
	for _, d := range damages {
		for object := range strings.FieldsSeq(d.objects) {
			switch {
			case d.patch == "":
				s.Delete(object)
			case d.patch[0] == '[':
				s.Kubectl("patch", object, "--type=json", "--patch="+d.patch)
			default:
				s.Patch(object, d.patch)
			}
		}
		s.Until(d.name+": "+d.objects, func() error {
			for leaf, ca := range secrets {
				if err := fit(s, leaf, ca); err != nil {
					return err
				}
			}
			if now := state(); !maps.Equal(right, now) {
				return fmt.Errorf("is %v, should be %v", now, right)
			}
			return nil
		})
		webhooksidecar.UntilAdmits(watched)
		untilConverts()
	}
}

// fit returns an error unless a leaf, its key and its bundle fit to the CA. Former CAs may still be trusted.
func fit(s *env.Env, leaf, ca string) error {
	var pairs []certs.Pair
	var bundle []byte
	for _, name := range []string{ca, leaf} {
		secret := &corev1.Secret{}
		if err := s.Kube.Get(s.Context(), client.ObjectKey{Namespace: s.Namespace, Name: strings.TrimPrefix(name, "secret/")}, secret); err != nil {
			return err
		}
		pairs, bundle = append(pairs, certs.Pair{Cert: secret.Data["tls.crt"], Key: secret.Data["tls.key"]}), secret.Data["ca.crt"]
	}
	authority, err := certs.CheckCA(pairs[0], time.Now())
	if err != nil {
		return err
	}
	trusted, err := certs.ParseBundle(bundle)
	if err != nil {
		return err
	}
	if !trusted[0].Equal(authority) {
		return fmt.Errorf("the bundle of %s does not begin with the CA", leaf)
	}
	_, err = certs.CheckLeaf(pairs[1], trusted, certs.Names{}, time.Now())
	return err
}
