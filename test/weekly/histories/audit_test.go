// SPDX-License-Identifier: Apache-2.0

//go:build slow

package histories_test

import (
	"bufio"
	"encoding/json"
	"net/http"
	"os"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
)

// request is the part of an audit event that the test needs.
type request struct {
	Verb, RequestURI         string
	User                     struct{ Username string }
	ObjectRef                struct{ Resource, Subresource, Namespace, Name string }
	ResponseStatus           struct{ Code int }
	RequestReceivedTimestamp time.Time
}

func (r request) writes() bool {
	return slices.Contains([]string{"create", "update", "patch", "delete", "deletecollection"}, r.Verb) &&
		!strings.Contains(r.RequestURI, "dryRun")
}

func (r request) deletesPod() bool {
	isDeletion := r.Verb == "delete" || r.ObjectRef.Subresource == "eviction"
	return isDeletion && r.ObjectRef.Resource == "pods" && r.ResponseStatus.Code < http.StatusMultipleChoices
}

// auditRotation makes the API server begin a new audit log every 2 MB. A long run then fills no disk, and a short run
// also tests that the reader follows a rotation.
var auditRotation = []string{"--audit-log-maxsize=2", "--audit-log-maxbackup=1"}

// auditLog follows the API server's audit log, and reads each line only once.
type auditLog struct {
	mutex  sync.Mutex
	file   *os.File
	reader *bufio.Reader
	// line is the beginning of a line that the API server is still writing.
	line []byte
	// These requests are kept by namespace.
	operatorWrites, operatorFailures, podDeletions map[string][]request
}

func openAuditLog(t *testing.T, path string) *auditLog {
	a := &auditLog{
		operatorWrites: map[string][]request{}, operatorFailures: map[string][]request{},
		podDeletions: map[string][]request{},
	}
	a.open(t, path)
	t.Cleanup(func() { _ = a.file.Close() })
	return a
}

func (a *auditLog) open(t testing.TB, path string) {
	file, err := os.Open(path)
	require.NoError(t, err)
	a.file, a.reader = file, bufio.NewReader(file)
}

// of returns the operator's writes and everybody's deletions of pods in a namespace, the oldest first.
func (a *auditLog) of(t testing.TB, namespace string) (operatorWrites, podDeletions []request) {
	a.mutex.Lock()
	defer a.mutex.Unlock()
	if old := a.file; a.rotated(t) {
		a.readNewLines(t)
		a.open(t, old.Name())
		require.NoError(t, old.Close())
	}
	a.readNewLines(t)
	return a.operatorWrites[namespace], a.podDeletions[namespace]
}

// failuresIn returns the operator's requests in a namespace that ended in an internal error, as far as [auditLog.of]
// has read the log. They include dry runs.
func (a *auditLog) failuresIn(namespace string) []request {
	a.mutex.Lock()
	defer a.mutex.Unlock()
	return a.operatorFailures[namespace]
}

// rotated reports whether the API server has finished the open file and begun a new one.
func (a *auditLog) rotated(t testing.TB) bool {
	opened, err := a.file.Stat()
	require.NoError(t, err)
	newest, err := os.Stat(a.file.Name())
	return err == nil && !os.SameFile(opened, newest)
}

func (a *auditLog) readNewLines(t testing.TB) {
	for {
		part, err := a.reader.ReadBytes('\n')
		if a.line = append(a.line, part...); err != nil {
			return
		}
		var r request
		err, a.line = json.Unmarshal(a.line, &r), a.line[:0]
		require.NoError(t, err, "read the audit log")
		a.add(r)
	}
}

func (a *auditLog) add(r request) {
	namespace := r.ObjectRef.Namespace
	if r.User.Username == operatorUser && r.ResponseStatus.Code == http.StatusInternalServerError {
		a.operatorFailures[namespace] = append(a.operatorFailures[namespace], r)
	}
	if !r.writes() {
		return
	}
	if r.User.Username == operatorUser {
		a.operatorWrites[namespace] = append(a.operatorWrites[namespace], r)
	}
	if r.deletesPod() {
		a.podDeletions[namespace] = append(a.podDeletions[namespace], r)
	}
}
