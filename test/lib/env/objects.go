package env

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/stretchr/testify/require"
	discoveryv1 "k8s.io/api/discovery/v1"
	eventsv1 "k8s.io/api/events/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/client-go/util/jsonpath"
	"k8s.io/utils/ptr"
	"sigs.k8s.io/controller-runtime/pkg/client"
)

var errNotYet = errors.New("not yet")

// named returns an object with the kind and name that kubectl would understand.
func (e *Env) named(object string) (*unstructured.Unstructured, error) {
	resource, name, _ := strings.Cut(object, "/")
	kind, err := e.kindOf(resource)
	if err != nil {
		e.rediscover()
		kind, err = e.kindOf(resource)
	}
	out := &unstructured.Unstructured{}
	out.SetGroupVersionKind(kind)
	out.SetNamespace(e.Namespace)
	out.SetName(name)
	return out, err
}

func (e *Env) kindOf(resource string) (schema.GroupVersionKind, error) {
	full, short := schema.ParseResourceArg(strings.ToLower(resource))
	if full != nil {
		if kind, err := e.mapper.KindFor(*full); err == nil {
			return kind, nil
		}
	}
	return e.mapper.KindFor(short.WithVersion(""))
}

// Get returns an object, nil when there is none. The test fails if the cluster does not serve the kind.
func (e *Env) Get(object string) *unstructured.Unstructured {
	e.Helper()
	found, err := e.get(object)
	if apierrors.IsNotFound(err) {
		return nil
	}
	require.NoError(e, err, object)
	return found
}

func (e *Env) get(object string) (*unstructured.Unstructured, error) {
	found, err := e.named(object)
	if err != nil {
		return nil, err
	}
	return found, e.Kube.Get(context.Background(), client.ObjectKeyFromObject(found), found)
}

// Patch applies a JSON merge patch.
func (e *Env) Patch(object, patch string) {
	e.Helper()
	target, err := e.named(object)
	require.NoError(e, err)
	require.NoError(e, e.Kube.Patch(context.Background(), target, client.RawPatch(types.MergePatchType, []byte(patch))), "patch %s with %s", object, patch)
}

// PatchStatus applies a JSON merge patch to the status, which is a subresource or not.
func (e *Env) PatchStatus(object, patch string) {
	e.Helper()
	target, err := e.named(object)
	require.NoError(e, err)
	if err = e.Kube.Status().Patch(context.Background(), target, client.RawPatch(types.MergePatchType, []byte(patch))); apierrors.IsNotFound(err) {
		e.Patch(object, patch)
		return
	}
	require.NoError(e, err, "patch the status of %s with %s", object, patch)
}

// Restart reports that the container of a gateway's pod ended and runs again, as a node does.
func (e *Env) Restart(pod string) {
	e.Helper()
	e.PatchStatus("pod/"+pod, `{"status":{"containerStatuses":[{"name":"datapower","ready":true,"restartCount":1,"image":"i","imageID":"i",`+
		`"state":{"running":{"startedAt":"2099-01-01T00:00:00Z"}},"lastState":{"terminated":{"exitCode":137,"reason":"Error","finishedAt":"2099-01-01T00:00:00Z"}}}]}}`)
}

// Delete deletes objects and does not wait.
func (e *Env) Delete(objects ...string) {
	e.Helper()
	for _, object := range objects {
		target, err := e.named(object)
		require.NoError(e, err)
		require.NoError(e, e.Kube.Delete(context.Background(), target), object)
	}
}

// Field returns a field as kubectl prints it, empty when it is absent. The path is a JSONPath such as .status.phase, or a template with
// several: "{.spec.replicas} {.status.replicas}".
func (e *Env) Field(object, path string) string {
	e.Helper()
	found := e.Get(object)
	require.NotNil(e, found, "there is no %s", object)
	return Field(found, path)
}

// Field returns a field of an object as [Env.Field] does. It panics if the path is invalid.
func Field(object *unstructured.Unstructured, path string) string {
	if !strings.Contains(path, "{") {
		path = "{" + path + "}"
	}
	parser := jsonpath.New("field").AllowMissingKeys(true)
	var out bytes.Buffer
	err := parser.Parse(path)
	if err == nil {
		err = parser.Execute(&out, object.Object)
	}
	// AllowMissingKeys does not cover the missing element of a list, and the library has no type for that error.
	if err != nil && !strings.HasPrefix(err.Error(), "array index out of bounds") {
		panic(fmt.Sprintf("invalid JSONPath %s: %v", path, err))
	}
	if err != nil && strings.Count(path, "{") > 1 {
		return err.Error() // An empty result would hide the other fields.
	}
	return out.String()
}

// await is [Env.Until] for checks that only read. It polls less often as it goes on: the API server needs the CPU for the change.
func (e *Env) await(what string, check func() error) {
	e.Helper()
	begin := time.Now()
	e.Until(what, func() error {
		err := check()
		if err != nil {
			time.Sleep(min(time.Since(begin)/8, 4*tick))
		}
		return err
	})
}

// There waits until an object exists, and returns it.
func (e *Env) There(object string) *unstructured.Unstructured {
	e.Helper()
	var found *unstructured.Unstructured
	e.await(object+" exists", func() (err error) { found, err = e.get(object); return err })
	return found
}

// Gone waits until objects do not exist.
func (e *Env) Gone(objects ...string) {
	e.Helper()
	for _, object := range objects {
		e.Eventually(object+" is gone", func() bool { return e.Get(object) == nil })
	}
}

// Becomes waits until a field has a value.
func (e *Env) Becomes(object, path, want string) {
	e.Helper()
	e.await(object+" "+path, func() error {
		found, err := e.get(object)
		if err != nil {
			return err
		}
		if got := Field(found, path); got != want {
			return fmt.Errorf("is %q, should become %q", got, want)
		}
		return nil
	})
}

// Changes waits until a field has another value than before, and returns it.
func (e *Env) Changes(object, path, before string) string {
	e.Helper()
	now := before
	e.Eventually(object+" "+path+" changes", func() bool {
		found, err := e.get(object)
		if err == nil {
			now = Field(found, path)
		}
		return now != before
	})
	return now
}

// Condition returns a condition as "Status Reason: message". It is empty when it is missing or about an older generation.
func Condition(object *unstructured.Unstructured, conditionType string) string {
	list, _, _ := unstructured.NestedSlice(object.Object, "status", "conditions")
	for _, item := range list {
		c, _ := item.(map[string]any)
		if c["type"] != conditionType {
			continue
		}
		if observed, known := c["observedGeneration"].(int64); known && observed < object.GetGeneration() {
			return ""
		}
		return fmt.Sprintf("%v %v: %v", c["status"], c["reason"], c["message"])
	}
	return ""
}

// Says waits until a condition begins with a text, such as "True" or "False NotFound", and contains others. It returns the object.
func (e *Env) Says(object, conditionType, begin string, contains ...string) *unstructured.Unstructured {
	e.Helper()
	var found *unstructured.Unstructured
	e.await(object+" "+conditionType, func() (err error) {
		if found, err = e.get(object); err != nil {
			return err
		}
		got := Condition(found, conditionType)
		right := strings.HasPrefix(got, begin)
		for _, text := range contains {
			right = right && strings.Contains(got, text)
		}
		if !right {
			return fmt.Errorf("is %q, should be %q with %q", got, begin, contains)
		}
		return nil
	})
	return found
}

// Ready waits until DataPowerServices are Ready.
func (e *Env) Ready(names ...string) {
	e.Helper()
	for _, name := range names {
		e.Says("dp/"+name, "Ready", "True")
	}
}

// Event waits for an event with a reason about an object of a name, whose note contains texts.
func (e *Env) Event(name, reason string, contains ...string) {
	e.Helper()
	e.await("an event "+reason, func() error {
		var list eventsv1.EventList
		if err := e.Kube.List(context.Background(), &list, client.InNamespace(e.Namespace)); err != nil {
			return err
		}
		var notes []string
		for _, event := range list.Items {
			missing := event.Regarding.Name != name || event.Reason != reason
			for _, text := range contains {
				missing = missing || !strings.Contains(event.Note, text)
			}
			if !missing {
				return nil
			}
			notes = append(notes, event.Regarding.Name+" "+event.Reason+": "+event.Note)
		}
		return fmt.Errorf("there are %q", notes)
	})
}

// ReadyEndpoints returns the ready endpoints of a Service in the form pod:port, sorted.
func (e *Env) ReadyEndpoints(service string) []string {
	e.Helper()
	var list discoveryv1.EndpointSliceList
	require.NoError(e, e.Kube.List(context.Background(), &list, client.InNamespace(e.Namespace),
		client.MatchingLabels{discoveryv1.LabelServiceName: service}))
	var ready []string
	for _, slice := range list.Items {
		for _, endpoint := range slice.Endpoints {
			for _, port := range slice.Ports {
				if ptr.Deref(endpoint.Conditions.Ready, false) {
					ready = append(ready, fmt.Sprintf("%s:%d", endpoint.TargetRef.Name, *port.Port))
				}
			}
		}
	}
	slices.Sort(ready)
	return ready
}
