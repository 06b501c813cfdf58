// SPDX-License-Identifier: Apache-2.0

package guides

import (
	"maps"
	"path/filepath"
	"regexp"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/datapower-operator/datapower-operator/test/lib/env"
	"github.com/datapower-operator/datapower-operator/test/lib/guide"
)

var (
	passwordSecret = regexp.MustCompile(`passwordSecret(?::| =) "?([a-z0-9-]+)`)
	// writtenSecret matches a Secret whose content a text shows. One of its groups is the name.
	writtenSecret = regexp.MustCompile(
		`secret generic (\S+) .*--from-literal|kind: Secret\nmetadata:\s+\{?name: ([\w-]+)`)
)

func TestNoGuideOrSamplePublishesThePasswordOfAUser(t *testing.T) {
	texts := guide.Texts(t)
	delete(texts, "README.md") // Its service has no management access.
	samples, err := filepath.Glob(env.File(t, "config/samples/service-*.yaml"))
	require.NoError(t, err)
	require.NotEmpty(t, samples)
	for _, sample := range samples {
		texts[sample] = env.ReadFile(t, sample)
	}
	ofUsers := map[string]bool{}
	for text := range maps.Values(texts) {
		for _, match := range passwordSecret.FindAllStringSubmatch(text, -1) {
			ofUsers[match[1]] = true
		}
	}
	require.Contains(t, ofUsers, "peers-admin")
	for name, text := range texts {
		for _, match := range writtenSecret.FindAllStringSubmatch(text, -1) {
			secret := match[1] + match[2]
			assert.False(t, ofUsers[secret], "%s shows the password in %s: create it with openssl rand", name, secret)
		}
	}
}
