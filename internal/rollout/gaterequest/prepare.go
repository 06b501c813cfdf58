// SPDX-License-Identifier: Apache-2.0

package gaterequest

import (
	"context"
	"crypto/tls"
	"crypto/x509"
	"fmt"
	"net/http"
	"strings"

	"golang.org/x/net/http/httpguts"
	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/util/validation/field"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/datapower-operator/datapower-operator/api/datapower/v1beta3"
	"github.com/datapower-operator/datapower-operator/internal/util/text"
)

// Secrets reads the Secrets of the service's namespace.
type Secrets interface {
	// Data returns the data of a Secret, or the API server's error.
	Data(ctx context.Context, name string) (map[string][]byte, error)
}

// SecretsIn returns the Secrets of a namespace.
func SecretsIn(reader client.Reader, namespace string) Secrets {
	return namespaceSecrets{reader, namespace}
}

type namespaceSecrets struct {
	reader    client.Reader
	namespace string
}

// Data implements [Secrets].
func (s namespaceSecrets) Data(ctx context.Context, name string) (map[string][]byte, error) {
	secret := &corev1.Secret{}
	if err := s.reader.Get(ctx, client.ObjectKey{Namespace: s.namespace, Name: name}, secret); err != nil {
		return nil, fmt.Errorf("read Secret %s: %w", name, err)
	}
	return secret.Data, nil
}

// Request is a request with the values of its Secrets. It can be sent many times, also concurrently.
type Request struct {
	spec v1beta3.GateRequest
	// problem says why the request cannot be sent. It is empty otherwise.
	problem string
	header  http.Header
	// authorities is nil if the issuer of the gateway's certificate is not checked.
	authorities *x509.CertPool
	identity    tls.Certificate
}

// Name returns the name of the request.
func (r Request) Name() string { return r.spec.Name }

// Prepare returns one [Request] for each entry of spec.rolloutGate.requests, in the same order. It reads each Secret
// once. If an entry is invalid or lacks a Secret, sending that request gives the outcome [NotSent].
func Prepare(ctx context.Context, secrets Secrets, specs []v1beta3.GateRequest) []Request {
	path := field.NewPath("spec", "rolloutGate", "requests")
	listErrors := validateList(specs, path)
	values := &secretValues{secrets: secrets, read: map[string]secretData{}}
	requests := make([]Request, len(specs))
	for at, spec := range specs {
		request := &requests[at]
		request.spec = spec
		if errs := append(validateRequest(spec, path.Index(at)), listErrors...); len(errs) > 0 {
			request.problem = errs[0].Error()
		} else if request.problem = request.readHeaders(ctx, values); request.problem == "" {
			request.problem = request.readTLS(ctx, values)
		}
	}
	return requests
}

func (r *Request) readHeaders(ctx context.Context, values *secretValues) (problem string) {
	r.header = http.Header{}
	for _, header := range r.spec.Headers {
		value := header.Value
		if header.ValueFrom != nil {
			if value, problem = values.headerValue(ctx, header.ValueFrom.SecretKeyRef); problem != "" {
				return problem
			}
		}
		// net/http writes Host and User-Agent itself. With another spelling, they would be sent twice.
		name := header.Name
		if canonical := http.CanonicalHeaderKey(name); canonical == "Host" || canonical == "User-Agent" {
			name = canonical
		}
		r.header[name] = append(r.header[name], value)
	}
	if _, set := r.header["User-Agent"]; !set {
		r.header.Set("User-Agent", "datapower-operator")
	}
	return ""
}

func (r *Request) readTLS(ctx context.Context, values *secretValues) (problem string) {
	if r.spec.TLS == nil {
		return ""
	}
	if name := r.spec.TLS.CASecret; name != "" {
		file, problem := values.value(ctx, name, "ca.crt", maxPEM)
		if problem != "" {
			return problem
		}
		if r.authorities = x509.NewCertPool(); !r.authorities.AppendCertsFromPEM(file) {
			return "ca.crt in Secret " + name + " contains no PEM certificate"
		}
	}
	if name := r.spec.TLS.ClientSecret; name != "" {
		r.identity, problem = values.keyPair(ctx, name)
	}
	return problem
}

// secretValues reads each Secret once. Its methods return a problem for the user, which quotes no value.
type secretValues struct {
	secrets Secrets
	read    map[string]secretData
}

type secretData struct {
	data map[string][]byte
	err  error
}

func (v *secretValues) value(ctx context.Context, name, key string, limit int) (value []byte, problem string) {
	secret, known := v.read[name]
	if !known {
		secret.data, secret.err = v.secrets.Data(ctx, name)
		v.read[name] = secret
	}
	value, found := secret.data[key]
	switch {
	case apierrors.IsNotFound(secret.err):
		return nil, "Secret " + name + " does not exist"
	case secret.err != nil:
		return nil, text.OneLine(secret.err.Error(), text.MaxNote)
	case !found:
		return nil, fmt.Sprintf("Secret %s has no key %q", name, key)
	case len(value) > limit:
		return nil, fmt.Sprintf("key %q of Secret %s has more than %d KiB", key, name, limit>>10)
	}
	return value, ""
}

// headerValue removes the white space around the value, because a Secret that was made from a file ends with a newline.
func (v *secretValues) headerValue(ctx context.Context, from v1beta3.SecretKey) (value, problem string) {
	raw, problem := v.value(ctx, from.Name, from.Key, maxSecretValue)
	if value = strings.Trim(string(raw), " \t\r\n"); !httpguts.ValidHeaderFieldValue(value) {
		return "", fmt.Sprintf("key %q of Secret %s contains a line break or another control character",
			from.Key, from.Name)
	}
	return value, problem
}

func (v *secretValues) keyPair(ctx context.Context, name string) (pair tls.Certificate, problem string) {
	certificate, problem := v.value(ctx, name, corev1.TLSCertKey, maxPEM)
	if problem != "" {
		return pair, problem
	}
	key, problem := v.value(ctx, name, corev1.TLSPrivateKeyKey, maxPEM)
	if problem != "" {
		return pair, problem
	}
	pair, err := tls.X509KeyPair(certificate, key)
	if err != nil {
		return pair, "tls.crt and tls.key in Secret " + name + " are not a PEM certificate and its unencrypted key"
	}
	return pair, ""
}
