package revision

import (
	"context"
	"errors"
	"fmt"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"
)

// ErrNoLogin is returned for a pod without a revision, or whose revision has no clear-text password or has lost it.
var ErrNoLogin = errors.New("the pod's revision has no credentials")

// Credentials log in to a gateway's REST management interface.
type Credentials struct{ Username, Password string }

// Login returns the Secret that [Login] reads. Pods do not mount it.
func (p Packer) Login(c Credentials) Object {
	return p.Object(Secret, map[string][]byte{
		corev1.BasicAuthUsernameKey: []byte(c.Username), corev1.BasicAuthPasswordKey: []byte(c.Password),
	})
}

// Login reads the credentials that the gateway of a pod started with. Tenants can write a pod's annotations, so it
// accepts only a Secret of a revision of this service.
func Login(ctx context.Context, reader client.Reader, service, pod metav1.Object) (Credentials, error) {
	name := pod.GetAnnotations()[LoginAnnotation]
	if name == "" {
		return Credentials{}, ErrNoLogin
	}
	secret := &corev1.Secret{}
	err := reader.Get(ctx, client.ObjectKey{Namespace: service.GetNamespace(), Name: name}, secret)
	if client.IgnoreNotFound(err) != nil {
		return Credentials{}, fmt.Errorf("read Secret %s: %w", name, err)
	}
	c := Credentials{string(secret.Data[corev1.BasicAuthUsernameKey]), string(secret.Data[corev1.BasicAuthPasswordKey])}
	if secret.Labels[Label] == "" || !metav1.IsControlledBy(secret, service) || c.Username == "" || c.Password == "" {
		return Credentials{}, ErrNoLogin
	}
	return c, nil
}
