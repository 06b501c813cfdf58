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
	ObjectRef                struct{ Resource, Namespace, Name string }
	ResponseStatus           struct{ Code int }
	RequestReceivedTimestamp time.Time
}

func (r request) writes() bool {
	return slices.Contains([]string{"create", "update", "patch", "delete", "deletecollection"}, r.Verb) &&
		!strings.Contains(r.RequestURI, "dryRun")
}

func (r request) deletesPod() bool {
	return r.Verb == "delete" && r.ObjectRef.Resource == "pods" && r.ResponseStatus.Code < http.StatusMultipleChoices
}

// auditLog follows the API server's audit log. The log grows to hundreds of megabytes, so each line is read only once.
type auditLog struct {
	mutex  sync.Mutex
	reader *bufio.Reader
	// line is the beginning of a line that the API server is still writing.
	line []byte
	// operatorWrites and podDeletions are kept by namespace.
	operatorWrites, podDeletions map[string][]request
}

func openAuditLog(t *testing.T, path string) *auditLog {
	file, err := os.Open(path)
	require.NoError(t, err)
	t.Cleanup(func() { _ = file.Close() })
	return &auditLog{
		reader: bufio.NewReader(file), operatorWrites: map[string][]request{}, podDeletions: map[string][]request{},
	}
}

// of returns the operator's writes and everybody's deletions of pods in a namespace, the oldest first.
func (a *auditLog) of(t testing.TB, namespace string) (operatorWrites, podDeletions []request) {
	a.mutex.Lock()
	defer a.mutex.Unlock()
	for {
		part, err := a.reader.ReadBytes('\n')
		if a.line = append(a.line, part...); err != nil {
			return a.operatorWrites[namespace], a.podDeletions[namespace]
		}
		var r request
		err, a.line = json.Unmarshal(a.line, &r), a.line[:0]
		require.NoError(t, err, "read the audit log")
		a.add(r)
	}
}

func (a *auditLog) add(r request) {
	if !r.writes() {
		return
	}
	namespace := r.ObjectRef.Namespace
	if r.User.Username == operatorUser {
		a.operatorWrites[namespace] = append(a.operatorWrites[namespace], r)
	}
	if r.deletesPod() {
		a.podDeletions[namespace] = append(a.podDeletions[namespace], r)
	}
}
