// SPDX-License-Identifier: Apache-2.0

package v1beta3

// GateRequest is an HTTP request that the rollout gate sends to the pod of the first updated gateway.
type GateRequest struct {
	// Name identifies the request in messages.
	// +required
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=63
	// +kubebuilder:validation:Pattern=`^[a-zA-Z0-9_.-]+$`
	Name string `json:"name"`

	// Port is the port on which the gateway listens. For an entry of spec.expose, that is the target port.
	// +required
	// +kubebuilder:validation:Minimum=1
	// +kubebuilder:validation:Maximum=65535
	Port int32 `json:"port"`

	// Method is the HTTP method. The request may be sent many times, so it must be safe to repeat.
	// Default: GET.
	// +optional
	// +kubebuilder:validation:Enum=GET;HEAD;POST;PUT;PATCH;DELETE;OPTIONS
	Method string `json:"method,omitempty"`

	// Path is the path of the URL, with an optional query. It begins with a slash.
	// Default: /.
	// +optional
	// +kubebuilder:validation:MaxLength=2048
	// +kubebuilder:validation:Pattern=`^/[!-~]*$`
	Path string `json:"path,omitempty"`

	// Host is the value of the header Host. With TLS, it is also the server name, and the gateway's certificate must be
	// valid for it. The request always goes to the pod's address. An entry Host in headers replaces only the header.
	// Default: the pod's address and the port.
	// +optional
	// +kubebuilder:validation:MaxLength=259
	// +kubebuilder:validation:Pattern=`^[a-zA-Z0-9_.-]+(:[0-9]{1,5})?$`
	Host string `json:"host,omitempty"`

	// Headers are further headers of the request.
	// +optional
	// +listType=atomic
	// +kubebuilder:validation:MaxItems=20
	Headers []RequestHeader `json:"headers,omitempty"`

	// Body is the body of the request.
	// +optional
	// +kubebuilder:validation:MaxLength=8192
	Body string `json:"body,omitempty"`

	// TimeoutSeconds is how long the gateway has to respond.
	// Default: 5.
	// +optional
	// +kubebuilder:validation:Minimum=1
	// +kubebuilder:validation:Maximum=10
	TimeoutSeconds int32 `json:"timeoutSeconds,omitempty"`

	// TLS sends the request with HTTPS. An empty object is enough.
	// +optional
	TLS *RequestTLS `json:"tls,omitempty"`

	// Expect describes a correct response.
	// Default: any status from 200 to 299.
	// +optional
	Expect *ExpectedResponse `json:"expect,omitempty"`
}

// RequestHeader is a header of a request. Its value is either written in the spec or read from a Secret.
type RequestHeader struct {
	// Name is the name of the header.
	// +required
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=128
	// +kubebuilder:validation:Pattern=`^[a-zA-Z0-9_.-]+$`
	Name string `json:"name"`

	// Value is the value of the header. Use valueFrom for credentials.
	// +optional
	// +kubebuilder:validation:MaxLength=1024
	Value string `json:"value,omitempty"`

	// ValueFrom names the Secret that has the value.
	// +optional
	ValueFrom *HeaderSource `json:"valueFrom,omitempty"`
}

// HeaderSource is the source of a header's value.
type HeaderSource struct {
	// SecretKeyRef selects a key of a Secret in the namespace of the service.
	// +required
	SecretKeyRef SecretKey `json:"secretKeyRef"`
}

// SecretKey selects a key of a Secret.
type SecretKey struct {
	// Name is the name of the Secret.
	// +required
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=253
	Name string `json:"name"`

	// Key is the key in the Secret.
	// +required
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=253
	Key string `json:"key"`
}

// RequestTLS has the TLS settings of a request.
type RequestTLS struct {
	// CASecret names a Secret with the key ca.crt. The gateway's certificate must be issued by one of these CAs.
	// Default: the issuer is not checked.
	// +optional
	// +kubebuilder:validation:MaxLength=253
	CASecret string `json:"caSecret,omitempty"`

	// ClientSecret names a Secret with the keys tls.crt and tls.key, which the request uses as its client certificate.
	// +optional
	// +kubebuilder:validation:MaxLength=253
	ClientSecret string `json:"clientSecret,omitempty"`
}

// ExpectedResponse describes a correct response.
type ExpectedResponse struct {
	// Status is the HTTP status code. Redirects are not followed.
	// Default: any status from 200 to 299.
	// +optional
	// +kubebuilder:validation:Minimum=200
	// +kubebuilder:validation:Maximum=599
	Status int32 `json:"status,omitempty"`

	// BodyContains is a text that the first MiB of the response's body must contain.
	// +optional
	// +kubebuilder:validation:MaxLength=1024
	BodyContains string `json:"bodyContains,omitempty"`
}
