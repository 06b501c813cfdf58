// SPDX-License-Identifier: Apache-2.0

package importer_test

import (
	"fmt"
	"math/rand/v2"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
	"k8s.io/cli-runtime/pkg/genericiooptions"

	"github.com/datapower-operator/datapower-operator/cmd/kubectl-datapower/internal/cli"
	"github.com/datapower-operator/datapower-operator/cmd/kubectl-datapower/internal/importer"
	. "github.com/datapower-operator/datapower-operator/test/plugintest"
)

// These formats take a random number. They have the short lines of saved files, and words that look like credentials.
const (
	benchmarkCommands = `matching "m%[1]x"
  urlmatch "/%[1]d/*"
  no match-with-pcre
exit

%%if%% available "mpgw"

mpgw "g%[1]x"
  no policy-parameters
  priority normal
  xml-manager default
  ssl-client-type proxy
  default-param-namespace "http://www.datapower.com/param/config"
  backend-url "https://backend.example.com/%[1]d"
  propagate-uri
  schema-url "local:///0/0.xsl"
  inject "back" "X-Route" "%[1]x"
  front-timeout 120
  back-timeout 120
  no chunked-uploads
  request-type json
  type static-backend
exit

%%endif%%

`
	benchmarkObject = `<Matching name="m%[1]x"><mAdminState>enabled</mAdminState>` +
		"<MatchRules><Type>url</Type><HttpTag/><Url>/%[1]d/*</Url></MatchRules></Matching>\n"
	benchmarkTemplate = `<xsl:template match="/order/item[@id='%[1]x']" xmlns:o="http://example.com/orders">
  <xsl:variable name="tokens" select="str:tokenize($path, '/')"/>
  <xsl:choose>
    <xsl:when test="o:amount &gt; %[1]d"><xsl:apply-templates select="o:approval"/></xsl:when>
    <xsl:otherwise><xsl:copy-of select="."/></xsl:otherwise>
  </xsl:choose>
</xsl:template>
`
)

// largeBackup has domains of 2 MiB each: 0.5 MiB of commands, 0.25 MiB of export.xml, and 80 stylesheets.
func largeBackup(t testing.TB, domains int) string {
	text := func(format string, size, seed int) string {
		random := rand.New(rand.NewPCG(1, uint64(seed)))
		var out strings.Builder
		for out.Len() < size {
			fmt.Fprintf(&out, format, random.Uint32())
		}
		return out.String()
	}
	top := Files{"export.xml": "<datapower-configuration/>"}
	for d := range domains {
		name := fmt.Sprint("d", d)
		domain := Files{
			"config/" + name + ".cfg": text(benchmarkCommands, 512<<10, d),
			"export.xml":              exportOf(name, text(benchmarkObject, 256<<10, d), nil),
		}
		for f := range 80 {
			domain[fmt.Sprintf("local/%d/%d.xsl", f%10, f)] = text(benchmarkTemplate, 16<<10, d<<8|f)
		}
		top[name+".zip"] = domain.Zip(t)
	}
	return top.Zip(t)
}

func BenchmarkImport(b *testing.B) {
	for _, domains := range []int{5, 50} {
		b.Run(fmt.Sprint(domains, " domains"), func(b *testing.B) {
			b.Chdir(b.TempDir())
			Files{"backup.zip": largeBackup(b, domains)}.Write(b)
			b.SetBytes(int64(domains) * 2 << 20)
			b.ReportAllocs()
			for b.Loop() {
				cmd := importer.NewCommand(cli.Options{IOStreams: genericiooptions.NewTestIOStreamsDiscard()})
				cmd.SetArgs([]string{"backup.zip", "--name", "gw", "--output-dir", b.TempDir()})
				require.NoError(b, cmd.ExecuteContext(b.Context()))
			}
		})
	}
}
