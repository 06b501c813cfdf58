// SPDX-License-Identifier: Apache-2.0

//go:build slow

package manual_test

import (
	"fmt"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/datapower-operator/datapower-operator/internal/config"
	"github.com/datapower-operator/datapower-operator/test/lib/env"
	"github.com/datapower-operator/datapower-operator/test/lib/guide"
	"github.com/datapower-operator/datapower-operator/test/lib/productionsite"
	"github.com/datapower-operator/datapower-operator/test/lib/wholeoperator"
)

const (
	firstPart  = "docs/guides/first-gateway.md"
	secondPart = "docs/guides/grow-the-project.md"

	// cleanUp is the command that a reader postpones in order to continue.
	cleanUp = "kubectl delete dp shop"
)

// page is a page of the manual that the test follows.
type page struct {
	path string
	// skipped has a text of each block of commands that the test leaves out.
	skipped []string
}

var (
	mainPages = []page{
		{path: firstPart, skipped: []string{"--watch", cleanUp}}, // The tutorial's own test checks the live view.
		{path: secondPart, skipped: []string{cleanUp}},
		{path: productionsite.Page, skipped: []string{"init billing"}}, // The test of the failures runs these commands.
	}
	linkedGuides = []page{
		{path: backendGuide, skipped: []string{"--backend-ca"}}, // The reader brings the CA.
		{path: "docs/guides/domains-and-certificates.md"},
		{path: "docs/guides/gitops.md", skipped: []string{"argocd", "application.yaml", "helm upgrade", "abort"}},
		// The test of the preview runs the command with Helm.
		{path: "docs/guides/change-running-gateways.md", skipped: []string{"helm template"}},
		{path: "docs/observability.md", skipped: []string{"/log-level"}}, // The operator runs in no pod here.
		{path: "docs/guides/backup-and-restore.md"},
		{path: "docs/guides/route-client-traffic.md"},
		{path: "docs/guides/size-and-scale.md"},
		{path: "docs/guides/peering.md", skipped: []string{" NAME"}}, // NAME is a placeholder.
		{path: "docs/guides/chart-values.md", skipped: []string{"skopeo", "helm upgrade"}},
	}

	// announcement is how a section warns of an outage. The group is the name of the port.
	announcement = regexp.MustCompile("\\*\\*This step causes an outage of the port `(\\w+)`")
	linkedPage   = regexp.MustCompile(`\]\(([\w./-]+\.md)`)
	exportLine   = regexp.MustCompile(`(?m)^export .*\n`)
	lastLine     = regexp.MustCompile(`.+\n\z`)
	errorLine    = regexp.MustCompile(`(?m)^Error: `)
)

func TestEachGuideThatTheMainPagesLinkToIsFollowed(t *testing.T) {
	followed := []string{pipelineGuide} // That guide has a project and a test of its own.
	for _, p := range slices.Concat(mainPages, linkedGuides) {
		followed = append(followed, p.path)
		for _, text := range p.skipped {
			assert.Contains(t, guide.Page(t, p.path), text, "%s no longer has a skipped command", p.path)
		}
	}
	for _, p := range mainPages {
		for _, link := range linkedPage.FindAllStringSubmatch(guide.Page(t, p.path), -1) {
			target := filepath.Join(filepath.Dir(p.path), link[1])
			if filepath.Dir(target) == "docs/guides" {
				assert.Contains(t, followed, target, "%s links to this guide, so add it to linkedGuides", p.path)
			}
		}
	}
}

// The test follows all pages in one folder and one namespace. With -v, it logs the output that the pages can show.
// An outage is a port of the Service without a ready endpoint. No ingress controller runs, so routes carry no traffic.
func TestTheManualCarriesOneProjectWithoutAnUnannouncedOutage(t *testing.T) {
	site := productionsite.Start(t)
	wholeoperator.ServePortForwarding(site.Env, site.Fleet)
	site.InstallGatewayAPI("httproutes", "tlsroutes", "backendtlspolicies")
	site.Kubectl("apply", "--filename="+env.File(t, "hack/demo/chart-values.yaml")) // The pages show the demo's output.
	e := site.At("default")
	e.Patience = 5 * time.Minute // A block of commands can contain a whole rollout.
	f := &follower{reader: newReader(e), outages: watchOutages(e, "shop"), exports: "export ENTITLEMENT_KEY=any\n"}
	for _, p := range mainPages {
		f.followPage(p)
	}
	const productionSettings = "{.metadata.uid} {.spec.license} {.spec.version} {.spec.rolloutGate.requests}"
	settings := e.Field("dp/shop", productionSettings)
	require.Contains(t, settings, `"use":"production"`)
	for _, p := range linkedGuides {
		f.followPage(p)
		require.Equal(t, settings, e.Field("dp/shop", productionSettings), "%s replaces the service", p.path)
		require.Contains(t, e.ReadyEndpoints("shop"), "shop-2:8443", "%s leaves fewer than three gateways", p.path)
	}
	f.run(guide.FirstBlock(t, secondPart, "Clean up"))
	f.awaitOutage()
}

// follower is a reader who keeps one terminal, and makes each edit that a page shows.
type follower struct {
	reader
	outages *outages
	// exports has the commands with which earlier blocks have set variables.
	exports string
}

func (f *follower) followPage(p page) {
	for _, section := range guide.Sections(f, p.path) {
		f.Logf("%s: %s", p.path, section.Heading)
		f.followSection(section, p.skipped)
		if announced := announcement.FindStringSubmatch(section.Text); announced != nil {
			require.Equal(f, announced[1:], f.awaitOutage(), "%s: %q announces another outage", p.path, section.Heading)
		}
		require.Empty(f, f.outages.take(), "%s: %q takes these ports down unannounced", p.path, section.Heading)
	}
	f.Ready("shop")
	f.run("kubectl datapower test shop")
	if p.path != firstPart { // The second part adds these ports.
		require.Contains(f, f.get("http", 8081), `"orders"`, "%s breaks the way to the backend", p.path)
		require.Contains(f, f.get("https", 8443), `"world"`, "%s breaks HTTPS", p.path)
	}
	require.Empty(f, f.outages.take(), "%s takes these ports down unannounced", p.path)
}

// get returns the response from a port of the Service. The client trusts only the project's current certificate.
func (f *follower) get(scheme string, port int) string {
	return f.run(fmt.Sprintf(`kubectl port-forward service/shop %[2]d >/dev/null &
		curl -sS --retry 5 --retry-connrefused --cacert tls.crt %[1]s://localhost:%[2]d/`, scheme, port))
}

func (f *follower) awaitOutage() (ports []string) {
	f.Eventually("the expected outage is observed", func() bool {
		ports = f.outages.take()
		return len(ports) > 0
	})
	return ports
}

func (f *follower) followSection(section guide.Section, skipped []string) {
	for i, block := range section.Blocks {
		isInBlock := func(text string) bool { return strings.Contains(block.Text, text) }
		switch {
		case block.Language == "sh" && slices.ContainsFunc(skipped, isInBlock):
			f.Logf("Skipped:\n%s", block.Text)
		case block.Language == "sh":
			f.enter(block.Text, shownOutput(section.Blocks[i+1:]))
		case block.Language == "diff":
			f.edit(block)
		case block.File != "":
			f.save(block.File, block.Text)
		default: // The block is output, or an excerpt that names no file.
			assert.Contains(f, []string{"", "text", "yaml"}, block.Language, "%s: use sh for commands", section.Heading)
		}
	}
}

// shownOutput returns the first block if that block is output, and not a screen of the live view.
func shownOutput(blocks []guide.Block) string {
	if len(blocks) == 0 || blocks[0].Language != "text" || strings.HasPrefix(blocks[0].Text, "Service ") {
		return ""
	}
	return blocks[0].Text
}

// enter runs commands, and compares their output. The last command must fail exactly if the page shows an error.
func (f *follower) enter(commands, shown string) {
	switch {
	case strings.Contains(shown, "ChartValuesAccepted"): // The page tells the reader to wait for this event.
		f.awaitChartValues()
	case strings.Contains(commands, "datapower peering"): // The first pod can become the primary after Ready.
		f.Eventually("the peering is as shown", func() bool { return len(f.missing(shown, f.run(commands))) == 0 })
		return
	case strings.Contains(shown, "the rollout is stopped"): // The gate's full timeout would only lengthen the test.
		file := filepath.Join(f.folder, "shop/datapowerservice.yaml")
		timeout := "timeoutSeconds: 30"
		if strings.Contains(commands, "$OVERLAY") {
			file = filepath.Join(f.folder, "overlays/prod/service.yaml")
			timeout = "timeoutSeconds: 120"
		}
		env.EditFile(f, file, timeout, "timeoutSeconds: 5")
		defer env.EditFile(f, file, "timeoutSeconds: 5", timeout)
	}
	script := commands
	if errorLine.MatchString(shown) {
		script = lastLine.ReplaceAllString(commands, "! $0")
	}
	printed := f.run("exec 2>&1\n" + f.exports + script)
	f.Logf("$ %s%s", commands, printed)
	f.compare(shown, printed)
	f.exports += strings.Join(exportLine.FindAllString(commands, -1), "")
}

func (f *follower) awaitChartValues() {
	f.At("datapower-system").Event(config.ChartValuesConfigMap, "ChartValuesAccepted")
	f.Becomes("pod/shop-0", ".spec.containers[0].image", "mirror.example.com/datapower/datapower-prod:11.0.0.3")
}

func (f *follower) edit(diff guide.Block) {
	text := "\n" + env.ReadFile(f, filepath.Join(f.folder, diff.File)) // Each line now follows a line end.
	for _, hunk := range guide.Hunks(diff.Text) {
		before := "\n" + hunk.Before
		require.Equal(f, 1, strings.Count(text, before), "%s must have these lines once:%s", diff.File, before)
		text = strings.Replace(text, before, "\n"+hunk.After, 1)
	}
	f.save(diff.File, text[1:])
}

func (f *follower) save(file, text string) {
	require.NoError(f, os.WriteFile(filepath.Join(f.folder, file), []byte(text), 0o600))
}
