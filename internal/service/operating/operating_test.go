// SPDX-License-Identifier: Apache-2.0

package operating

import (
	"io/fs"
	"os"
	"regexp"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/datapower-operator/datapower-operator/api/datapower"
)

func TestEachAnnotationKeepsItsSpellings(t *testing.T) {
	const stop, hibernate = datapower.StopAnnotation, datapower.HibernateAnnotation
	const pause = datapower.PauseRolloutAnnotation
	for value, want := range map[string]Annotations{
		"true":  {Hibernate: true, Stop: true, PauseRollout: true},
		"false": {},
		"":      {},
		"True":  {Hibernate: true, Misspelled: []string{stop, pause}},
		"1":     {Hibernate: true, Misspelled: []string{stop, pause}},
		"FALSE": {Misspelled: []string{stop, pause}},
		"yes":   {Misspelled: []string{hibernate, stop, pause}},
	} {
		assert.Equal(t, want, Of(map[string]string{stop: value, hibernate: value, pause: value}), value)
	}
}

func TestNoOtherCodeOfTheProductInterpretsTheseAnnotations(t *testing.T) {
	reader := regexp.MustCompile(
		`\[(\w+\.)?(Hibernate|Stop|PauseRollout|(Accept|Promote)Revision|RetryRollout|IgnoreDrift)Annotation\]|` +
			`\.PauseOf\(`)
	root := os.DirFS("../../..")
	var readers []string
	for _, folder := range []string{"cmd", "helm-operator", "internal", "sidecar", "webhooks"} {
		require.NoError(t, fs.WalkDir(root, folder, func(name string, _ fs.DirEntry, err error) error {
			if err != nil || !strings.HasSuffix(name, ".go") || strings.HasSuffix(name, "_test.go") {
				return err
			}
			source, err := fs.ReadFile(root, name)
			if reader.Match(source) {
				readers = append(readers, name)
			}
			return err
		}))
	}
	assert.Equal(t, []string{"internal/service/operating/operating.go"}, readers, "use operating.Of")
}
