// SPDX-License-Identifier: Apache-2.0

// Package rejection shows why a canary was rejected: its log, and its responses to the requests of the rollout gate.
package rejection

import (
	"context"
	"errors"
	"fmt"
	"path"
	"regexp"
	"time"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/datapower-operator/datapower-operator/api/datapower"
	"github.com/datapower-operator/datapower-operator/cmd/kubectl-datapower/internal/cli"
	"github.com/datapower-operator/datapower-operator/cmd/kubectl-datapower/internal/cluster/revisions"
	"github.com/datapower-operator/datapower-operator/internal/rollout/evidence"
	"github.com/datapower-operator/datapower-operator/internal/rollout/rolloutstate"
)

// adviceTimeout is how long the search for evidence may delay another command.
const adviceTimeout = 10 * time.Second

// podName matches the name of a gateway's pod, also in the form pod/NAME. The group is the name of the service.
var podName = regexp.MustCompile(`^(?:\w+/)?(.+)-\d+$`)

// Advice returns the next step that prints the evidence of a plan's rejection. It is empty if there is no such
// evidence, or if the user may not read the evidence.
func Advice(ctx context.Context, reader client.Reader, service client.ObjectKey, plan rolloutstate.Plan) string {
	if !plan.Verdict.Rejected() {
		return ""
	}
	ctx, cancel := context.WithTimeout(ctx, adviceTimeout)
	defer cancel()
	found, err := evidence.Read(ctx, reader, service)
	if err != nil || !found.Explains(plan) {
		return ""
	}
	return fmt.Sprintf("See why the canary failed: kubectl datapower logs %s --rejected -n %s",
		service.Name, service.Namespace)
}

// Print prints the evidence of a service's last rejection. tail limits the lines of the log, unless it is negative.
func Print(ctx context.Context, o cli.Options, c cli.Clients, name string, tail int64) error {
	r, err := readService(ctx, c, name)
	if err != nil {
		return err
	}
	plan := rolloutstate.PlanOf(r.Set)
	found, err := evidence.Read(ctx, c.Objects, client.ObjectKeyFromObject(r.Service))
	if err == nil && plan.Verdict.Rejected() && !found.Explains(plan) {
		err = evidence.ErrNone // The log of another canary would mislead.
	}
	if err != nil {
		return withRemedy(err, r)
	}
	if !plan.Verdict.Rejected() {
		fmt.Fprintln(o.ErrOut, "No change is rejected now. This is the evidence of an earlier rejection.")
	}
	writeCanary(o.Out, found, r.Rollouts)
	writeField(o.Out, "Rejected", fmt.Sprintf("%s ago (%s)", cli.Age(found.Time, o.Clock.Now()), found.Verdict.Reason))
	if found.Verdict.Reason != datapower.ReasonRequestFailed || len(found.Requests) == 0 {
		writeField(o.Out, "Problem", found.Verdict.Message)
	}
	writeLog(o.Out, found, tail)
	writeRequests(o.Out, found) // The responses come last, because the log may fill several screens.
	return nil
}

// readService also takes the name of the canary's pod, because the message of a rejection has that name.
func readService(ctx context.Context, c cli.Clients, name string) (revisions.Revisions, error) {
	r, err := revisions.Read(ctx, c, path.Base(name))
	match := podName.FindStringSubmatch(name)
	if !apierrors.IsNotFound(err) || match == nil {
		return r, err
	}
	ofPod, podErr := revisions.Read(ctx, c, match[1])
	if apierrors.IsNotFound(podErr) {
		return r, err
	}
	return ofPod, podErr
}

func withRemedy(err error, r revisions.Revisions) error {
	status := fmt.Sprintf("kubectl datapower status %s -n %s", r.Service.Name, r.Service.Namespace)
	switch {
	case apierrors.IsForbidden(err):
		return fmt.Errorf("the evidence is in a Secret, so ask for the permission to get that Secret: %w", err)
	case errors.Is(err, evidence.ErrForeign):
		return fmt.Errorf("%w: give that Secret another name, so that the operator can store evidence", err)
	case errors.Is(err, evidence.ErrNone) && rolloutstate.PlanOf(r.Set).State == rolloutstate.Blocked:
		return fmt.Errorf("%w, because the change was blocked before a canary ran: see %s", err, status)
	case errors.Is(err, evidence.ErrNone) && r.Rejected():
		return fmt.Errorf("%w for the present change: no canary ran until the verdict, its log was unavailable, "+
			"or a quota or policy refused the Secret; for the failed check, see %s", err, status)
	case errors.Is(err, evidence.ErrNone):
		return fmt.Errorf("%w, and no change is rejected now: see %s", err, status)
	}
	return err
}
