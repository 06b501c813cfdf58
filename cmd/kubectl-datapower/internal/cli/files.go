// SPDX-License-Identifier: Apache-2.0

package cli

import (
	"errors"
	"fmt"
	"io"
	"maps"
	"slices"
	"strings"

	"github.com/spf13/cobra"

	"github.com/datapower-operator/datapower-operator/cmd/kubectl-datapower/internal/cli/chart"
	"github.com/datapower-operator/datapower-operator/cmd/kubectl-datapower/internal/project/manifest"
	"github.com/datapower-operator/datapower-operator/internal/config"
	"github.com/datapower-operator/datapower-operator/webhooks/admission/defaults"
)

// ErrNoService is returned for files without a DataPowerService.
var ErrNoService = errors.New("no DataPowerService")

// FileFlags are the flags of commands that read manifests.
type FileFlags struct {
	Files, kustomizations []string
	Recursive             bool
	chart                 string
	Values, apiValues     ValuesFiles
	// stderr is nil until the flags are bound to a command.
	stderr func() io.Writer
}

func (f *FileFlags) Bind(cmd *cobra.Command) {
	f.stderr = cmd.ErrOrStderr
	cmd.Flags().StringArrayVarP(&f.Files, "filename", "f", nil,
		"file, folder or URL with manifests, - for standard input")
	cmd.Flags().StringArrayVarP(&f.kustomizations, "kustomize", "k", nil, "folder with a kustomization")
	cmd.Flags().BoolVarP(&f.Recursive, "recursive", "R", false, "also read subfolders")
	cmd.Flags().StringVar(&f.chart, "chart", "",
		"folder or archive to use instead of the built-in chart of DataPowerService")
	cmd.Flags().Var(&f.Values, "values", "file with the chart values of your installation; several merge as in Helm")
	cmd.Flags().Var(&f.apiValues, "api-values", "file with your installation's chart values for ExposedAPIs")
}

// WarnTo sets the writer for the warnings of [FileFlags.LoadChart], if the flags are bound to no command.
func (f *FileFlags) WarnTo(w io.Writer) { f.stderr = func() io.Writer { return w } }

func (f *FileFlags) Paths() []string { return slices.Concat(f.Files, f.kustomizations) }

// LoadChart loads the charts for a site. The files of --values and --api-values replace the site's values.
// It prints the warnings about the charts and the values.
func (f *FileFlags) LoadChart(site chart.Site) (*chart.Chart, error) {
	loaded, err := f.loadChart(site)
	if err != nil || f.stderr == nil {
		return loaded, err
	}
	for _, warning := range loaded.Warnings {
		fmt.Fprintf(f.stderr(), "Warning: %s.\n", warning)
	}
	return loaded, nil
}

func (f *FileFlags) loadChart(site chart.Site) (loaded *chart.Chart, err error) {
	if len(f.Values) == 0 && len(f.apiValues) == 0 {
		return chart.Load(f.chart, site)
	}
	installed := site
	site.Values = config.ChartValues{}
	maps.Copy(site.Values, installed.Values)
	// The flags are added one at a time, so that an error names the right files.
	for _, file := range []valuesFlag{
		{"--values", f.Values, config.ServiceValuesKey}, {"--api-values", f.apiValues, config.APIValuesKey},
	} {
		if len(file.paths) == 0 {
			continue
		}
		if site.Values[file.key], err = file.paths.read(file.flag); err != nil {
			return nil, err
		}
		if loaded, err = chart.Load(f.chart, site); err == nil {
			err = loaded.CheckEdit(site.Values, installed)
		}
		if errors.Is(err, config.ErrMalformed) || errors.Is(err, defaults.ErrMalformed) {
			// The message names the user's file in place of the key in the operator's ConfigMap.
			cause := strings.Replace(err.Error(), " in "+file.key, "", 1)
			return nil, fmt.Errorf("%s %s: %s", file.flag, file.paths.String(), cause)
		} else if err != nil {
			return nil, err
		}
	}
	return loaded, nil
}

// valuesFlag has the files that stand for one key of the operator's ConfigMap of chart values.
type valuesFlag struct {
	flag  string
	paths ValuesFiles
	key   string
}

// CheckKustomizations returns an error if a path of -k is no folder with a kustomization.
func (f *FileFlags) CheckKustomizations() error {
	for _, path := range f.kustomizations {
		if !manifest.IsKustomization(path) {
			return fmt.Errorf("-k %s: this is no folder with a kustomization.yaml: name such a folder, or use -f", path)
		}
	}
	return nil
}
