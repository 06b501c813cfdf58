// SPDX-License-Identifier: Apache-2.0

//go:build slow

package histories_test

import (
	"fmt"
	"strings"
	"time"

	"github.com/stretchr/testify/require"
	admissionv1 "k8s.io/api/admissionregistration/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/datapower-operator/datapower-operator/api/datapower/v1beta3"
	"github.com/datapower-operator/datapower-operator/test/lib/env"
	"github.com/datapower-operator/datapower-operator/test/lib/histories"
)

const (
	webhookName = "policy.example.com"
	// reportWithin is how long an error may repeat before a status must name it.
	reportWithin = time.Minute + grace
)

// failingWebhook is a policy engine that is down: its port on the loopback interface is closed. It applies only to the
// operator's requests in one namespace, so the history and Kubernetes' controllers go on.
const failingWebhook = `
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingWebhookConfiguration
metadata: {name: %[1]s}
webhooks:
  - name: ` + webhookName + `
    clientConfig: {url: "https://127.0.0.1:1/"}
    admissionReviewVersions: [v1]
    sideEffects: None
    failurePolicy: Fail
    namespaceSelector: {matchLabels: {kubernetes.io/metadata.name: %[1]s}}
    matchConditions: [{name: operator, expression: "request.userInfo.username == '` + operatorUser + `'"}]
    rules: [{apiGroups: ["", apps], apiVersions: [v1], %[2]s}]
`

var webhookRules = map[string]string{
	histories.PodCreations: "resources: [pods], operations: [CREATE]",
	histories.PodDeletions: "resources: [pods], operations: [DELETE]",
	histories.SetWrites:    "resources: [statefulsets], operations: [CREATE, UPDATE, DELETE]",
}

// outage is a time in which the webhook fails, and afterwards the time in which the operator may still back off.
type outage struct {
	began time.Duration
	// earlierFailures is how many requests of the operator had failed before.
	earlierFailures int
}

func (r *run) failWebhook(subject string) {
	if r.outage != nil {
		return
	}
	r.outage = &outage{began: r.world.now(), earlierFailures: len(r.world.audit.failuresIn(r.Namespace))}
	r.checker.OperatorRuns(false)
	manifest := fmt.Sprintf(failingWebhook, r.Namespace, webhookRules[subject])
	require.NoError(r, r.Kube.Create(r.Context(), env.Objects(r, manifest)[0]))
}

// mendWebhook ends the outage. Before that, the status must name a lasting error. Afterwards the operator gets the time
// for its next attempt, which grows with the length of the outage.
func (r *run) mendWebhook() {
	if r.outage == nil {
		return
	}
	hasFailed := func() bool { return len(r.world.audit.failuresIn(r.Namespace)) > r.outage.earlierFailures }
	if hasFailed() {
		r.checkErrorIsReported()
	}
	r.removeWebhook()
	ended, writes := r.world.now(), r.writes
	r.waitFor(func() bool {
		resumed := (r.writes > writes || r.checker.Converged()) && r.quiet() && !r.namesWebhook()
		return !hasFailed() || resumed || r.world.now()-ended > 4*(ended-r.outage.began)
	})
	r.outage = nil
	r.disturbOperator()
}

func (r *run) checkErrorIsReported() {
	begin, wallTime := r.world.now(), time.Now()
	r.waitFor(func() bool {
		return r.namesWebhook() || (r.checker.Converged() && r.quiet()) || r.world.now()-begin >= reportWithin
	})
	failures := r.world.audit.failuresIn(r.Namespace)
	last := failures[len(failures)-1]
	// An error that the operator no longer meets needs no report.
	if r.world.now()-begin >= reportWithin && last.RequestReceivedTimestamp.Sub(wallTime) > reportWithin/4 {
		r.checker.ErrorRepeated(last.Verb+" "+last.RequestURI, r.namesWebhook())
	}
}

// namesWebhook reports whether the status of the service names the webhook.
func (r *run) namesWebhook() bool {
	service := &v1beta3.DataPowerService{}
	return r.cached("gw", service) && strings.Contains(toJSON(service.Status), webhookName)
}

func (r *run) removeWebhook() {
	webhook := &admissionv1.ValidatingWebhookConfiguration{ObjectMeta: metav1.ObjectMeta{Name: r.Namespace}}
	require.NoError(r, client.IgnoreNotFound(r.Kube.Delete(r.Context(), webhook)))
}
