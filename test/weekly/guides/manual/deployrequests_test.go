// SPDX-License-Identifier: Apache-2.0

//go:build slow

package manual_test

import (
	"fmt"
	"net/http"
	"net/http/httptest"
	"os"
	"path/filepath"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/datapower-operator/datapower-operator/test/lib/env"
)

// editedDomains is the number of domains whose ConfigMaps have fixed names.
const editedDomains = 20

// withStylesheets returns a service whose domains have one stylesheet each. With importsCommon, each stylesheet needs a
// further ConfigMap, so the operator refuses the new stylesheets until it has the new spec.
func withStylesheets(importsCommon bool) string {
	const configMap = "{apiVersion: v1, kind: ConfigMap, metadata: {name: %s}, data: {%s: %q}}\n---\n"
	const sheet = `<xsl:stylesheet version="1.0" xmlns:xsl="http://www.w3.org/1999/XSL/Transform">%s</xsl:stylesheet>`
	const action = "action a\n type xform\n input INPUT\n output OUTPUT\n transform local:///main.xsl\nexit\n"
	var body, common string
	if importsCommon {
		body = `<xsl:import href="local:///common.xsl"/>`
		common = ", common"
	}
	var files strings.Builder
	fmt.Fprintf(&files, configMap, "common", "common.xsl", fmt.Sprintf(sheet, ""))
	fmt.Fprintf(&files, configMap, "commands", "a.cfg", action)
	var domains []string
	for i := range editedDomains {
		fmt.Fprintf(&files, configMap, fmt.Sprint("files", i), "main.xsl", fmt.Sprintf(sheet, body))
		domains = append(domains,
			fmt.Sprintf("{name: d%d, dpApp: {config: [commands], local: [files%[1]d%s]}}", i, common))
	}
	return files.String() + env.Service("gw", "replicas: 2", "domains: ["+strings.Join(domains, ", ")+"]")
}

func TestAPlanReadsEachObjectOnce(t *testing.T) {
	t.Parallel()
	r := newReader(shared.In(t, "pipeline-requests"))
	r.Apply(withStylesheets(false))
	r.Ready("gw")
	require.NoError(t, os.WriteFile(filepath.Join(r.folder, "edit.yaml"), []byte(withStylesheets(true)), 0o600))
	network := &env.SlowNetwork{}
	server := httptest.NewServer(network.Before(r.proxy()))
	defer server.Close()

	assert.Regexp(t, `gw +restart`, r.run("kubectl datapower plan -f edit.yaml --server="+server.URL))
	requests, _ := network.Counts()
	t.Logf("The plan sends %d requests.", len(requests))
	assert.LessOrEqual(t, len(requests), 319)
	for request, count := range countsOf(requests) {
		if strings.HasPrefix(request, http.MethodGet) {
			assert.Equal(t, 1, count, request)
		}
	}
}

// This test runs alone, because a slow client would seem to send its parallel requests one after the other.
func TestAnEditOfANewProjectNeedsFewRoundTrips(t *testing.T) {
	r := newReader(shared.In(t, "pipeline-round-trips"))
	r.run("kubectl datapower init shop --accept-license L-PYHE-KX6R8F; shop/create-secrets.sh; git init -q\n" +
		commitOn(1) + "shop/deploy.sh\n" + commitOn(2))
	apiServer := r.proxy()
	var hasApplied atomic.Bool
	awaitRollout := sync.OnceFunc(func() {
		assert.NoError(t, r.command("kubectl datapower rollout status shop --timeout=5m").Run())
	})
	network := &env.SlowNetwork{Delay: 200 * time.Millisecond}
	withOnePoll := httptest.NewServer(network.Before(http.HandlerFunc(func(w http.ResponseWriter, q *http.Request) {
		if hasApplied.Load() {
			awaitRollout()
		}
		isWrite := q.Method == http.MethodPatch && !q.URL.Query().Has("dryRun")
		if isWrite && strings.HasSuffix(q.URL.Path, "/datapowerservices/shop") {
			hasApplied.Store(true)
		}
		apiServer.ServeHTTP(w, q)
	})))
	defer withOnePoll.Close()
	r.run("shop/deploy.sh --server=" + withOnePoll.URL)
	requests, roundTrips := network.Counts()
	t.Logf("The deployment needs %d round trips for these requests:\n%s", roundTrips, strings.Join(requests, "\n"))
	const poll = 3 // A poll reads the service, the StatefulSet and the rollouts.
	assert.LessOrEqual(t, roundTrips-poll, 50)
}

func countsOf(requests []string) map[string]int {
	counts := map[string]int{}
	for _, request := range requests {
		counts[request]++
	}
	return counts
}
