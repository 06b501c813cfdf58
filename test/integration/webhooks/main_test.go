//go:build slow

// Package webhooks_test runs the sidecar's webhooks, for admission and for conversion, against a real API server. It calls them by URL or,
// with several replicas, by Service.
package webhooks_test

import (
	"errors"
	"fmt"
	"net/http"
	"os"
	"strings"
	"testing"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/datapower-operator/datapower-operator/test/cluster"
	"github.com/datapower-operator/datapower-operator/test/env"
)

// shared is for tests of admission, each with a namespace of its own.
var shared = env.Share(func(t testing.TB) *env.Env {
	return env.New(t, cluster.Options{})
})

func TestMain(m *testing.M) { os.Exit(env.Main(m)) }

// sidecar is a running sidecar.
type sidecar struct {
	*env.Program
	env   *env.Env
	ready string // URL
}

// start starts the sidecar of an operator in the namespace that watches the same namespace. Arguments and variables, those with upper-case
// names, win over what it gets otherwise.
func start(s *env.Env, settings ...string) *sidecar {
	s.Helper()
	return startAs(s, "", settings...)
}

func startAs(s *env.Env, kubeconfig string, settings ...string) *sidecar {
	s.Helper()
	probe := env.FreeAddress(s)
	command := env.Command{
		Program: "sidecar", Kubeconfig: kubeconfig, Env: []string{"POD_NAMESPACE=" + s.Namespace, "WATCH_NAMESPACE=" + s.Namespace},
		Args: []string{"--health-probe-bind-address=" + probe, "--webhook-host=127.0.0.1", "--webhook-bind-address=127.0.0.1:0", "--webhook-drain=0", "--conversion=off"},
	}
	for _, setting := range settings {
		if strings.HasPrefix(setting, "--") {
			command.Args = append(command.Args, setting)
		} else {
			command.Env = append(command.Env, setting)
		}
	}
	return &sidecar{Program: s.Start(command), env: s, ready: "http://" + probe + "/readyz"}
}

func (s *sidecar) isReady() bool {
	response, err := http.Get(s.ready) //nolint:noctx // a probe
	if err != nil {
		return false
	}
	defer func() { _ = response.Body.Close() }()
	return response.StatusCode == http.StatusOK
}

func (s *sidecar) untilReady() *sidecar {
	s.env.Helper()
	s.env.Eventually("the sidecar is ready", s.isReady)
	return s
}

// service is a DataPowerService for clients in this process.
func service(s *env.Env, name string, spec ...string) *unstructured.Unstructured {
	object := env.Objects(s, env.Service(name, spec...))[1]
	object.SetNamespace(s.Namespace)
	return object
}

var errAdmitted = errors.New("a service that is wrong is not refused by the webhook")

// admits returns an error unless the webhooks of the namespace refuse what is wrong, which only they refuse, and let pass what is right.
func admits(s *env.Env) error {
	err := s.Kube.Create(s.Context(), service(s, "dry", "version: 9.9-lts"), client.DryRunAll)
	if err == nil || !strings.Contains(err.Error(), "spec.version") {
		return fmt.Errorf("%w: %w", errAdmitted, err)
	}
	return s.Kube.Create(s.Context(), service(s, "dry"), client.DryRunAll)
}

// untilAdmits waits until the webhooks work.
func untilAdmits(s *env.Env) {
	s.Helper()
	s.Until("the webhooks work", func() error { return admits(s) })
}

// old is a service of v1beta1 with settings that later versions do not have.
const old = `
apiVersion: datapower.ibm.com/v1beta1
kind: DataPowerService
metadata: {name: %s}
spec:
  replicas: 1
  version: 10.0.0
  license: {accept: true, use: nonproduction}
  users: [{name: admin, passwordSecret: s, accessLevel: privileged}]
  datapowerMonitor: {image: "monitor:1", lifecycleDebounceMs: 20000, monitorGatewayPeering: true}
`

// in is a service in a version.
func in(version, name string) string {
	return "datapowerservices." + version + ".datapower.ibm.com/" + name
}

// converts returns an error unless a service can be read in its old form.
func converts(s *env.Env, name string) error {
	found := service(s, name)
	found.SetAPIVersion("datapower.ibm.com/v1beta1")
	err := s.Kube.Get(s.Context(), client.ObjectKeyFromObject(found), found)
	if err == nil && env.Field(found, ".spec.datapowerMonitor.lifecycleDebounceMs") != "20000" {
		err = errLost
	}
	return err
}

var errLost = errors.New("the settings of the monitor are lost")

// makeOld makes a service of v1beta1 once conversion works. Until then the API server only renames versions, and drops what the stored one
// does not have.
func makeOld(s *env.Env, name string) {
	s.Helper()
	s.Until("a service of v1beta1 is accepted and nothing of it is lost", func() error {
		if _, err := s.TryApply(fmt.Sprintf(old, name)); err != nil {
			return err
		}
		err := converts(s, name)
		if err != nil {
			s.Delete("dp/" + name)
		}
		return err
	})
}
