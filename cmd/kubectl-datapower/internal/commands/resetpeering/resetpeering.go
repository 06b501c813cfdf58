// SPDX-License-Identifier: Apache-2.0

// Package resetpeering implements the command reset-peering, which makes the monitor inspect the gateways.
package resetpeering

import (
	"context"
	"errors"
	"fmt"
	"time"

	"github.com/spf13/cobra"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/datapower-operator/datapower-operator/api/datapower"
	"github.com/datapower-operator/datapower-operator/api/datapower/v1beta2"
	"github.com/datapower-operator/datapower-operator/api/datapower/v1beta3"
	"github.com/datapower-operator/datapower-operator/cmd/kubectl-datapower/internal/cli"
	"github.com/datapower-operator/datapower-operator/internal/config"
)

// ErrNotMonitored is returned when the operator ignores the gateways' peerings, so a request would have no effect.
var ErrNotMonitored = errors.New("peering is not monitored")

func NewCommand(o cli.Options) *cobra.Command {
	var yes bool
	const short = "Make the monitor inspect the gateways now and reset peerings that list deleted gateways"
	cmd := o.Command("reset-peering NAME", short,
		func(ctx context.Context, c cli.Clients, name string) error {
			monitor, err := monitorOf(ctx, c, name)
			if err != nil {
				return err
			}
			question := fmt.Sprintf("This resets the peerings of %s/%s that list deleted gateways. A reset can "+
				"affect clients.", c.Namespace, name)
			if !yes && !o.Confirmed(question) {
				return cli.ErrNotConfirmed
			}
			now := o.Clock.Now().UTC().Format(time.RFC3339Nano)
			if err := c.Annotate(ctx, monitor, datapower.InspectAnnotation, now); err != nil {
				return err
			}
			fmt.Fprintf(o.Out,
				"The monitor of %s/%s will inspect its gateways. See kubectl datapower peering %s -n %s\n",
				c.Namespace, name, name, c.Namespace)
			return nil
		})
	cmd.Long = short + `.

The monitor then acts as always: healthy peerings stay as they are, and a peering that would lose its quorum is not
reset. You cannot force the reset of a healthy peering.`
	cmd.Flags().BoolVarP(&yes, "yes", "y", false, "skip the confirmation")
	return cmd
}

// monitorOf reads the monitor. It returns an error when the monitor would not act.
func monitorOf(ctx context.Context, c cli.Clients, name string) (*v1beta2.DataPowerMonitor, error) {
	monitor := &v1beta2.DataPowerMonitor{}
	err := c.Objects.Get(ctx, types.NamespacedName{Namespace: c.Namespace, Name: name}, monitor)
	if apierrors.IsNotFound(err) {
		return nil, fmt.Errorf("no DataPowerMonitor %q in namespace %q: "+
			"the operator creates one for each DataPowerService: %w", name, c.Namespace, err)
	}
	if err != nil {
		return nil, fmt.Errorf("read DataPowerMonitor %s/%s: %w", c.Namespace, name, err)
	}
	service := &v1beta3.DataPowerService{}
	if err := c.Objects.Get(ctx, client.ObjectKeyFromObject(monitor), service); client.IgnoreNotFound(err) != nil {
		return nil, fmt.Errorf("read DataPowerService %s/%s: %w", c.Namespace, name, err)
	}
	if !config.IsPeeringMonitored(service, monitor.Spec.MonitorGatewayPeering) {
		return nil, fmt.Errorf("%w: spec.monitorGatewayPeering of DataPowerMonitor %s/%s is false; "+
			"set it to true first, which starts an inspection",
			ErrNotMonitored, c.Namespace, name)
	}
	return monitor, nil
}
