// SPDX-License-Identifier: Apache-2.0

//go:build slow

package manual_test

import (
	"context"
	"net/http"
	"net/http/httptest"
	"net/http/httputil"
	"net/url"
	"os"
	"path/filepath"
	"strings"
	"sync"

	"github.com/stretchr/testify/require"
	"k8s.io/client-go/rest"

	"github.com/datapower-operator/datapower-operator/test/cluster/process"
	"github.com/datapower-operator/datapower-operator/test/lib/env"
)

// This file lets a test act in the middle of a deployment. A proxy holds the command's next request meanwhile.

const (
	deployShop = "exec shop/deploy.sh"

	stepPlan   = "] plan\n"
	stepApply  = "] apply\n"
	stepWait   = "] wait\n"
	stepRecord = "] record\n"
	stepPrune  = "] prune\n"
)

// interference happens at the command's first request after the command has printed a text.
type interference struct {
	after string
	// action runs in the test's goroutine.
	action func(command *os.Process)
	// refuses is true if the request does not reach the API server.
	refuses bool
}

func at(text string, action func()) interference {
	return interference{after: text, action: func(*os.Process) { action() }}
}

func refuseAt(text string) interference {
	return interference{after: text, action: func(*os.Process) {}, refuses: true}
}

func killAt(text string) interference {
	return interference{after: text, action: func(command *os.Process) { _ = command.Kill() }, refuses: true}
}

// deployWith runs commands that end with the exec of a deployment, and returns both of their outputs.
func (r reader) deployWith(commands string, i interference) (string, error) {
	r.Helper()
	output := filepath.Join(r.TempDir(), "output")
	reached, resume := context.WithCancel(context.Background())
	defer resume()
	isDue := make(chan struct{})
	hold := sync.OnceFunc(func() { close(isDue) })
	apiServer := r.proxy()
	server := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, request *http.Request) {
		if printed, _ := os.ReadFile(output); strings.Contains(string(printed), i.after) {
			hold()
			<-reached.Done()
			if i.refuses {
				http.Error(w, "refused by the test", http.StatusForbidden)
				return
			}
		}
		apiServer.ServeHTTP(w, request)
	}))
	r.Cleanup(server.Close)

	cmd := r.command(commands + " --server=" + server.URL + " >" + output + " 2>&1")
	require.NoError(r, process.Spawn(cmd))
	ended := make(chan error, 1)
	go func() { ended <- cmd.Wait() }()
	select {
	case <-isDue:
		i.action(cmd.Process)
		resume()
	case err := <-ended:
		r.Fatalf("The command ended (%v) with no request after %q:\n%s", err, i.after, env.ReadFile(r, output))
	}
	err := <-ended
	return env.ReadFile(r, output), err
}

func (r reader) mustDeployWith(commands string, i interference) string {
	r.Helper()
	printed, err := r.deployWith(commands, i)
	require.NoError(r, err, printed)
	return printed
}

func (r reader) proxy() http.Handler {
	address, err := url.Parse(r.Config.Host)
	require.NoError(r, err)
	proxy := httputil.NewSingleHostReverseProxy(address)
	proxy.Transport, err = rest.TransportFor(r.Config)
	require.NoError(r, err)
	return proxy
}
