// Package rollouts is the helm-operator's side of the protocol in [rolloutstate]. It observes the cluster, keeps the
// record of each service, and gives the StatefulSet the template and the update strategy that the plan calls for.
//
// The [Stager] only reads, calls the package rolloutrecord, renders and saves. deploy.go has a deployment, step.go has
// a step between deployments, and both go through decide.go. Before a deployment, heldback.go can refuse the change.
package rollouts

import (
	"context"

	appsv1 "k8s.io/api/apps/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/datapower-operator/datapower-operator/api/datapower/v1beta3"
	"github.com/datapower-operator/datapower-operator/helm-operator/datapowerservice/places"
	"github.com/datapower-operator/datapower-operator/helm-operator/kind"
	"github.com/datapower-operator/datapower-operator/internal/rollout/rolloutrecord"
)

var statefulSetKind = appsv1.SchemeGroupVersion.WithKind("StatefulSet").GroupKind()

// Services provides what the stager needs to know about a service.
type Services interface {
	// Effective returns the service with its effective spec.
	Effective(cr *unstructured.Unstructured) (*v1beta3.DataPowerService, error)
	// IsLicensed reports whether the licence of an effective spec belongs to its version. firmware is the exact
	// version that the chart has rendered.
	IsLicensed(spec *v1beta3.DataPowerServiceSpec, firmware string) bool
}

// Stager keeps the rollout record of one service, and changes the rendered objects for the present stage of a rollout.
type Stager struct {
	// Cached reads from the manager's cache, and Live from the API server.
	Cached, Live client.Reader
	Services     Services
	Places       *places.Places
	// Writer is nil in a preview.
	Writer client.Writer
	// Site is the [rolloutrecord.Revision.Site] of the present chart values.
	Site string
	// SiteFields is their [rolloutrecord.Revision.SiteFields].
	SiteFields map[string]string
	Cache      *Cache
}

// Record returns the record of the service. It is empty before [Stager.Load], and for a new service.
func (s *Stager) Record() rolloutrecord.Record { return s.Cache.record }

// IsRecorded reports whether the record fits the deployed inputs and the pods. An administrator's copy of the chart may
// name its workload differently, and then has no record.
func (s *Stager) IsRecorded(ctx context.Context, in kind.Staging) (bool, error) {
	if in.Objects.UID(statefulSetKind, in.Resource.GetName()) == "" {
		return true, nil
	}
	pods, err := s.pods(ctx, in.Resource)
	if err != nil {
		return false, err
	}
	set, err := setOf(ctx, s.Cached, in.Resource)
	if err != nil {
		return false, err
	}
	o := rolloutrecord.Observation{Pods: pods}
	if set != nil {
		o.Set = rolloutrecord.SetOf(set)
	}
	record := s.Record()
	hasDeployedInputs := record.Inputs == in.DeployedInputs && fitsIgnoreRules(record.Policy, in)
	return hasDeployedInputs && rolloutrecord.IsArranged(record, o), nil
}

// recordFor returns the record of a service. A record that this process has only read can be stale.
func (s *Stager) recordFor(in kind.Staging, set *appsv1.StatefulSet) rolloutrecord.Record {
	stored := s.Cache
	if set == nil || stored.current {
		return stored.record
	}
	return rolloutrecord.DropStale(stored.record, rolloutrecord.SetOf(set), in.DeployedInputs)
}
