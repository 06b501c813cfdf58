// SPDX-License-Identifier: Apache-2.0

//go:build slow

package delivery_test

import (
	"fmt"
	"io"
	"net/http"
	"os"
	"path/filepath"
	"strings"
	"syscall"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/datapower-operator/datapower-operator/test/lib/env"
	"github.com/datapower-operator/datapower-operator/test/lib/manifests"
)

const watchedRole = system + ".datapower-operator-watched"

// replica is one running program, with the addresses of its endpoints.
type replica struct {
	*env.Program
	health, metrics string
	// archive and expiredArchive are must-gather archives whose resources are unknown. Only a sidecar has these files.
	archive, expiredArchive string
}

// startReplicas starts both programs for the namespaces team-a and team-b.
func startReplicas(e *env.Env) (replicas []replica) {
	e.Helper()
	for _, program := range []string{"helm-operator", "sidecar"} {
		r := replica{health: env.FreeAddress(e), metrics: env.FreeAddress(e)}
		args := []string{
			"--leader-elect=true", "--health-probe-bind-address=" + r.health,
			"--metrics-secure=false", "--metrics-bind-address=" + r.metrics,
		}
		if program == "sidecar" {
			folder := e.TempDir()
			r.archive = storeArchive(e, folder, "a-uid", time.Hour)
			r.expiredArchive = storeArchive(e, folder, "another-uid", -time.Hour)
			args = append(args, "--webhook-host=127.0.0.1", "--webhook-bind-address=127.0.0.1:0", "--webhook-drain=0",
				"--conversion=off", "--must-gather-bind-address=127.0.0.1:0", "--must-gather-folder="+folder)
		}
		r.Program = e.Start(env.Command{
			Program: program, Args: args, Kubeconfig: e.KubeconfigFor(account, "system:authenticated"),
			Env: []string{"POD_NAMESPACE=" + system, "WATCH_NAMESPACE=team-a,team-b"},
		})
		replicas = append(replicas, r)
	}
	return replicas
}

// storeArchive writes an archive that expires after some time, and returns its path.
func storeArchive(e *env.Env, folder, uid string, kept time.Duration) string {
	e.Helper()
	path := filepath.Join(folder, uid, "archive.tar.gz")
	require.NoError(e, os.Mkdir(filepath.Dir(path), 0o700))
	require.NoError(e, os.WriteFile(path, nil, 0o600))
	require.NoError(e, os.Chtimes(path, time.Time{}, time.Now().Add(kept)))
	return path
}

// awaitSweep waits until the sidecar has deleted the expired archive, and checks that the other archive has stayed.
func awaitSweep(e *env.Env, sidecar replica) {
	e.Helper()
	e.Eventually("the expired archive is deleted", func() bool {
		_, err := os.Stat(sidecar.expiredArchive)
		return os.IsNotExist(err)
	})
	assert.FileExists(e, sidecar.archive, "the archive may belong to an unreadable namespace")
}

// servesText returns an error unless the response for a URL contains a text.
func servesText(url, text string) error {
	response, err := http.Get("http://" + url)
	if err != nil {
		return err
	}
	defer response.Body.Close()
	body, err := io.ReadAll(response.Body)
	if err == nil && (response.StatusCode != http.StatusOK || !strings.Contains(string(body), text)) {
		return fmt.Errorf("%s responds with %s and without %q", url, response.Status, text)
	}
	return err
}

// awaitMetric waits until the replicas report each of the two namespaces as unreadable (1) or as readable (0).
func awaitMetric(e *env.Env, replicas []replica, teamA, teamB int) {
	e.Helper()
	const series = "datapower_operator_namespace_unreadable{watched_namespace=%q} %d\n"
	want := fmt.Sprintf(series+series, "team-a", teamA, "team-b", teamB)
	for _, r := range replicas {
		e.Until(r.Name()+" reports its namespaces", func() error { return servesText(r.metrics+"/metrics", want) })
	}
}

// awaitUnreadable is awaitMetric, and also waits until the replicas are ready.
func awaitUnreadable(e *env.Env, replicas []replica, teamA, teamB int) {
	e.Helper()
	awaitMetric(e, replicas, teamA, teamB)
	for _, r := range replicas {
		e.Until(r.Name()+" is ready", func() error { return servesText(r.health+"/readyz", "ok") })
	}
}

// runsService creates a service, and waits until both programs have worked for it.
func runsService(s *env.Env, name string) {
	s.Helper()
	s.Until("the webhooks let the service pass once they serve", func() error {
		_, err := s.TryApply(env.Service(name, "replicas: 1"))
		return err
	})
	s.Becomes("dp/"+name, ".status.phase", "Running")
	s.Changes("dpm/"+name, ".status.lastEvent", "")
}

func TestTheOperatorWorksForTheNamespacesThatItCanRead(t *testing.T) {
	e := newCluster(t)
	e.Apply(strings.Join(manifests.Lines(t, manifests.Built(t, "install-modes/namespaces")), "\n---\n"),
		"--server-side", "--force-conflicts")
	a, b := e.At("team-a"), e.At("team-b")
	grant := func(s *env.Env) {
		s.Kubectl("create", "rolebinding", "operator", "--clusterrole="+watchedRole, "--user="+account)
	}
	revoke := func(s *env.Env) { s.Kubectl("delete", "rolebindings", "--all") }

	t.Log("no namespace is readable at the start")
	revoke(a)
	revoke(b)
	first := startReplicas(e)
	awaitUnreadable(e, first, 1, 1)
	b.Until("the webhooks serve", func() error {
		_, err := b.TryApply(env.Monitor("alone"))
		return err
	})
	awaitUnreadable(e, first, 1, 1) // The webhook's read of the cache has started no watch.
	for _, request := range refused(e) {
		assert.Contains(t, request, "/namespaces/team-", "no request is for all namespaces")
	}
	awaitSweep(e, first[1])

	t.Log("the namespaces return")
	grant(a)
	awaitUnreadable(e, first, 0, 1)
	runsService(a, "early")
	assert.FileExists(t, first[1].archive, "the archive may belong to team-b")
	grant(b)
	awaitUnreadable(e, first, 0, 0)
	runsService(b, "gateway")

	t.Log("a namespace is lost, and then the leaders change")
	second := startReplicas(e)
	awaitMetric(e, second, 0, 0) // The sidecar is not ready yet, because the webhooks have the first sidecar's port.
	revoke(b)
	for _, r := range first {
		require.Zero(t, r.Stop(syscall.SIGTERM))
		assert.Contains(t, r.Log(0), "No watched namespace is readable")
	}
	awaitUnreadable(e, second, 0, 1)
	runsService(a, "gateway")
	for _, r := range second {
		assert.Regexp(t, `Skipping a watched namespace.*"namespace":"team-b"`, r.Log(0))
	}
	const validator = "validatingwebhookconfiguration/" + system + ".datapowerservices.validator.datapower.ibm.com"
	assert.Contains(t, e.Field(validator, ".webhooks[*].namespaceSelector"), "team-b")
}
