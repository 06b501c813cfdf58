// SPDX-License-Identifier: Apache-2.0

// Package lint checks DataPowerServices and their files without a cluster, with the operator's own functions.
package lint

import (
	"cmp"
	"fmt"
	"maps"
	"path/filepath"
	"slices"
	"strings"
	"time"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"github.com/datapower-operator/datapower-operator/api/datapower/v1beta3"
	"github.com/datapower-operator/datapower-operator/cmd/kubectl-datapower/internal/cli/chart"
	"github.com/datapower-operator/datapower-operator/cmd/kubectl-datapower/internal/project/domainfiles"
	"github.com/datapower-operator/datapower-operator/cmd/kubectl-datapower/internal/project/export"
	"github.com/datapower-operator/datapower-operator/cmd/kubectl-datapower/internal/project/manifest"
	"github.com/datapower-operator/datapower-operator/internal/gatewayconfig"
	"github.com/datapower-operator/datapower-operator/internal/gatewayconfig/archive"
	"github.com/datapower-operator/datapower-operator/internal/gatewayconfig/credentials"
	"github.com/datapower-operator/datapower-operator/internal/gatewayconfig/finding"
	"github.com/datapower-operator/datapower-operator/internal/gatewayconfig/script"
	"github.com/datapower-operator/datapower-operator/internal/service/revision"
	"github.com/datapower-operator/datapower-operator/internal/util/text"
)

// Rules in addition to those of gatewayconfig.
const (
	RuleAdmission        = "admission"
	RuleLicense          = "license"
	RuleOutdatedArchive  = "outdated-archive"
	RuleMetering         = "metering"
	RuleUncheckedPort    = "unchecked-port"
	RuleUnlistedFile     = "unlisted-file"
	RuleMisplacedFile    = "misplaced-file"
	RuleDiscardedSetting = "discarded-setting"
	RulePrivateKey       = "private-key"
)

// Finding is a problem at a place in a file. It contains no secret value.
type Finding struct {
	manifest.Position
	Severity finding.Severity `json:"severity"`
	Rule     string           `json:"rule"`
	Message  string           `json:"message"`
}

// String has the form that editors and CI systems link.
func (f Finding) String() string {
	if f.Line > 0 {
		f.File += fmt.Sprint(":", f.Line)
	}
	return text.ForTerminal(fmt.Sprintf("%s: %s: %s [%s]", f.File, f.Severity, f.Message, f.Rule))
}

// Linter collects findings.
type Linter struct {
	chart    *chart.Chart
	settings gatewayconfig.Settings
	findings []Finding
	// project is zero unless a kustomization is being checked.
	project project
}

// New returns a Linter with the defaults of a chart.
func New(c *chart.Chart) (*Linter, error) {
	settings, err := gatewayconfig.SettingsFrom(c.Values)
	return &Linter{chart: c, settings: settings, findings: []Finding{}}, err
}

// Error adds an error.
func (l *Linter) Error(at manifest.Position, rule, message string) {
	l.findings = append(l.findings, Finding{at, finding.Error, rule, message})
}

func (l *Linter) warn(at manifest.Position, rule, message string) {
	l.findings = append(l.findings, Finding{at, finding.Warning, rule, message})
}

func (l *Linter) note(at manifest.Position, rule, message string) {
	l.findings = append(l.findings, Finding{at, finding.Note, rule, message})
}

// Findings returns each finding once, by file and line.
func (l *Linter) Findings() []Finding {
	slices.SortFunc(l.findings, func(a, b Finding) int {
		return cmp.Or(cmp.Compare(a.File, b.File), cmp.Compare(a.Line, b.Line), cmp.Compare(a.Message, b.Message))
	})
	l.findings = slices.Compact(l.findings)
	return l.findings
}

// Objects checks the services, monitors and APIs among objects, and returns their number.
func (l *Linter) Objects(objects []manifest.Object) (checked int) {
	for _, object := range objects {
		l.keysAndSize(object)
		if l.chart.Renders(object.Unstructured) || object.GroupVersionKind().GroupKind() == monitorKind {
			stored, rendered := l.check(object, objects)
			l.staleReferences(object, objects)
			l.advise(object, stored, rendered)
			checked++
		}
	}
	l.checkRoots(objects)
	return checked
}

// Spec checks one resource without its ConfigMaps and Secrets. It returns a valid service or API as the API server
// would store it, and otherwise nil.
func (l *Linter) Spec(object manifest.Object) *unstructured.Unstructured {
	stored, _ := l.check(object, nil)
	l.findings = slices.DeleteFunc(l.findings, func(f Finding) bool {
		return f.Rule == finding.MissingObject
	})
	return stored
}

// check returns a valid service or API as the API server would store it, and the objects that the chart renders for it.
func (l *Linter) check(
	object manifest.Object, all []manifest.Object,
) (stored *unstructured.Unstructured, rendered []*unstructured.Unstructured) {
	switch {
	case chart.IsService(object.Unstructured):
		var service *v1beta3.DataPowerService
		if stored, service = l.admit(object); service != nil {
			l.inputs(object, service, all)
			l.requestSecrets(object, service, all)
		}
	case l.chart.Renders(object.Unstructured):
		stored = l.admitAPI(object)
	case object.GroupVersionKind().GroupKind() == monitorKind:
		l.admitMonitor(object)
	}
	if stored == nil {
		return nil, nil
	}
	rendered, err := l.chart.Render(stored, chart.Cluster{})
	if err != nil {
		l.Error(object.Field(pathIn(err.Error())), RuleAdmission, err.Error())
		return nil, nil
	}
	return stored, rendered
}

// inputs checks the ConfigMaps and Secrets of a service.
func (l *Linter) inputs(object manifest.Object, service *v1beta3.DataPowerService, all []manifest.Object) {
	in, size := l.readInputs(object, service, all)
	l.keysOfExtras(object, service, in.content)
	if err := size.Check(); err != nil { // The operator does not assemble such inputs either.
		l.Error(object.Field("spec.domains"), finding.Limit, err.Error())
		return
	}
	for i := range service.Spec.Peering {
		p := &service.Spec.Peering[i]
		p.TLSSecret, p.PasswordSecret = p.Secrets(service.Name)
	}
	var scripts script.Reader
	settings := serviceSettings{undone: map[string][]undoneSetting{}}
	result := gatewayconfig.Assemble(gatewayconfig.Input{
		Name: service.Name, Spec: &service.Spec, Settings: l.settings, Offline: true, Strict: true, Now: time.Now(),
		ConfigMaps: in.content[v1beta3.KindConfigMap], Secrets: in.content[v1beta3.KindSecret],
		ReadScript: scripts.Read, Trace: settings.trace,
	})
	settings.finishDomain()
	if err := scripts.Close(); err != nil {
		l.Error(object.Field("spec.domains"), finding.UncheckedFile, "the scripts are not checked: "+err.Error())
	}
	for _, f := range result.Findings {
		l.findings = append(l.findings, l.located(f, object, in))
	}
	for _, domain := range service.Spec.Domains {
		if domain.DPApp == nil {
			continue
		}
		l.reportMisplaced(domain, service.Spec, in)
		l.reportStrayCopies(domain, service.Spec.Domains, in)
		if len(domain.DPApp.Config) > 0 {
			l.reportUndone(domain, settings.undone[domain.Name], in)
		}
		l.checkLayers(domain, result, in)
	}
}

// checkLayers checks what the overlays and components of a build do to the commands of a domain.
func (l *Linter) checkLayers(domain v1beta3.Domain, assembled gatewayconfig.Result, in *inputs) {
	if len(l.project.layers) < 2 {
		return
	}
	replaced := in.replacedFiles(domain)
	l.reportReplaced(domain, replaced, in)
	hidesCommands := func(gap finding.Gap) bool {
		return gap.Kind == finding.GapHiddenCommands && gap.Domain == domain.Name
	}
	if assembled.Parts != nil && !assembled.HasOtherSources && !slices.ContainsFunc(assembled.Gaps, hidesCommands) {
		l.reportUnusedObjects(domain, replaced, in)
	}
}

// readInputs finds the objects that a service names. Secrets are rarely in Git, so an absent one is no finding.
func (l *Linter) readInputs(
	object manifest.Object, service *v1beta3.DataPowerService, all []manifest.Object,
) (*inputs, revision.InputSize) {
	in := newInputs()
	budget := archive.NewBudget()
	total := revision.InputSize{Objects: len(v1beta3.References(service)) + len(v1beta3.GeneratedSecrets(service))}
	for _, ref := range v1beta3.References(service) {
		source, found := manifest.Find(all, ref.Kind, service.Namespace, ref.Name)
		if !found {
			in.isIncomplete = in.isIncomplete || ref.Kind == v1beta3.KindConfigMap
			l.absentInput(object, ref, all)
			continue
		}
		if _, encrypted := source.Object["sops"]; encrypted {
			continue
		}
		data, err := manifest.Data(source.Unstructured)
		if err != nil {
			l.Error(source.Field("data"), finding.InvalidValue, err.Error())
			continue
		}
		in.content[ref.Kind][ref.Name] = data
		in.sources[revision.Ref{Kind: ref.Kind, Name: ref.Name}] = source
		total.Add(revision.InputSize{Keys: len(data), Bytes: l.object(in, ref, budget)})
	}
	return in, total
}

// located returns a finding of the assembly at its position in the user's files.
func (l *Linter) located(found finding.Finding, service manifest.Object, in *inputs) Finding {
	f := l.withOverlayAdvice(l.withSubfolderAdvice(found), in)
	source, isKnown := in.source(f.Place)
	switch {
	case !isKnown && f.Line > 0:
		return Finding{service.Field(f.Field), f.Severity, f.Rule, f.Text()}
	case !isKnown:
		return Finding{service.Field(f.Field), f.Severity, f.Rule, f.String()}
	}
	if at, isInFolder := in.positionInLocal(f.Place); isInFolder {
		return Finding{at, f.Severity, f.Rule, f.Text()}
	}
	message := f.Text()
	isReworded := f.Message != found.Message
	if f.Line == 0 && !isReworded { // The position may not show which object and key are meant.
		message = f.String()
	}
	return Finding{source.Key(f.Key, f.Line), f.Severity, f.Rule, message}
}

// object checks one ConfigMap or Secret, and returns its size.
func (l *Linter) object(in *inputs, ref v1beta3.Reference, budget *archive.Budget) (size int) {
	data := in.content[ref.Kind][ref.Name]
	for _, key := range slices.Sorted(maps.Keys(data)) {
		size += len(data[key])
		at := finding.Place{Kind: ref.Kind, Name: ref.Name, Key: key}
		files, _, _ := archive.Read(data[key], budget) // Assemble reports what is wrong with an archive
		if len(files) == 0 {
			l.privateKey(in, at, archive.File{Path: key, Data: data[key]})
		}
		for _, file := range files {
			at.Packed.Path = file.Path
			l.privateKey(in, at, file)
		}
	}
	return size
}

func (l *Linter) privateKey(in *inputs, at finding.Place, file archive.File) {
	if at.Kind == v1beta3.KindConfigMap && credentials.IsPrivateKey(file.Path, file.Data) {
		l.warn(in.position(at), RulePrivateKey, fmt.Sprintf("%.200q has a private key, which a ConfigMap does not "+
			"protect: %s", file.Path, domainfiles.HowToKeepKey))
	}
}

// Commands checks a .cfg file alone. Files and objects that it refers to may be elsewhere.
func (l *Linter) Commands(file string, data []byte) {
	const known, unknown = "known", "unknown"
	domain := cmp.Or(export.Name(strings.TrimSuffix(filepath.Base(file), ".cfg")), known)
	spec := &v1beta3.DataPowerServiceSpec{Domains: []v1beta3.Domain{{
		Name: domain, DPApp: &v1beta3.DPApp{Config: []string{unknown, known}, Local: []string{unknown}},
		Certs: []v1beta3.Cert{
			{CertType: v1beta3.CertTypeUsrCerts, Secret: unknown}, {CertType: v1beta3.CertTypeSharedCerts, Secret: unknown},
		},
	}}}
	at := func(line int) manifest.Position { return manifest.Position{File: file, Line: line} }
	for _, f := range gatewayconfig.Assemble(gatewayconfig.Input{
		Spec: spec, Settings: l.settings, Offline: true, Strict: true, ConfigMaps: gatewayconfig.Objects{known: {"file.cfg": data}},
	}).Findings {
		l.findings = append(l.findings, Finding{at(f.Line), f.Severity, f.Rule, f.Text()})
	}
}
