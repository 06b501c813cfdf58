// SPDX-License-Identifier: Apache-2.0

package plugintest

import (
	"fmt"
	"io"
	"log"
	"net/http"
	"net/http/httptest"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/datapower-operator/datapower-operator/api/datapower"
	"github.com/datapower-operator/datapower-operator/api/datapower/v1beta3"
	"github.com/datapower-operator/datapower-operator/internal/service/gatewaypod"
	"github.com/datapower-operator/datapower-operator/sidecar/gateway"
)

// Answers are what a gateway answers, by request. A gateway has nothing else.
type Answers map[string]string

// Serve starts a gateway with one privileged user.
func Serve(t *testing.T, a Answers) *httptest.Server {
	server := httptest.NewUnstartedServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		body, _ := io.ReadAll(r.Body)
		user, password, _ := r.BasicAuth()
		text, found := a[strings.TrimSpace(r.Method+" "+r.URL.Path+" "+string(body))]
		switch {
		case user != "admin" || password != "hush":
			w.WriteHeader(http.StatusUnauthorized)
			text = `{"error":["Authentication failure."]}`
		case !found:
			w.WriteHeader(http.StatusNotFound)
			text = `{"error":["Resource not found."]}`
		}
		_, _ = w.Write([]byte(text))
	}))
	server.Config.ErrorLog = log.New(io.Discard, "", 0)
	server.StartTLS()
	t.Cleanup(server.Close)
	return server
}

// GatewaysOf creates a service whose pods gw-0, gw-1 and so on are the servers. The operator has recorded the
// certificates of the servers. A pod without a server is not running.
func GatewaysOf(t *testing.T, u *Terminal, servers ...*httptest.Server) {
	t.Helper()
	service := Service()
	service.Spec.Users = []v1beta3.User{
		{Name: "admin", PasswordSecret: "gw-admin", AccessLevel: v1beta3.AccessLevelPrivileged},
	}
	set := &appsv1.StatefulSet{ObjectMeta: metav1.ObjectMeta{Namespace: "prod", Name: "gw", UID: "set"}}
	objects := []client.Object{service, set, &corev1.Secret{
		ObjectMeta: metav1.ObjectMeta{Namespace: "prod", Name: "gw-admin"},
		Data:       map[string][]byte{"password": []byte("hush\n")},
	}}
	u.Gateways = map[string]string{}
	for i, server := range servers {
		pod := Pod(fmt.Sprintf("gw-%d", i), "10.0.0.1", corev1.ConditionTrue)
		pod.OwnerReferences = []metav1.OwnerReference{
			*metav1.NewControllerRef(set, appsv1.SchemeGroupVersion.WithKind("StatefulSet")),
		}
		if server != nil {
			u.Gateways[pod.Name] = strings.TrimPrefix(server.URL, "https://")
			record := fmt.Sprintf(`{"container":%q,"certificate":%q}`,
				gatewaypod.Run(pod), gateway.Fingerprint(server.Certificate()))
			pod.Annotations = map[string]string{datapower.GatewayAnnotation: record}
		}
		objects = append(objects, pod)
	}
	for _, object := range objects {
		require.NoError(t, u.Objects.Create(t.Context(), object))
	}
}

// Status is the answer to a request for a status provider.
func Status(provider, row string) string { return fmt.Sprintf(`{"_links":{},%q:%s}`, provider, row) }
