package conversion

import (
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"mime"
	"net/http"
	"time"

	"github.com/go-logr/logr"
	apiextensionsv1 "k8s.io/apiextensions-apiserver/pkg/apis/apiextensions/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/types"
)

// Path is where the handler is served.
const Path = "/convert"

// maxReviewBytes bounds a review. The API server stores objects of at most 1.5 MiB and converts most of them one by
// one. It sends several in one review only for objects that it has in memory.
const maxReviewBytes = 64 << 20

const reviewKind = "ConversionReview"

// ReviewVersion is the version of ConversionReview that the handler accepts.
const ReviewVersion = "v1"

// errPanic is the error that callers receive after a panic.
var errPanic = errors.New("internal error while converting; see the log of the conversion webhook")

// Handler handles the ConversionReviews of an API server. Create it with [NewHandler].
type Handler struct {
	convert func(object map[string]any, to string) ([]byte, error)
	metrics *Metrics
	log     logr.Logger
}

// NewHandler returns a handler that converts with c.
func NewHandler(c Converter, metrics *Metrics, log logr.Logger) *Handler {
	return &Handler{convert: c.convert, metrics: metrics, log: log}
}

// ServeHTTP handles one review. It returns 4xx for a request that is no review. If one object fails to convert, the
// whole review fails, as the protocol requires, and the response names the object.
func (h *Handler) ServeHTTP(w http.ResponseWriter, r *http.Request) {
	started := time.Now()
	review, status, err := readReview(w, r)
	if err != nil {
		h.log.V(1).Info("rejected a request that is not a ConversionReview", "reason", err.Error())
		http.Error(w, err.Error(), status)
		return
	}
	review.Response = h.respond(review.Request)
	review.Request = nil
	response, err := json.Marshal(review)
	if err != nil {
		h.log.Error(err, "encoding the response to a ConversionReview")
		http.Error(w, "encoding the response", http.StatusInternalServerError)
		return
	}
	w.Header().Set("Content-Type", "application/json")
	if _, err := w.Write(response); err != nil {
		h.log.V(1).Info("client disconnected during a conversion", "reason", err.Error())
	}
	h.metrics.observe(time.Since(started))
}

// readReview reads a review with a request. The returned status code belongs to the error.
func readReview(w http.ResponseWriter, r *http.Request) (*apiextensionsv1.ConversionReview, int, error) {
	if r.Method != http.MethodPost {
		w.Header().Set("Allow", http.MethodPost)
		return nil, http.StatusMethodNotAllowed, errors.New("a ConversionReview is sent by POST")
	}
	if kind, _, err := mime.ParseMediaType(r.Header.Get("Content-Type")); err != nil || kind != "application/json" {
		return nil, http.StatusUnsupportedMediaType, errors.New("a ConversionReview is application/json")
	}
	body, err := io.ReadAll(http.MaxBytesReader(w, r.Body, maxReviewBytes))
	var tooLarge *http.MaxBytesError
	switch {
	case errors.As(err, &tooLarge):
		return nil, http.StatusRequestEntityTooLarge, fmt.Errorf("a ConversionReview has at most %d bytes", maxReviewBytes)
	case err != nil:
		return nil, http.StatusBadRequest, errors.New("reading the ConversionReview failed")
	}
	review := &apiextensionsv1.ConversionReview{}
	if err := json.Unmarshal(body, review); err != nil {
		return nil, http.StatusBadRequest, errors.New("the body is not a ConversionReview in JSON")
	}
	gv := review.GroupVersionKind()
	if gv.Group != apiextensionsv1.GroupName || gv.Kind != reviewKind || gv.Version != ReviewVersion {
		return nil, http.StatusBadRequest, fmt.Errorf("want a %s of %s", reviewKind, apiextensionsv1.SchemeGroupVersion)
	}
	if review.Request == nil {
		return nil, http.StatusBadRequest, errors.New("the ConversionReview has no request")
	}
	return review, 0, nil
}

// respond converts the objects of a request, in their order.
func (h *Handler) respond(request *apiextensionsv1.ConversionRequest) *apiextensionsv1.ConversionResponse {
	to, err := versionOf(request.DesiredAPIVersion)
	if err != nil {
		return h.failed(request.UID, fmt.Errorf("desiredAPIVersion: %w", err))
	}
	converted := make([]runtime.RawExtension, len(request.Objects))
	for i, object := range request.Objects {
		raw, err := h.object(object.Raw, to)
		if err != nil {
			return h.failed(request.UID, fmt.Errorf("objects[%d]: %w", i, err))
		}
		converted[i].Raw = raw
	}
	return &apiextensionsv1.ConversionResponse{
		UID: request.UID, ConvertedObjects: converted, Result: metav1.Status{Status: metav1.StatusSuccess},
	}
}

// object converts one object and records metrics.
func (h *Handler) object(raw []byte, to string) (out []byte, err error) {
	from := ""
	defer func() {
		if cause := recover(); cause != nil {
			// A panic must not end the process: the API server could then not read any service.
			h.log.Error(errPanic, "converting", "from", from, "to", to, "panic", fmt.Sprintf("%T", cause))
			out, err = nil, errPanic
		}
		h.metrics.converted(from, to, err)
	}()
	object, err := decode(raw)
	if err != nil {
		return nil, err
	}
	from, _ = versionOf(object["apiVersion"]) // convert returns an error for an unknown version
	return h.convert(object, to)
}

// failed returns the response to a failed request. Errors of this package contain no values of objects.
func (h *Handler) failed(uid types.UID, err error) *apiextensionsv1.ConversionResponse {
	h.log.Error(err, "conversion failed")
	return &apiextensionsv1.ConversionResponse{UID: uid, Result: metav1.Status{
		Status: metav1.StatusFailure, Message: err.Error(), Reason: metav1.StatusReasonInvalid,
	}}
}
