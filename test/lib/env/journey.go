package env

import (
	"fmt"
	"os"
	"strings"
	"testing"
	"time"

	"github.com/go-logr/logr"
	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	corev1client "k8s.io/client-go/kubernetes/typed/core/v1"
	"k8s.io/client-go/rest"
	"k8s.io/client-go/util/flowcontrol"
	"k8s.io/klog/v2"
	"sigs.k8s.io/controller-runtime/pkg/client"
)

// Journey is a test in phases on a cluster that runs pods. Each phase begins where the one before has ended.
type Journey struct {
	*Env
	timings []string
}

// NewJourney begins a journey on the cluster of KUBECONFIG. The test fails unless E2E is 1.
func NewJourney(t *testing.T) *Journey {
	t.Helper()
	kubeconfig := os.Getenv("KUBECONFIG")
	if os.Getenv("E2E") != "1" || kubeconfig == "" {
		t.Fatal("this test needs a cluster that runs pods: run make e2e")
	}
	klog.SetLogger(logr.Discard()) // port forwarding logs an error for each connection that a gateway closes
	j := &Journey{Env: Connect(t, kubeconfig)}
	// Waits poll, and the pods need the CPU.
	config := rest.CopyConfig(j.Config)
	config.RateLimiter, config.WarningHandler = flowcontrol.NewTokenBucketRateLimiter(15, 15), rest.NoWarnings{}
	var err error
	j.Kube, err = client.NewWithWatch(config, client.Options{Scheme: j.Kube.Scheme()})
	require.NoError(t, err)
	j.Patience = 4 * time.Minute
	t.Cleanup(func() { t.Logf("phases:\n%s", strings.Join(j.timings, "\n")) })
	return j
}

// Phase runs a part of the journey, which ends when a phase stops half-way. After a failed assertion it goes on.
func (j *Journey) Phase(name string, do func()) {
	whole, begin, completed := j.TB, time.Now(), false
	passed := whole.(*testing.T).Run(name, func(t *testing.T) {
		j.TB = t
		defer func() {
			if t.Failed() {
				j.Diagnose()
			}
			j.TB = whole
		}()
		do()
		j.requireNoCrash()
		completed = true
	})
	j.timings = append(j.timings, fmt.Sprintf("%6.1fs  %s", time.Since(begin).Seconds(), name))
	if !passed && !completed {
		whole.FailNow()
	}
}

// requireNoCrash checks the operator's pods for a panic or an unexpected exit.
func (j *Journey) requireNoCrash() {
	j.Helper()
	core, err := corev1client.NewForConfig(j.Config)
	require.NoError(j, err)
	operators := metav1.ListOptions{LabelSelector: "app.kubernetes.io/name=datapower-operator"}
	pods, err := core.Pods("").List(j.Context(), operators)
	require.NoError(j, err)
	for _, pod := range pods.Items {
		for _, container := range pod.Status.ContainerStatuses {
			name := pod.Name + "/" + container.Name
			logOf := func(previous bool) string {
				// The request fails if the container has not started, or if the pod has just been deleted.
				options := &corev1.PodLogOptions{Container: container.Name, Previous: previous}
				log, _ := core.Pods(pod.Namespace).GetLogs(pod.Name, options).DoRaw(j.Context())
				return string(log)
			}
			require.NoError(j, crashIn(name, logOf(false)))
			if exit := container.LastTerminationState.Terminated; exit != nil {
				log := logOf(true)
				require.NoError(j, crashIn(name, log))
				// Tests send signals, and a busy machine can cost a replica its Lease.
				hasFailed := exit.ExitCode == 1 && !strings.Contains(log, "leader election lost")
				require.False(j, hasFailed || exit.Reason == "OOMKilled", "%s ended (%s):\n%s", name, exit.Reason, log)
			}
		}
	}
}

// Everything lists all objects of the cluster but events, as "kind/namespace/name".
func (e *Env) Everything() []string {
	e.Helper()
	var all []string
	for kind := range strings.FieldsSeq(e.Kubectl("api-resources", "--verbs=list,delete", "--output=name")) {
		if strings.HasPrefix(kind, "events") {
			continue
		}
		found, err := e.TryKubectl("", "get", kind, "--all-namespaces",
			`--output=jsonpath={range .items[*]}{.kind}/{.metadata.namespace}/{.metadata.name}{"\n"}{end}`)
		if err != nil {
			found = "CustomResourceDefinition//" + kind // it is just being deleted
		}
		all = append(all, strings.Fields(found)...)
	}
	return all
}
