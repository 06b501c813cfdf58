//go:build slow

package operators_test

import (
	"context"
	"net/http"
	"net/http/httptest"
	"regexp"
	"sync"
	"sync/atomic"
	"syscall"
	"testing"

	"github.com/stretchr/testify/assert"

	"github.com/datapower-operator/datapower-operator/test/lib/env"
	"github.com/datapower-operator/datapower-operator/test/lib/rollouttest"
)

// fatal matches the objects whose writes make up a rollout or an expansion.
var fatal = regexp.MustCompile(`/(pods|statefulsets|datapowerrollouts|persistentvolumeclaims|configmaps)(/|$)`)

// crasher stands between a program and the API server. Once armed, it kills the program after each write, before
// the response arrives, and starts it again.
type crasher struct {
	armed   atomic.Bool
	crashes atomic.Int32

	e       *env.Env
	command env.Command
	// mutex lets one write pass at a time.
	mutex   sync.Mutex
	program *env.Program
}

func startCrashing(e *env.Env, command env.Command) *crasher {
	c := &crasher{e: e, command: command}
	c.command.Kubeconfig = e.Intercept(c.handle)
	c.program = env.StartProgram(e, c.command)
	return c
}

func (c *crasher) handle(w http.ResponseWriter, r *http.Request, apiServer http.Handler) {
	if r.Method == http.MethodGet || r.URL.Query().Has("dryRun") || !fatal.MatchString(r.URL.Path) || !c.armed.Load() {
		apiServer.ServeHTTP(w, r)
		return
	}
	run := c.crashes.Load()
	c.mutex.Lock()
	defer c.mutex.Unlock()
	if run != c.crashes.Load() || !c.armed.Load() {
		w.WriteHeader(http.StatusServiceUnavailable)
		return
	}
	apiServer.ServeHTTP(httptest.NewRecorder(), r.WithContext(context.WithoutCancel(r.Context())))
	c.program.Stop(syscall.SIGKILL)
	c.crashes.Add(1)
	c.program = env.StartProgram(c.e, c.command)
}

func (c *crasher) disarm() {
	c.mutex.Lock()
	defer c.mutex.Unlock()
	c.armed.Store(false)
	c.e.Logf("%s crashed %d times", c.command.Program, c.crashes.Load())
	assert.Positive(c.e, c.crashes.Load())
}

func TestACrashAfterEveryWriteChangesNoOutcome(t *testing.T) {
	t.Parallel()
	e := withoutOperator.In(t, "crashes")
	var programs []*crasher
	for _, command := range withoutOperator.Namespaced(e) {
		programs = append(programs, startCrashing(e, command))
	}
	e.Apply(rollouttest.Expandable)
	s := rollouttest.Create(e, rollouttest.QuickGate, "replicas: 2", rollouttest.Storage("expandable", "1Gi"))
	s.Ready("gw")
	claims := []string{"pvc/storage-data-gw-0", "pvc/storage-data-gw-1"}
	good, pod, before := s.Field("statefulset/gw", rollouttest.UpdateRevision), s.UIDs("pod/gw-0"), s.UIDs(claims...)
	for _, program := range programs {
		program.armed.Store(true)
		defer program.disarm()
	}
	s.Rejects(s.Edit("shop", "b.cfg", rollouttest.MissingFile), good, "ObjectsDown", "shop/partner")
	s.Patch("dp/gw", `{"spec":`+rollouttest.Storage("expandable", "2Gi")+"}")
	for _, claim := range claims {
		s.Becomes(claim, rollouttest.Requested, "2Gi")
	}
	assert.Equal(t, pod, s.UIDs("pod/gw-0"))
	corrected := s.Edit("shop", "b.cfg", "statistics\n")
	s.Runs(corrected)
	s.Says("dpr/"+corrected, "Progressing", "False Complete")
	s.Ready("gw")
	assert.Equal(t, before, s.UIDs(claims...))
}
