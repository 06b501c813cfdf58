package main

import (
	"context"
	"fmt"

	"github.com/datapower-operator/datapower-operator/cmd/internal/chartcheck"
	"github.com/datapower-operator/datapower-operator/internal/config"
	"github.com/datapower-operator/datapower-operator/internal/program/chartvalues"
	"github.com/datapower-operator/datapower-operator/webhooks/admission/defaults"
)

// configuration loads the configuration of DataPowerService. The webhooks follow later changes of the chart values
// while they serve. The controllers restart if a value changes that they decide from.
func (o *options) configuration(
	ctx context.Context, watchesFile string, getenv func(string) string,
) (*config.Service, error) {
	if getenv(chartvalues.Variable) == "" {
		return config.LoadService(watchesFile, getenv)
	}
	o.values = chartvalues.Follower{
		WatchesFile: watchesFile, Getenv: getenv, Validate: defaults.Validate, RecordsEvents: true,
		CheckCharts: chartcheck.InCluster(name, o.shared, getenv),
		Restarts: func(before, after *config.Config) bool {
			return !before.Service.DecidesLike(after.Service)
		},
	}
	loaded, err := o.values.Load(ctx, name, o.shared)
	if err != nil {
		return nil, fmt.Errorf("loading the configuration: %w", err)
	}
	if loaded.Service == nil {
		return nil, fmt.Errorf("%w: %s", config.ErrNoService, watchesFile)
	}
	return loaded.Service, nil
}
