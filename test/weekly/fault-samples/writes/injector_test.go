// SPDX-License-Identifier: Apache-2.0

//go:build slow

package writes_test

import (
	"bytes"
	"encoding/json"
	"fmt"
	"io"
	"net/http"
	"regexp"
	"slices"
	"strings"
	"sync"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	clientscheme "k8s.io/client-go/kubernetes/scheme"

	"github.com/datapower-operator/datapower-operator/internal/service/revision"
)

// write identifies a write request in a way that is the same for all services.
type write struct {
	// target is the verb and the object, for example "write statefulsets/gw".
	target string
	// number counts the writes of the target, from 1.
	number int
}

func (w write) String() string { return fmt.Sprintf("%s %d", w.target, w.number) }

// fault makes one write fail, and also all later writes of the same target.
type fault struct {
	write
	code int
}

// traffic is what the injector knows about one namespace.
type traffic struct {
	// writes are the successful writes.
	writes []write
	// fault is the zero value while all requests pass.
	fault fault
	// failures counts the requests that the fault has failed.
	failures int
}

// next returns the identity of the next write of a target.
func (t *traffic) next(target string) write {
	next := write{target: target, number: 1}
	for slices.Contains(t.writes, next) {
		next.number++
	}
	return next
}

// injector stands between the helm-operator and the API server. It records the writes of each namespace, and lets the
// chosen writes fail. Dry runs always pass, so that the operator cannot foresee a failure.
type injector struct {
	// pause keeps all requests waiting while the test holds it.
	pause sync.RWMutex

	mutex      sync.Mutex
	namespaces map[string]*traffic
	// requests counts all requests, except watches and the retries in namespaces where a write is failing.
	requests int
}

// arm forgets the earlier writes of a namespace, and sets its fault. The zero fault lets all requests pass.
func (i *injector) arm(namespace string, f fault) {
	i.mutex.Lock()
	defer i.mutex.Unlock()
	i.namespaces[namespace] = &traffic{fault: f}
}

func (i *injector) trafficOf(namespace string) traffic {
	i.mutex.Lock()
	defer i.mutex.Unlock()
	return *i.namespaces[namespace]
}

func (i *injector) requestCount() int {
	i.mutex.Lock()
	defer i.mutex.Unlock()
	return i.requests
}

// namespacedPath matches the namespace, the resource, and the rest of a request's path.
var namespacedPath = regexp.MustCompile(`/namespaces/([^/]+)/([^/]+)/?(.*)`)

func (i *injector) handle(w http.ResponseWriter, r *http.Request, apiServer http.Handler) {
	path := namespacedPath.FindStringSubmatch(r.URL.Path)
	if path == nil || path[2] == "events" || r.URL.Query().Has("watch") {
		apiServer.ServeHTTP(w, r)
		return
	}
	namespace, target := path[1], targetOf(r, path[2], path[3])
	if code := i.admit(namespace, target); code != 0 {
		respondWithFailure(w, code)
		return
	}
	response := &statusRecorder{ResponseWriter: w}
	apiServer.ServeHTTP(response, r)
	if target != "" && response.code < http.StatusBadRequest {
		i.record(namespace, target)
	}
}

// admit returns the status code with which a request must fail, or 0.
func (i *injector) admit(namespace, target string) int {
	i.pause.RLock()
	defer i.pause.RUnlock()
	i.mutex.Lock()
	defer i.mutex.Unlock()
	t := i.namespaces[namespace]
	if t == nil {
		return 0
	}
	if t.failures == 0 {
		i.requests++
	}
	if target == "" || t.next(target) != t.fault.write {
		return 0
	}
	t.failures++
	return t.fault.code
}

func (i *injector) record(namespace, target string) {
	i.mutex.Lock()
	defer i.mutex.Unlock()
	if t := i.namespaces[namespace]; t != nil {
		t.writes = append(t.writes, t.next(target))
	}
}

// targetOf returns the [write.target] of a request. The target is empty for a read and for a dry run.
func targetOf(r *http.Request, resource, name string) string {
	if r.Method == http.MethodGet || r.URL.Query().Has("dryRun") {
		return ""
	}
	if r.Method == http.MethodPost {
		name = nameInBody(r)
	}
	if revision.IsName(serviceName, name) {
		name = "REVISION" // The real names have a hash that differs between services.
	}
	if r.Method == http.MethodDelete {
		return "delete " + resource + "/" + name
	}
	return "write " + resource + "/" + name
}

// nameInBody returns the name of the object that a request creates. The body stays readable.
func nameInBody(r *http.Request) string {
	body, _ := io.ReadAll(r.Body) // The API server refuses a truncated body.
	r.Body = io.NopCloser(bytes.NewReader(body))
	decoded, _, _ := clientscheme.Codecs.UniversalDeserializer().Decode(body, nil, nil)
	if object, isBuiltIn := decoded.(metav1.Object); isBuiltIn {
		return object.GetName()
	}
	var custom metav1.PartialObjectMetadata
	_ = json.Unmarshal(body, &custom) // Without a name, the resource alone identifies the write.
	return custom.Name
}

func respondWithFailure(w http.ResponseWriter, code int) {
	w.Header().Set("Content-Type", "application/json")
	w.WriteHeader(code)
	_ = json.NewEncoder(w).Encode(metav1.Status{
		TypeMeta: metav1.TypeMeta{APIVersion: "v1", Kind: "Status"},
		Status:   metav1.StatusFailure, Code: int32(code), Message: "the test lets this write fail",
		Reason: metav1.StatusReason(strings.ReplaceAll(http.StatusText(code), " ", "")),
	})
}

type statusRecorder struct {
	http.ResponseWriter
	code int
}

func (s *statusRecorder) WriteHeader(code int) {
	s.code = code
	s.ResponseWriter.WriteHeader(code)
}
