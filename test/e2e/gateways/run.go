package gateways

import (
	"fmt"
	"maps"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"sigs.k8s.io/yaml"

	"github.com/datapower-operator/datapower-operator/api/datapower"
	"github.com/datapower-operator/datapower-operator/test/gateway/recording"
	"github.com/datapower-operator/datapower-operator/test/lib/env"
)

const pullSecret = "ibm-entitlement-key"

// Run is one step in its namespace, which is deleted at the end.
type Run struct {
	*env.Env
	// test is the step's test, or the subtest of the running check.
	test    *testing.T
	options Options
	step    string
	begin   time.Time
	report  *report
	section *section
	// reasons are the failures that are not yet in the report.
	reasons   []string
	responses recording.Recording
}

func newRun(t *testing.T, namespace *env.Env, to *report, s step) *Run {
	r := &Run{
		Env: namespace.With(t), options: to.options, step: s.name, begin: time.Now(),
		report: to, section: to.begin(s.name + ": " + s.assumption),
	}
	r.Canceled = to.stopped
	r.use(t)
	return r
}

// use directs the assertions of the run to a test.
func (r *Run) use(t *testing.T) { r.test, r.TB = t, reasonsOf{t, &r.reasons} }

func (r *Run) prepare() {
	r.Kubectl("create", "namespace", r.Namespace)
	r.Kubectl("label", "namespace", r.Namespace, "datapower.ibm.com/conformance=true")
	r.There("serviceaccount/default")
	r.awaitWebhooks()
	if r.options.PullSecret != "" {
		r.Kubectl("create", "secret", "docker-registry", pullSecret, "--from-file=.dockerconfigjson="+r.options.PullSecret)
	}
}

// awaitWebhooks gives the nodes time to learn where the Service of a new operator's webhooks leads.
func (r *Run) awaitWebhooks() {
	brief := *r.Env
	brief.Patience = time.Minute
	brief.Until("the operator's webhooks respond", func() error {
		_, err := r.TryApply(env.Monitor("probe"), "--dry-run=server")
		return err
	})
}

// Check tests one assumption, which gets a line in the report. The step goes on when it fails.
func (r *Run) Check(assumption string, check func()) {
	if err := r.report.stopped(); err != nil {
		r.Fatal(err)
	}
	step := r.test
	passed := step.Run(assumption, func(t *testing.T) {
		r.use(t)
		defer r.use(step)
		check()
	})
	r.conclude(passed, assumption)
}

// conclude adds a verdict to the report, with the reasons of a failure.
func (r *Run) conclude(passed bool, assumption string) {
	line := verdict(passed) + "  " + assumption
	if !passed {
		r.collectSecrets()
	}
	for _, reason := range r.reasons {
		line += "\n" + indent(reason)
	}
	r.reasons = nil
	r.report.add(r.section, line)
}

// Note adds an observation to the report.
func (r *Run) Note(format string, args ...any) {
	r.report.add(r.section, "note  "+strings.Join(strings.Fields(fmt.Sprintf(format, args...)), " "))
}

// Create applies manifests. DataPowerServices get the image under test, and further fields of the spec from YAML texts.
func (r *Run) Create(manifests string, fields ...string) {
	r.Helper()
	o := r.options
	fields = append(fields, fmt.Sprintf("resources: {requests: {cpu: 100m, memory: %[1]s}, limits: {cpu: 1, memory: %[1]s}}", o.Memory))
	if o.License != "" {
		fields = append(fields,
			fmt.Sprintf("{image: %q, version: %q, license: {accept: true, license: %q, use: %q}}", o.Image, o.Version, o.License, o.Use))
	}
	fields = append(fields, o.Spec)
	var documents []string
	for _, object := range env.Objects(r, manifests) {
		if spec, _, _ := unstructured.NestedMap(object.Object, "spec"); object.GetKind() == "DataPowerService" {
			for _, text := range fields {
				var added map[string]any
				require.NoError(r, yaml.Unmarshal([]byte(text), &added))
				maps.Copy(spec, added)
			}
			object.Object["spec"] = spec
		}
		document, err := yaml.Marshal(object.Object)
		require.NoError(r, err)
		documents = append(documents, string(document))
	}
	r.Apply(strings.Join(documents, "---\n"))
	r.collectSecrets()
}

// Shell runs a script in a pod's gateway container.
func (r *Run) Shell(pod, script string) string {
	r.Helper()
	return r.Kubectl("exec", pod, "--container="+datapower.ContainerName, "--", "/bin/sh", "-ec", script)
}

// script starts a pod of the image under test that runs a script and no gateway.
func (r *Run) script(name string, user int, shell, script string) {
	r.Helper()
	r.Apply(env.Manifest("v1", "Pod", name, fmt.Sprintf(`
restartPolicy: Never
terminationGracePeriodSeconds: 1
imagePullSecrets: [{name: %s}]
securityContext: {runAsNonRoot: true, runAsUser: %d, runAsGroup: 0, seccompProfile: {type: RuntimeDefault}}
containers:
- name: datapower
  image: %q
  imagePullPolicy: IfNotPresent
  resources: {requests: {cpu: 50m}}
  command: [%s, -c, %q]
  securityContext: {allowPrivilegeEscalation: false, capabilities: {drop: [ALL]}}`, pullSecret, user, r.options.Image, shell, script)))
	r.Becomes("pod/"+name, ".status.phase", "Running")
}

const (
	podReady = `.status.conditions[?(@.type=="Ready")].status`
	restarts = `.status.containerStatuses[?(@.name=="datapower")].restartCount`
	// noDrain saves the wait for clients where a step has none.
	noDrain = "lifecycle: {preStop: {sleep: {seconds: 1}}}"
)

// replace deletes a pod and waits until its successor is ready.
func (r *Run) replace(pod string, flags ...string) {
	r.Helper()
	uid := r.Field("pod/"+pod, ".metadata.uid")
	r.Kubectl(append([]string{"delete", "pod", pod, "--wait=false"}, flags...)...)
	r.Changes("pod/"+pod, ".metadata.uid", uid)
	r.Becomes("pod/"+pod, podReady, "True")
}

// checkCommands reads a gateway's log for commands that it refused.
func (r *Run) checkCommands(pod string) {
	r.Check("the gateway refuses no command", func() {
		log := r.Kubectl("logs", pod, "--container="+datapower.ContainerName)
		assert.Contains(r, log, "Domain configured successfully")
		assert.Empty(r, CommandErrors(log))
	})
}

// CommandErrors returns the lines of a gateway's log about refused commands. It leaves out the two that the firmware's own files
// cause in a published boot log.
func CommandErrors(log string) []string {
	var refused []string
	for line := range strings.Lines(log) {
		firmware := strings.Contains(line, "apic-gw-service(default)") || strings.Contains(line, `Unknown test "parse-settings"`)
		if strings.Contains(line, "[cli][error]") && !firmware {
			refused = append(refused, strings.TrimSpace(line))
		}
	}
	return refused
}
