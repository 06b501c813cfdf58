// SPDX-License-Identifier: Apache-2.0

package lint

import (
	"cmp"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"strings"

	"github.com/spf13/cobra"

	"github.com/datapower-operator/datapower-operator/cmd/kubectl-datapower/internal/cli"
	"github.com/datapower-operator/datapower-operator/cmd/kubectl-datapower/internal/cli/chart"
	"github.com/datapower-operator/datapower-operator/cmd/kubectl-datapower/internal/project/manifest"
	"github.com/datapower-operator/datapower-operator/internal/gatewayconfig/finding"
)

// ErrFindings is returned when lint fails.
var ErrFindings = errors.New("the files did not pass")

// Report is the output of lint as JSON.
type Report struct {
	Findings []Finding `json:"findings"`
	Errors   int       `json:"errors"`
	Warnings int       `json:"warnings"`
}

func NewCommand(o cli.Options) *cobra.Command {
	var flags cli.FileFlags
	var output cli.Format
	var strict bool
	cmd := &cobra.Command{
		Use: "lint [FILE|FOLDER]...", Short: "Check DataPowerServices and their configuration files, without a cluster",
		Long: `Check DataPowerServices and their configuration files, without a cluster.
DataPowerMonitors and ExposedAPIs are checked too.

Name manifests, folders, kustomizations or .cfg files; the default is the current folder.
The exit code is 1 if there is an error.`,
		RunE: func(_ *cobra.Command, args []string) error {
			if err := output.Check(); err != nil {
				return err
			}
			if flags.Files = append(flags.Files, args...); len(flags.Paths()) == 0 {
				flags.Files = []string{"."}
			}
			return lintAndReport(o, flags, output, strict)
		},
	}
	flags.Bind(cmd)
	output.Bind(cmd)
	cmd.Flags().BoolVar(&strict, "strict", false, "also fail on warnings")
	return cmd
}

// Build builds a kustomization for [Folder]. It reports a failure as the command does, because the findings about the
// folder's files often name the cause.
func Build(o cli.Options, folder string) ([]manifest.Object, error) {
	built, err := manifest.Read(manifest.Sources{Files: []string{folder}})
	if err != nil {
		return nil, cmp.Or(lintAndReport(o, cli.FileFlags{Files: []string{folder}}, "", false), err)
	}
	return built, nil
}

// Folder does what the command does for a kustomization that is already built. It changes no object.
func Folder(o cli.Options, c *chart.Chart, folder string, built []manifest.Object, strict bool) error {
	linter, err := New(c)
	if err != nil {
		return err
	}
	linter.checkRead(folder, nil)
	linter.kustomization(folder, built)
	return linter.conclude(o, "", strict)
}

func lintAndReport(o cli.Options, flags cli.FileFlags, output cli.Format, strict bool) error {
	linter, err := runLint(o, flags)
	if err != nil {
		return err
	}
	return linter.conclude(o, output, strict)
}

// conclude prints the findings, and returns [ErrFindings] if the files do not pass.
func (l *Linter) conclude(o cli.Options, output cli.Format, strict bool) error {
	report, err := writeFindings(o, l.Findings(), output)
	hasFailed := report.Errors > 0 || (strict && report.Warnings > 0)
	if err == nil && hasFailed {
		return ErrFindings
	}
	return err
}

// checkRead checks the archives of a path, and reports the error of reading that path, which may be nil.
func (l *Linter) checkRead(path string, err error) (hasFailed bool) {
	for _, folder := range manifest.Folders(path) {
		err = errors.Join(err, lintArchives(l, folder))
	}
	if err != nil {
		l.Error(manifest.Locate(path, err), finding.InvalidFile, err.Error())
	}
	return err != nil
}

func writeFindings(o cli.Options, findings []Finding, output cli.Format) (Report, error) {
	report := Report{Findings: findings}
	for _, f := range findings {
		switch f.Severity {
		case finding.Error:
			report.Errors++
		case finding.Warning:
			report.Warnings++
		}
	}
	if output == "json" {
		return report, cli.WriteJSON(o.Out, report)
	}
	for _, f := range findings {
		fmt.Fprintln(o.Out, f)
	}
	fmt.Fprintf(o.Out, "Errors: %d, warnings: %d.\n", report.Errors, report.Warnings)
	return report, nil
}

func runLint(o cli.Options, flags cli.FileFlags) (*Linter, error) {
	loaded, err := flags.LoadChart(chart.Site{})
	if err != nil {
		return nil, err
	}
	linter, err := New(loaded)
	if err != nil {
		return nil, err
	}
	var objects []manifest.Object
	checked := 0
	for _, path := range flags.Paths() {
		if strings.EqualFold(filepath.Ext(path), ".cfg") {
			data, err := os.ReadFile(path)
			if err != nil {
				return nil, err
			}
			linter.Commands(path, data)
			checked++
			continue
		}
		if !linter.fitsLimits(path) {
			checked++
			continue
		}
		read, err := manifest.Read(manifest.Sources{Files: []string{path}, Recursive: flags.Recursive, Stdin: o.In})
		if linter.checkRead(path, err) {
			checked++
		}
		if manifest.IsKustomization(path) { // two overlays have objects of the same names
			checked += linter.kustomization(path, read)
		} else {
			objects = append(objects, read...)
		}
	}
	if checked+linter.Objects(objects) == 0 {
		if below := manifest.KustomizationsBelow(flags.Paths()[0]); below != nil {
			return nil, fmt.Errorf("%w: %w", cli.ErrNoService, below)
		}
		return nil, fmt.Errorf("%w in %s: name its manifest too, or a .cfg file",
			cli.ErrNoService, strings.Join(flags.Paths(), ", "))
	}
	return linter, nil
}
