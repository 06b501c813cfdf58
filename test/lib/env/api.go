package env

import (
	"testing"
	"time"

	"github.com/go-logr/logr"
	"k8s.io/apimachinery/pkg/runtime"
	clientgoscheme "k8s.io/client-go/kubernetes/scheme"
	"k8s.io/client-go/rest"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/envtest"
	"sigs.k8s.io/controller-runtime/pkg/log"
)

// Patience bounds every wait. A passing test never needs it.
const Patience = 3 * time.Minute

// tick is the time between two checks.
const tick = 100 * time.Millisecond

// Until waits until a check returns no error.
func Until(t testing.TB, what string, check func() error) {
	t.Helper()
	until(t, Patience, what, check)
}

func until(t testing.TB, patience time.Duration, what string, check func() error) {
	t.Helper()
	for deadline := time.Now().Add(patience); ; time.Sleep(tick) {
		RequireHealthy(t)
		err := check()
		if err == nil {
			return
		}
		if time.Now().After(deadline) {
			t.Fatalf("%s: %v", what, err)
		}
	}
}

// Client returns a client without limits and warnings that knows Kubernetes' own kinds and those that add registers.
func Client(t testing.TB, config *rest.Config, add ...func(*runtime.Scheme) error) client.WithWatch {
	t.Helper()
	scheme := runtime.NewScheme()
	for _, register := range append([]func(*runtime.Scheme) error{clientgoscheme.AddToScheme}, add...) {
		if err := register(scheme); err != nil {
			t.Fatal(err)
		}
	}
	config = rest.CopyConfig(config)
	config.QPS, config.WarningHandler = -1, rest.NoWarnings{}
	c, err := client.NewWithWatch(config, client.Options{Scheme: scheme})
	if err != nil {
		t.Fatalf("make a client: %v", err)
	}
	return c
}

// InstallCRDs installs the definitions of files or folders, by default the operator's, and waits until they are served.
func InstallCRDs(t testing.TB, config *rest.Config, paths ...string) {
	t.Helper()
	if err := crdInstaller(t, paths)(config); err != nil {
		t.Fatalf("install the definitions: %v", err)
	}
}

func crdInstaller(t testing.TB, paths []string) func(*rest.Config) error {
	if len(paths) == 0 {
		paths = []string{File(t, "config", "crd", "bases")}
	}
	return func(config *rest.Config) error {
		log.SetLogger(logr.Discard())
		_, err := envtest.InstallCRDs(config, envtest.CRDInstallOptions{Paths: paths, ErrorIfPathMissing: true, MaxTime: Patience})
		return err
	}
}
