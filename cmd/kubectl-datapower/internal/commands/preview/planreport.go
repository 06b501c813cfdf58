// SPDX-License-Identifier: Apache-2.0

package preview

import (
	"errors"
	"fmt"
	"io"
	"slices"
	"strings"

	"github.com/datapower-operator/datapower-operator/cmd/kubectl-datapower/internal/cli"
	"github.com/datapower-operator/datapower-operator/helm-operator/datapowerservice"
	"github.com/datapower-operator/datapower-operator/helm-operator/datapowerservice/forecast"
)

// ErrEffect is returned if a service has the effect of --fail-on, or a worse one.
var ErrEffect = errors.New("the plan does not pass --fail-on")

func isAtLeast(effect, threshold string) bool {
	return slices.Index(datapowerservice.Effects, effect) >= slices.Index(datapowerservice.Effects, threshold)
}

// report is the output of the command plan, also as JSON.
type report struct {
	Services []row `json:"services"`
	// Summary counts the services by their effect.
	Summary map[string]int `json:"summary"`
	// Assumptions say what could not be read.
	Assumptions []string `json:"assumptions,omitempty"`
	// Unchecked names the parts of the input that no row accounts for.
	Unchecked []string `json:"unchecked,omitempty"`

	// others is the result of [remarks.others]. awaitsOthers is true if they may provide a missing Secret or key.
	others       []string
	awaitsOthers bool
}

// row is the forecast for one service.
type row struct {
	Namespace string `json:"namespace"`
	Name      string `json:"name"`
	datapowerservice.Forecast
	// Keeps lists the fields of the spec that keep their value, although the chart values change their default.
	Keeps []string `json:"keeps,omitempty"`

	// chart is the chart that the operator has deployed.
	chart string
	// isNew is true if the cluster does not have the service yet.
	isNew bool
}

// check returns [ErrEffect] if a service has the effect failOn, or a worse one. failOn may be empty.
func (r report) check(failOn string) error {
	for _, s := range r.Services {
		if failOn != "" && isAtLeast(s.Effect, failOn) {
			return fmt.Errorf("%w %s: the effect on %s/%s is %s", ErrEffect, failOn, s.Namespace, s.Name, s.Effect)
		}
	}
	return nil
}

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
	for _, s := range r.Services {
		s.writeDetails(w)
	}
	for _, assumption := range r.Assumptions {
		fmt.Fprintln(w, "Assumed: "+cli.OneLine(assumption))
	}
	for _, unchecked := range r.Unchecked {
		fmt.Fprintln(w, "Not checked: "+cli.OneLine(unchecked))
	}
	counts := []string{fmt.Sprint("Services: ", len(r.Services))}
	for _, effect := range datapowerservice.Effects {
		if r.Summary[effect] > 0 {
			counts = append(counts, fmt.Sprint(effect, ": ", r.Summary[effect]))
		}
	}
	fmt.Fprintln(w, strings.Join(counts, ", "))
}

// gateways says how many of the gateways restart, or how many a new service gets.
func (r row) gateways() string {
	if r.Gateways == 0 {
		return "-"
	}
	if r.isNew {
		return fmt.Sprintf("%d new", r.Gateways)
	}
	return fmt.Sprintf("%d of %d", r.Restarts, r.Gateways)
}

func (r row) causes() string {
	texts := []string{r.Cause}
	if isAtLeast(r.Effect, forecast.Blocked) {
		texts = []string{"see below"}
	}
	for _, wait := range r.WaitsFor {
		texts = append(texts, waits[wait])
	}
	if len(r.Keeps) > 0 {
		texts = append(texts, "keeps its own "+strings.Join(r.Keeps, ", "))
	}
	return cli.Dash(cli.OneLine(strings.TrimPrefix(strings.Join(append(texts, r.Notes...), "; "), "; ")))
}

// isBlockedBy reports whether a finding blocks the change, so that the column CAUSE already shows that finding. It
// compares the parts between the colons, because the cause has those parts in another order.
func (r row) isBlockedBy(finding string) bool {
	isNew := func(part string) bool { return !strings.Contains(r.Cause, part) }
	return isAtLeast(r.Effect, forecast.Blocked) && !slices.ContainsFunc(strings.Split(finding, ": "), isNew)
}

// writeDetails prints the refusals and the findings of a service in full.
func (r row) writeDetails(w io.Writer) {
	var lines []string
	if isAtLeast(r.Effect, forecast.Blocked) {
		for cause := range strings.Lines(r.Cause) {
			lines = append(lines, r.Effect+": "+strings.TrimSpace(cause))
		}
	}
	for _, finding := range r.Findings {
		if !r.isBlockedBy(finding) {
			lines = append(lines, "finding: "+finding)
		}
	}
	if len(lines) == 0 {
		return
	}
	fmt.Fprintf(w, "DataPowerService %s:\n", cli.OneLine(r.Namespace+"/"+r.Name))
	for _, line := range lines {
		fmt.Fprintln(w, "  "+cli.OneLine(line))
	}
	fmt.Fprintln(w)
}
