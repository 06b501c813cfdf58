// SPDX-License-Identifier: Apache-2.0

package claims

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/datapower-operator/datapower-operator/api/datapower"
	"github.com/datapower-operator/datapower-operator/internal/rollout/rolloutrecord"
)

// recordWith returns a record whose gateway mounts a claim template at /kept.
func recordWith(template string) rolloutrecord.Record {
	pod := `{"spec":{"containers":[{"name":"datapower","volumeMounts":[` +
		`{"mountPath":"/kept","name":"` + template + `"}]}]}}`
	return rolloutrecord.Record{
		Desired:     rolloutrecord.NewRevision([]byte(pod)),
		StatefulSet: []byte(`{"spec":{"volumeClaimTemplates":[{"metadata":{"name":"` + template + `"}}]}}`),
	}
}

func TestAClaimTemplateIsNamedByTheRecordElseByAMarkElseByDefault(t *testing.T) {
	mark := datapower.StorageMark("gw", "/kept/")
	for name, test := range map[string]struct {
		record rolloutrecord.Record
		marks  map[string]string
		want   string
	}{
		"nothing":                  {want: "storage-kept"},
		"a mark":                   {marks: map[string]string{"old-gw-3": mark, "old-gw-0": mark}, want: "old"},
		"the record before a mark": {recordWith("recorded"), map[string]string{"old-gw-0": mark}, "recorded"},
		"a recorded default":       {recordWith("storage-kept"), map[string]string{"old-gw-0": mark}, "storage-kept"},
		"a forged record":          {record: recordWith("a: b"), want: "storage-kept"},
		"no name of a volume":      {marks: map[string]string{"a.b-gw-0": mark, "copy": mark}, want: "storage-kept"},
		"another path": {
			marks: map[string]string{"old-gw-0": datapower.StorageMark("gw", "/")}, want: "storage-kept",
		},
		"another service": {
			marks: map[string]string{"old-a-gw-0": datapower.StorageMark("a-gw", "/kept")}, want: "storage-kept",
		},
	} {
		names, err := NamesOf("gw", []string{"/kept"}, test.record, listOf(test.marks))
		require.NoError(t, err, name)
		assert.Equal(t, test.want, names.Of("/kept"), name)
	}
	_, err := NamesOf("gw", []string{"/kept"}, rolloutrecord.Record{},
		listOf(map[string]string{"old-gw-0": mark, "clone-gw-0": mark}))
	assert.ErrorContains(t, err, "the PVCs clone-gw-* and old-gw-* are both marked")
}

func listOf(marks map[string]string) Lister {
	return func() (claims []metav1.PartialObjectMetadata, _ error) {
		for name, mark := range marks {
			claims = append(claims,
				metav1.PartialObjectMetadata{Name: name, Labels: map[string]string{datapower.StorageLabel: mark}})
		}
		return claims, nil
	}
}
