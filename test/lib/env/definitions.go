package env

import (
	_ "embed"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
)

// restrictedV2 has OpenShift's constraints for ordinary pods as admission policies, and says for which namespaces they hold.
//
//go:embed restricted-v2.yaml
var restrictedV2 string

// BecomeOpenShift installs OpenShift's definitions, and the rules by which it admits the pods of a project.
func (e *Env) BecomeOpenShift(repository string) {
	e.Helper()
	e.Apply(openShift(e, repository)+"---\n"+e.Policies(restrictedV2), "--server-side")
	e.Says("crd/securitycontextconstraints.security.openshift.io", "Established", "True")
	e.Says("crd/routes.route.openshift.io", "Established", "True")
}

// RemoveOpenShift deletes what [Env.BecomeOpenShift] installed.
func (e *Env) RemoveOpenShift(repository string) {
	e.Helper()
	_, err := e.TryKubectl(openShift(e, repository)+"---\n"+e.Policies(restrictedV2), "delete", "--filename=-")
	require.NoError(e, err)
}

// BecomeProject gives the namespace a range of user IDs, as OpenShift does. It waits until the rules of [Env.BecomeOpenShift]
// hold there: the API server loads new policies only once a second, the mutating and the validating ones separately.
func (e *Env) BecomeProject(firstUser string) {
	e.Helper()
	e.Kubectl("annotate", "namespace", e.Namespace, "openshift.io/sa.scc.uid-range="+firstUser+"/10000")
	e.Kubectl("label", "namespace", e.Namespace, "security.openshift.io/scc.podSecurityLabelSync=true")
	// Pod Security Admission accepts this pod at every level.
	admit := func(user string) (string, error) {
		return e.TryKubectl(`{apiVersion: v1, kind: Pod, metadata: {name: probe}, spec: {
			securityContext: {runAsUser: `+user+`, runAsNonRoot: true, seccompProfile: {type: RuntimeDefault}},
			containers: [{name: probe, image: none, securityContext: {allowPrivilegeEscalation: false, capabilities: {drop: [ALL]}}}]}}`,
			"create", "--filename=-", "--dry-run=server", "--output=jsonpath={.spec.securityContext.runAsUser}")
	}
	e.Eventually("a pod gets the first user of the range", func() bool { user, _ := admit("null"); return user == firstUser })
	e.Eventually("a pod with another user is refused", func() bool {
		_, err := admit("101")
		return err != nil && strings.Contains(err.Error(), "runAsUser: must be in the ranges")
	})
}

// openShift is the definitions that OpenShift publishes of its SecurityContextConstraints and Routes.
func openShift(t testing.TB, repository string) string {
	t.Helper()
	published := ModuleDir(t, repository, "github.com/openshift/api")
	var text strings.Builder
	for _, pattern := range []string{"security/v1/zz_generated.crd-manifests/*.crd.yaml", "route/v1/zz_generated.crd-manifests/*.crd.yaml"} {
		files, err := filepath.Glob(filepath.Join(published, pattern))
		if err != nil || len(files) != 1 {
			t.Fatalf("github.com/openshift/api has %d files %s (%v)", len(files), pattern, err)
		}
		definition, err := os.ReadFile(files[0])
		if err != nil {
			t.Fatal(err)
		}
		text.WriteString("---\n" + string(definition))
	}
	return text.String()
}

// IstioCRDs is the file with the definitions that Istio publishes.
func IstioCRDs(t testing.TB) string {
	return filepath.Join(ModuleDir(t, File(t), "istio.io/api"), "kubernetes", "customresourcedefinitions.gen.yaml")
}

// ServiceMonitorCRD is the file with the definition that prometheus-operator publishes.
func ServiceMonitorCRD(t testing.TB) string {
	return filepath.Join(ModuleDir(t, File(t), "github.com/prometheus-operator/prometheus-operator"),
		"example", "prometheus-operator-crd", "monitoring.coreos.com_servicemonitors.yaml")
}

// ModuleDir is the directory of a Go module that publishes definitions. The module in tools/crds of the repository requires it.
func ModuleDir(t testing.TB, repository, module string) string {
	t.Helper()
	run := func(args ...string) string {
		cmd := exec.Command("go", args...)
		cmd.Dir, cmd.Env = filepath.Join(repository, "tools", "crds"), append(os.Environ(), "GOFLAGS=-mod=mod")
		out, err := cmd.Output()
		if err != nil {
			t.Fatalf("go %s: %v", strings.Join(args, " "), err)
		}
		return strings.TrimSpace(string(out))
	}
	run("mod", "download", module)
	return run("list", "-m", "-f", "{{.Dir}}", module)
}
