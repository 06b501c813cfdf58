package inspection

import (
	"fmt"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client/fake"

	"github.com/datapower-operator/datapower-operator/api/datapower"
	"github.com/datapower-operator/datapower-operator/api/datapower/v1beta2"
	"github.com/datapower-operator/datapower-operator/api/datapower/v1beta3"
	"github.com/datapower-operator/datapower-operator/internal/service/gatewaypod"
	"github.com/datapower-operator/datapower-operator/sidecar/gateway"
	"github.com/datapower-operator/datapower-operator/sidecar/peering"
)

func secret(name string, data map[string]string) *corev1.Secret {
	s := &corev1.Secret{ObjectMeta: metav1.ObjectMeta{Namespace: "shop", Name: name}, Data: map[string][]byte{}}
	for key, value := range data {
		s.Data[key] = []byte(value)
	}
	return s
}

func TestLogin(t *testing.T) {
	cluster := fake.NewClientBuilder().WithObjects(
		secret("good", map[string]string{"password": "hunter2\r\n"}), secret("hashed", map[string]string{"password-hashed": "$1$x"}),
		secret("empty", nil), secret("odd", map[string]string{"password": "a\x01b"}),
		secret("synced", map[string]string{"guest": "other", "admin": "hunter2", "password-hashed": "$1$a$b"}),
	).Build()
	privileged, guest := v1beta3.AccessLevelPrivileged, v1beta3.User{Name: "guest", PasswordSecret: "good"}
	tests := map[string]struct {
		users    []v1beta3.User
		username string
		reason   peering.Reason
		message  string
	}{
		"a privileged user is preferred":   {users: []v1beta3.User{guest, {Name: "admin", PasswordSecret: "good", AccessLevel: privileged}}, username: "admin"},
		"another one is better than none":  {users: []v1beta3.User{{Name: "admin", PasswordSecret: "hashed", AccessLevel: privileged}, guest}, username: "guest"},
		"without users, the chart's apply": {username: "default"},
		"each user has its own key": {username: "admin", users: []v1beta3.User{
			{Name: "guest", PasswordSecret: "synced", PasswordKey: "guest"},
			{Name: "admin", PasswordSecret: "synced", PasswordKey: "admin", AccessLevel: privileged},
		}},
		"a missing key is named": {
			users:  []v1beta3.User{{Name: "admin", PasswordSecret: "synced", PasswordKey: "root"}},
			reason: ReasonCredentialsMissing, message: "has no key root",
		},
		"a hash does not allow a login": {
			users: []v1beta3.User{{Name: "admin", PasswordSecret: "hashed"}}, reason: ReasonPasswordHashed, message: `Secret hashed of user "admin" has only password-hashed`,
		},
		"a missing Secret is named":      {users: []v1beta3.User{{Name: "admin", PasswordSecret: "none"}}, reason: ReasonCredentialsMissing, message: "none"},
		"an empty Secret is named":       {users: []v1beta3.User{{Name: "admin", PasswordSecret: "empty"}}, reason: ReasonCredentialsMissing, message: "Secret empty"},
		"control characters are refused": {users: []v1beta3.User{{Name: "admin", PasswordSecret: "odd"}}, reason: ReasonCredentialsMissing, message: "control character"},
	}
	for name, test := range tests {
		t.Run(name, func(t *testing.T) {
			inspector := Inspector{Live: cluster, DefaultUsers: []v1beta3.User{{Name: "default", PasswordSecret: "good"}}}
			service := &v1beta3.DataPowerService{ObjectMeta: metav1.ObjectMeta{Namespace: "shop"}}
			service.Spec.Users = test.users
			user, problem := inspector.login(t.Context(), service)
			assert.Equal(t, test.username, user.username)
			assert.Equal(t, test.reason, problem.Reason)
			assert.Contains(t, problem.Message, test.message)
			assert.NotContains(t, problem.Message, "hunter2")
			if test.username != "" {
				assert.Equal(t, "hunter2", user.password, "without the line break")
			}
		})
	}
}

func TestTLSSettingsThatCannotBeUsedAreNamed(t *testing.T) {
	inspector := Inspector{Live: fake.NewClientBuilder().WithObjects(
		secret("none", nil), secret("text", map[string]string{"ca.crt": "hello"})).Build()}
	for name, message := range map[string]string{
		"missing": "missing", "none": "has neither ca.crt nor tls.crt",
		"text": "ca.crt: data does not contain any valid RSA or ECDSA certificates",
	} {
		_, err := inspector.trust(t.Context(), "shop", v1beta2.GatewayTLS{SecretName: name})
		assert.ErrorContains(t, err, message)
	}
}

func TestFactsHoldForOneRunOfTheContainer(t *testing.T) {
	pod := &corev1.Pod{ObjectMeta: metav1.ObjectMeta{Namespace: "shop", Name: "gw-0", UID: "uid"}}
	pod.Status.ContainerStatuses = []corev1.ContainerStatus{{Name: datapower.ContainerName, ContainerID: "containerd://1"}}
	inspector := Inspector{Writer: fake.NewClientBuilder().WithObjects(pod).Build()}
	pod.ResourceVersion = "999"
	facts := Facts{Report: gatewaypod.Report{Container: "containerd://1"}, Certificate: "abc", Resets: []peering.Reset{{Domain: "apiconnect", Peering: "gwd", Strategy: "action"}}}
	require.NoError(t, inspector.Record(t.Context(), pod, facts))
	assert.Equal(t, facts, FactsOf(pod))
	pod.Status.ContainerStatuses[0].ContainerID = "containerd://2"
	assert.Equal(t, Facts{Report: gatewaypod.Report{Container: "containerd://2"}}, FactsOf(pod))
	pod.Annotations[datapower.GatewayAnnotation] = "{"
	assert.Equal(t, Facts{Report: gatewaypod.Report{Container: "containerd://2"}}, FactsOf(pod), "a damaged annotation says nothing")
}

func TestErrorsAreExplained(t *testing.T) {
	tests := map[string]struct {
		ready  bool
		err    error
		reason peering.Reason
	}{
		"a wrong password":                      {true, &gateway.APIError{Status: 401}, ReasonCredentialsRefused},
		"a domain that is hidden":               {true, &gateway.APIError{Status: 404}, ReasonNotAuthorized},
		"an error of the gateway":               {true, &gateway.APIError{Status: 500}, ReasonGatewayError},
		"a changed certificate":                 {true, fmt.Errorf("%w: %w", gateway.ErrCertificate, gateway.ErrCertificateChanged), ReasonCertificateChanged},
		"a closed port":                         {true, fmt.Errorf("%w: %w", gateway.ErrUnreachable, gateway.ErrRefused), ReasonInterfaceOff},
		"a closed port of a pod that starts":    {false, fmt.Errorf("%w: %w", gateway.ErrUnreachable, gateway.ErrRefused), ReasonPodNotReady},
		"a wrong password of a pod that starts": {false, &gateway.APIError{Status: 401}, ReasonCredentialsRefused},
	}
	for name, test := range tests {
		t.Run(name, func(t *testing.T) {
			problem := ProblemOf(test.ready, test.err)
			assert.Equal(t, test.reason, problem.Reason)
			assert.Equal(t, !test.ready, problem.Passing)
			quotesError := test.reason != ReasonPodNotReady && test.reason != ReasonInterfaceOff
			assert.Equal(t, quotesError, strings.Contains(problem.Message, test.err.Error()))
		})
	}
}
