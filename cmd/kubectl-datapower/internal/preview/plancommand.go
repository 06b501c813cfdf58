// SPDX-License-Identifier: Apache-2.0

package preview

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"slices"
	"strings"
	"sync"

	"github.com/spf13/cobra"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/util/sets"

	"github.com/datapower-operator/datapower-operator/cmd/internal/guard"
	"github.com/datapower-operator/datapower-operator/cmd/kubectl-datapower/internal/chart"
	"github.com/datapower-operator/datapower-operator/cmd/kubectl-datapower/internal/cli"
	"github.com/datapower-operator/datapower-operator/helm-operator/datapowerservice"
)

// ErrEffect is returned if a service has the effect of --fail-on, or a worse one.
var ErrEffect = errors.New("the plan does not pass --fail-on")

type planFlags struct {
	renderFlags
	allNamespaces bool
	failOn        string
}

// report is the output of the command plan, also as JSON.
type report struct {
	Services []row `json:"services"`
	// Summary counts the services by their effect.
	Summary map[string]int `json:"summary"`
	// Assumptions say what could not be read.
	Assumptions []string `json:"assumptions,omitempty"`
}

// NewPlan returns the command plan.
func NewPlan(o cli.Options) *cobra.Command {
	var flags planFlags
	effects := strings.Join(datapowerservice.Effects[1:], ", ")
	cmd := &cobra.Command{
		Use: "plan [-f FILE | -k FOLDER | -A]", Short: "Predict which gateways a change will restart",
		Args: cobra.NoArgs,
		Example: `  kubectl datapower plan -k shop                 # What will my edit do?
  kubectl datapower plan -A --values site.yaml   # What will these chart values do?
  kubectl datapower plan -A                      # What will the operator of this plugin's version do?`,
	}
	flags.bind(cmd)
	cmd.Flags().BoolVarP(&flags.allNamespaces, "all-namespaces", "A", false, "plan the services of all namespaces")
	cmd.Flags().StringVar(&flags.failOn, "fail-on", "", "fail for this effect or a later one of: "+effects)
	cmd.RunE = func(cmd *cobra.Command, _ []string) error {
		threshold := slices.Index(datapowerservice.Effects, flags.failOn)
		if flags.failOn != "" && threshold < 1 {
			return fmt.Errorf("%w: --fail-on %q: write one of %s", cli.ErrUsage, flags.failOn, effects)
		} else if err := flags.output.Check(); err != nil {
			return err
		}
		r, err := makeReport(cmd.Context(), o, flags)
		if err != nil {
			return err
		}
		if flags.output == "json" {
			err = cli.WriteJSON(o.Out, r)
		} else {
			r.write(o.Out)
		}
		fails := slices.IndexFunc(r.Services, func(s row) bool {
			return threshold > 0 && slices.Index(datapowerservice.Effects, s.Effect) >= threshold
		})
		if fails >= 0 {
			first := r.Services[fails]
			return fmt.Errorf("%w %s: the effect on %s/%s is %s",
				ErrEffect, flags.failOn, first.Namespace, first.Name, first.Effect)
		}
		return err
	}
	return cmd
}

func makeReport(ctx context.Context, o cli.Options, flags planFlags) (r report, err error) {
	var p planner
	if p.Previewer, err = newPreviewer(ctx, o, flags.renderFlags); err != nil {
		return r, err
	}
	p.Warnings, p.objects = io.Discard, p.overlay()
	p.objects.cluster = &sharedLists{Client: p.Client}
	if p.guard, err = guard.New(p.Chart.Service); err != nil {
		return r, err
	}
	if flags.Values != "" {
		p.installed, _ = chart.Load("", p.site) // Values that this plugin cannot load have no known defaults.
	}
	onlyAffected := len(flags.Paths()) > 0 && !flags.allNamespaces && flags.Values == ""
	subjects, err := p.subjects(ctx, p.namespaces(flags.allNamespaces))
	if len(flags.Paths()) > 0 && !flags.allNamespaces && apierrors.IsForbidden(err) {
		r.Assumptions = append(r.Assumptions, "no other service is affected, because you may not list services")
	} else if err != nil {
		return r, fmt.Errorf("list the services: %w", err)
	}
	r.Services, r.Summary = p.rows(ctx, subjects, onlyAffected, progress(o.ErrOut, len(subjects))), map[string]int{}
	for _, service := range r.Services {
		r.Summary[service.Effect]++
	}
	r.Assumptions = append(r.Assumptions, p.assumptions(flags, r.Services)...)
	return r, ctx.Err()
}

// namespaces returns the namespaces whose services may be affected. The empty name stands for all namespaces.
func (p planner) namespaces(all bool) []string {
	if all {
		return []string{metav1.NamespaceAll}
	}
	names := sets.New(p.Namespace)
	for _, file := range p.Files {
		names.Insert(cmp.Or(file.GetNamespace(), p.Namespace))
	}
	return sets.List(names)
}

func (p planner) assumptions(flags planFlags, rows []row) (assumed []string) {
	const defaults = "the operator has its default settings and no other chart values than those of --values, because "
	if p.siteErr != nil {
		assumed = append(assumed, defaults+p.siteErr.Error())
	} else if !p.site.IsInstalled {
		assumed = append(assumed, defaults+"namespace "+flags.operator+" has no operator: see --operator-namespace")
	}
	other := slices.IndexFunc(rows, func(r row) bool { return r.chart != "" && r.chart != p.Chart.Name() })
	if other >= 0 {
		assumed = append(assumed, "the operator gets the chart "+p.Chart.Name()+" in place of "+rows[other].chart)
	}
	return assumed
}

// progress returns a function that counts the planned services on a terminal.
func progress(w io.Writer, total int) func() {
	width, _ := cli.TerminalSize(w)
	var mutex sync.Mutex
	done := 0
	return func() {
		mutex.Lock()
		defer mutex.Unlock()
		done++
		if width > 0 && done < total {
			fmt.Fprintf(w, "\rPlanned %d of %d services", done, total)
		} else if width > 0 {
			fmt.Fprint(w, "\r\x1b[K")
		}
	}
}

// maxCause limits a cause in the table. The JSON has the whole text.
const maxCause = 240

// waits has the words for [datapowerservice.Forecast.WaitsFor].
var waits = map[string]string{
	"place": "takes its turn as a site change", "licence": "waits for a licence",
	"pause": "waits for the end of the pause",
}

func (r report) write(w io.Writer) {
	cli.Table(w, "NAMESPACE\tNAME\tEFFECT\tGATEWAYS\tPROTECTION\tCAUSE", func(add func(...any)) {
		for _, s := range r.Services {
			add(s.Namespace, s.Name, s.Effect, s.gateways(), cli.Dash(strings.Join(s.Protection, ", ")), s.causes())
		}
	})
	fmt.Fprintln(w)
	for _, assumption := range r.Assumptions {
		fmt.Fprintln(w, "Assumed: "+cli.OneLine(assumption))
	}
	counts := []string{fmt.Sprint("Services: ", len(r.Services))}
	for _, effect := range datapowerservice.Effects {
		if r.Summary[effect] > 0 {
			counts = append(counts, fmt.Sprint(effect, ": ", r.Summary[effect]))
		}
	}
	fmt.Fprintln(w, strings.Join(counts, ", "))
}

// gateways says how many of the gateways restart.
func (r row) gateways() string {
	if r.Gateways == 0 {
		return "-"
	}
	return fmt.Sprintf("%d of %d", r.Restarts, r.Gateways)
}

func (r row) causes() string {
	texts := []string{shortened(r.Cause)}
	for _, wait := range r.WaitsFor {
		texts = append(texts, waits[wait])
	}
	if len(r.Keeps) > 0 {
		texts = append(texts, "keeps its own "+strings.Join(r.Keeps, ", "))
	}
	return cli.Dash(cli.OneLine(strings.TrimPrefix(strings.Join(append(texts, r.Notes...), "; "), "; ")))
}

// shortened leaves out findings, or else words, in the middle of a long cause. The end must stay, because the API
// server may quote a whole object before it names the mistake.
func shortened(cause string) string {
	if len(cause) <= maxCause {
		return cause
	}
	start, end := cause[:maxCause/2], cause[len(cause)-maxCause/2:]
	const betweenFindings = "; "
	separator := " "
	if strings.Contains(start, betweenFindings) && strings.Contains(end, betweenFindings) {
		separator = betweenFindings
	}
	parts := strings.SplitAfter(start, separator)
	start = strings.TrimSuffix(start, parts[len(parts)-1])
	_, end, _ = strings.Cut(end, separator)
	return start + "[... -o json has the whole text ...] " + end
}
