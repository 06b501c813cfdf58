// SPDX-License-Identifier: Apache-2.0

package plugin

import (
	"bufio"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"strings"
	"time"

	"github.com/spf13/cobra"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/utils/ptr"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/datapower-operator/datapower-operator/api/datapower"
	"github.com/datapower-operator/datapower-operator/api/datapower/v1beta2"
)

// Reasons why nothing is changed.
var (
	// ErrNotMonitored: the operator ignores the gateways' peerings, so a request would have no effect.
	ErrNotMonitored = errors.New("peering is not monitored")
	// ErrNotConfirmed: the user did not confirm.
	ErrNotConfirmed = errors.New("not confirmed, nothing was changed")
)

func newResetPeering(o Options) *cobra.Command {
	var yes bool
	cmd := newCommand(o, "reset-peering NAME", "Make the monitor inspect the gateways now and reset peerings that list deleted gateways",
		func(ctx context.Context, c Clients, name string) error {
			monitor, err := monitorOf(ctx, c, name)
			if err != nil {
				return err
			}
			question := fmt.Sprintf("This resets the peerings of %s/%s that list deleted gateways. A reset can "+
				"affect clients.", c.Namespace, name)
			if !yes && !confirmed(o, question) {
				return ErrNotConfirmed
			}
			if err := annotate(ctx, c, monitor, datapower.InspectAnnotation, o.Clock.Now().UTC().Format(time.RFC3339Nano)); err != nil {
				return err
			}
			fmt.Fprintf(o.Out, "The monitor of %s/%s will inspect its gateways. See kubectl datapower peering %s -n %s\n",
				c.Namespace, name, name, c.Namespace)
			return nil
		})
	cmd.Long = `Make the monitor inspect the gateways now and reset peerings that list deleted gateways.

The monitor then acts as always: healthy peerings stay as they are, and a peering that would lose its quorum is not
reset. You cannot force the reset of a healthy peering.`
	cmd.Flags().BoolVarP(&yes, "yes", "y", false, "skip the confirmation")
	return cmd
}

// monitorOf reads the monitor. It returns an error when the monitor would not act.
func monitorOf(ctx context.Context, c Clients, name string) (*v1beta2.DataPowerMonitor, error) {
	monitor := &v1beta2.DataPowerMonitor{}
	err := c.Objects.Get(ctx, types.NamespacedName{Namespace: c.Namespace, Name: name}, monitor)
	if apierrors.IsNotFound(err) {
		return nil, fmt.Errorf("no DataPowerMonitor %q in namespace %q: "+
			"the operator creates one for each DataPowerService: %w", name, c.Namespace, err)
	}
	if err != nil {
		return nil, fmt.Errorf("read DataPowerMonitor %s/%s: %w", c.Namespace, name, err)
	}
	if !ptr.Deref(monitor.Spec.MonitorGatewayPeering, false) {
		return nil, fmt.Errorf("%w: spec.monitorGatewayPeering of DataPowerMonitor %s/%s is false; set it to true first, which starts an inspection",
			ErrNotMonitored, c.Namespace, name)
	}
	return monitor, nil
}

// annotate sets an annotation, or removes it when the value is nil. It changes nothing else, whatever others write at
// the same time.
func annotate(ctx context.Context, c Clients, object client.Object, key string, value any) error {
	patch, err := json.Marshal(map[string]any{"metadata": map[string]any{"annotations": map[string]any{key: value}}})
	if err != nil {
		return err
	}
	if err := c.Objects.Patch(ctx, object, client.RawPatch(types.MergePatchType, patch)); err != nil {
		return fmt.Errorf("change the annotation %s of %s/%s: %w", key, c.Namespace, object.GetName(), err)
	}
	return nil
}

// confirmed asks the user. No answer is no.
func confirmed(o Options, question string) bool {
	fmt.Fprint(o.ErrOut, question+" Continue? [y/N] ")
	line, _ := bufio.NewReader(o.In).ReadString('\n')
	answer := strings.ToLower(strings.TrimSpace(line))
	return answer == "y" || answer == "yes"
}
