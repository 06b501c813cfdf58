// SPDX-License-Identifier: Apache-2.0

package lint_test

import (
	"fmt"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/datapower-operator/datapower-operator/internal/gatewayconfig"
	"github.com/datapower-operator/datapower-operator/internal/gatewayconfig/certificate"
	"github.com/datapower-operator/datapower-operator/internal/gatewayconfig/finding"
	"github.com/datapower-operator/datapower-operator/internal/gatewayconfig/importpackage"
	"github.com/datapower-operator/datapower-operator/test/lib/shapes"
)

func TestAnExpiredCertificateIsAnErrorOnlyIfItMayBeUsed(t *testing.T) {
	const path, defined = importpackage.Folder + "/a.xml", "certificate partner local:///partner.pem\n"
	const exported = `<CryptoCertificate name="partner"><Filename>local:///partner.pem</Filename></CryptoCertificate>`
	const using = `<CryptoValCred name="v"><Certificate>partner</Certificate></CryptoValCred>`
	const spare, used = "certificate spare local:///partner.pem\n", "certificate taken local:///partner.pem\nx taken\n"
	imported := importpackage.Package{Name: "package", Path: path}.Commands()
	expired, _ := issue(-365, -1)
	for name, c := range map[string]struct {
		spec, commands, file string
		isUsed               bool
	}{
		"alone":                 {commands: defined},
		"defined twice":         {commands: defined + defined},
		"alone in a package":    {commands: imported, file: exportOf(exported)},
		"in a command":          {commands: defined + "valcred v\n certificate partner\nexit", isUsed: true},
		"in a package":          {commands: defined + imported, file: exportOf(using), isUsed: true},
		"in a file":             {commands: defined, file: "verify('name:partner')", isUsed: true},
		"in a file of UTF-16":   {commands: defined, file: "\xff\xfep\x00a\x00r\x00t\x00n\x00e\x00r\x00", isUsed: true},
		"with hidden commands":  {commands: defined + "exec store:///a.cfg", isUsed: true},
		"with an image":         {spec: "image: own", commands: defined, isUsed: true},
		"under a second name":   {commands: spare + used, isUsed: true},
		"under an earlier name": {commands: used + spare, isUsed: true},
	} {
		in := domainWith(t, c.spec, c.commands, files{"partner.pem": expired, path: c.file})
		uses := gatewayconfig.Assemble(in).Certificates
		require.Len(t, uses, 1, name)
		assert.Equal(t, !c.isUsed, uses[0].IsUnused, name)
		in.Now = today
		assert.Equal(t, c.isUsed, worst(in, finding.CertificateDates) == finding.Error, name)
	}
}

func TestUnusedCertificatesDisplaceNoUsedOne(t *testing.T) {
	older, _ := issue(-365, -2)
	newer, key := issue(-365, -1)
	in := tlsInput(t, "", newer, key)
	commands := []string{shapes.Credentials}
	for i := range certificate.MaxUses {
		commands = append(commands, fmt.Sprintf("certificate spare-%03d cert:///%d.pem", i, i))
		in.Secrets["tls"][fmt.Sprint(i, ".pem")] = []byte(older)
	}
	in.ConfigMaps["c"]["a"] = []byte(strings.Join(commands, "\n"))
	in.Strict = false
	uses := gatewayconfig.Assemble(in).Certificates
	require.Len(t, uses, certificate.MaxUses)
	assert.False(t, uses[len(uses)-1].IsUnused)
}
