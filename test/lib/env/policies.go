package env

import (
	"strings"

	"github.com/stretchr/testify/require"
)

// Policies returns manifests with each MutatingAdmissionPolicy and its binding in the version that the cluster serves.
// Their kind must be on the line after apiVersion.
func (e *Env) Policies(manifests string) string {
	e.Helper()
	served, err := e.kindOf("mutatingadmissionpolicies")
	require.NoError(e, err, "this test needs MutatingAdmissionPolicy: use Kubernetes 1.34 or later")
	const kind = "\nkind: MutatingAdmissionPolicy"
	return strings.ReplaceAll(manifests, "/v1"+kind, "/"+served.Version+kind)
}
