// SPDX-License-Identifier: Apache-2.0

//go:build slow

package plugin_test

import (
	"crypto/tls"
	"fmt"
	"io"
	"net"
	"net/http"
	"net/http/httptest"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/client-go/tools/portforward"
	"k8s.io/streaming/pkg/httpstream"
	"k8s.io/streaming/pkg/httpstream/spdy"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/datapower-operator/datapower-operator/api/datapower"
	"github.com/datapower-operator/datapower-operator/internal/service/gatewaypod"
	operator "github.com/datapower-operator/datapower-operator/sidecar/gateway"
	"github.com/datapower-operator/datapower-operator/test/gateway"
	"github.com/datapower-operator/datapower-operator/test/gateway/config"
)

const restConfig = "top; configure terminal;\nrest-mgmt\n  admin-state enabled\n  local-address 0.0.0.0 5554\nexit\n"

// adminConfig has the hash of hush-hush.
const adminConfig = "user admin\n  password-hashed $1$12345678$C4V9mPfMTa38SOQQxqiLM.\n  access-level privileged\nexit\n"

// checkGateways gives the service gw one gateway, on a node of its own.
func checkGateways(t *testing.T, u *user) {
	ctx, objects := t.Context(), u.objects
	authority, err := gateway.NewAuthority()
	require.NoError(t, err)
	certificate, err := authority.Issue("10.0.0.1")
	require.NoError(t, err)
	u.create("gw")
	set := &appsv1.StatefulSet{}
	require.NoError(t, objects.Get(ctx, client.ObjectKey{Namespace: "default", Name: "gw"}, set))
	pod := &corev1.Pod{
		ObjectMeta: metav1.ObjectMeta{
			Namespace: "default", Name: "gw-0", Labels: map[string]string{datapower.ServiceLabel: "gw"},
			OwnerReferences: []metav1.OwnerReference{*metav1.NewControllerRef(set, appsv1.SchemeGroupVersion.WithKind("StatefulSet"))},
		},
		Spec: corev1.PodSpec{NodeName: newNode(t, u, certificate), Containers: []corev1.Container{{Name: datapower.ContainerName, Image: "gateway"}}},
	}
	require.NoError(t, objects.Create(ctx, pod))
	pod.Status.PodIP = "10.0.0.1"
	pod.Status.PodIPs = []corev1.PodIP{{IP: pod.Status.PodIP}}
	require.NoError(t, objects.Status().Update(ctx, pod))
	pod.Annotations = map[string]string{datapower.GatewayAnnotation: fmt.Sprintf(`{"container":%q,"certificate":"%064d"}`, gatewaypod.Run(pod), 0)}
	require.NoError(t, objects.Update(ctx, pod))
	out, err := u.run("top", "gw")
	assert.ErrorContains(t, err, "exit status 1")
	assert.Contains(t, out, "CertificateChanged")

	pod.Annotations = map[string]string{datapower.GatewayAnnotation: fmt.Sprintf(`{"container":%q,"certificate":%q}`,
		gatewaypod.Run(pod), operator.Fingerprint(certificate.Leaf))}
	require.NoError(t, objects.Update(ctx, pod))
	assert.Regexp(t, `gw-0 .* IDG\.`, u.must("top", "gw"))
	assert.Contains(t, u.must("certs", "gw"), "No certificates.\n")
}

// newNode returns the name of a node whose pods are all the same gateway.
func newNode(t *testing.T, u *user, certificate tls.Certificate) string {
	files := config.Files{config.FolderConfig + "/auto-startup.cfg": []byte(restConfig + adminConfig)}
	host, err := gateway.NewHost()
	require.NoError(t, err)
	instance := host.NewInstance(gateway.InstanceOptions{
		Name: "gw-0", Address: "10.0.0.1", Files: files,
		Certificate: func() (tls.Certificate, error) { return certificate, nil },
	})
	kubelet := httptest.NewTLSServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if _, err := httpstream.Handshake(r, w, []string{portforward.PortForwardProtocolV1Name}); err != nil {
			return
		}
		connection := spdy.NewResponseUpgrader().UpgradeResponse(w, r, func(stream httpstream.Stream, replied <-chan struct{}) error {
			if stream.Headers().Get(corev1.StreamType) != corev1.StreamTypeData || stream.Headers().Get(corev1.PortHeader) != "5554" {
				return nil
			}
			answer, err := instance.Route(5554)
			if err != nil {
				return err
			}
			near, far := net.Pipe()
			go answer(far)
			go func() {
				<-replied
				go func() { _, _ = io.Copy(near, stream); _ = near.Close() }()
				_, _ = io.Copy(stream, near)
				_ = stream.Close()
			}()
			return nil
		})
		<-connection.CloseChan()
	}))
	t.Cleanup(func() {
		kubelet.CloseClientConnections()
		kubelet.Close()
		instance.Close()
		assert.NoError(t, host.Close())
	})
	node := &corev1.Node{ObjectMeta: metav1.ObjectMeta{Name: "node"}}
	require.NoError(t, u.objects.Create(t.Context(), node))
	node.Status.Addresses = []corev1.NodeAddress{{Type: corev1.NodeInternalDNS, Address: "127.0.0.1"}}
	node.Status.DaemonEndpoints.KubeletEndpoint.Port = int32(kubelet.Listener.Addr().(*net.TCPAddr).Port)
	require.NoError(t, u.objects.Status().Update(t.Context(), node))
	return node.Name
}
