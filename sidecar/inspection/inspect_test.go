// SPDX-License-Identifier: Apache-2.0

package inspection

import (
	"cmp"
	"fmt"
	"io"
	"net"
	"net/http"
	"net/http/httptest"
	"strconv"
	"strings"
	"sync/atomic"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/fake"

	"github.com/datapower-operator/datapower-operator/api/datapower"
	"github.com/datapower-operator/datapower-operator/api/datapower/v1beta2"
	"github.com/datapower-operator/datapower-operator/api/datapower/v1beta3"
	"github.com/datapower-operator/datapower-operator/internal/service/revision"
	"github.com/datapower-operator/datapower-operator/sidecar/peering"
)

// site is a service whose pods all lead to one REST server, which accepts the password "right". A response that is a number is
// an HTTP status.
type site struct {
	*testing.T
	cluster              client.Client
	service              *v1beta3.DataPowerService
	monitor              *v1beta2.DataPowerMonitor
	pods                 []*corev1.Pod
	refused, connections atomic.Int32
}

func newSite(t *testing.T, pods int, password string, responses map[string]string) *site {
	s := &site{T: t, service: &v1beta3.DataPowerService{}, monitor: &v1beta2.DataPowerMonitor{}}
	server := httptest.NewUnstartedServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if _, password, sent := r.BasicAuth(); sent && password != "right" {
			s.refused.Add(1)
			w.WriteHeader(http.StatusUnauthorized)
		}
		if status, err := strconv.Atoi(responses[r.URL.Path]); err == nil {
			w.WriteHeader(status)
		}
		_, _ = io.WriteString(w, cmp.Or(responses[r.URL.Path], `{"domain":{"name":"default"},"result":"No configuration retrieved."}`))
	}))
	server.Config.ConnState = func(_ net.Conn, state http.ConnState) {
		if state == http.StateNew {
			s.connections.Add(1)
		}
	}
	server.StartTLS()
	t.Cleanup(server.Close)
	s.service.Namespace, s.service.UID, s.service.Spec.Users = "shop", "uid", []v1beta3.User{{Name: "admin", PasswordSecret: "admin"}}
	s.monitor.Spec.RestManagement = &v1beta2.RestManagement{Port: new(int32(server.Listener.Addr().(*net.TCPAddr).Port))}
	objects := []client.Object{secret("admin", map[string]string{"password": password})}
	for ordinal := range pods {
		name := fmt.Sprint("gw-", ordinal)
		pod := &corev1.Pod{ObjectMeta: metav1.ObjectMeta{Namespace: "shop", Name: name, UID: types.UID(name), ResourceVersion: "1"}}
		pod.Status = corev1.PodStatus{Phase: corev1.PodRunning, PodIP: "127.0.0.1"}
		s.pods, objects = append(s.pods, pod), append(objects, pod.DeepCopy())
	}
	scheme := runtime.NewScheme()
	require.NoError(t, corev1.AddToScheme(scheme))
	s.cluster = fake.NewClientBuilder().WithScheme(scheme).WithObjects(objects...).Build()
	return s
}

// inspect remembers nothing, like a new leader.
func (s *site) inspect() *Inspection {
	found := Of(&appsv1.StatefulSet{}, s.pods)
	(&Inspector{Live: s.cluster, Writer: s.cluster}).Inspect(s.Context(), found, s.service, s.monitor, Logins{})
	return found
}

func TestMoreGatewaysThanWorkersAreInspectedWithoutARace(t *testing.T) {
	s := newSite(t, 3*parallel, "right", nil)
	s.pods[2*parallel].Status.Phase = corev1.PodPending
	found := s.inspect()
	assert.Len(t, found.Problems, 1)
	for at, gw := range found.Gateways {
		assert.Equal(t, at == 2*parallel, gw.Peerings == nil, gw.Name)
	}
}

func TestARefusedPasswordIsNotSentAgainUntilItChanges(t *testing.T) {
	s := newSite(t, 1, "wrong", nil)
	for range 3 {
		assert.Equal(t, ReasonCredentialsRefused, s.inspect().Problems["gw-0"].Reason)
	}
	assert.EqualValues(t, 1, s.refused.Load())
	s.monitor.Annotations = map[string]string{datapower.InspectAnnotation: "now"}
	s.inspect()
	s.inspect()
	assert.EqualValues(t, 2, s.refused.Load(), "the user asked for one more attempt")
	require.NoError(t, s.cluster.Update(t.Context(), secret("admin", map[string]string{"password": "right"})))
	assert.Empty(t, s.inspect().Problems)
}

func TestARefusalAfterTheLoginIsNoRefusedPassword(t *testing.T) {
	responses := map[string]string{
		"/mgmt/domains/config/":               `{"domain":[{"name":"default"},{"name":"closed"}]}`,
		"/mgmt/config/default/GatewayPeering": "401",
	}
	s := newSite(t, 1, "right", responses)
	s.inspect()
	assert.Empty(t, FactsOf(s.pods[0]).Refused)

	found := newSite(t, 1, "right", map[string]string{
		"/mgmt/domains/config/":               responses["/mgmt/domains/config/"],
		"/mgmt/config/default/GatewayPeering": `{"GatewayPeering":{"name":"sessions"}}`,
		"/mgmt/config/closed/GatewayPeering":  "403",
	}).inspect()
	assert.Equal(t, ReasonNotAuthorized, found.Problems["gw-0"].Reason)
	assert.Len(t, found.Gateways[0].Peerings, 1, "the other domains are still monitored")
}

func TestTooManyPeeringsAreNamedAsTheCause(t *testing.T) {
	objects := make([]string, maxPeerings+1)
	for at := range objects {
		objects[at] = fmt.Sprintf(`{"name":"p%d"}`, at)
	}
	found := newSite(t, 1, "right", map[string]string{
		"/mgmt/config/default/GatewayPeering": `{"GatewayPeering":[` + strings.Join(objects, ",") + `]}`,
	}).inspect()
	assert.Contains(t, found.Problems["gw-0"].Message, "more than 100 peerings: this exceeds the operator's limit")
}

func TestAPodIsLoggedInToWithThePasswordOfItsRevision(t *testing.T) {
	s := newSite(t, 1, "rotated", nil)
	own := secret("gw-rev-1", map[string]string{"username": "admin", "password": "right"})
	own.Labels = map[string]string{revision.Label: "true"}
	own.OwnerReferences = []metav1.OwnerReference{*metav1.NewControllerRef(s.service, v1beta3.GroupVersion.WithKind("DataPowerService"))}
	require.NoError(t, s.cluster.Create(t.Context(), own))
	s.pods[0].Annotations = map[string]string{revision.LoginAnnotation: own.Name}
	assert.Empty(t, s.inspect().Problems)
	assert.Zero(t, s.refused.Load())
}

func TestFiveHundredDomainsAreReadOverAFewConnections(t *testing.T) {
	domains := make([]string, 500)
	for at := range domains {
		domains[at] = fmt.Sprintf(`{"name":"d%d"}`, at)
	}
	s := newSite(t, 1, "right", map[string]string{
		"/mgmt/domains/config/":            `{"domain":[` + strings.Join(domains, ",") + `]}`,
		"/mgmt/config/d499/GatewayPeering": `{"GatewayPeering":{"name":"last"}}`,
	})
	found := s.inspect()
	assert.Empty(t, found.Problems)
	assert.Contains(t, found.Gateways[0].Peerings, peering.Key{Domain: "d499", Name: "last"})
	assert.LessOrEqual(t, int(s.connections.Load()), 9, "one is for the certificate")
}

func TestModePriorityAndPeersComeFromThePeeringOrItsGroup(t *testing.T) {
	found := newSite(t, 1, "right", map[string]string{
		"/mgmt/config/default/GatewayPeering": `{"GatewayPeering":[
			{"name":"own","PrimaryCount":"1","Priority":0,"Peers":"10.0.0.2"}, {"name":"own-cluster","PrimaryCount":3},
			{"name":"group","PeerGroup":{"value":"peers"}}, {"name":"group-cluster","PeerGroup":{"value":"shards"}}]}`,
		"/mgmt/config/default/GatewayPeeringGroup": `{"GatewayPeeringGroup":[{"name":"shards","Mode":"cluster"},
			{"name":"peers","Mode":"peer","PeerNodes":[{"Host":"127.0.0.1","Priority":0},{"Host":"10.0.0.2","Priority":9}]}]}`,
	}).inspect()
	for _, name := range []string{"own", "group"} {
		read := found.Gateways[0].Peerings
		assert.Equal(t, peering.Member{NeverPrimary: true, Peers: []string{"10.0.0.2"}}, read[peering.Key{Domain: "default", Name: name}])
		assert.True(t, read[peering.Key{Domain: "default", Name: name + "-cluster"}].Cluster, name)
	}
}
