// SPDX-License-Identifier: Apache-2.0

package rollouts

import (
	"context"
	"encoding/json"
	"fmt"
	"slices"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/util/sets"

	"github.com/datapower-operator/datapower-operator/helm-operator/datapowerservice/support"
	"github.com/datapower-operator/datapower-operator/helm-operator/kind"
	"github.com/datapower-operator/datapower-operator/internal/gatewayconfig"
	"github.com/datapower-operator/datapower-operator/internal/rollout/rolloutrecord"
	"github.com/datapower-operator/datapower-operator/internal/rollout/traffic"
)

// changeOf describes a deployment for the state machine.
func (s *Stager) changeOf(
	ctx context.Context, in kind.Staging, d Deployment, record rolloutrecord.Record, o rolloutrecord.Observation,
) (*rolloutrecord.Change, error) {
	rendered := d.Rendered[workloadIn(d.Rendered, in.Resource.GetName())]
	rest, err := withoutTemplate(rendered)
	if err != nil {
		return nil, err
	}
	if d.Recorded != nil && o.Set == nil {
		if err := s.checkRecorded(ctx, in.Resource.GetNamespace(), rest, *d.Recorded); err != nil {
			return nil, err
		}
	}
	desired, err := s.desiredRevision(d, rendered)
	if err != nil {
		return nil, err
	}
	desired.Spec, err = s.runningSpec(in.Resource, d.Service, desired)
	if err != nil {
		return nil, fmt.Errorf("record the spec: %w", err)
	}
	if d.Recorded == nil {
		desired.Support = traffic.AsStored(needsOf(d, desired, record))
		if err := desired.Support.CheckLimits(); err != nil {
			return nil, err
		}
	}
	return &rolloutrecord.Change{
		Revision:         desired,
		Policy:           policyOf(in, d.Service, rendered, d.IsMonitored),
		Namespace:        in.Resource.GetNamespace(),
		Inputs:           in.Inputs,
		StatefulSet:      rest,
		IsMonitored:      d.IsMonitored,
		PreviousReplicas: o.Replicas,
	}, nil
}

// desiredRevision returns the revision that a deployment asks for. set is the rendered StatefulSet.
func (s *Stager) desiredRevision(d Deployment, set *unstructured.Unstructured) (rolloutrecord.Revision, error) {
	if d.Recorded != nil {
		return *d.Recorded, nil
	}
	desired, err := revisionIn(set)
	if err != nil {
		return desired, err
	}
	desired = d.Assembly.Describe(desired)
	desired = withFirmware(desired)
	desired.Site = s.Site
	desired.SiteFields = s.SiteFields
	return desired, nil
}

// needsOf returns what the pods of a newly rendered revision depend on.
func needsOf(d Deployment, desired rolloutrecord.Revision, record rolloutrecord.Record) traffic.Needs {
	ports := d.Assembly.Ports
	stillUnserved := rolloutrecord.StillUnserved(record, desired, ports.Open)
	ports.Unserved = sets.List(sets.New(ports.Unserved...).Insert(stillUnserved...))
	return support.NeedsOf(d.Service, d.Rendered, ports, rolloutrecord.EarlierNeeds(record, desired.Hash)...)
}

// withoutTemplate encodes a rendered StatefulSet without its pod template.
func withoutTemplate(set *unstructured.Unstructured) (json.RawMessage, error) {
	rest := set.DeepCopy()
	unstructured.RemoveNestedField(rest.Object, "spec", "template")
	encoded, err := json.Marshal(rest.Object)
	if err != nil {
		return nil, fmt.Errorf("encode the rendered StatefulSet: %w", err)
	}
	return encoded, nil
}

// withFirmware marks the passwords that the firmware of a revision ignores.
func withFirmware(r rolloutrecord.Revision) rolloutrecord.Revision {
	if len(r.Peerings) > 0 && gatewayconfig.LacksPeeringPassword(r.Firmware()) {
		r.Peerings = slices.Clone(r.Peerings)
		for i := range r.Peerings {
			r.Peerings[i].Password.IsDefault = true
		}
	}
	return r
}
