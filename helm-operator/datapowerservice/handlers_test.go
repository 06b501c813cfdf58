// SPDX-License-Identifier: Apache-2.0

package datapowerservice_test

import (
	"fmt"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
)

func TestTheHandlerOfTheSpecReplacesThatOfTheChartValues(t *testing.T) {
	const (
		ofSite = "{exec: {command: [site]}}"
		hooks  = "lifecycle: {postStart: %[1]s, preStop: %[1]s}"
		all    = "livenessProbe: %[1]s\nreadinessProbe: %[1]s\n" + hooks
	)
	s := newNamespace(t).startWith(fmt.Sprintf(all, ofSite))
	for _, c := range []struct{ spec, want, unwanted string }{
		{fmt.Sprintf(all, "{tcpSocket: {port: 7879}}"), "tcpSocket", "exec"},
		{"", "exec", "tcpSocket"}, // The first render has left the chart values intact.
	} {
		s.specify([]string{"admin"}, nil, c.spec)
		effective, err := s.config.EffectiveSpec(s.cr.Object["spec"].(map[string]any))
		require.NoError(t, err)
		set := specOfKind(s.deploy(), "StatefulSet")
		containers, _, _ := unstructured.NestedSlice(set, "template", "spec", "containers")
		for _, fields := range []map[string]any{effective, containers[0].(map[string]any)} {
			for path := range strings.FieldsSeq("livenessProbe readinessProbe lifecycle.postStart lifecycle.preStop") {
				found, _, _ := unstructured.NestedMap(fields, strings.Split(path, ".")...)
				assert.Contains(t, found, c.want, path)
				assert.NotContains(t, found, c.unwanted, path)
			}
		}
	}
}
