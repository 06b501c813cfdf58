package support

import (
	"bytes"
	"context"
	"encoding/json"
	"flag"
	"fmt"
	"io"
	"maps"
	"net/http"
	"net/http/httptest"
	"os"
	"reflect"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/operator-framework/api/pkg/operators/v1alpha1"
	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	apiextensionsv1 "k8s.io/apiextensions-apiserver/pkg/apis/apiextensions/v1"
	"k8s.io/apimachinery/pkg/api/resource"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/util/intstr"
	"k8s.io/client-go/kubernetes"
	"k8s.io/client-go/kubernetes/scheme"
	"k8s.io/client-go/rest"
	"k8s.io/utils/ptr"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/datapower-operator/datapower-operator/api/datapower/v1beta1"
	"github.com/datapower-operator/datapower-operator/api/datapower/v1beta2"
	"github.com/datapower-operator/datapower-operator/api/datapower/v1beta3"
	"github.com/datapower-operator/datapower-operator/sidecar/gateway"
	"github.com/datapower-operator/datapower-operator/test/lib/fakecore"
)

var update = flag.Bool("update", false, "update the golden file")

// gardener is an API server that has one object of each kind that it is asked for, with another text planted in each field that takes one.
type gardener struct {
	t      *testing.T
	scheme *runtime.Scheme
	// text returns what is planted the nth time.
	text func(n int) string
	// planted has the field of each text.
	planted map[string]string
	objects int
}

func (g *gardener) next(field string) string {
	text := g.text(len(g.planted))
	g.planted[text] = field
	return text
}

// plant fills a value. It leaves numbers, quantities and times, which can hold no secret.
func (g *gardener) plant(v reflect.Value, field string) {
	switch v.Interface().(type) {
	case resource.Quantity, metav1.Time, metav1.MicroTime, apiextensionsv1.JSONSchemaProps:
		return
	case intstr.IntOrString:
		v.Set(reflect.ValueOf(intstr.FromString(g.next(field))))
		return
	case runtime.RawExtension: // of a ControllerRevision
		set := &appsv1.StatefulSet{}
		g.plant(reflect.ValueOf(set).Elem(), "")
		raw, err := json.Marshal(set)
		require.NoError(g.t, err)
		v.Set(reflect.ValueOf(runtime.RawExtension{Raw: raw}))
		return
	}
	switch v.Kind() {
	case reflect.String:
		v.SetString(g.next(field))
	case reflect.Pointer:
		v.Set(reflect.New(v.Type().Elem()))
		g.plant(v.Elem(), field)
	case reflect.Slice:
		if v.Type().Elem().Kind() != reflect.Uint8 {
			v.Set(reflect.MakeSlice(v.Type(), 1, 1))
			g.plant(v.Index(0), field)
		}
	case reflect.Map:
		v.Set(reflect.MakeMap(v.Type()))
		for _, key := range []string{"key", "app.kubernetes.io/name", "datapower.ibm.com/key"} {
			value := reflect.New(v.Type().Elem()).Elem()
			g.plant(value, field+"{"+key+"}")
			v.SetMapIndex(reflect.ValueOf(key).Convert(v.Type().Key()), value)
		}
	case reflect.Struct:
		for i := range v.NumField() {
			if f := v.Type().Field(i); f.IsExported() && f.Name != "TypeMeta" && f.Name != "ManagedFields" {
				g.plant(v.Field(i), v.Type().Name()+"."+f.Name)
			}
		}
	}
}

// Get returns a planted object.
func (g *gardener) Get(_ context.Context, key client.ObjectKey, into client.Object, _ ...client.GetOption) error {
	u, kind := into.(*unstructured.Unstructured), into.GetObjectKind().GroupVersionKind()
	object, err := g.scheme.New(kind)
	if kind.Group == "gateway.networking.k8s.io" {
		object, err = &route{}, nil
	}
	require.NoError(g.t, err, "plant texts in this kind, too")
	g.plant(reflect.ValueOf(object).Elem(), "")
	u.Object, err = runtime.DefaultUnstructuredConverter.ToUnstructured(object)
	require.NoError(g.t, err)
	u.SetGroupVersionKind(kind)
	u.SetNamespace(key.Namespace)
	u.SetName(key.Name)
	u.SetOwnerReferences([]metav1.OwnerReference{{Name: service.Name, UID: service.UID, Controller: ptr.To(true)}})
	if kind.Kind == "Event" {
		require.NoError(g.t, unstructured.SetNestedField(u.Object, service.Name, "involvedObject", "name"))
	}
	return nil
}

// List returns one planted object.
func (g *gardener) List(ctx context.Context, into client.ObjectList, options ...client.ListOption) error {
	list, kind := into.(*unstructured.UnstructuredList), into.GetObjectKind().GroupVersionKind()
	list.Items = make([]unstructured.Unstructured, 1)
	list.Items[0].SetGroupVersionKind(kind.GroupVersion().WithKind(strings.TrimSuffix(kind.Kind, "List")))
	g.objects++
	key := client.ObjectKey{Namespace: (&client.ListOptions{}).ApplyOptions(options).Namespace, Name: fmt.Sprintf("object-%d", g.objects)}
	return g.Get(ctx, key, &list.Items[0])
}

var service = &v1beta3.DataPowerService{ObjectMeta: metav1.ObjectMeta{Namespace: "team", Name: "gw", UID: "u"}}

// harvest returns the files of an archive of planted objects. All containers have the same log.
func harvest(t *testing.T, tenant, log string, text func(int) string) (planted, files map[string]string) {
	t.Helper()
	g := &gardener{t: t, scheme: runtime.NewScheme(), text: text, planted: map[string]string{}}
	for _, add := range []func(*runtime.Scheme) error{
		scheme.AddToScheme, apiextensionsv1.AddToScheme, v1alpha1.AddToScheme, v1beta1.AddToScheme, v1beta2.AddToScheme, v1beta3.AddToScheme,
	} {
		require.NoError(t, add(g.scheme))
	}
	server := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, _ *http.Request) { _, _ = io.WriteString(w, log) }))
	defer server.Close()
	logs, err := kubernetes.NewForConfig(&rest.Config{Host: server.URL})
	require.NoError(t, err)
	var out bytes.Buffer
	archive, redactor := NewArchive(&out, time.Now()), &Redactor{}
	(&Collector{Objects: g, Logs: logs, OperatorNamespace: "system", Tenant: tenant, Redactor: redactor}).Collect(t.Context(), service, archive)
	require.NoError(t, archive.Close(redactor))
	return g.planted, unpack(t, &out)
}

// keptFields returns the fields whose planted text is in the archive.
func keptFields(t *testing.T) map[string]bool {
	planted, files := harvest(t, "", "", func(n int) string { return fmt.Sprintf("hush-%d-", n) })
	assert.NotContains(t, files, "datapower-must-gather/errors.txt")
	archived := strings.Join(slices.Collect(maps.Values(files)), "\n")
	kept := map[string]bool{}
	for text, field := range planted {
		if strings.Contains(archived, text) {
			kept[field] = true
		}
	}
	return kept
}

// The list of the fields that keep their text is for people to read: none of them may be a place for credentials.
func TestASecretInAnyFieldOfAnyKindStaysOnlyWhereNamesAre(t *testing.T) {
	kept := keptFields(t)
	list := strings.Join(slices.Sorted(maps.Keys(kept)), "\n") + "\n"
	const golden = "testdata/kept.txt"
	if *update {
		require.NoError(t, os.WriteFile(golden, []byte(list), 0o600))
	}
	want, err := os.ReadFile(golden)
	require.NoError(t, err)
	assert.Equal(t, string(want), list)
}

// A gateway that hangs can take all the time that is left.
func TestGatewaysAreAskedAfterEverythingElseAndGivenUpSoon(t *testing.T) {
	g := &gardener{t: t, scheme: runtime.NewScheme(), text: func(n int) string { return fmt.Sprint("x", n) }, planted: map[string]string{}}
	for _, add := range []func(*runtime.Scheme) error{scheme.AddToScheme, v1beta1.AddToScheme, v1beta2.AddToScheme, v1beta3.AddToScheme} {
		require.NoError(t, add(g.scheme))
	}
	archive, asked := NewArchive(io.Discard, time.Now()), 0
	c := &Collector{
		Objects: g, Logs: fakecore.NewClientset(), OperatorNamespace: "team", Tenant: "team", Redactor: &Redactor{},
	}
	c.Gateway = func(ctx context.Context, _ *corev1.Pod) (*gateway.Client, error) {
		asked = archive.Len()
		deadline, limited := ctx.Deadline()
		assert.True(t, limited && time.Until(deadline) <= firstTime)
		return nil, context.DeadlineExceeded
	}
	c.Collect(t.Context(), service, archive)
	assert.Equal(t, archive.Len(), asked, "nothing comes after the gateways")
	assert.True(t, archive.Incomplete())
}

func TestWhatIsNoNameStaysInNoField(t *testing.T) {
	for name, form := range map[string]string{
		"a password with its name":   "password=hush%d;",
		"an address with a password": "https://admin:hush%d;@host/",
		"JSON":                       `{"name":"x","token":"hush%d;"}`,
		"a token":                    "Authorization: Bearer hush%d;",
		"a private key":              "-----BEGIN PRIVATE KEY-----\nhush%d\n-----END PRIVATE KEY-----",
	} {
		t.Run(name, func(t *testing.T) {
			_, files := harvest(t, "", "", func(n int) string { return fmt.Sprintf(form, n) })
			for file, text := range files {
				for line := range strings.Lines(text) {
					assert.NotContains(t, line, "hush", file)
				}
			}
		})
	}
}

func TestTheArchiveOfATenantHasNothingOfOthers(t *testing.T) {
	const log = `{"msg":"ours","namespace":"team"}` + "\n" + `{"msg":"theirs","namespace":"other"}` + "\n"
	count := func(tenant string) (lines, others int) {
		_, files := harvest(t, tenant, log, func(n int) string { return fmt.Sprint("x", n) })
		for name, text := range files {
			if strings.Contains(name, "/operator/") {
				assert.Contains(t, text, "ours")
				lines += strings.Count(text, "theirs")
			} else if strings.Contains(name, "/objects/") && !strings.Contains(text, "namespace: team\n") {
				others++
			}
		}
		return lines, others
	}
	lines, others := count("team")
	assert.Zero(t, lines)
	assert.Zero(t, others)
	lines, others = count("")
	assert.NotZero(t, lines, "an administrator sees everything")
	assert.NotZero(t, others)
}
