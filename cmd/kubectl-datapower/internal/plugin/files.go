// SPDX-License-Identifier: Apache-2.0

package plugin

import (
	"errors"
	"fmt"
	"os"
	"slices"
	"strings"

	"github.com/spf13/cobra"

	"github.com/datapower-operator/datapower-operator/cmd/kubectl-datapower/internal/chart"
	"github.com/datapower-operator/datapower-operator/internal/config"
	"github.com/datapower-operator/datapower-operator/internal/gatewayconfig"
	"github.com/datapower-operator/datapower-operator/webhooks/admission/defaults"
)

// fileFlags are the flags of commands that read manifests.
type fileFlags struct {
	files, kustomizations    []string
	recursive                bool
	chart, values, apiValues string
}

func (f *fileFlags) bind(cmd *cobra.Command) {
	cmd.Flags().StringArrayVarP(&f.files, "filename", "f", nil, "file, folder or URL with manifests, - for standard input")
	cmd.Flags().StringArrayVarP(&f.kustomizations, "kustomize", "k", nil, "folder with a kustomization")
	cmd.Flags().BoolVarP(&f.recursive, "recursive", "R", false, "also read subfolders")
	cmd.Flags().StringVar(&f.chart, "chart", "", "folder or archive to use instead of the built-in chart of DataPowerService")
	cmd.Flags().StringVar(&f.values, "values", "", "file with the chart values of your installation")
	cmd.Flags().StringVar(&f.apiValues, "api-values", "", "file with your installation's chart values for ExposedAPIs")
}

func (f *fileFlags) paths() []string { return slices.Concat(f.files, f.kustomizations) }

// loadChart loads the charts for a site. The files of --values and --api-values replace the site's values.
func (f *fileFlags) loadChart(site chart.Site) (loaded *chart.Chart, err error) {
	if f.values == "" && f.apiValues == "" {
		return chart.Load(f.chart, site)
	}
	if site.Values == nil {
		site.Values = config.ChartValues{}
	}
	// The files are added one at a time, so that an error names the right file.
	for _, file := range []valuesFile{
		{"--values", f.values, config.ServiceValuesKey}, {"--api-values", f.apiValues, config.APIValuesKey},
	} {
		if file.path == "" {
			continue
		}
		if site.Values[file.key], err = file.read(); err != nil {
			return nil, err
		}
		if loaded, err = chart.Load(f.chart, site); err == nil {
			err = defaults.Validate(loaded.Service)
		}
		if errors.Is(err, config.ErrMalformed) || errors.Is(err, defaults.ErrMalformed) {
			return nil, valuesError{file, err}
		} else if err != nil {
			return nil, err
		}
	}
	return loaded, nil
}

// valuesFile is a file that stands for one key of the operator's ConfigMap of chart values.
type valuesFile struct{ flag, path, key string }

func (f valuesFile) read() (string, error) {
	data, err := os.ReadFile(f.path)
	if err != nil {
		return "", fmt.Errorf("%s: %w", f.flag, err)
	}
	text, err := gatewayconfig.DecodeText(data)
	if err != nil {
		return "", fmt.Errorf("%s %w", f.path, err)
	}
	return text, nil
}

// valuesError names the user's file in place of the key that the values have in the operator's ConfigMap.
type valuesError struct {
	file  valuesFile
	cause error
}

func (e valuesError) Error() string {
	return e.file.flag + " " + e.file.path + ": " + strings.Replace(e.cause.Error(), " in "+e.file.key, "", 1)
}

func (e valuesError) Unwrap() error { return e.cause }
