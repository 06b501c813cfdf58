package env

import (
	"cmp"
	"os"
	"path/filepath"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/go-logr/logr"
	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"
	apiextensionsv1 "k8s.io/apiextensions-apiserver/pkg/apis/apiextensions/v1"
	"k8s.io/apimachinery/pkg/api/meta"
	"k8s.io/client-go/discovery"
	"k8s.io/client-go/discovery/cached/memory"
	"k8s.io/client-go/rest"
	"k8s.io/client-go/restmapper"
	"k8s.io/client-go/tools/clientcmd"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/log"

	"github.com/stretchr/testify/assert"

	"github.com/datapower-operator/datapower-operator/api/datapower/v1beta1"
	"github.com/datapower-operator/datapower-operator/api/datapower/v1beta2"
	"github.com/datapower-operator/datapower-operator/api/datapower/v1beta3"
	"github.com/datapower-operator/datapower-operator/test/cluster"
)

// Env is a cluster as one test sees it, from a namespace. Methods fail the test when they do not succeed. They take the names of
// objects that kubectl takes, such as "dp/gw", "pod/gw-0" or "datapowerservices.v1beta1.datapower.ibm.com/gw".
type Env struct {
	testing.TB
	// Cluster is nil when the test did not start it.
	Cluster *cluster.Cluster
	// Kube is an administrator's client.
	Kube client.WithWatch
	// Config and Kubeconfig, a path, are an administrator's, too.
	Config     *rest.Config
	Kubeconfig string
	// Namespace is empty before In.
	Namespace string
	// Patience bounds every wait.
	Patience time.Duration
	// Canceled, unless nil, ends every wait and every command as soon as it returns an error.
	Canceled func() error

	kubectl string
	// kubectlCache replaces the user's, which may know the kinds of an earlier cluster on the same port.
	kubectlCache string
	mapper       meta.RESTMapper
	// rediscover has the mapper read anew which kinds there are.
	rediscover func()
	programs   *sync.Map // the last *Program started of each name
	groups     *sync.Map // the names of the groups that have the shipped roles
}

// New starts a cluster with CRDs, by default the operator's own, and stops it at the test's end. The test must not be
// parallel, because a package runs one cluster at a time. Its subtests may be parallel.
func New(t testing.TB, options cluster.Options, definitions ...string) *Env {
	t.Helper()
	NeedPrograms(t)
	options.BeforeControllers = crdInstaller(t, definitions)
	c := StartCluster(t, options)
	e := Connect(t, c.KubeconfigPath())
	e.Cluster = c
	if options.AuditLog {
		t.Cleanup(func() { assert.Empty(t, e.deniedRequests(), "config/rbac must allow the operator's requests") })
	}
	return e
}

// Connect returns an Env for a cluster that runs already.
func Connect(t testing.TB, kubeconfig string) *Env {
	t.Helper()
	config, err := clientcmd.BuildConfigFromFlags("", kubeconfig)
	require.NoError(t, err)
	config.QPS = -1
	log.SetLogger(logr.Discard())
	discover, err := discovery.NewDiscoveryClientForConfig(config)
	require.NoError(t, err)
	cached := memory.NewMemCacheClient(discover)
	kinds := restmapper.NewDeferredDiscoveryRESTMapper(cached)
	kubectl := os.Getenv("DATAPOWER_KUBECTL") // hack/e2e.sh and hack/conformance.sh set it
	if kubectl == "" {
		kubectl = filepath.Join(NeedCluster(t), "kubectl")
	}
	return &Env{
		TB: t, Config: config, Kubeconfig: kubeconfig, Patience: Patience, programs: &sync.Map{}, kubectlCache: t.TempDir(),
		kubectl:    kubectl,
		groups:     &sync.Map{},
		Kube:       Client(t, config, v1beta1.AddToScheme, v1beta2.AddToScheme, v1beta3.AddToScheme, apiextensionsv1.AddToScheme),
		mapper:     restmapper.NewShortcutExpander(kinds, cached, nil),
		rediscover: kinds.Reset,
	}
}

// With returns the same Env for a subtest.
func (e *Env) With(t testing.TB) *Env {
	view := *e
	view.TB = t
	return &view
}

// At returns the same Env for another namespace.
func (e *Env) At(namespace string) *Env {
	view := *e
	view.Namespace = namespace
	return &view
}

// In returns the Env of a test in a namespace, which it creates if necessary. A failed test shows what is in it.
func (e *Env) In(t testing.TB, namespace string) *Env {
	t.Helper()
	view := e.With(t).At(namespace)
	view.createNamespace()
	t.Cleanup(func() {
		if t.Failed() {
			view.Diagnose()
		}
	})
	return view
}

func (e *Env) createNamespace() {
	e.Helper()
	if e.Get("namespace/"+e.Namespace) == nil {
		created := &corev1.Namespace{}
		created.Name = e.Namespace
		require.NoError(e, client.IgnoreAlreadyExists(e.Kube.Create(e.Context(), created)))
	}
}

// Diagnose logs what a person would read first: the state of the namespace, or without one of the cluster, and the programs' logs.
func (e *Env) Diagnose() {
	scope := "--all-namespaces"
	if e.Namespace != "" {
		scope = "--namespace=" + e.Namespace
	}
	for _, command := range []string{
		"get all,configmaps,secrets,pvc -o wide " + scope, "get datapowerservices,datapowermonitors -o yaml " + scope,
		"get events --sort-by=.lastTimestamp " + scope,
	} {
		if output, err := e.command("", strings.Fields(command)...); err == nil {
			e.Logf("$ kubectl %s\n%s", command, output)
		}
	}
	if output := e.OperatorLog("--tail=40"); output != "" {
		e.Logf("the log of the operator's pods:\n%s", output)
	}
	for name, program := range e.programs.Range {
		e.Logf("%s:\n%s", name, program.(*Program).Log(logLines))
	}
}

// OperatorPods selects the operator's pods.
const OperatorPods = "--selector=app.kubernetes.io/name=datapower-operator"

// OperatorLog returns the logs of the operator's pods in all namespaces. The flag is one of kubectl logs.
func (e *Env) OperatorLog(flag string) string {
	pods, _ := e.command("", "get", "pods", "--all-namespaces", OperatorPods,
		`--output=jsonpath={range .items[*]}{.metadata.namespace} {.metadata.name}{"\n"}{end}`)
	var logs strings.Builder
	for line := range strings.Lines(pods) {
		namespace, pod, _ := strings.Cut(strings.TrimSpace(line), " ")
		output, err := e.command("", "logs", pod, "--namespace="+namespace, "--prefix", "--all-containers", flag)
		if err != nil {
			output = err.Error()
		}
		logs.WriteString(output + "\n")
	}
	return logs.String()
}

// Start starts a program of the operator, by default with the roles of config/rbac.
func (e *Env) Start(command Command) *Program {
	e.Helper()
	if command.Kubeconfig == "" {
		command.User = cmp.Or(command.User, Operator)
		command.Kubeconfig = e.KubeconfigFor(command.User, e.operatorGroup(command.namespace()))
	}
	p := StartProgram(e, command)
	e.programs.Store(command.Program, p)
	return p
}

// Program returns the last program that was started under a name.
func (e *Env) Program(name string) *Program {
	stored, _ := e.programs.Load(name)
	program, _ := stored.(*Program)
	return program
}

// KubeconfigFor returns the path of a kubeconfig for a user in groups.
func (e *Env) KubeconfigFor(user string, groups ...string) string {
	e.Helper()
	content, err := e.Cluster.KubeconfigFor(user, groups...)
	require.NoError(e, err)
	path := filepath.Join(e.TempDir(), "kubeconfig")
	require.NoError(e, os.WriteFile(path, content, 0o600))
	return path
}

// Until waits until a check returns no error.
func (e *Env) Until(what string, check func() error) {
	e.Helper()
	until(e, e.Patience, what, func() error {
		if err := e.canceled(); err != nil {
			e.Fatal(err)
		}
		return check()
	})
}

func (e *Env) canceled() error {
	if e.Canceled == nil {
		return nil
	}
	return e.Canceled()
}

// Eventually waits until a check is true.
func (e *Env) Eventually(what string, check func() bool) {
	e.Helper()
	e.Until(what, func() error {
		if !check() {
			return errNotYet
		}
		return nil
	})
}
