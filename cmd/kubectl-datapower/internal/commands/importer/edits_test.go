// SPDX-License-Identifier: Apache-2.0

package importer_test

import (
	"flag"
	"fmt"
	"math/rand/v2"
	"os"
	"path"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/datapower-operator/datapower-operator/api/datapower/v1beta3"
	"github.com/datapower-operator/datapower-operator/cmd/kubectl-datapower/internal/project/manifest"
	"github.com/datapower-operator/datapower-operator/internal/gatewayconfig"
	"github.com/datapower-operator/datapower-operator/internal/gatewayconfig/textfile"
	simulated "github.com/datapower-operator/datapower-operator/test/gateway/config"
	. "github.com/datapower-operator/datapower-operator/test/lib/plugintest"
)

var editCount = flag.Int("edits", 6, "the number of random edits of an overlay")

// overlay is the folder prod and further layers, as a person edits them.
type overlay struct {
	*Terminal
	random *rand.Rand
	// configMaps are the generators of the project.
	configMaps []string
	// layers has the kustomizations by their folders. The embedded layer is the one that the person is editing.
	layers map[string]*layer
	*layer
	// deployed is the folder of the last overlay.
	deployed string
	// restatesProxy is true if prod has a copy of the project's commands, which has priority over prod's component.
	restatesProxy bool
}

// layer has the lines of a kustomization.
type layer struct {
	folder                      string
	generators, patches, others []string
}

// addLayer begins the edit of a new kustomization.
func (o *overlay) addLayer(folder, firstLine string) {
	o.layer = &layer{folder: folder, others: []string{firstLine}}
	o.layers[folder] = o.layer
}

// open begins the edit of the layer that has a file.
func (o *overlay) open(file string) {
	folder, _, _ := strings.Cut(file, "/")
	require.Contains(o.T, o.layers, folder)
	o.layer = o.layers[folder]
}

func draw[T any](o *overlay, choices ...T) T { return choices[o.random.IntN(len(choices))] }

// newOverlay writes a project of init or import, and an overlay. Each project has a service proxy in the domain shop.
func newOverlay(t *testing.T, seed uint64) *overlay {
	o := &overlay{Terminal: offline(t, nil), random: rand.New(rand.NewPCG(seed, 0)), layers: map[string]*layer{}}
	namespace := draw(o, "--namespace=", "--namespace=team")
	require.NoError(t, o.Run("init", "shop", acceptFree, namespace, "--backend=http://dev"))
	switch draw(o, "init", "init without a file for environments", "import") {
	case "import":
		Files{"in/shop.cfg": o.read(shopFolder + "shop.cfg"), "in/local/routes.xml": "<dev/>",
			"in/local/js/a.js": "var dev;"}.Write(t)
		require.NoError(t, os.RemoveAll("shop"))
		require.NoError(t, o.Run("import", "shop=in", "--name=shop", namespace))
		replaceIn(t, shopService, "accept: false", "accept: true")
	case "init without a file for environments":
		require.NoError(t, os.RemoveAll(shopFolder+"environment"))
		o.remove(shopKustomization, `- files:\n.*environment.cfg\n.*\n`)
		o.remove(shopService, `, shop-shop-environment`)
		fallthrough
	default:
		Files{shopFolder + "scripts/a.js": "var dev;"}.Write(t)
		replaceIn(t, shopKustomization, "configMapGenerator:\n",
			"configMapGenerator:\n- {name: shop-shop-scripts, files: [domains/shop/scripts/a.js]}\n")
		replaceIn(t, shopService, "config: [shop-shop", "local: [shop-shop-scripts]\n        config: [shop-shop")
	}
	base, _ := manifest.ReadLayer("shop")
	for _, generator := range base.DataGenerators() {
		o.configMaps = append(o.configMaps, generator.Name)
	}
	Files{"common/kustomization.yaml": "resources: [../shop]"}.Write(t)
	o.addLayer("prod", "resources: [../"+draw(o, "shop", "shop", "common")+"]")
	o.deployed = "prod"
	return o
}

func (o *overlay) read(file string) string {
	data, err := os.ReadFile(file)
	require.NoError(o.T, err)
	return string(data)
}

func (o *overlay) remove(file, pattern string) {
	Files{file: regexp.MustCompile(pattern).ReplaceAllString(o.read(file), "")}.Write(o.T)
}

func (o *overlay) lint() error {
	for _, l := range o.layers {
		lines := slices.Concat(l.others, []string{"patches:"}, l.patches, []string{"configMapGenerator:"}, l.generators)
		Files{l.folder + "/kustomization.yaml": strings.Join(lines, "\n")}.Write(o.T)
	}
	return o.Run("lint", "--strict", o.deployed)
}

// add saves a file in some folder of the overlay. It lists the file in some ConfigMap, or forgets to do so.
func (o *overlay) add(name, content string) {
	file := draw(o, "", "", "files/", "domains/shop/") + name
	Files{o.folder + "/" + file: content}.Write(o.T)
	configMap := draw(o, o.configMaps...)
	merge := "- {name: %s, behavior: merge, files: [%s]}"
	switch o.random.IntN(8) {
	case 0, 1:
	case 2:
		generator := draw(o, configMap, "more-"+o.folder)
		o.generators = append(o.generators, fmt.Sprintf("- {name: %s, files: [%s]}", generator, file))
	case 3: // The file was moved after it had been listed.
		o.generators = append(o.generators, fmt.Sprintf(merge, configMap, "old/"+name))
	default:
		o.generators = append(o.generators, fmt.Sprintf(merge, configMap, file))
	}
}

func (o *overlay) move(from, to string) {
	Files{to: o.read(from)}.Write(o.T)
	require.NoError(o.T, os.Remove(from))
	o.unlist(from)
}

func (o *overlay) unlist(file string) {
	o.open(file)
	o.generators = slices.DeleteFunc(o.generators, func(line string) bool {
		return strings.HasSuffix(line, "["+strings.TrimPrefix(file, o.folder+"/")+"]}")
	})
}

// follow does what the output of a command advises. It reports whether it has understood an advice.
func (o *overlay) follow(advice string) (isUnderstood bool) {
	step := func(pattern string, do func(match []string)) {
		if match := regexp.MustCompile(pattern).FindStringSubmatch(advice); match != nil {
			do(match)
			isUnderstood = true
		}
	}
	step(`(\w+/)kustomization.yaml lists (\S+), which does not exist`, func(m []string) { o.unlist(m[1] + m[2]) })
	step(`add "behavior: merge" .* in (\S+)`, func(m []string) {
		o.open(m[1])
		o.generators[0] = strings.Replace(o.generators[0], "files:", "behavior: merge, files:", 1)
	})
	step(`^([^:]+).* remove the file from its present list`, func(m []string) { o.unlist(m[1]) })
	step(`remove (prod\S+) from its present list`, func(m []string) { o.unlist(m[1]) })
	step(`^([^:]+).* move the setting into (\S+),`, func(m []string) { o.move(m[1], m[2]) })
	step(`^([^:]+).* use the name (\S+),`, func(m []string) { o.move(m[1], path.Join(path.Dir(m[1]), m[2])) })
	step(`^([^:]+).* save the file as UTF-8`, func(m []string) {
		text, err := textfile.Decode([]byte(o.read(m[1])))
		require.NoError(o.T, err)
		Files{m[1]: text}.Write(o.T)
	})
	step(`move (prod\S+) to (\S+),`, func(m []string) { o.move(m[1], m[2]) })
	step(`add the line "(.*?)".* to configMapGenerator in (\S+)( [\[(]|\n)`, func(m []string) {
		o.open(m[2])
		o.generators = append(o.generators, m[1])
	})
	step(`add the line "(.*?)" to patches in (\S+)`, func(m []string) {
		o.open(m[2])
		o.patches = append(o.patches, m[1])
	})
	step(`set "(.*)" in (\S+)`, func(m []string) {
		o.open(m[2])
		o.others = append(o.others, m[1])
	})
	step(`run kubectl datapower (import --repack prod)`, func(m []string) {
		require.NoError(o.T, o.Run(strings.Fields(m[1])...))
		o.follow(o.Out.String())
	})
	return isUnderstood
}

// lowerLayersFirst returns the findings in the order in which the layers were written. The advice for a layer assumes
// that the layers below it are right.
func lowerLayersFirst(output string) []string {
	rank := func(finding string) int {
		folder, _, _ := strings.Cut(finding, "/")
		return slices.Index([]string{"extra", "eu"}, folder)
	}
	findings := strings.Split(output, "\n")
	slices.SortStableFunc(findings, func(a, b string) int { return rank(a) - rank(b) })
	return findings
}

// outcome is what the gateways of the overlay start with.
type outcome struct {
	service *v1beta3.DataPowerService
	files   simulated.Files
}

func (o *overlay) start() (*v1beta3.DataPowerService, simulated.Files) {
	objects, err := manifest.Read(manifest.Sources{Files: []string{o.deployed}})
	require.NoError(o.T, err)
	secrets := gatewayconfig.Objects{"shop-user-admin": {"password": []byte("old-value")}}
	for _, object := range objects {
		if object.GetKind() == v1beta3.KindSecret {
			secrets[object.GetName()], err = manifest.Data(object.Unstructured)
			require.NoError(o.T, err)
		}
	}
	return assembled(o.T, secrets, o.deployed)
}

// edit makes a change, and returns a function that reports whether the change has arrived.
type edit func(o *overlay) (hasArrived func(outcome) bool)

func editBackend(o *overlay) func(outcome) bool {
	const small = "top; configure terminal;\nmpgw \"proxy\"\n  backend-url \"http://prod\"\nexit\n"
	copied := strings.Replace(o.read(shopFolder+"shop.cfg"), "http://dev", "http://prod", 1)
	if draw(o, false, false, true) {
		o.add("shop.cfg", copied)
		o.restatesProxy = true
	} else {
		o.add(draw(o, "prod.cfg", "a.cfg", "zz.cfg", "environment.cfg", "layer1-prod.cfg"),
			draw(o, small, PowerShell(small), strings.ReplaceAll(small, "  ", "")))
	}
	return func(got outcome) bool {
		backend, _ := simulated.Load(got.files).Backend("shop", "http")
		return backend.URL == "http://prod"
	}
}

func editLocalFile(o *overlay) func(outcome) bool {
	name := "a.js"
	if slices.Contains(o.configMaps, "shop-shop-local") {
		name = draw(o, "js/a.js", "routes.xml")
	}
	content := map[string]string{".js": "var prod;", ".xml": "<prod/>"}[path.Ext(name)]
	if name != "a.js" && draw(o, false, false, true) {
		Files{"prod/domains/shop/local/" + name: content}.Write(o.T)
	} else {
		o.add(path.Base(name), content)
	}
	return func(got outcome) bool {
		return string(got.files[simulated.FileAt("shop", "local:///"+name)]) == content
	}
}

func editReplicas(o *overlay) func(outcome) bool {
	const header = "apiVersion: datapower.ibm.com/v1beta3\nkind: DataPowerService\n"
	Files{"prod/" + draw(o, "service.yaml", "patches/size.yml"): draw(o,
		header+"metadata: {name: shop}\nspec: {replicas: 2}", "- {op: add, path: /spec/replicas, value: 2}",
	)}.Write(o.T)
	return func(got outcome) bool { return *got.service.Spec.Replicas == 2 }
}

func editPassword(o *overlay) func(outcome) bool {
	o.others = append(o.others, "secretGenerator: [{name: shop-user-admin, literals: [password=new-value]}]")
	return func(got outcome) bool { return got.service.Spec.Users[0].PasswordSecret != "shop-user-admin" }
}

// addFurtherLayers adds the overlay eu on top of prod, a component, both or neither. Each of them makes a setting of
// its own, and sets request-type. It returns the settings that the gateways must get.
func (o *overlay) addFurtherLayers() (settings map[string]string) {
	settings = map[string]string{}
	addFile := func(direction, requestType string) {
		const format = "mpgw \"proxy\"\n  %s-attachments reject\n  request-type %s\nexit\n"
		o.add(draw(o, "environment.cfg", "environment.cfg", "prod.cfg", "eu.cfg", "layer1-prod.cfg", "layer2-eu.cfg"),
			fmt.Sprintf(format, strings.ToLower(direction), requestType))
		settings[direction+"Attachments"] = "reject"
	}
	hasRegion := draw(o, true, true, false)
	listsComponent := draw(o, "", "prod", "eu")
	hasComponent := (listsComponent == "prod" && !o.restatesProxy) || (listsComponent == "eu" && hasRegion)
	if hasComponent {
		o.addLayer("extra", "kind: Component")
		addFile("Request", "xml")
	}
	if hasRegion {
		o.addLayer("eu", "resources: [../prod]")
		o.deployed = "eu"
		addFile("Response", "json")
		settings["RequestType"] = "json"
	}
	if user := o.layers[listsComponent]; hasComponent {
		user.others = append(user.others, "components: [../extra]")
	}
	return settings
}

// addNeutralFiles adds files that are not meant for the gateways, and settings that repeat those of the base.
func (o *overlay) addNeutralFiles() {
	Files{
		"README.md": "", "deploy.sh": "", "a.js~": "", "values.yaml": "replicas: 2", "tests/request.xml": "<a/>",
		"eu/kustomization.yaml": "", "eu/eu.cfg": "", "node_modules/a/index.js": "", "invalid.yaml": "a: [",
		"built.yaml": o.read(shopService) + "---\n{kind: ConfigMap}", "other.yaml": PlainService,
		"b.cfg":     "matching \"all\"\n  urlmatch \"*\"\nexit\nacl \"prod\"\n  allow 10.0.0.0/8\nexit\n",
		"a.test.js": "", "commitlint.config.js": "",
	}.Below("prod/").Write(o.T)
	o.generators = append(o.generators, "- {name: shop-shop-config, behavior: merge, files: [b.cfg]}")
}

func TestAnEditOfAnOverlayHasAnEffectOrLintSaysHowItGetsOne(t *testing.T) {
	edits := []edit{editBackend, editLocalFile, editBackend, editLocalFile, editReplicas, editPassword}
	for seed := range *editCount {
		t.Run(fmt.Sprint(seed), func(t *testing.T) {
			o := newOverlay(t, uint64(seed))
			hasArrived := edits[seed%len(edits)](o)
			if draw(o, false, true) {
				o.addNeutralFiles()
			}
			settings := o.addFurtherLayers()
			for steps := 0; o.lint() != nil; steps++ {
				output := o.Out.String()
				t.Log(o.generators, output)
				require.Less(t, steps, 6*len(o.layers), "The advice leads in a circle.")
				require.True(t, slices.ContainsFunc(lowerLayersFirst(output), o.follow), "No finding has advice.")
			}
			service, files := o.start()
			assert.True(t, hasArrived(outcome{service, files}), o.generators)
			proxy := simulated.Load(files).Domain("shop").Object(simulated.ClassGateway, "proxy")
			for name, value := range settings {
				assert.Equal(t, value, proxy.Text(name), name)
			}
		})
	}
}

func TestNeutralEditsOfAnOverlayCauseNoFinding(t *testing.T) {
	for seed := range max(1, *editCount/6) {
		o := newOverlay(t, uint64(seed))
		o.addNeutralFiles()
		require.NoError(t, o.lint(), o.Out.String())
	}
}
