// SPDX-License-Identifier: Apache-2.0

package inspection

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"maps"
	"slices"
	"strings"
	"sync"
	"time"

	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/datapower-operator/datapower-operator/api/datapower"
	"github.com/datapower-operator/datapower-operator/api/datapower/v1beta2"
	"github.com/datapower-operator/datapower-operator/api/datapower/v1beta3"
	"github.com/datapower-operator/datapower-operator/internal/gatewayconfig/textfile"
	"github.com/datapower-operator/datapower-operator/internal/service/gatewaypod"
	"github.com/datapower-operator/datapower-operator/internal/service/revision"
	"github.com/datapower-operator/datapower-operator/sidecar/gateway"
	"github.com/datapower-operator/datapower-operator/sidecar/peering"
)

// maxStatus is the size in bytes of the largest response to a client of [Inspector.Login]. ObjectStatus can have thousands of rows.
const maxStatus = 8 << 20

var errRefusedBefore = fmt.Errorf(
	"%w, and the operator does not retry the login, because that could lock the account", gateway.ErrUnauthorized)

// Login returns a client for the gateway of a pod, which has accepted its credentials. Failures of its calls are not counted in
// the metrics. It only reads logins, so it may run for several pods at once. The client keeps its connection until
// [gateway.Client.Close], because a TLS handshake costs more than a request.
func (i *Inspector) Login(
	ctx context.Context, pod *corev1.Pod, service *v1beta3.DataPowerService, monitor *v1beta2.DataPowerMonitor, logins Logins,
) (*gateway.Client, peering.Problem) {
	to, problem := i.accessOfPods(ctx, service, monitor, logins)(pod)
	if problem.Reason != "" {
		return nil, problem
	}
	to.options.Observe, to.options.MaxAnswerBytes, to.options.KeepConnection = nil, maxStatus, true
	connection, err := i.Authenticate(ctx, pod, to)
	if err != nil {
		return nil, ProblemOf(gatewaypod.Container(pod).Ready, err)
	}
	return connection, peering.Problem{}
}

// Authenticate is [Inspector.Connect] with one request that tries the credentials. It records their refusal, so that no caller
// sends them again.
func (i *Inspector) Authenticate(ctx context.Context, pod *corev1.Pod, to Access) (*gateway.Client, error) {
	to, err := i.ForPod(ctx, pod, to)
	if err != nil {
		return nil, err
	}
	connection, err := i.Connect(ctx, pod, to)
	if err != nil {
		return nil, err
	}
	if _, err := connection.Domains(ctx); err != nil {
		connection.Close()
		return nil, i.recordRefusal(ctx, pod, to, err)
	}
	return connection, nil
}

// ForPod returns the access with the credentials that the gateway of a pod started with. For a pod without a revision it keeps
// those of the service.
func (i *Inspector) ForPod(ctx context.Context, pod *corev1.Pod, to Access) (Access, error) {
	if to.ofPod || to.service == nil {
		return to, nil
	}
	to.ofPod = true
	own, err := i.revisionLogin(ctx, to.service, pod)
	switch {
	case errors.Is(err, revision.ErrNoLogin):
		return to, nil
	case err != nil:
		return to, fmt.Errorf("read the credentials of pod %s: %w", pod.Name, err)
	}
	return to.as(login{own.Username, own.Password, pod.Annotations[revision.LoginAnnotation]}), nil
}

// revisionLoginTime is how long the credentials of a revision are kept, so that a rollout reads them about once.
const revisionLoginTime = 5 * time.Minute

// maxCachedLogin is the size in bytes of the largest cached credentials, because a tenant can forge the Secret.
const maxCachedLogin = 1024

// revisionLogin is [revision.Login] with a cache. The Secret is immutable, and its name identifies its content.
func (i *Inspector) revisionLogin(
	ctx context.Context, service *v1beta3.DataPowerService, pod *corev1.Pod,
) (revision.Credentials, error) {
	key := string(service.UID) + "/" + pod.Annotations[revision.LoginAnnotation]
	kept, _ := i.revisionLogins.Load(key)
	if credentials, isKept := kept.(revision.Credentials); isKept {
		return credentials, nil
	}
	credentials, err := revision.Login(ctx, i.Live, service, pod)
	if err == nil && len(credentials.Username)+len(credentials.Password) <= maxCachedLogin {
		i.revisionLogins.Store(key, credentials)
		time.AfterFunc(revisionLoginTime, func() { i.revisionLogins.Delete(key) })
	}
	return credentials, err
}

// accessOfPods returns a function, safe for concurrent use, that finds the access to the gateway of a pod. It prefers the
// credentials that the gateway accepted, then those of its revision, then those of the service.
func (i *Inspector) accessOfPods(
	ctx context.Context, service *v1beta3.DataPowerService, monitor *v1beta2.DataPowerMonitor, logins Logins,
) func(*corev1.Pod) (Access, peering.Problem) {
	settings, invalid := i.settings(ctx, service, monitor)
	ofService := sync.OnceValues(func() (login, peering.Problem) { return i.login(ctx, service) })
	return func(pod *corev1.Pod) (Access, peering.Problem) {
		if accepted, known := logins[gatewaypod.Run(pod)]; known || invalid.Reason != "" {
			to := settings.as(accepted)
			to.ofPod = true
			return to, invalid
		}
		to, err := i.ForPod(ctx, pod, settings)
		switch {
		case err != nil:
			return to, peering.Problem{
				Reason: ReasonCredentialsMissing, Message: err.Error(),
				Passing: !apierrors.IsForbidden(err), IsClusterError: true,
			}
		case to.options.Password != "":
			return to, peering.Problem{}
		}
		current, problem := ofService()
		return to.as(current), problem
	}
}

func (a Access) as(user login) Access {
	a.options.Username, a.options.Password, a.version = user.username, user.password, user.version
	return a
}

// attempt identifies a login. A gateway that starts may not have loaded its users, so it gets another one when it is ready.
func (a Access) attempt(pod *corev1.Pod) string {
	return datapower.ShortHash(fmt.Sprintln(a.options.Username, a.version, a.request, gatewaypod.Container(pod).Ready))
}

// recordRefusal records on the pod that its gateway refused the credentials, if err says so. It returns err.
func (i *Inspector) recordRefusal(ctx context.Context, pod *corev1.Pod, to Access, err error) error {
	if !errors.Is(err, gateway.ErrUnauthorized) || errors.Is(err, errRefusedBefore) {
		return err
	}
	facts := FactsOf(pod)
	facts.Refused = to.attempt(pod)
	return errors.Join(err, i.Record(ctx, pod, facts))
}

// login returns the first user with a password in clear text, privileged users first.
func (i *Inspector) login(ctx context.Context, service *v1beta3.DataPowerService) (login, peering.Problem) {
	users := slices.Clone(service.Spec.Users)
	if len(users) == 0 {
		users = slices.Clone(i.DefaultUsers)
	}
	isPrivileged := func(user v1beta3.User) bool { return user.AccessLevel == v1beta3.AccessLevelPrivileged }
	others := slices.DeleteFunc(slices.Clone(users), isPrivileged)
	users = append(slices.DeleteFunc(users, func(user v1beta3.User) bool { return !isPrivileged(user) }), others...)
	problem := peering.Problem{Reason: ReasonCredentialsMissing}
	var failures []string
	for _, user := range users {
		secret := &corev1.Secret{}
		err := i.Live.Get(ctx, client.ObjectKey{Namespace: service.Namespace, Name: user.PasswordSecret}, secret)
		key := cmp.Or(user.PasswordKey, v1beta3.PasswordKey)
		password, unusable := textfile.SecretValue(secret.Data[key])
		switch {
		case err != nil:
			failures = append(failures, fmt.Sprintf("Secret %s of user %q: %v", user.PasswordSecret, user.Name, err))
			problem.Passing = problem.Passing || !apierrors.IsNotFound(err) && !apierrors.IsForbidden(err)
			problem.IsClusterError = problem.IsClusterError || !apierrors.IsNotFound(err)
		case unusable == nil:
			return login{user.Name, password, secret.Name + "/" + secret.ResourceVersion}, peering.Problem{}
		case len(secret.Data[key]) > 0:
			failures = append(failures,
				fmt.Sprintf("Secret %s of user %q: %s: %v", user.PasswordSecret, user.Name, key, unusable))
		case user.PasswordKey != "":
			failures = append(failures,
				fmt.Sprintf("Secret %s of user %q has no key %s", user.PasswordSecret, user.Name, key))
		case len(secret.Data["password-hashed"]) > 0:
			problem.Reason = ReasonPasswordHashed
			failures = append(failures, fmt.Sprintf("Secret %s of user %q has only password-hashed", user.PasswordSecret, user.Name))
		default:
			failures = append(failures, fmt.Sprintf("Secret %s of user %q has no password", user.PasswordSecret, user.Name))
		}
	}
	problem.Message = "no user of the service can log in: " + strings.Join(failures, "; ") +
		": give a user with accessLevel privileged a passwordSecret with the key password in clear text; " +
		"if the Secret also has the key password-hashed, both keys must hold the same password"
	return login{}, problem
}

// Logins has the credentials that running gateways accepted, by container. A gateway keeps the password that it started
// with, also after the Secret has changed.
type Logins map[string]login

type login struct{ username, password, version string }

// forget drops the credentials of containers that are gone.
func (l Logins) forget(pods []*corev1.Pod) {
	maps.DeleteFunc(l, func(container string, _ login) bool {
		return !slices.ContainsFunc(pods, func(pod *corev1.Pod) bool { return gatewaypod.Run(pod) == container })
	})
}
