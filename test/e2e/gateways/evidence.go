// SPDX-License-Identifier: Apache-2.0

package gateways

import (
	"context"
	"encoding/base64"
	"fmt"
	"maps"
	"path/filepath"
	"slices"
	"strings"
	"time"

	"github.com/stretchr/testify/assert"
	corev1 "k8s.io/api/core/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/datapower-operator/datapower-operator/api/datapower"
	canarylog "github.com/datapower-operator/datapower-operator/internal/rollout/evidence"
	"github.com/datapower-operator/datapower-operator/test/gateway/recording"
	"github.com/datapower-operator/datapower-operator/test/lib/env"
)

// cleanUpTime limits the waits after a step.
const cleanUpTime = 2 * time.Minute

// versions returns the lines of the report about the operator and the cluster.
func versions(cluster *env.Env) string {
	var lines strings.Builder
	for _, part := range []struct{ name, command, template string }{
		{"operator", "get pods --all-namespaces " + env.OperatorPods,
			"{.status.containerStatuses[0].image} {.status.containerStatuses[0].imageID}"},
		{"node", "get nodes", "{.status.nodeInfo['kubeletVersion','containerRuntimeVersion','architecture'," +
			"'osImage','kernelVersion']}, {.status.allocatable.cpu} CPUs, {.status.allocatable.memory}"},
	} {
		output := outputOf(cluster.At(""), append(strings.Fields(part.command),
			"--output=jsonpath={range .items[*]}"+part.template+`{"\n"}{end}`)...)
		seen := map[string]bool{}
		for line := range strings.SplitSeq(output, "\n") {
			if !seen[line] {
				fmt.Fprintf(&lines, "%s: %s\n", part.name, line)
			}
			seen[line] = true
		}
	}
	for line := range strings.Lines(outputOf(cluster.At(""), "version")) {
		if server, found := strings.CutPrefix(line, "Server Version: "); found {
			fmt.Fprintf(&lines, "Kubernetes: %s\n", strings.TrimSpace(server))
		}
	}
	return lines.String()
}

// outputOf returns what kubectl prints, also if it fails.
func outputOf(e *env.Env, args ...string) string {
	output, err := e.TryKubectl("", args...)
	if err != nil {
		return err.Error()
	}
	return output
}

// finish saves the files of a step, and then deletes the namespace. The order matters, because the redaction needs the
// values of the namespace's Secrets.
func (r *Run) finish() {
	r.Canceled, r.Patience = nil, cleanUpTime
	if len(r.reasons) > 0 {
		r.conclude(false, "the step reaches its end")
	}
	r.collectSecrets()
	r.detectSimulator()
	files := r.podLogs()
	if len(r.responses.Exchanges) > 0 {
		var err error
		files[recording.File], err = r.responses.JSON()
		assert.NoError(r, err)
	}
	if r.Failed() {
		r.Note("status: %s", outputOf(r.Env, "get", "datapowerservices",
			"--output=jsonpath={range .items[*]}{.metadata.name}: {"+summary+"} {end}"))
		for _, name := range slices.Sorted(maps.Keys(files)) {
			if strings.HasSuffix(name, ".log") && r.report.stopped() != nil {
				r.Note("%s ends with: %s", name, reason(lastLine(files[name])))
			}
		}
		files["events.txt"] = outputOf(r.Env, "get", "events", "--sort-by=.lastTimestamp")
		files["status.yaml"] = outputOf(r.Env, "get", "datapowerservices,datapowermonitors,datapowerrollouts,pods",
			"--output=yaml")
		files["operator.log"] = r.OperatorLog("--tail=2000")
		if !r.options.IsOwnCluster {
			files["operator.log"] = ownLines(files["operator.log"], r.Namespace)
		}
		r.Diagnose()
	}
	for name, text := range files {
		assert.NoError(r, r.report.save(filepath.Join(r.step, name), text))
	}
	r.report.end(r.section, !r.Failed())
	// The end-to-end tests must leave nothing behind, but a user should not wait for the report.
	r.Kubectl("delete", "namespace", r.Namespace, "--ignore-not-found", fmt.Sprint("--wait=", r.options.simulated()))
}

// awaitEarlierSteps waits until the deleted namespaces with a prefix are gone, because this step needs their memory.
func (r *Run) awaitEarlierSteps(prefix string) {
	r.Eventually("the pods of the previous step are gone", func() bool {
		return !strings.Contains(r.Kubectl("get", "namespaces", "--output=name"), "/"+prefix)
	})
}

// detectSimulator marks the report if a running pod has the simulator's program. The image's name proves nothing,
// because the end-to-end tests leave the simulator on the nodes under the names of IBM's images.
func (r *Run) detectSimulator() {
	const program, itsPackage = "/gateway", "datapower-operator/test/gateway"
	pods, _ := r.TryKubectl("", "get", "pods", "--output=jsonpath={.items[*].metadata.name}")
	for pod := range strings.FieldsSeq(pods) {
		_, err := r.TryKubectl("", "exec", pod, "--container="+datapower.ContainerName, "--",
			"grep", "-q", itsPackage, program)
		if err == nil {
			r.report.markSimulator()
			return
		}
	}
}

// podLogs returns the logs of the pods by file name, including those of containers that have exited.
func (r *Run) podLogs() map[string]string {
	logs := map[string]string{}
	pods, _ := r.TryKubectl("", "get", "pods", "--output=jsonpath={.items[*].metadata.name}")
	for pod := range strings.FieldsSeq(pods) {
		for suffix, flag := range map[string]string{".log": "--previous=false", ".previous.log": "--previous"} {
			if log, err := r.TryKubectl("", "logs", pod, "--all-containers", flag); err == nil && log != "" {
				logs[pod+suffix] = log
			}
		}
	}
	return logs
}

// ownLines keeps the lines about a namespace from the operator's log, because the cluster may have other users.
func ownLines(log, namespace string) string {
	var own strings.Builder
	for line := range strings.Lines(log) {
		if strings.Contains(line, namespace) {
			own.WriteString(line)
		}
	}
	return own.String()
}

// collectSecrets passes the values of the namespace's Secrets to the report, which redacts those values.
func (r *Run) collectSecrets() {
	ctx, cancel := context.WithTimeout(context.Background(), cleanUpTime)
	defer cancel()
	var secrets corev1.SecretList
	assert.NoError(r, r.Kube.List(ctx, &secrets, client.InNamespace(r.Namespace)))
	var values []string
	for _, secret := range secrets.Items {
		if canarylog.IsSecretOf(secret.Labels[datapower.ServiceLabel], &secret) {
			continue // The report would lose the canary's log.
		}
		for key, value := range secret.Data {
			if len(value) > 0 && key != "username" && key != "method" {
				values = append(values, string(value), base64.StdEncoding.EncodeToString(value))
			}
		}
	}
	r.report.learn(values)
}
