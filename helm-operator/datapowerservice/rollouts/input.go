// SPDX-License-Identifier: Apache-2.0

package rollouts

import (
	"errors"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	utiljson "k8s.io/apimachinery/pkg/util/json"

	"github.com/datapower-operator/datapower-operator/api/datapower/v1beta3"
	"github.com/datapower-operator/datapower-operator/internal/rollout/rolloutrecord"
)

var errForeignWorkload = errors.New("the recorded workload is not the StatefulSet of the service")

// asInput checks that a stored record belongs to the service, and sanitizes the record. A tenant can forge a record.
func (s *Stager) asInput(cr *unstructured.Unstructured, record rolloutrecord.Record) (rolloutrecord.Record, error) {
	set := &unstructured.Unstructured{}
	isDecoded := utiljson.Unmarshal(record.StatefulSet, &set.Object) == nil
	if !isDecoded || workloadIn([]*unstructured.Unstructured{set}, cr.GetName()) < 0 {
		return record, errForeignWorkload
	}
	return rolloutrecord.Sanitize(record, func(spec map[string]any) *v1beta3.DataPowerServiceSpec {
		service, err := s.Services.Effective(&unstructured.Unstructured{Object: map[string]any{"spec": spec}})
		if err != nil {
			return nil // A wrong chart value must lose no record.
		}
		return &service.Spec
	})
}
