// SPDX-License-Identifier: Apache-2.0

package gaterequest

import (
	"encoding/json"
	"fmt"
	"net/http"
	"net/url"
	"slices"
	"strings"

	"golang.org/x/net/http/httpguts"
	"k8s.io/apimachinery/pkg/util/sets"
	"k8s.io/apimachinery/pkg/util/validation"
	"k8s.io/apimachinery/pkg/util/validation/field"

	"github.com/datapower-operator/datapower-operator/api/datapower/v1beta3"
)

// transportHeaders are the headers that describe the connection or the framing of the body.
var transportHeaders = []string{
	"Connection", "Content-Length", "Expect", "Keep-Alive", "Proxy-Connection", "Te", "Trailer", "Transfer-Encoding",
	"Upgrade",
}

// Validate returns the mistakes that the CRD's schema cannot find. path leads to the list of requests. No error quotes
// a request's path, a header's value or a body.
func Validate(requests []v1beta3.GateRequest, path *field.Path) field.ErrorList {
	errs := validateList(requests, path)
	for at, request := range requests {
		errs = append(errs, validateRequest(request, path.Index(at))...)
	}
	return errs
}

// SecretNames returns the sorted names of the Secrets that the requests read.
func SecretNames(requests []v1beta3.GateRequest) []string {
	names := sets.New[string]()
	for _, request := range requests {
		for _, header := range request.Headers {
			if header.ValueFrom != nil {
				names.Insert(header.ValueFrom.SecretKeyRef.Name)
			}
		}
		if request.TLS != nil {
			names.Insert(request.TLS.CASecret, request.TLS.ClientSecret)
		}
	}
	return sets.List(names.Delete(""))
}

// validateList checks the limits of all requests together. Requests from chart values have not passed the CRD's schema.
func validateList(requests []v1beta3.GateRequest, path *field.Path) field.ErrorList {
	if len(requests) > MaxRequests {
		return field.ErrorList{field.TooMany(path, len(requests), MaxRequests)}
	}
	if encoded, err := json.Marshal(requests); err == nil && len(encoded) > MaxSize {
		return field.ErrorList{field.Forbidden(path, fmt.Sprintf(
			"the requests have more than %d KiB as JSON: shorten their bodies or headers", MaxSize>>10))}
	}
	if count := len(SecretNames(requests)); count > MaxSecrets {
		return field.ErrorList{field.Forbidden(path, fmt.Sprintf(
			"the requests name %d Secrets, and the limit is %d: keep several values in one Secret", count, MaxSecrets))}
	}
	return nil
}

func validateRequest(request v1beta3.GateRequest, path *field.Path) field.ErrorList {
	var errs field.ErrorList
	if _, valid := parsePath(request.Path); !valid {
		errs = append(errs, invalid(path.Child("path"),
			"must be a URL's path with an optional query: write a space as %20, # as %23, and % as %25"))
	}
	if !httpguts.ValidHostHeader(request.Host) {
		errs = append(errs, invalid(path.Child("host"), "must be a host name with an optional port"))
	}
	for at, header := range request.Headers {
		errs = append(errs, validateHeader(header, request.Headers[:at], path.Child("headers").Index(at))...)
	}
	if tls := request.TLS; tls != nil {
		errs = append(errs, validateSecretName(tls.CASecret, path.Child("tls", "caSecret"))...)
		errs = append(errs, validateSecretName(tls.ClientSecret, path.Child("tls", "clientSecret"))...)
	}
	if expect := request.Expect; expect != nil && expect.BodyContains != "" {
		bodiless := []int32{http.StatusNoContent, http.StatusNotModified}
		if request.Method == http.MethodHead || slices.Contains(bodiless, expect.Status) {
			errs = append(errs, field.Forbidden(path.Child("expect", "bodyContains"),
				"a response to HEAD, or with status 204 or 304, has no body: remove bodyContains"))
		}
	}
	return errs
}

func isHost(header v1beta3.RequestHeader) bool { return strings.EqualFold(header.Name, "Host") }

func validateHeader(header v1beta3.RequestHeader, earlier []v1beta3.RequestHeader, path *field.Path) field.ErrorList {
	var errs field.ErrorList
	switch name := http.CanonicalHeaderKey(header.Name); {
	case !httpguts.ValidHeaderFieldName(name):
		errs = append(errs, invalid(path.Child("name"), "must be the name of an HTTP header"))
	case isHost(header) && slices.ContainsFunc(earlier, isHost):
		errs = append(errs, field.Duplicate(path.Child("name"), name))
	case isHost(header) && (header.Value == "" || !httpguts.ValidHostHeader(header.Value)):
		errs = append(errs, invalid(path.Child("value"),
			"must be a host name with an optional port, and cannot come from a Secret"))
	case slices.Contains(transportHeaders, name):
		errs = append(errs, field.Forbidden(path.Child("name"),
			"the operator controls the header "+name+": remove the header"))
	}
	if !httpguts.ValidHeaderFieldValue(header.Value) {
		errs = append(errs, invalid(path.Child("value"), "must not contain a line break or another control character"))
	}
	if from := header.ValueFrom; from != nil {
		if header.Value != "" {
			errs = append(errs, field.Forbidden(path.Child("valueFrom"), "set either value or valueFrom"))
		}
		name := path.Child("valueFrom", "secretKeyRef", "name")
		errs = append(errs, validateSecretName(from.SecretKeyRef.Name, name)...)
	}
	return errs
}

func validateSecretName(name string, path *field.Path) field.ErrorList {
	if name == "" || len(validation.IsDNS1123Subdomain(name)) == 0 {
		return nil
	}
	return field.ErrorList{invalid(path, "must be the name of a Secret in the namespace of the service")}
}

// invalid returns an error without the field's value, which may be a credential.
func invalid(path *field.Path, detail string) *field.Error {
	return field.Invalid(path, field.OmitValueType{}, detail)
}

// parsePath returns a URL that has only a path and a query. A path that begins with two slashes names no host.
func parsePath(path string) (parsed *url.URL, valid bool) {
	if path == "" {
		path = "/"
	}
	if !strings.HasPrefix(path, "/") || strings.ContainsAny(path, " #") {
		return nil, false
	}
	parsed, err := url.ParseRequestURI(path)
	return parsed, err == nil
}
