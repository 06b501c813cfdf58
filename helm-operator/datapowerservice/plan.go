// SPDX-License-Identifier: Apache-2.0

package datapowerservice

import (
	"context"
	"fmt"
	"slices"

	"k8s.io/apimachinery/pkg/api/equality"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/datapower-operator/datapower-operator/api/datapower"
	"github.com/datapower-operator/datapower-operator/helm-operator/apply"
	"github.com/datapower-operator/datapower-operator/helm-operator/apply/check"
	"github.com/datapower-operator/datapower-operator/helm-operator/datapowerservice/claims"
	"github.com/datapower-operator/datapower-operator/helm-operator/datapowerservice/forecast"
	"github.com/datapower-operator/datapower-operator/helm-operator/datapowerservice/status"
	"github.com/datapower-operator/datapower-operator/helm-operator/datapowerservice/store"
	"github.com/datapower-operator/datapower-operator/helm-operator/kind"
	"github.com/datapower-operator/datapower-operator/helm-operator/reconciler/references"
	"github.com/datapower-operator/datapower-operator/internal/config"
	"github.com/datapower-operator/datapower-operator/internal/rollout/rolloutrecord"
	"github.com/datapower-operator/datapower-operator/internal/service/revision"
)

// Forecast is the result of [Plan].
type Forecast = forecast.Forecast

// Effects are the values of [Forecast.Effect], from the harmless to the worst.
var Effects = []string{
	forecast.Nothing, forecast.Update, forecast.Restart, forecast.Outage, forecast.Blocked, forecast.Refused,
	forecast.Unknown,
}

// PlanInput is a service after a change, and the operator that would deploy the service.
type PlanInput struct {
	// Failure is why the service could not be read or stored. If it is set, no other field is used.
	Failure error
	// Resource is the service as the API server would store it. A new service has no UID.
	Resource *unstructured.Unstructured
	Config   *config.Service
	// IsMove is true if the user says that the service comes from another operator. A restore loses that fact.
	IsMove bool
	// Cluster reads the objects as they would be after the change.
	Cluster client.Reader
	// Writer makes the dry runs. Its owner is Resource.
	Writer apply.Writer
	// Validate returns a *kind.BlockedError for an invalid service.
	Validate func(*unstructured.Unstructured) error
	// Render renders the chart with the value operator, and with settings merged over the spec. settings may be nil.
	Render func(operator, settings map[string]any) ([]*unstructured.Unstructured, error)
	// Deleted returns the objects of the service that are not among the rendered objects. [Plan] passes none,
	// because the operator's check decides which objects stay.
	Deleted func(rendered []*unstructured.Unstructured) ([]metav1.PartialObjectMetadata, error)
}

// Plan predicts what the operator would do with a service. It takes the operator's own steps up to the dry runs, and
// stores nothing. A paused service is treated as after its pause.
func Plan(ctx context.Context, in PlanInput) Forecast {
	if in.Failure != nil {
		return forecast.OfError(in.Failure, nil)
	}
	facts, err := factsOf(ctx, in)
	if err != nil {
		return forecast.OfError(err, facts.Service)
	}
	owned, err := in.Deleted(nil)
	if err != nil {
		return forecast.OfError(err, facts.Service)
	}
	owned = slices.DeleteFunc(owned, func(m metav1.PartialObjectMetadata) bool {
		return store.Keeps(in.Resource.GetName(), revision.Ref{Kind: m.Kind, Name: m.Name})
	})
	if err := facts.Check(ctx, in.Writer, check.ExistingOf(owned), keptKinds()); err != nil {
		return forecast.OfError(err, facts.Service)
	}
	return forecast.Of(facts)
}

// ContradictsRecord reports whether a live service does not yield the pod template and the policy that the operator
// has recorded. If the service's inputs are valid, the operator then has another configuration than in.Config. The
// result is false if the service has no readable record.
func ContradictsRecord(ctx context.Context, in PlanInput) bool {
	facts, err := factsOf(ctx, in)
	if !facts.Recorded.HasDesired() {
		return false
	}
	predicted := facts.Staged.Record
	predicted.Policy.Retry = facts.Recorded.Policy.Retry // A retry does not depend on the configuration.
	hasSamePolicy := equality.Semantic.DeepEqual(predicted.Policy, facts.Recorded.Policy)
	return err != nil || predicted.Desired.Hash != facts.Recorded.Desired.Hash || !hasSamePolicy
}

// factsOf follows the order of a reconcile: load the record, check the start, validate, assemble, render and stage. A
// service that awaits its move is treated as after the writes of that move.
func factsOf(ctx context.Context, in PlanInput) (f forecast.Facts, err error) {
	cluster := references.NewReader(in.Cluster, in.Cluster)
	r := NewValues(in.Config).newPreviewRun(newStager(in.Config, in.Cluster, in.Cluster), in.Resource, cluster)
	staging := kind.Staging{
		Resource: in.Resource, Cluster: cluster, Objects: noObjects{}, Ignored: in.Writer.Ignored,
		Unedited: func(schema.GroupKind, metav1.Object) bool { return true },
	}
	if err := r.stager.Load(ctx, staging); err != nil {
		return f, err
	}
	f.Recorded = r.stager.Record()
	if in.Config.IsAssumed && f.Recorded.HasDesired() { // Nothing shows that the chart values have changed.
		r.stager.Site = f.Recorded.Desired.Site
		r.stager.SiteFields = f.Recorded.Desired.SiteFields
	}
	if err := r.restoreFields(nil); err != nil {
		return f, err
	}
	if f.Service, err = r.source.decode(in.Resource); err != nil {
		return f, err
	}
	if err := in.Validate(in.Resource); err != nil {
		return f, err
	}
	moving, err := r.prepareMove(ctx, &f, in.IsMove)
	if err != nil {
		return f, err
	}
	if f.Unchecked, err = r.checkStartAsUser(ctx, moving != nil); err != nil {
		return f, err
	}
	if _, err := r.Values(ctx); err != nil {
		return f, err
	}
	if r.values["heldVersion"] != "" { // The spec lacks the licence of the next version.
		f.HeldVersion, f.IsVersionBlocked = status.HeldVersion(f.Service, in.Config.Catalogue)
	}
	f.IsMonitored = r.isMonitored()
	staging.Render = func(settings map[string]any) ([]*unstructured.Unstructured, error) {
		return in.Render(r.values, settings)
	}
	if f.Rendered, err = staging.Render(nil); err != nil {
		return f, &kind.BlockedError{Reason: datapower.ReasonRenderError, Message: err.Error()}
	}
	f.Warnings = r.revision.Warnings
	f.DefinesPeering = r.revision.DefinesPeering
	if f.Staged, err = r.stager.Predict(ctx, staging, r.deployment(f.Rendered)); err != nil || moving == nil {
		return f, err
	}
	f.Move, err = r.compareMove(ctx, moving, f)
	return f, err
}

// checkStartAsUser is [run.checkStart] for a user who may lack the operator's permissions. It returns what it could not
// check. A move is checked whole.
func (r previewRun) checkStartAsUser(ctx context.Context, isMoving bool) (unchecked []string, _ error) {
	site := r.source.config
	volumes := claims.New(r.stager.Cached, r.stager.Live, nil, site.Values, site.Overrides)
	volumes.Record = func(metav1.Object) rolloutrecord.Record { return r.stager.Record() }
	switch err := r.checkStart(ctx, volumes); {
	case !apierrors.IsForbidden(err) || isMoving:
		return nil, err
	case r.stager.Record().HasDesired(): // These refusals stop only a start.
		return nil, nil
	}
	const skipped = "whether existing PVCs keep %s from starting, because you may not list PVCs and Secrets"
	return []string{fmt.Sprintf(skipped, client.ObjectKeyFromObject(r.cr))}, nil
}

// noObjects is the [kind.View] of a process that has written nothing.
type noObjects struct{}

func (noObjects) Conditions() []metav1.Condition                { return nil }
func (noObjects) Outdated(schema.GroupKind, metav1.Object) bool { return false }
func (noObjects) Warnings() []string                            { return nil }
func (noObjects) Refused() []apply.Ref                          { return nil }
func (noObjects) UID(schema.GroupKind, string) types.UID        { return "" }

func (noObjects) Listed(schema.GroupKind) (schema.GroupVersionKind, bool) {
	return schema.GroupVersionKind{}, false
}
