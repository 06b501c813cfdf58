// SPDX-License-Identifier: Apache-2.0

package preview

import (
	"context"
	"fmt"
	"io"
	"slices"
	"strings"
	"sync"

	"github.com/spf13/cobra"
	"k8s.io/apimachinery/pkg/util/sets"

	"github.com/datapower-operator/datapower-operator/api/datapower/v1beta3"
	"github.com/datapower-operator/datapower-operator/cmd/kubectl-datapower/internal/cli"
	"github.com/datapower-operator/datapower-operator/cmd/kubectl-datapower/internal/cli/chart"
	"github.com/datapower-operator/datapower-operator/cmd/kubectl-datapower/internal/cluster/dryrun"
	"github.com/datapower-operator/datapower-operator/cmd/kubectl-datapower/internal/project/manifest"
	"github.com/datapower-operator/datapower-operator/helm-operator/datapowerservice"
	"github.com/datapower-operator/datapower-operator/internal/util/text"
)

type planFlags struct {
	renderFlags
	// name is the only service to plan, or empty.
	name string
	// isMove is [datapowerservice.PlanInput.IsMove].
	isMove        bool
	allNamespaces bool
	failOn        string
	apply         dryrun.Flags
	// built has objects that a caller has already read, in place of the paths.
	built []manifest.Object
}

// maxOthers is how many unchecked objects a note names.
const maxOthers = 10

// thresholds are the values of --fail-on.
var thresholds = datapowerservice.Effects[1:]

// NewPlan returns the command plan.
func NewPlan(o cli.Options) *cobra.Command {
	var flags planFlags
	cmd := &cobra.Command{
		Use: "plan [NAME] [-f FILE | -k FOLDER | -A]", Short: "Predict which gateways a change will restart",
		Example: `  kubectl datapower plan -k shop                 # What will my edit do?
  kubectl datapower plan shop -f all.yaml        # What will these files do to one service?
  kubectl datapower plan -A --values site.yaml   # What will these chart values do?
  kubectl datapower plan -A                      # What will the operator of this plugin's version do?`,
	}
	o.AcceptName(cmd, &flags.name)
	flags.bind(cmd)
	cmd.Flags().BoolVarP(&flags.allNamespaces, "all-namespaces", "A", false, "plan the services of all namespaces")
	cmd.Flags().StringVar(&flags.failOn, "fail-on", "",
		"fail for this effect or a later one of: "+strings.Join(thresholds, ", "))
	serverSide := cmd.Flags().Bool("server-side", false,
		"plan a server-side apply, or with =false a client-side apply (default: as the service was deployed)")
	cmd.Flags().StringVar(&flags.apply.FieldManager, "field-manager", "", "field manager that will apply the files")
	cmd.RunE = func(cmd *cobra.Command, _ []string) error {
		if cmd.Flags().Changed("server-side") {
			flags.apply.ServerSide = serverSide
		}
		return runPlan(cmd.Context(), o, flags)
	}
	return cmd
}

func (f planFlags) check() error {
	if f.failOn != "" && !slices.Contains(thresholds, f.failOn) {
		return fmt.Errorf("%w: --fail-on %q: write one of %s", cli.ErrUsage, f.failOn, strings.Join(thresholds, ", "))
	}
	if f.name != "" && f.allNamespaces {
		return fmt.Errorf("%w: a name cannot be used with -A: set the service's namespace with -n", cli.ErrUsage)
	}
	return f.output.Check()
}

func runPlan(ctx context.Context, o cli.Options, flags planFlags) error {
	if err := flags.check(); err != nil {
		return err
	}
	r, err := makeReport(ctx, o, flags)
	if err != nil {
		return err
	}
	if flags.output != "json" {
		r.write(o.Out)
	} else if err := cli.WriteJSON(o.Out, r); err != nil {
		return err
	}
	return r.check(flags.failOn)
}

// PlanOfMove returns the forecast for the move of a live service, and what the plan had to assume or could not check.
func PlanOfMove(
	ctx context.Context, o cli.Options, name, operatorNamespace string,
) (_ datapowerservice.Forecast, assumptions []string, _ error) {
	flags := planFlags{name: name, isMove: true, operator: operatorNamespace}
	r, err := makeReport(ctx, o, flags)
	if err != nil {
		return datapowerservice.Forecast{}, nil, err
	}
	return r.Services[0].Forecast, slices.Concat(r.Assumptions, r.Unchecked), nil
}

func makeReport(ctx context.Context, o cli.Options, flags planFlags) (report, error) {
	p, err := newPlanner(ctx, o, flags)
	if err != nil {
		return report{}, err
	}
	return p.report(ctx, o, flags)
}

func (p planner) report(ctx context.Context, o cli.Options, flags planFlags) (report, error) {
	p, err := p.begin(ctx)
	if err != nil {
		return report{}, err
	}
	subjects, err := p.subjects(ctx, flags)
	if err != nil {
		return report{}, err
	}
	asksForMore := flags.allNamespaces || flags.name != "" || p.hasNewValues
	onlyAffected := len(p.Files) > 0 && !asksForMore
	rows := p.rows(ctx, subjects, onlyAffected, progress(o.ErrOut, len(subjects)))
	p.noteSite(rows)
	r := report{
		Services: rows, Summary: map[string]int{},
		Assumptions: sets.List(p.remarks.assumptions), Unchecked: p.remarks.unchecked(p.Files),
		others: p.remarks.others(p.Files),
	}
	for i, service := range rows {
		r.Summary[service.Effect]++
		if len(r.others) > 0 && p.lacksOrderedSecret(service) {
			r.awaitsOthers = true
			rows[i].Notes = append(service.Notes, "if one of these objects provides the Secret, apply it first: "+
				strings.Join(text.First(r.others, maxOthers), ", "))
		}
	}
	return r, ctx.Err()
}

// lacksOrderedSecret reports whether a service of the files lacks a Secret or a key that a controller could provide.
// No controller provides a Secret that the files have.
func (p planner) lacksOrderedSecret(service row) bool {
	isInFiles := func(kind, name string) bool { return p.filesByKey[fileKey{kind, service.Namespace, name}] != nil }
	mayBeOrdered := func(name string) bool { return !isInFiles(v1beta3.KindSecret, name) }
	return isInFiles(chart.Kind.Kind, service.Name) && slices.ContainsFunc(service.MissingSecrets, mayBeOrdered)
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
