// SPDX-License-Identifier: Apache-2.0

package gatewayconfig

import (
	"cmp"
	"context"
	"maps"
	"regexp"
	"slices"
	"time"

	"github.com/datapower-operator/datapower-operator/api/datapower/v1beta3"
	"github.com/datapower-operator/datapower-operator/internal/gatewayconfig/archive"
	"github.com/datapower-operator/datapower-operator/internal/gatewayconfig/certificate"
	"github.com/datapower-operator/datapower-operator/internal/gatewayconfig/command"
	"github.com/datapower-operator/datapower-operator/internal/gatewayconfig/filetree"
	"github.com/datapower-operator/datapower-operator/internal/gatewayconfig/finding"
	"github.com/datapower-operator/datapower-operator/internal/gatewayconfig/importpackage"
	"github.com/datapower-operator/datapower-operator/internal/gatewayconfig/lint"
	"github.com/datapower-operator/datapower-operator/internal/gatewayconfig/syntax"
	"github.com/datapower-operator/datapower-operator/internal/gatewayconfig/textfile"
)

// Objects holds the content of ConfigMaps or Secrets, by name and key.
type Objects map[string]map[string][]byte

// Input is everything that a revision depends on.
type Input struct {
	// Name of the DataPowerService.
	Name string
	// Spec has overrides applied, and the names of the generated Secrets in its peerings.
	Spec     *v1beta3.DataPowerServiceSpec
	Settings Settings
	// Seed makes salts differ between services.
	Seed string
	// Secrets include the generated ones.
	ConfigMaps, Secrets Objects
	// Offline treats absent objects as unknown. The parts then have placeholders, and are only for review.
	Offline bool
	// Strict makes errors of certain mistakes in commands. Without it they are warnings, because the gateway still starts.
	// It also parses the files that no command names, which can give only notes.
	Strict bool
	// ReadScript is script.Reader.Read, or nil if scripts need no check. A program that checks no files so lacks the
	// parser.
	ReadScript syntax.ScriptReader
	// Now makes findings of the certificates that are invalid at this time, or expire soon. If it is zero, the result
	// does not depend on the time, and the caller checks [Result.Certificates].
	Now time.Time
	// Trace, if set, gets the statements of each domain with several files of commands, in the order in which they run.
	Trace func(domain string, s command.Statement, file lint.Source)
	// Stored is nil if the names of the parts need not match those of a running service.
	Stored Stored
	// Share makes [AssembleContext] use only a part of every limit, and so of the time and the memory: 4 allows a
	// quarter. 0 allows the whole.
	Share int
}

// Result is a revision, or the reasons why there is none.
type Result struct {
	// Parts is nil if a finding is an error.
	Parts    []Part
	Findings finding.List
	// Passwords has the clear-text passwords of the users that have one, by name. No part contains them.
	Passwords map[string]string
	// Ports are the ports on which the gateway listens.
	Ports lint.Ports
	// Certificates are the certificates in use that expire first, in that order.
	Certificates []certificate.Use
	// CryptoDigest changes with any certificate or key file. It is not keyed, so it must not be stored as it is.
	CryptoDigest string
	// Gaps say where the service may have mistakes that are not among the certain findings.
	Gaps []finding.Gap
	// HasOtherSources is true if an image, a volume or initCmds may add files and commands.
	HasOtherSources bool
	// DefinesPeering is true if the user's commands have an enabled gateway peering whose peer group is not off, or if
	// the user's programs may write one.
	DefinesPeering bool
	// HasReplicatedPeering is true if the user's commands or programs define such a peering outside cluster mode.
	HasReplicatedPeering bool
}

// assembler holds the state of one call of Assemble.
type assembler struct {
	Input
	*tree
	// service is the origin of what the spec states.
	service finding.Place
	// accounts are the users whose password the spec decides.
	accounts map[string]bool
	// unsignalled are the domains that users' commands keep from signalling that they have loaded.
	unsignalled map[string]bool
	linter      *lint.Linter
}

// Assemble checks the inputs and returns the revision. The same input gives the same bytes, and the input is not
// changed. Assemble ignores [Input.Share].
func Assemble(in Input) Result { return newAssembler(context.Background(), in, 1).assemble() }

// AssembleContext is [Assemble] for a caller that must bound its work. It returns the context's error after a
// cancellation, and [ErrShareExceeded]. Mistakes in the input are findings, not errors.
func AssembleContext(ctx context.Context, in Input) (Result, error) {
	a := newAssembler(ctx, in, in.Share)
	result := a.assemble()
	if err := a.err(); err != nil {
		return Result{}, err
	}
	return result, nil
}

func newAssembler(ctx context.Context, in Input, share int) *assembler {
	a := &assembler{
		Input: in, service: finding.Place{Kind: "DataPowerService", Name: in.Name},
		tree:     &tree{work: newWork(ctx, share), Tree: filetree.New()},
		accounts: map[string]bool{adminUser: true}, unsignalled: map[string]bool{},
	}
	var programs []string
	scripts := slices.Clone(in.Spec.InitCmds)
	lacksPrograms := false // Offline, the programs of an absent ConfigMap are unknown.
	for _, name := range in.Spec.ExtraExe {
		content, exists := in.ConfigMaps[name]
		lacksPrograms = lacksPrograms || (!exists && len(in.Spec.InitCmds) > 0)
		for _, key := range slices.Sorted(maps.Keys(content)) {
			programs = append(programs, key)
			scripts = append(scripts, string(textfile.DecodeScript(content[key])))
		}
	}
	mayEditFiles := lacksPrograms || lint.MayEditFiles(in.Spec, programs)
	a.linter = lint.New(lint.Options{
		Spec: in.Spec, Service: a.service, Files: a.Tree, Report: a.Report, Strict: in.Strict,
		HasOwnImageOrVolume: a.mayHaveOtherSources(), MayEditFiles: mayEditFiles,
		Scripts: scripts, LacksPrograms: lacksPrograms, Programs: programs,
		MaxPackageBytes: importpackage.MaxBytes / a.share, ReadScript: in.ReadScript,
		MaxParseCost: lint.MaxParseCost / a.share, Now: in.Now, Stopped: a.stopped,
	})
	return a
}

// mayHaveOtherSources reports whether a custom image or a volume may add files or commands.
func (a *assembler) mayHaveOtherSources() bool {
	return a.Spec.Image != "" || len(persistentFolders(a.Spec.Storage)) > 0
}

// builtInPorts returns the ports that the spec opens without the user's commands.
func (a *assembler) builtInPorts() []int32 {
	ports := []int32{a.healthPort()}
	if exporter := deref(deref(a.Spec.SNMP).Exporter); exporter.Enabled {
		ports = append(ports, cmp.Or(deref(exporter.Port), a.Settings.Defaults.SNMP.ExporterPort))
	}
	for _, peering := range a.Spec.Peering {
		port, monitorPort := peering.Ports()
		ports = append(ports, port, monitorPort)
	}
	return ports
}

// assemble reads and counts the input first. So input past a limit is refused before commands are checked and passwords
// are hashed, which takes most of the time.
func (a *assembler) assemble() Result {
	domains := a.domains()
	if a.Failed() {
		return Result{Findings: a.Findings}
	}
	accounts := a.readAccounts()
	// All files come before the commands, because commands may refer to the files of other domains.
	for _, domain := range a.Spec.Domains {
		a.addCertificates(domain)
		a.addLocalFiles(domain)
	}
	sources := make([][]*source, len(domains))
	for i, domain := range domains {
		sources[i] = a.readSources(domain)
		a.linter.CheckMarkersInCommands(domain.Name, forLinter(sources[i]))
	}
	a.linter.CheckMarkersInFiles()
	extra := a.extraParts()
	passwords := a.addUsers(accounts)
	for i, domain := range domains {
		a.addStartup(domain, sources[i])
		sources[i] = nil // The text of a large domain is not needed twice.
	}
	if a.stopped() {
		return Result{Findings: a.Findings}
	}
	if a.Strict {
		a.linter.CheckOtherFiles()
	}
	ports := a.linter.CheckPorts(a.builtInPorts())
	a.addScriptInput()
	a.addInventories(persistentFolders(a.Spec.Storage), a.service)
	if a.Failed() {
		return Result{Findings: a.Findings}
	}
	result := Result{
		Passwords: passwords, Ports: ports, DefinesPeering: a.linter.DefinesPeering || a.mayWritePeering(),
		Certificates: a.linter.Certificates(), CryptoDigest: a.linter.CryptoDigest(), Gaps: a.linter.Gaps(),
		HasOtherSources:      a.linter.HasOtherSources(),
		HasReplicatedPeering: a.linter.HasReplicatedPeering() || a.writesReplicatedPeering(),
	}
	a.linter = nil // Its names keep the text of the commands in memory.
	parts, err := a.pack(a.scripts(), a.Stored)
	if err != nil {
		a.refuse(a.service, err)
		return Result{Findings: a.Findings}
	}
	result.Parts, result.Findings = append(parts, extra...), a.Findings
	return result
}

// plainName matches what is safe in a path and, without quotes, in a command. With ".cfg" it still fits a file name.
var plainName = regexp.MustCompile(`^[a-zA-Z0-9_.-]{1,251}$`)

// domains returns the default domain and then the application domains. It checks their names, because overrides and
// offline files have not passed the API server's validation.
func (a *assembler) domains() []v1beta3.Domain {
	domains := []v1beta3.Domain{{Name: command.DefaultDomain}}
	for _, domain := range a.Spec.Domains {
		if a.plain("spec.domains[].name", domain.Name) == command.DefaultDomain {
			domains[0] = domain
		} else {
			domains = append(domains, domain)
		}
	}
	for _, p := range a.Spec.Peering {
		a.plain("spec.peering[].name", p.Name)
		if !slices.ContainsFunc(domains, func(d v1beta3.Domain) bool { return d.Name == p.Domain }) {
			a.Errorf(a.service.WithField("spec.peering"), finding.InvalidValue,
				"spec.peering names the domain %q: add it to spec.domains", p.Domain)
		}
	}
	return domains
}

// plain returns the value of a field for use without quotes.
func (a *assembler) plain(field, value string) string {
	if !plainName.MatchString(value) || value == "." || value == ".." {
		a.Errorf(a.service.WithField(field), finding.InvalidValue,
			"%s is %q: use 1 to 251 letters, digits, '_', '-' and '.'", field, value)
	}
	return value
}

// quoted returns the value of a field as one argument.
func (a *assembler) quoted(field, value string) string {
	if textfile.HasControl(value) {
		a.Errorf(a.service.WithField(field), finding.InvalidValue, "%s %v", field, textfile.ErrControl)
	}
	return command.Quote(value)
}

// addPublic adds a generated file that contains nothing of a Secret.
func (a *assembler) addPublic(name, content string) {
	a.put(filetree.Entry{File: archive.File{Path: name, Data: []byte(content)}, From: a.service})
}

// addSecret adds a generated file that may contain values of Secrets.
func (a *assembler) addSecret(name, content string) {
	a.put(filetree.Entry{File: archive.File{Path: name, Data: []byte(content)}, From: a.service, Secret: true})
}
