package env

import (
	"fmt"
	"os"
	"slices"
	"time"

	"github.com/stretchr/testify/require"
	auditv1 "k8s.io/apiserver/pkg/apis/audit/v1"

	"github.com/datapower-operator/datapower-operator/test/cluster/audit"
)

// Request is one request of the audit log.
type Request auditv1.Event

// String is for example "403 patch /api/v1/...".
func (r Request) String() string {
	return fmt.Sprintf("%d %s %s", r.ResponseStatus.Code, r.Verb, r.RequestURI)
}

// Now marks the present end of the audit log, for Requests.
func (e *Env) Now() int64 {
	e.Helper()
	info, err := os.Stat(e.Cluster.AuditLogPath())
	require.NoError(e, err)
	return info.Size()
}

// Audit returns all requests that a user made since a mark.
func (e *Env) Audit(user string, since int64) []Request {
	e.Helper()
	events, err := audit.Read(e.Cluster.AuditLogPath(), since)
	require.NoError(e, err)
	var out []Request
	for _, event := range events {
		if event.User.Username == user {
			out = append(out, Request(event))
		}
	}
	return out
}

// Requests is Audit without what an idle program does, watches and renewals of Leases, and without what is about other namespaces.
func (e *Env) Requests(user string, since int64) []Request {
	e.Helper()
	return slices.DeleteFunc(e.Audit(user, since), func(r Request) bool {
		elsewhere := e.Namespace != "" && r.ObjectRef.Namespace != "" && r.ObjectRef.Namespace != e.Namespace
		return r.Verb == "watch" || r.ObjectRef.Resource == "leases" || elsewhere
	})
}

// Quiet is how long a program must make no request to be idle.
const Quiet = 2 * time.Second

// quietRounds is how many requests of the test the API server must serve meanwhile. On a busy machine they take longer than
// Quiet, so a program that only waits for the CPU is not taken for idle.
const quietRounds = int(Quiet / tick)

// Idle waits until a user has made no request for a while, and returns a mark of that moment.
func (e *Env) Idle(user string) int64 {
	e.Helper()
	mark, rounds := e.Now(), 0
	e.Eventually(user+" is idle", func() bool {
		e.Get("namespace/default")
		rounds++
		if now := e.Now(); len(e.Requests(user, mark)) > 0 {
			mark, rounds = now, 0
		}
		return rounds > quietRounds
	})
	return mark
}

// StaysIdle checks that a user makes no request after a mark, for a while.
func (e *Env) StaysIdle(user string, since int64) {
	e.Helper()
	time.Sleep(Quiet)
	if asked := e.Requests(user, since); len(asked) > 0 {
		e.Errorf("%s should be idle, and asked for %v", user, asked)
	}
}
