// SPDX-License-Identifier: Apache-2.0

//go:build slow

package rollout_test

import (
	"encoding/json"
	"fmt"
	"os"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"sigs.k8s.io/yaml"

	"github.com/datapower-operator/datapower-operator/helm-operator/apply"
	"github.com/datapower-operator/datapower-operator/test/gateway/config"
	"github.com/datapower-operator/datapower-operator/test/lib/env"
	"github.com/datapower-operator/datapower-operator/test/lib/rollouttest"
)

// changedFields returns the fields in which a live value differs from the rendered one. owned is the operator's part of
// managedFields, which tells the fields that the operator has added from the defaults of the API server.
func changedFields(path string, rendered, live any, owned map[string]any) (changed []string) {
	switch live := live.(type) {
	case map[string]any:
		fields, _ := rendered.(map[string]any)
		for name, value := range fields {
			inner, _ := owned["f:"+name].(map[string]any)
			changed = append(changed, changedFields(path+"."+name, value, live[name], inner)...)
		}
		changed = append(changed, addedFields(path, fields, live, owned)...)
	case []any:
		items, _ := rendered.([]any)
		if len(items) != len(live) {
			return []string{path}
		}
		for i := range items {
			changed = append(changed, changedFields(fmt.Sprint(path, ".", i), items[i], live[i], nil)...)
		}
	default:
		isOmitted := live == nil && slices.Contains([]string{"map[]", "[]", "", "0", "false"}, fmt.Sprint(rendered))
		if fmt.Sprint(rendered) != fmt.Sprint(live) && !isOmitted {
			return []string{path}
		}
	}
	return changed
}

// addedFields returns the fields of a map that the operator owns, and that the chart has not rendered.
func addedFields(path string, fields, live, owned map[string]any) (changed []string) {
	isAtomic := owned != nil && len(owned) == 0
	for name := range live {
		if isOurs := isAtomic || owned["f:"+name] != nil; isOurs && fields[name] == nil {
			changed = append(changed, path+"."+name)
		}
	}
	return changed
}

// editedFields compares the Helm release, which has the objects as the chart has rendered them, with the live objects.
func editedFields(s *rollouttest.Service) (changed []string) {
	s.Helper()
	s.Becomes("dp/gw", ".status.deployedRelease.revision", s.Field("dp/gw", ".metadata.generation"))
	for _, rendered := range env.Objects(s, s.Helm("", "get", "manifest", "gw")) {
		live := s.Get(strings.ToLower(rendered.GetKind()) + "/" + rendered.GetName())
		if rendered.GetKind() == "DataPowerMonitor" { // The release lacks the monitor's settings.
			delete(live.Object, "spec")
		}
		var owned map[string]any
		for _, entry := range live.GetManagedFields() {
			if entry.Manager == apply.FieldManager && entry.Subresource == "" {
				require.NoError(s, json.Unmarshal(entry.FieldsV1.GetRawBytes(), &owned))
			}
		}
		changed = append(changed, changedFields(rendered.GetKind(), rendered.Object, live.Object, owned)...)
	}
	return changed
}

func TestTheOperatorChangesOnlyTheListedFieldsAfterRendering(t *testing.T) {
	var table []struct{ Kinds, Fields []string }
	text, err := os.ReadFile("../../../helm-operator/datapowerservice/edits.yaml")
	require.NoError(t, err)
	require.NoError(t, yaml.Unmarshal(text, &table))
	isListed := func(changed string) bool {
		kind, path, _ := strings.Cut(changed, ".")
		covers := func(field string) bool { return strings.HasPrefix(path+".", field+".") }
		return slices.ContainsFunc(table, func(row struct{ Kinds, Fields []string }) bool {
			isOfKind := row.Kinds == nil || slices.Contains(row.Kinds, kind)
			return isOfKind && slices.ContainsFunc(row.Fields, covers)
		})
	}
	s := shared.Start(t, "edits", rollouttest.Gated, surging, "replicas: 2",
		"expose: {ports: [{name: web, port: 80, targetPort: 8080}]}")
	s.Promotes(s.Desired())
	changed := editedFields(s)

	// The gate holds the canary, so both revisions stay in use.
	s.Edit("shop", "a.cfg", config.WebService("web", 8008)+rollouttest.MissingFile)
	s.Patch("dp/gw", `{"spec":{"expose":{"ports":[{"name":"web","port":80,"targetPort":8008}]}}}`)
	s.There("pod/gw-2")
	changed = append(changed, editedFields(s)...)

	for _, edit := range []string{
		"StatefulSet.spec.replicas", "Service.spec.ports.0.targetPort", "StatefulSet.spec.updateStrategy.type",
		"PodDisruptionBudget.spec.minAvailable",
	} {
		assert.Contains(t, changed, edit, "the test must cause this edit")
	}
	assert.Empty(t, slices.DeleteFunc(changed, isListed), "add these fields to edits.yaml")
}
