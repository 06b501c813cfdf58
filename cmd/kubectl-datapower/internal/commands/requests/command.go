// SPDX-License-Identifier: Apache-2.0

// Package requests implements the command test, which sends the requests of the rollout gate to the running gateways.
package requests

import (
	"context"
	"errors"
	"fmt"
	"io"
	"slices"
	"strconv"
	"strings"

	"github.com/spf13/cobra"
	corev1 "k8s.io/api/core/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/datapower-operator/datapower-operator/api/datapower"
	"github.com/datapower-operator/datapower-operator/cmd/kubectl-datapower/internal/cli"
	"github.com/datapower-operator/datapower-operator/cmd/kubectl-datapower/internal/cluster/rejection"
	"github.com/datapower-operator/datapower-operator/cmd/kubectl-datapower/internal/commands/gateways"
	"github.com/datapower-operator/datapower-operator/internal/rollout/gaterequest"
	"github.com/datapower-operator/datapower-operator/internal/service/gatewaypod"
)

// Errors of the command.
var (
	// ErrNotPassed is returned when a request has failed or could not be sent.
	ErrNotPassed = errors.New("not all requests have passed")
	// ErrNoRequests is returned for a service without requests.
	ErrNoRequests = errors.New("there is no request to send")
	// ErrNotRunning is returned when the service has pods, but none of them runs a gateway.
	ErrNotRunning = errors.New("no gateway is running")
)

// Report is the output of the command as JSON.
type Report struct {
	Results []ResultView `json:"results"`
}

// ResultView is the result of one request on one gateway.
type ResultView struct {
	Gateway string `json:"gateway"`
	Request string `json:"request"`
	// Status is the HTTP status code, or 0 if there was no response.
	Status  int                 `json:"status,omitempty"`
	Result  gaterequest.Outcome `json:"result"`
	Message string              `json:"message,omitempty"`
	// Response is set only with --show-response.
	Response *ResponseView `json:"response,omitempty"`

	exchange gaterequest.Exchange
}

// ResponseView is a [gaterequest.Response] whose body is text. JSON replaces the bytes that are not valid UTF-8.
type ResponseView struct {
	ContentType string `json:"contentType,omitempty"`
	Body        string `json:"body"`
	Truncated   bool   `json:"truncated,omitempty"`
}

// NewCommand returns the command test.
func NewCommand(o cli.Options) *cobra.Command {
	var from source
	var output cli.Format
	var showResponse bool
	const short = "Send the requests of the rollout gate to the running gateways"
	cmd := o.Command("test NAME", short, func(ctx context.Context, c cli.Clients, name string) error {
		if err := output.Check(); err != nil {
			return err
		}
		s, err := from.read(ctx, o, c, name)
		if err != nil {
			return err
		}
		return runTest(ctx, o, c, s, output, showResponse)
	})
	cmd.Long = short + `, and check the responses.

The requests are those of spec.rolloutGate.requests. A gateway that does not run
the last change is judged by the requests as they were before that change.

With -f, all gateways get all requests of a manifest that is not applied yet,
and Secrets in the files take priority over those in the cluster.

The exit code is 1 if a request fails or cannot be sent.`
	cmd.Flags().StringArrayVarP(&from.Files, "filename", "f", nil,
		"file, folder or URL with the service's manifest, - for standard input")
	cmd.Flags().Var(&from.Values, "values", "file with the chart values of your installation")
	cmd.Flags().StringVar(&from.operatorNamespace, "operator-namespace", datapower.DefaultOperatorNamespace,
		"namespace to read the operator's chart values from")
	cmd.Flags().BoolVar(&showResponse, "show-response", false,
		"also print the status, the content type and the first 4 KiB of each response")
	output.Bind(cmd)
	return cmd
}

func runTest(ctx context.Context, o cli.Options, c cli.Clients, s suite, output cli.Format, showResponse bool) error {
	pods, err := runningPods(ctx, o.ErrOut, c, s.stored.Name)
	if err != nil {
		return err
	}
	lastChange := readChange(ctx, c, s.stored)
	selections := make([]selection, len(pods))
	requests := make([][]gaterequest.Request, len(pods))
	for i, pod := range pods {
		selections[i] = lastChange.selectFor(pod, s)
		requests[i] = gaterequest.Prepare(ctx, s.secrets, selections[i].specs)
	}
	report := Report{Results: sendAll(ctx, c.Forward, pods, requests)}
	if showResponse {
		report.addResponses()
	}
	if output == "json" {
		err = cli.WriteJSON(o.Out, report)
	} else {
		report.writeTable(o.Out)
		report.writeResponses(o.Out)
		report.writeNextSteps(o.ErrOut, c.Namespace)
	}
	notes := lastChange.notes(pods, selections, report.failure() != nil)
	if len(notes) > 0 || (showResponse && lastChange.isRejected()) {
		lastChange.explain(ctx, o.ErrOut, c.Objects, notes)
	}
	return errors.Join(err, report.failure())
}

// runningPods returns the pods whose gateways run, including those that are not ready. It warns of the other pods.
func runningPods(ctx context.Context, warnings io.Writer, c cli.Clients, name string) ([]*corev1.Pod, error) {
	all, err := gateways.Pods(ctx, c, client.ObjectKey{Namespace: c.Namespace, Name: name})
	if err != nil {
		return nil, err
	}
	var running []*corev1.Pod
	var skipped []string
	for _, pod := range all {
		if pod.DeletionTimestamp == nil && gatewaypod.Container(pod).State.Running != nil {
			running = append(running, pod)
		} else {
			skipped = append(skipped, pod.Name)
		}
	}
	if len(running) == 0 {
		return nil, fmt.Errorf("%w: see kubectl datapower status %s -n %s", ErrNotRunning, name, c.Namespace)
	}
	if len(skipped) > 0 {
		fmt.Fprintf(warnings, "Warning: skipping the gateways that are not running: %s\n", strings.Join(skipped, ", "))
	}
	return running, nil
}

// writeTable prints a row for each result. A terminal gets each message once. A pipe gets the message in each row,
// because a script may select single rows.
func (r Report) writeTable(w io.Writer) {
	terminalWidth, _ := cli.TerminalSize(w)
	cli.Columns(w, "GATEWAY\tREQUEST\tSTATUS\tRESULT", func(row func(...any)) {
		for i, one := range r.Results {
			status, result := "-", string(one.Result)
			if one.Status != 0 {
				status = strconv.Itoa(one.Status)
			}
			first := slices.IndexFunc(r.Results, func(other ResultView) bool { return other.Message == one.Message })
			switch {
			case one.Message == "":
			case first < i && terminalWidth > 0:
				earlier := r.Results[first]
				result += fmt.Sprintf(" (as for %s %s)", earlier.Gateway, cli.OneLine(earlier.Request))
			default:
				result += ": " + one.Message
			}
			row(one.Gateway, cli.OneLine(one.Request), status, result)
		}
	})
}

// addResponses makes the responses a part of the report.
func (r Report) addResponses() {
	for i, one := range r.Results {
		if response := one.exchange.Response; response != nil {
			r.Results[i].Response = &ResponseView{response.ContentType, string(response.Body), response.Truncated}
		}
	}
}

func (r Report) writeResponses(w io.Writer) {
	for _, one := range r.Results {
		if one.Response != nil {
			one.exchange.Problem = "" // The table has the problem.
			rejection.WriteExchange(w, one.Gateway, one.exchange)
		}
	}
}

// writeNextSteps says how to find the cause of a wrong response. The message of any other failure has the cause.
func (r Report) writeNextSteps(w io.Writer, namespace string) {
	isWrong := func(one ResultView) bool {
		return one.Result == gaterequest.WrongStatus || one.Result == gaterequest.WrongBody
	}
	at := slices.IndexFunc(r.Results, isWrong)
	if at < 0 {
		return
	}
	first := r.Results[at]
	fmt.Fprintf(w, "\nLook for the cause in the log: kubectl datapower logs %s --tail 20 -n %s\n",
		first.Gateway, namespace)
	if first.Response == nil {
		fmt.Fprintln(w, "To see the responses, add --show-response.")
	}
}

func (r Report) failure() error {
	if len(r.Results) == 0 { // A pipeline must not take untested gateways for healthy ones.
		return fmt.Errorf("%w: the last change adds or alters each request: to send them anyway, name the manifest "+
			"with -f", ErrNoRequests)
	}
	hasPassed := func(one ResultView) bool { return one.Result == gaterequest.Passed }
	if failed := slices.DeleteFunc(slices.Clone(r.Results), hasPassed); len(failed) > 0 {
		return fmt.Errorf("%w: %d of %d failed or were not sent", ErrNotPassed, len(failed), len(r.Results))
	}
	return nil
}
