//go:build e2e

package manifests_test

import (
	"context"
	"fmt"
	"path/filepath"
	"strings"
	"time"

	"github.com/stretchr/testify/assert"

	"github.com/datapower-operator/datapower-operator/test/lib/env"
)

// openShift gives the cluster OpenShift's published definitions and the rules by which it admits pods. The operator's own pods are replaced
// under them, and the first service of the README becomes ready in a project, beside the controller of the pull Secrets.
func (w *journey) openShift() {
	w.BecomeOpenShift(w.Current.Root)
	w.Operator().BecomeProject("1000640000")
	project := w.In(w, "project")
	project.BecomeProject("1000650000")
	w.Operator().Kubectl("rollout", "restart", "deployment/datapower-operator")
	w.rolledOut()
	made := givePullSecrets(project)
	project.Apply(w.Sample(w.Current, "service-minimal.yaml", unchanged))
	project.Ready("gateway")
	assert.Equal(w, "1000650000", project.Kubectl("exec", "gateway-0", "--", "/bin/sh", "-c", "id -u"))
	assert.Equal(w, 1, made(), "pull Secrets, one for the account")

	// A gateway runs as root with the constraints that docs/guides/on-openshift.md names.
	constraints := filepath.Join(w.Current.Root, "config/openshift/datapower-root.yaml")
	project.Kubectl("apply", "-f", constraints)
	project.Kubectl("create", "rolebinding", "datapower-operator-root", "--clusterrole=datapower-root", "--serviceaccount="+system+":datapower-operator")
	project.Patch("dp/gateway", `{"spec":{"runAsRoot":true}}`)
	project.Becomes("rolebinding/gateway-datapower", ".subjects[0].name", "gateway-datapower")
	project.Patch("dp/gateway", `{"spec":{"runAsRoot":false}}`)
	project.Gone("rolebinding/gateway-datapower")
	project.Kubectl("delete", "-f", constraints)
	w.Kubectl("delete", "namespace", "project")
}

// givePullSecrets plays the controller that puts a Secret for the cluster's own registry into the list of each ServiceAccount that has none:
// a new one each time, as the real one does. The function that it returns ends it, and says how many it has made.
func givePullSecrets(s *env.Env) func() int {
	const account = "gateway-datapower"
	ctx, stop := context.WithCancel(context.Background())
	s.Cleanup(stop)
	made, done := 0, make(chan struct{})
	go func() {
		defer close(done)
		for ; ctx.Err() == nil; time.Sleep(300 * time.Millisecond) {
			names, err := s.TryKubectl("", "get", "serviceaccount", account, "--output=jsonpath={.imagePullSecrets[*].name}")
			if err != nil || strings.Contains(names, account+"-dockercfg-") {
				continue
			}
			var list strings.Builder
			for _, name := range append(strings.Fields(names), fmt.Sprintf("%s-dockercfg-%d", account, made)) {
				fmt.Fprintf(&list, "{name: %s}, ", name)
			}
			_, err = s.TryApply(fmt.Sprintf("{apiVersion: v1, kind: ServiceAccount, metadata: {name: %s}, imagePullSecrets: [%s]}", account, list.String()),
				"--server-side", "--force-conflicts", "--field-manager=openshift.io/image-registry-pull-secrets_service-account-controller")
			if err == nil {
				made++
			}
		}
	}()
	return func() int {
		stop()
		<-done
		return made
	}
}

func unchanged(map[string]any) {}
