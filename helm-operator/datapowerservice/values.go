// Package datapowerservice connects the parts that the reconciler needs for a DataPowerService. Data flows one way:
//
//  1. The package assembly turns the spec and its Secrets and ConfigMaps into a revision. The chart's values name that
//     revision, and add a few facts from the cluster.
//  2. The package store writes the objects of the revision.
//  3. The package rollouts records the revision, and changes the rendered objects for the stage of the rollout.
//
// Start to read at run.go, whose type carries the results from step to step. operator.go has the steps of a reconcile,
// kind.go has what is fixed at setup, and references.go lists what a service needs from the cluster.
//
// In time, a deployment stages and checks the objects first. It then stores the revision, saves the record, and
// writes the StatefulSet. edits.yaml lists the fields that staging changes.
package datapowerservice

import (
	"context"
	"sync"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/utils/ptr"

	"github.com/datapower-operator/datapower-operator/api/datapower/v1beta3"
	"github.com/datapower-operator/datapower-operator/helm-operator/datapowerservice/assembly"
	"github.com/datapower-operator/datapower-operator/helm-operator/kind"
	"github.com/datapower-operator/datapower-operator/internal/config"
	"github.com/datapower-operator/datapower-operator/internal/gatewayconfig"
	"github.com/datapower-operator/datapower-operator/internal/rollout/rolloutrecord"
)

// Values has the settings from which the chart's values of a service are computed.
type Values struct {
	// config computes the effective spec.
	config    *config.Service
	catalogue config.Catalogue
	settings  func() (gatewayconfig.Settings, error)
}

// NewValues returns the [Values] for the configuration of a site. Its exported methods store nothing.
func NewValues(service *config.Service) Values {
	v := Values{config: service, catalogue: *service.Catalogue}
	v.settings = sync.OnceValues(func() (gatewayconfig.Settings, error) {
		return gatewayconfig.SettingsFrom(service.Values)
	})
	return v
}

// SealKey returns the key with which the operator seals the objects of a service. It is empty until the operator has
// generated the service's hash key.
func SealKey(ctx context.Context, cr metav1.Object, cluster kind.Cluster) (string, error) {
	return assembly.SealKey(ctx, cr, cluster)
}

// heldVersion returns the version that a service keeps because it does not name the licence of the next one, else "".
func (v Values) heldVersion(svc *v1beta3.DataPowerService, record rolloutrecord.Record) string {
	running := ptr.Deref(svc.Status.Versions, v1beta3.Versions{}).Reconciled
	if v.catalogue.KeepsVersion(running, &svc.Spec, record.HasFirmware) {
		return running
	}
	return ""
}

// decode returns the service with its effective spec.
func (v Values) decode(cr *unstructured.Unstructured) (*v1beta3.DataPowerService, error) {
	return services{config: v.config}.Effective(cr)
}
