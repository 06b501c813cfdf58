// SPDX-License-Identifier: Apache-2.0

package datapowerservice

import (
	"context"
	"maps"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime"

	"github.com/datapower-operator/datapower-operator/api/datapower/v1beta3"
	"github.com/datapower-operator/datapower-operator/helm-operator/datapowerservice/assembly"
	"github.com/datapower-operator/datapower-operator/helm-operator/datapowerservice/claims"
	"github.com/datapower-operator/datapower-operator/helm-operator/datapowerservice/rollouts"
	"github.com/datapower-operator/datapower-operator/helm-operator/kind"
	"github.com/datapower-operator/datapower-operator/internal/rollout/rolloutstate"
	"github.com/datapower-operator/datapower-operator/internal/service/foreign"
	"github.com/datapower-operator/datapower-operator/internal/service/operating"
	"github.com/datapower-operator/datapower-operator/internal/service/revision"
)

// run is one reconcile of a service, or one preview. It has the values that go from step to step, and the steps that
// [operatorRun] and [previewRun] share.
type run struct {
	kind.PlainRun
	source  Values
	cr      *unstructured.Unstructured
	cluster kind.Cluster
	cache   *serviceCache
	// stager has the record of the rollout.
	stager rollouts.Stager

	// dropped names the fields of the spec that [run.restoreFields] has taken from the record.
	dropped []string
	// origin is nil until [run.readOrigin] has read it.
	origin *foreign.Origin
	// service has the effective spec, and key seals the stored objects. [run.readSpec] sets both.
	service *v1beta3.DataPowerService
	key     string
	// revision is the assembly, and values is the chart value operator. [run.accept] sets both, so they are empty while
	// the inputs are unusable.
	revision assembly.Revision
	values   map[string]any
}

func newRun(
	source Values, stager rollouts.Stager, cache *serviceCache, cr *unstructured.Unstructured, cluster kind.Cluster,
) *run {
	stager.Cache = &cache.rollout
	return &run{source: source, cr: cr, cluster: cluster, cache: cache, stager: stager, dropped: cache.dropped}
}

// facts are the parts of the chart's values that the operator and a preview find out in different ways.
type facts struct {
	// monitor is the value operator.monitor, and leftovers is the value operator.revision.leftovers.
	monitor   map[string]any
	leftovers []string
	// hasLegacyVolumes is true if the gateways must keep user 101.
	hasLegacyVolumes bool
	// claimNames is the value operator.claimTemplates.
	claimNames claims.Names
}

// readSpec reads the effective spec and the key. The key is empty until the operator has generated it.
func (r *run) readSpec(ctx context.Context) (err error) {
	if r.service, err = r.source.decode(r.cr); err != nil {
		return err
	}
	if err := assembly.CheckCount(r.service); err != nil {
		return err
	}
	r.key, err = SealKey(ctx, r.service, r.cluster)
	return err
}

func (r *run) inputs() assembly.Inputs {
	return assembly.Inputs{
		Service: r.service, Key: r.key, Cluster: r.cluster, Settings: r.source.settings, Enter: assembly.Unlimited,
	}
}

// assemble returns the revision of the inputs. A missing input blocks the deployment, because a rolling update would
// replace running gateways by pods that cannot start. versions is explained at [assembly.Cache.Assemble].
func (r *run) assemble(ctx context.Context, in assembly.Inputs, versions string) (assembly.Revision, error) {
	assembled, err := r.cache.assembly.Assemble(ctx, in, versions)
	if err != nil {
		return assembled, err
	}
	return assembled, r.stager.CheckMistakes(r.cr, assembled.Result, r.standing(ctx))
}

// accept computes the chart's values for a revision, and keeps both for the later steps.
func (r *run) accept(ctx context.Context, assembled assembly.Revision, found facts) (map[string]any, error) {
	out, err := inputValues(assembled.Result, found)
	if err != nil {
		return nil, err
	}
	ofCluster, err := r.clusterValues(ctx, found)
	if err != nil {
		return nil, err
	}
	maps.Copy(out, ofCluster)
	r.revision = assembled
	r.values = out
	return out, nil
}

// inputValues returns the values operator.references and operator.revision.
func inputValues(result assembly.Result, found facts) (map[string]any, error) {
	var out struct {
		Revision   assembly.Names               `json:"revision"`
		References map[string]map[string]string `json:"references"`
	}
	out.Revision = result.Names
	out.Revision.Leftovers = found.leftovers
	out.References = map[string]map[string]string{
		"secrets": result.Hashes[revision.Secret], "configMaps": result.Hashes[revision.ConfigMap],
	}
	return runtime.DefaultUnstructuredConverter.ToUnstructured(&out)
}

// clusterValues returns the values that do not depend on the service's Secrets and ConfigMaps.
func (r *run) clusterValues(ctx context.Context, found facts) (map[string]any, error) {
	v := r.source
	svc := r.service
	isBudgeted, err := budgeted(ctx, svc, r.cluster)
	if err != nil {
		return nil, err
	}
	out := map[string]any{
		"monitor":       found.monitor,
		"stopped":       operating.Of(svc.Annotations).Stop,
		"heldVersion":   v.heldVersion(svc, r.stager.Record()),
		"budgeted":      isBudgeted,
		"surge":         rolloutstate.UsesSurge(&svc.Spec) && found.monitor["peering"] != true,
		"legacyVolumes": found.hasLegacyVolumes,
	}
	if len(found.claimNames) > 0 {
		templates := map[string]any{}
		for path, name := range found.claimNames {
			templates[path] = name
		}
		out["claimTemplates"] = templates
	}
	if gate := svc.Spec.RolloutGate; gate != nil && len(gate.Requests) > 0 && v.config.OperatorNamespace != "" {
		out["namespace"] = v.config.OperatorNamespace
	}
	return out, nil
}

// isMonitored reports whether the monitor of the service watches gateway peering.
func (r *run) isMonitored() bool {
	isMonitored, _, _ := unstructured.NestedBool(r.values, "monitor", "peering")
	return isMonitored
}

// deployment returns the stager's input for the objects that were rendered from the values.
func (r *run) deployment(rendered kind.Objects) rollouts.Deployment {
	return rollouts.Deployment{
		Service: r.service, Rendered: rendered, Assembly: r.revision.Result, IsMonitored: r.isMonitored(),
	}
}
