// SPDX-License-Identifier: Apache-2.0

// Package progresstest lets tests judge a resource with the kstatus library that Flux uses.
package progresstest

import (
	"testing"

	"github.com/fluxcd/cli-utils/pkg/kstatus/status"
	"github.com/stretchr/testify/require"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime"
)

// Status returns what kstatus says about a custom resource: InProgress, Failed or Current.
func Status(t *testing.T, resource runtime.Object) string {
	t.Helper()
	content, err := runtime.DefaultUnstructuredConverter.ToUnstructured(resource)
	require.NoError(t, err)
	result, err := status.Compute(&unstructured.Unstructured{Object: content})
	require.NoError(t, err)
	return result.Status.String()
}
