// SPDX-License-Identifier: Apache-2.0

package importer_test

import (
	"fmt"
	"math/rand/v2"
	"strings"
	"testing"

	"github.com/spf13/cobra"
	"github.com/stretchr/testify/require"
	"k8s.io/cli-runtime/pkg/genericiooptions"

	"github.com/datapower-operator/datapower-operator/cmd/kubectl-datapower/internal/cli"
	"github.com/datapower-operator/datapower-operator/cmd/kubectl-datapower/internal/commands/importer"
	"github.com/datapower-operator/datapower-operator/cmd/kubectl-datapower/internal/commands/lint"
	. "github.com/datapower-operator/datapower-operator/test/lib/plugintest"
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

// The overlay has a new object in each domain. Its time should stay close to the time of the project.
func BenchmarkLintOfAnOverlay(b *testing.B) {
	const domains = 50
	run := func(b *testing.B, cmd *cobra.Command, args ...string) {
		cmd.SetArgs(args)
		require.NoError(b, cmd.ExecuteContext(b.Context()))
	}
	o := cli.Options{IOStreams: genericiooptions.NewTestIOStreamsDiscard()}
	b.Chdir(b.TempDir())
	sources := []string{"--name=gw"}
	files := Files{"prod/kustomization.yaml": "resources: [../gw]\nconfigMapGenerator:\n"}
	for d := range domains {
		var commands strings.Builder
		for number := 0; commands.Len() < 512<<10; number++ {
			fmt.Fprintf(&commands, strings.ReplaceAll(benchmarkCommands, "local:///0/", "store:///"), number)
		}
		name := fmt.Sprint("d", d)
		sources = append(sources, name+"="+name)
		files[name+"/"+name+".cfg"] = commands.String()
		files["prod/layer1-"+name+".cfg"] = "acl " + name + "\n  allow 10.0.0.0/8\nexit\n"
		files["prod/kustomization.yaml"] += fmt.Sprintf(
			"- {name: gw-%s-config, behavior: merge, files: [layer1-%[1]s.cfg]}\n", name)
	}
	files.Write(b)
	run(b, importer.NewCommand(o), sources...)
	for _, folder := range []string{"gw", "prod"} {
		b.Run(folder, func(b *testing.B) {
			for b.Loop() {
				run(b, lint.NewCommand(o), folder)
			}
		})
	}
}
