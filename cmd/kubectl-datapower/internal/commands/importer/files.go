// SPDX-License-Identifier: Apache-2.0

package importer

import (
	"bytes"
	"cmp"
	"embed"
	"errors"
	"path"
	"strings"
	"text/template"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/util/version"
	"sigs.k8s.io/kustomize/api/types"
	"sigs.k8s.io/yaml"

	operator "github.com/datapower-operator/datapower-operator"
	"github.com/datapower-operator/datapower-operator/api/datapower/v1beta3"
	"github.com/datapower-operator/datapower-operator/cmd/kubectl-datapower/internal/project/domainfiles"
	"github.com/datapower-operator/datapower-operator/cmd/kubectl-datapower/internal/project/export"
	"github.com/datapower-operator/datapower-operator/internal/config"
)

// Names in the folder.
const (
	ReportFile        = "REPORT.md"
	readmeFile        = "README.md"
	secretsFile       = "create-secrets.sh"
	deployFile        = "deploy.sh"
	serviceFile       = "datapowerservice.yaml"
	kustomizationFile = "kustomization.yaml"
	referencesFile    = "name-references.yaml"
	ignoreFile        = ".gitignore"
	attributesFile    = ".gitattributes"
	domainsFolder     = domainfiles.Folder
	localFolder       = domainfiles.Local
)

// attributes keep Git from converting line ends: the archives would no longer match the files, and the script would not run.
const attributes = "* -text\n"

// notIgnored keeps the archives in Git, because many repositories ignore *.tgz for Helm's charts.
const notIgnored = "!/" + domainsFolder + "/*/" + localFolder + "*" + appliedSuffix + "\n"

// defaultChannel is for backups that are not newer.
const defaultChannel = "10.6-lts"

//go:embed templates
var templates embed.FS

// report is the data of the templates of import.
type report struct {
	Name, Namespace, Firmware, Version, License string
	Secrets                                     []export.Secret
	Domains                                     []domainReport
	Guesses, Skipped                            []string
	// IsChannel is true if Version is a channel, and not an exact version.
	IsChannel bool
	// SurgeConflicts are the objects because of which the service gets no extra pod.
	SurgeConflicts []string
	// ManagementFile is the file in which the import has enabled REST management, or "".
	ManagementFile string
}

type domainReport struct {
	Name, Folder string
	Files        int
	Notes        export.Notes
}

// service is a DataPowerService without status.
type service struct {
	metav1.TypeMeta `json:",inline"`
	Metadata        metav1.ObjectMeta            `json:"metadata"`
	Spec            v1beta3.DataPowerServiceSpec `json:"spec"`
}

// writeTop writes the files at the top of an import's folder.
func (im *importer) writeTop() error {
	im.spec.Replicas = new(int32(1))
	im.spec.Version = cmp.Or(im.Version, channelFor(im.Catalogue, im.report.Firmware))
	im.spec.License = v1beta3.License{Use: v1beta3.LicenseUse(im.Use)}
	if ids := im.Catalogue.LicensesFor(im.spec.Version, im.Use); len(ids) > 0 {
		im.spec.License.License = ids[0]
	}
	im.report.Name, im.report.Namespace = im.Name, im.Namespace
	im.report.Version, im.report.License = im.spec.Version, im.spec.License.License
	exact, _ := im.Catalogue.Resolve(im.spec.Version)
	im.report.IsChannel = exact != im.spec.Version
	return errors.Join(
		im.writeTemplate(ReportFile, ReportFile, im.report), im.writeTemplate(secretsFile, secretsFile, im.report),
		im.writeYAML(serviceFile, service{
			TypeMeta: metav1.TypeMeta{APIVersion: v1beta3.GroupVersion.String(), Kind: "DataPowerService"},
			Metadata: metav1.ObjectMeta{Name: im.Name}, Spec: im.spec,
		}),
		im.writeKustomization())
}

// writeKustomization writes the files for Git and Kustomize. Call it last, so that the folder of a killed command
// cannot be applied.
func (im *importer) writeKustomization() error {
	return errors.Join(
		im.write(attributesFile, []byte(attributes), 0o644), im.write(ignoreFile, []byte(notIgnored), 0o644),
		im.write(referencesFile, []byte(operator.NameReferences), 0o644),
		im.writeYAML(kustomizationFile, types.Kustomization{
			TypeMeta:  types.TypeMeta{APIVersion: types.KustomizationVersion, Kind: types.KustomizationKind},
			Namespace: im.Namespace, Resources: []string{serviceFile}, ConfigMapGenerator: im.generators,
			Configurations: []string{referencesFile},
			GeneratorOptions: &types.GeneratorOptions{
				Labels: map[string]string{domainfiles.Label: im.Name}, Annotations: export.Annotations(),
				DisableNameSuffixHash: !im.AppendHash,
			},
		}))
}

func (im *importer) writeYAML(name string, object any) error {
	data, err := yaml.Marshal(object)
	if err != nil {
		return err
	}
	return im.write(name, data, 0o644)
}

// writeTemplate writes the file name from the template templates/SOURCE.tmpl.
func (im *importer) writeTemplate(name, source string, data any) error {
	code := func(text string) string {
		return "`" + strings.Join(strings.Fields(strings.ReplaceAll(text, "`", "'")), " ") + "`"
	}
	cell := func(text string) string { return strings.ReplaceAll(code(text), "|", `\|`) }
	functions := template.FuncMap{"code": code, "cell": cell}
	source = "templates/" + source + ".tmpl"
	parsed, err := template.New(path.Base(source)).Funcs(functions).ParseFS(templates, source)
	if err != nil {
		return err
	}
	var text bytes.Buffer
	if err := parsed.Execute(&text, data); err != nil {
		return err
	}
	if path.Ext(name) == ".sh" {
		return im.write(name, text.Bytes(), 0o755)
	}
	return im.write(name, text.Bytes(), 0o644)
}

// later returns the later of two firmware versions. Either may be empty.
func later(a, b string) string {
	first, errFirst := version.ParseGeneric(a)
	second, errSecond := version.ParseGeneric(b)
	if errSecond == nil && (errFirst != nil || second.GreaterThan(first)) {
		return b
	}
	return cmp.Or(a, b)
}

// channelFor returns the default channel, or the newest if the firmware is of a later release: older firmware lacks its commands.
func channelFor(catalogue *config.Catalogue, firmware string) string {
	releaseOf := func(name string) *version.Version {
		exact, _ := catalogue.Resolve(name)
		parsed, err := version.ParseGeneric(cmp.Or(exact, name))
		if err != nil {
			return version.MajorMinor(0, 0)
		}
		return version.MajorMinor(parsed.Major(), parsed.Minor()).WithPatch(parsed.Patch())
	}
	chosen := defaultChannel
	for _, channel := range catalogue.Channels() {
		if releaseOf(firmware).GreaterThan(releaseOf(defaultChannel)) && releaseOf(channel).GreaterThan(releaseOf(chosen)) {
			chosen = channel
		}
	}
	return chosen
}
