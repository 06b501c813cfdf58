// SPDX-License-Identifier: Apache-2.0

//go:build slow

package rollout_test

import (
	"encoding/base64"
	"fmt"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"golang.org/x/text/encoding/unicode"

	"github.com/datapower-operator/datapower-operator/internal/service/revision"
	"github.com/datapower-operator/datapower-operator/test/gateway/config"
	"github.com/datapower-operator/datapower-operator/test/gateway/crypt"
	"github.com/datapower-operator/datapower-operator/test/lib/env"
)

// The password ends with a Windows line break, and the configuration file is UTF-16 with a byte order mark.
func TestFilesFromWindowsAreRead(t *testing.T) {
	t.Parallel()
	const password, comment = "Sommer2024", "# Grüße"
	commands := strings.ReplaceAll(comment+"\n"+config.WebService("web", 8080), "\n", "\r\n")
	file, err := unicode.UTF16(unicode.LittleEndian, unicode.UseBOM).NewEncoder().Bytes([]byte(commands))
	require.NoError(t, err)
	e := shared.In(t, "windows")
	e.Apply(fmt.Sprintf("{apiVersion: v1, kind: ConfigMap, metadata: {name: shop}, binaryData: {shop.cfg: %q}}",
		base64.StdEncoding.EncodeToString(file)))
	manifests := env.Service("gw", "domains: [{name: shop, dpApp: {config: [shop]}}]")
	e.Apply(strings.Replace(manifests, "s3cret", `"`+password+`\r\n"`, 1))
	e.Ready("gw")
	e.Eventually("the gateway runs", func() bool { return shared.Fleet.Instance(e.Namespace, "gw-0") != nil })
	running := shared.Fleet.Instance(e.Namespace, "gw-0")

	users := running.Config().Users()
	require.Len(t, users, 1)
	matches, err := crypt.Verify(users[0].PasswordHash, password)
	require.NoError(t, err)
	assert.True(t, matches, "the gateway has the password without the line break")
	login, err := revision.Login(t.Context(), e.Kube, e.Get("dp/gw"), e.Get("pod/gw-0"))
	require.NoError(t, err)
	assert.Equal(t, password, login.Password, "the sidecar logs in with the same password")

	assert.Contains(t, string(running.Files()[config.FolderConfig+"/shop/shop.cfg"]), comment)
	assert.Contains(t, running.Ports(), 8080, "the gateway has run the commands")
}
