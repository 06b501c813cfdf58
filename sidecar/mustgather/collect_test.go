package mustgather

import (
	"fmt"
	"net/http"
	"net/http/httptest"
	"net/netip"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/client-go/kubernetes/scheme"
	"k8s.io/utils/ptr"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/fake"

	"github.com/datapower-operator/datapower-operator/api/datapower"
	"github.com/datapower-operator/datapower-operator/api/datapower/v1beta2"
	"github.com/datapower-operator/datapower-operator/api/datapower/v1beta3"
	"github.com/datapower-operator/datapower-operator/sidecar/inspection"
)

func owned(name, uid, owner string) metav1.ObjectMeta {
	return metav1.ObjectMeta{
		Namespace: "ns", Name: name, UID: types.UID(uid), OwnerReferences: []metav1.OwnerReference{{UID: types.UID(owner), Controller: ptr.To(true)}},
	}
}

// withPassword returns a Reconciler whose cluster has the objects, and the Secret of the default user.
func withPassword(t *testing.T, objects ...client.Object) *Reconciler {
	t.Helper()
	kinds := runtime.NewScheme()
	require.NoError(t, scheme.AddToScheme(kinds))
	require.NoError(t, v1beta2.AddToScheme(kinds))
	api := fake.NewClientBuilder().WithScheme(kinds).WithObjects(objects...).WithObjects(
		&corev1.Secret{ObjectMeta: metav1.ObjectMeta{Namespace: "ns", Name: "admin"}, Data: map[string][]byte{"password": []byte("hush")}},
	).Build()
	return &Reconciler{Client: api, Live: api, Inspector: &inspection.Inspector{
		Live: api, Writer: api, DefaultUsers: []v1beta3.User{{Name: "admin", AccessLevel: "privileged", PasswordSecret: "admin"}},
	}}
}

func TestOnlyPodsOfTheStatefulSetGetThePassword(t *testing.T) {
	service := &v1beta3.DataPowerService{ObjectMeta: metav1.ObjectMeta{Namespace: "ns", Name: "gw", UID: "service"}}
	for setOwner, want := range map[string]string{"service": "the pod is Pending", "another": "did not create the pod"} {
		r := withPassword(t, &appsv1.StatefulSet{ObjectMeta: owned("gw", "set", setOwner)})
		connect := r.gateways(t.Context(), service)
		_, err := connect(t.Context(), &corev1.Pod{ObjectMeta: owned("gw-0", "", "set"), Status: corev1.PodStatus{Phase: corev1.PodPending}})
		assert.ErrorContains(t, err, want)
		_, err = connect(t.Context(), &corev1.Pod{ObjectMeta: owned("gw-1", "", "forged"), Status: corev1.PodStatus{Phase: corev1.PodPending}})
		assert.ErrorContains(t, err, "did not create the pod")
	}
}

// The monitor annotates pods, too, and may do so after the collection has listed them.
func TestAGatewayIsAskedAlthoughItsPodChangedSinceItWasListed(t *testing.T) {
	server := httptest.NewTLSServer(http.NotFoundHandler())
	defer server.Close()
	address := netip.MustParseAddrPort(server.Listener.Addr().String())
	service := &v1beta3.DataPowerService{ObjectMeta: owned("gw", "service", "")}
	for name, test := range map[string]struct{ uid, refusal string }{
		"the same pod is asked":                    {"pod", ""},
		"another pod of its name gets no password": {"other", "the pod was replaced"},
	} {
		t.Run(name, func(t *testing.T) {
			monitor := &v1beta2.DataPowerMonitor{ObjectMeta: owned("gw", "monitor", "service")}
			monitor.Spec.RestManagement = &v1beta2.RestManagement{Port: new(int32(address.Port()))}
			live := &corev1.Pod{ObjectMeta: owned("gw-0", test.uid, "set"), Status: corev1.PodStatus{Phase: corev1.PodRunning, PodIP: address.Addr().String()}}
			live.Labels = map[string]string{datapower.ServiceLabel: "gw"}
			listed := live.DeepCopy()
			listed.UID, listed.ResourceVersion = "pod", "1"
			r := withPassword(t, &appsv1.StatefulSet{ObjectMeta: owned("gw", "set", "service")}, monitor, live)
			_, err := r.gateways(t.Context(), service)(t.Context(), listed)
			if test.refusal == "" {
				assert.NoError(t, err)
			} else {
				assert.ErrorContains(t, err, test.refusal)
			}
		})
	}
}

func TestASecretWithTooManyLinesEndsTheCollection(t *testing.T) {
	var lines strings.Builder
	for i := range 110000 {
		fmt.Fprintf(&lines, "line-%d\n", i)
	}
	api := fake.NewClientBuilder().WithObjects(
		&corev1.Secret{ObjectMeta: metav1.ObjectMeta{Namespace: "ns", Name: "large"}, Data: map[string][]byte{"notes": []byte(lines.String())}},
	).Build()
	r := &Reconciler{Live: api, Inspector: &inspection.Inspector{}}
	service := &v1beta3.DataPowerService{ObjectMeta: metav1.ObjectMeta{Namespace: "ns", Name: "gw"}}
	service.Spec.Users = []v1beta3.User{{Name: "admin", PasswordSecret: "large"}}
	_, err := r.redactor(t.Context(), service)
	assert.ErrorContains(t, err, "fewer or smaller Secrets")
}

func TestTheConditionSaysThatAnArchiveIsIncomplete(t *testing.T) {
	for _, shared := range []bool{true, false} {
		_, complete := outcome(shared, false)
		_, incomplete := outcome(shared, true)
		assert.NotContains(t, complete, "errors.txt")
		assert.Equal(t, complete+"; errors.txt in the archive lists what could not be collected", incomplete)
	}
}
