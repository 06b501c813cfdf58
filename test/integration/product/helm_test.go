// SPDX-License-Identifier: Apache-2.0

//go:build slow

package product_test

import (
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/datapower-operator/datapower-operator/test/lib/env"
)

// moving is a running service gw, and a chart of the team that owns the service.
type moving struct {
	*env.Env
	chart string
	// replicas is the chart value of that name.
	replicas int
}

// ofTheTeam is the service as a template. The record has a value replicas too.
var ofTheTeam = strings.Replace(env.Service("gw", movingSpec), "replicas: 2", "replicas: {{ .Values.replicas }}", 1)

const (
	movingSpec = "{replicas: 2, expose: {ports: [{name: rest, port: 5554}]}}"
	record     = "secret/sh.helm.release.v1.gw.v1"
)

// startMoving starts the service. The test fails at its end unless all objects of the service are still the same.
func startMoving(t *testing.T, namespace string) moving {
	t.Helper()
	s := moving{shared.In(t, namespace), t.TempDir(), 2}
	s.Apply(env.Service("gw", movingSpec))
	s.Ready("gw")
	s.There(record)
	identities := func() (uids []string) {
		for _, object := range []string{
			"dp/gw", "sts/gw", "pod/gw-0", "svc/gw", "svc/gw-headless", "pdb/gw", "dpm/gw", "sa/gw-datapower",
		} {
			uids = append(uids, object+" "+s.Field(object, "{.metadata.uid}{.metadata.deletionTimestamp}"))
		}
		return uids
	}
	before := identities()
	t.Cleanup(func() { assert.Equal(t, before, identities()) })
	return s
}

// upgrade installs a chart with one template under the name of the service.
func (s moving) upgrade(template string, flags ...string) error {
	s.Helper()
	require.NoError(s, os.MkdirAll(filepath.Join(s.chart, "templates"), 0o700))
	for name, text := range map[string]string{
		"Chart.yaml": "{apiVersion: v2, name: of-the-team, version: 1.0.0}", "templates/all.yaml": template,
		"values.yaml": fmt.Sprint("replicas: ", s.replicas),
	} {
		require.NoError(s, os.WriteFile(filepath.Join(s.chart, name), []byte(text), 0o600))
	}
	_, err := s.TryHelm("", append([]string{"upgrade", "--install", "gw", s.chart}, flags...)...)
	return err
}

// history returns the revision and the chart of each entry of helm history.
func (s moving) history() []string {
	s.Helper()
	var entries []string
	for _, line := range strings.Split(s.Helm("", "history", "gw"), "\n")[1:] {
		columns := strings.Split(line, "\t")
		entries = append(entries, strings.TrimSpace(columns[0])+" "+strings.TrimSpace(columns[3]))
	}
	return entries
}

func TestHelmUninstallAndAnUnrelatedChartDeleteNoObjectOfAService(t *testing.T) {
	t.Parallel()
	s := startMoving(t, "helm-unrelated")
	first := s.Field(record, ".metadata.uid")
	s.Helm("", "uninstall", "gw")
	s.Changes(record, ".metadata.uid", first)

	require.NoError(t, s.upgrade("{apiVersion: v1, kind: ConfigMap, metadata: {name: unrelated}}"))
	s.Gone(record)
	s.Helm("", "uninstall", "gw")
	s.Gone("configmap/unrelated")
}

func TestHelmUpgradeMovesARunningServiceIntoTheChartOfItsTeam(t *testing.T) {
	t.Parallel()
	s := startMoving(t, "helm-move")
	require.NoError(t, s.upgrade(ofTheTeam, "--take-ownership", "--reset-values"))
	s.Gone(record)
	// The service gets generation 2, so its next record would replace the team's first revision.
	s.replicas = 3
	require.NoError(t, s.upgrade(ofTheTeam))
	s.Becomes("dp/gw", "{.status.deployedRelease.revision} {.status.readyReplicas}", "2 3")
	assert.Equal(t, []string{"2 of-the-team-1.0.0", "3 of-the-team-1.0.0"}, s.history())

	_, err := s.TryHelm("", "rollback", "gw", "1", "--no-hooks")
	require.ErrorContains(t, err, "release has no 1 version")
	s.Helm("", "rollback", "gw", "2")
	s.Becomes("sts/gw", ".spec.replicas", "2")
}

func TestHelmTakesTheDefaultMonitorOverWithItsSettings(t *testing.T) {
	t.Parallel()
	s := moving{Env: shared.In(t, "helm-monitor"), chart: t.TempDir()}
	service := env.Service("gw", "peering: [{name: sessions, domain: default}]")
	s.Apply(service)
	s.There(record)
	require.NoError(t, s.upgrade(service+"---\n"+env.Monitor("gw", "lifecycleDebounceMs: 2000"), "--take-ownership"))
	s.Becomes("dpm/gw",
		"{.metadata.ownerReferences}{.spec.monitorGatewayPeering} {.spec.lifecycleDebounceMs}", "true 2000")

	require.NoError(t, s.upgrade(service))
	s.Changes("dpm/gw", ".spec.lifecycleDebounceMs", "2000")
}

func TestHelmCannotRollBackToTheRecordEvenIfTheOperatorDoesNothing(t *testing.T) {
	t.Parallel()
	s := startMoving(t, "helm-rollback")
	s.Kubectl("annotate", "dp/gw", "datapower.ibm.com/pause=true")
	s.Says("dp/gw", "Warning", "True", "paused")
	require.NoError(t, s.upgrade(env.Service("gw", movingSpec), "--take-ownership"))

	_, err := s.TryHelm("", "rollback", "gw")
	require.ErrorContains(t, err, "datapower-operator refuses a rollback to its record")
	_, advice, _ := strings.Cut(err.Error(), "run: kubectl ")
	advice, _, _ = strings.Cut(advice, ")")
	s.Kubectl(strings.Fields(advice)...)
	require.NoError(t, s.upgrade(env.Service("gw", movingSpec)))
	s.Kubectl("annotate", "dp/gw", "datapower.ibm.com/pause-")
	s.Gone(record)
	assert.Equal(t, []string{"2 of-the-team-1.0.0", "3 of-the-team-1.0.0"}, s.history())
}

func TestHelmDoesNotUndoAFailedMoveByDeletingTheService(t *testing.T) {
	t.Parallel()
	s := startMoving(t, "helm-atomic")
	const refused = "\n---\n{apiVersion: v1, kind: ConfigMap, metadata: {name: Not_Valid}}"
	err := s.upgrade(env.Service("gw", movingSpec)+refused, "--take-ownership", "--atomic")
	require.ErrorContains(t, err, "Not_Valid")
}
