package main

import (
	"os"
	"path/filepath"
	"testing"
	"testing/fstest"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"k8s.io/apimachinery/pkg/util/sets"
)

func TestNamesCountWhereTheyAreDefinedAndNotInCommentsOrTests(t *testing.T) {
	checkout := fstest.MapFS{}
	for file, text := range map[string]string{
		"Makefile":                        "demo: build\n",
		"api/names.go":                    "// datapower.ibm.com/gone\nStop = \"datapower.ibm.com/stop\"\nReasonLost Reason = \"Lost\"\n",
		"sidecar/events.go":               `r.event(corev1.EventTypeNormal, "Reset", "Action"); q.set(Ready, metav1.ConditionTrue, "UpToDate")`,
		"api/names_test.go":               `"ONLY_TESTED"`,
		"watches.yaml":                    `a: '{{ env "CORS" }}'`,
		"docs/metrics.md":                 "| `datapower_up` | gauge | `pod`: the pod | text |\n",
		"config/chart/values.schema.json": `{"properties": {"env": {"items": {"properties": {"name": {}}}}}}`,
		"config/crd/bases/a.yaml":         "spec: {names: {kind: A}, versions: [{name: v1, schema: {openAPIV3Schema: {properties: {x: {}}}}}]}",
	} {
		checkout[file] = &fstest.MapFile{Data: []byte(text)}
	}
	names, err := namesInFiles(checkout)
	require.NoError(t, err)
	assert.Equal(t, []string{
		"annotation-or-label datapower.ibm.com/stop", "environment CORS", "field A/v1 .x", "make demo", "metric datapower_up gauge",
		"metric datapower_up{pod}", "reason Lost", "reason Reset", "reason UpToDate", "value config/chart .env",
		"value config/chart .env[].name",
	}, sets.List(names))
}

func TestHelpGivesCommandsAndOwnFlags(t *testing.T) {
	flags, commands := parseHelp("Available Commands:\n  undo  Go back\n\nFlags:\n  -w, --watch\n      --to int\n\nGlobal Flags:\n  --as\n")
	assert.Equal(t, []string{"-w", "--watch", "--to"}, flags)
	assert.Equal(t, []string{"undo"}, commands)
}

func TestADeprecatedFlagExistsWhileItsProgramAcceptsIt(t *testing.T) {
	root := t.TempDir()
	require.NoError(t, os.Mkdir(filepath.Join(root, "bin"), 0o700))
	require.NoError(t, os.WriteFile(filepath.Join(root, "bin", "sidecar"), []byte(`#!/bin/sh
case "$*" in
  "--old=0 --help") exit 0 ;;
  "--mode=0 --help") echo 'invalid argument "0" for "--mode" flag' ;;
  *) echo "unknown flag: $1" ;;
esac
exit 2`), 0o700))
	assert.Equal(t, []string{"flag sidecar --mode", "flag sidecar --old"},
		hiddenFlags(root, []string{"flag sidecar --gone", "flag sidecar --mode", "flag sidecar --old", "make old"}))
}

func TestOnlyALostNameAnUnlistedNameOrAnEmptyListFails(t *testing.T) {
	assert.NoError(t, compare(sets.New("make demo"), sets.New("make demo")))
	assert.ErrorContains(t, compare(sets.New("make demo", "make old"), sets.New("make demo")), "make old")
	assert.ErrorContains(t, compare(sets.New("make demo"), sets.New("make demo", "make new")), "listed:\n  make new")
	assert.ErrorContains(t, compare(nil, sets.New("make demo")), "empty")
}

func TestARenamedNameIsReportedAsGoneAndAsNew(t *testing.T) {
	err := compare(sets.New("make old"), sets.New("make new"))
	assert.ErrorContains(t, err, "gone:\n  make old")
	assert.ErrorContains(t, err, "not listed:\n  make new")
}
