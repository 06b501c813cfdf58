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
)

// fileFlags are the flags of commands that read manifests.
type fileFlags struct {
	files, kustomizations []string
	recursive             bool
	chart, values         string
}

func (f *fileFlags) bind(cmd *cobra.Command) {
	cmd.Flags().StringArrayVarP(&f.files, "filename", "f", nil, "file, folder or URL with manifests, - for standard input")
	cmd.Flags().StringArrayVarP(&f.kustomizations, "kustomize", "k", nil, "folder with a kustomization")
	cmd.Flags().BoolVarP(&f.recursive, "recursive", "R", false, "also read subfolders")
	cmd.Flags().StringVar(&f.chart, "chart", "", "folder or archive to use instead of the built-in chart of DataPowerService")
	cmd.Flags().StringVar(&f.values, "values", "", "file with the chart values of your installation")
}

func (f *fileFlags) paths() []string { return slices.Concat(f.files, f.kustomizations) }

// loadChart uses the values of --values, else those given.
func (f *fileFlags) loadChart(values config.ChartValues) (*chart.Chart, error) {
	if f.values == "" {
		return chart.Load(f.chart, values)
	}
	data, err := os.ReadFile(f.values)
	if err != nil {
		return nil, fmt.Errorf("--values: %w", err)
	}
	text, err := gatewayconfig.DecodeText(data)
	if err != nil {
		return nil, fmt.Errorf("%s %w", f.values, err)
	}
	loaded, err := chart.Load(f.chart, config.ChartValues{config.ServiceValuesKey: text})
	if errors.Is(err, config.ErrMalformed) {
		return nil, valuesError{f.values, err}
	}
	return loaded, err
}

// valuesError names the file of --values in place of the key that the values have in the operator's ConfigMap.
type valuesError struct {
	file  string
	cause error
}

func (e valuesError) Error() string {
	return "--values " + e.file + ": " + strings.Replace(e.cause.Error(), " in "+config.ServiceValuesKey, "", 1)
}

func (e valuesError) Unwrap() error { return e.cause }
