// SPDX-License-Identifier: Apache-2.0

//go:build extended

// Package kubescore_test checks the default manifests of config/ with kube-score.
package kubescore_test

import (
	"maps"
	"os"
	"os/exec"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"github.com/datapower-operator/datapower-operator/test/lib/env"
	"github.com/datapower-operator/datapower-operator/test/lib/manifests"
)

// meant are findings of kube-score that are as they should be, each with its reason.
var meant = map[string]string{
	"ImagePullPolicy is not set to Always":            "the tag never moves, and nodes may lack a registry",
	"The NetworkPolicys selector doesn't match any":   "the operator makes the pods of the conversion webhook",
	"metrics-helm-leader/datapower-system v1/Service": "the operator marks the leader's pod",
	"metrics-leader/datapower-system v1/Service":      "the operator marks the leader's pod",
	"The container is running with a low user ID":     "OpenShift refuses pods that choose their user",
	"The container running with a low group ID":       "the same",
}

func TestKubeScoreFindsNothingCritical(t *testing.T) {
	program := env.File(t, "bin", "kube-score")
	if _, err := os.Stat(program); err != nil {
		t.Fatal("bin/kube-score is not built (make test-extended builds it)")
	}
	criticals := func(all []*unstructured.Unstructured) []string {
		cmd := exec.Command(program, "score", "--output-format=ci", "-")
		cmd.Stdin = strings.NewReader(strings.Join(manifests.Lines(t, all), "\n---\n"))
		out, _ := cmd.Output() // fails when there is anything critical
		require.Contains(t, string(out), "[OK] datapower-operator/datapower-system apps/v1/Deployment")
		var found []string
		for line := range strings.Lines(string(out)) {
			known := slices.ContainsFunc(slices.Collect(maps.Keys(meant)), func(text string) bool {
				return strings.Contains(line, text)
			})
			if strings.HasPrefix(line, "[CRITICAL]") && !known {
				found = append(found, line)
			}
		}
		return found
	}
	all := manifests.Built(t, "default")
	assert.Empty(t, criticals(all))
	for _, object := range all {
		if object.GetKind() == "Deployment" {
			unstructured.RemoveNestedField(object.Object, "spec", "template", "spec", "securityContext")
			containers, _, _ := unstructured.NestedSlice(object.Object, "spec", "template", "spec", "containers")
			delete(containers[0].(map[string]any), "resources")
			require.NoError(t, unstructured.SetNestedSlice(object.Object, containers, "spec", "template", "spec",
				"containers"))
		}
	}
	assert.NotEmpty(t, criticals(all), "a container without limits must be found, or this test could not fail")
}
