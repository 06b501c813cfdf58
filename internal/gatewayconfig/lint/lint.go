// SPDX-License-Identifier: Apache-2.0

// Package lint finds mistakes with which a gateway still starts. It has only rules that files saved by gateways pass.
package lint

import (
	"path"
	"slices"
	"strings"
	"time"

	"github.com/datapower-operator/datapower-operator/api/datapower/v1beta3"
	"github.com/datapower-operator/datapower-operator/internal/gatewayconfig/certificate"
	"github.com/datapower-operator/datapower-operator/internal/gatewayconfig/command"
	"github.com/datapower-operator/datapower-operator/internal/gatewayconfig/filetree"
	"github.com/datapower-operator/datapower-operator/internal/gatewayconfig/finding"
	"github.com/datapower-operator/datapower-operator/internal/gatewayconfig/importpackage"
	"github.com/datapower-operator/datapower-operator/internal/gatewayconfig/listener"
	"github.com/datapower-operator/datapower-operator/internal/gatewayconfig/syntax"
	"github.com/datapower-operator/datapower-operator/internal/service/expose"
)

// references has the settings that name another object, with the term for it in messages. Except for handlers, the
// command that defines the object has the name of the setting.
var references = map[string]string{
	"front-protocol": "handler", "stylepolicy": "processing policy", "xml-manager": "XML manager",
	"ssl-client": "TLS client profile", "ssl-server": "TLS server profile",
	"idcred": "identification credentials", "valcred": "validation credentials",
}

type objectName struct{ class, name string }

// Options are the inputs and the output of a [Linter].
type Options struct {
	Spec *v1beta3.DataPowerServiceSpec
	// Service is the place of the spec.
	Service finding.Place
	Files   *filetree.Tree
	Report  *finding.Report
	// Strict makes errors of certain mistakes.
	Strict bool
	// HasOwnImageOrVolume is true if a custom image or a volume may add files or commands.
	HasOwnImageOrVolume bool
	// MayEditFiles is the result of [MayEditFiles]. It casts doubt on placeholders, and on the files that Scripts name.
	MayEditFiles bool
	// Scripts are initCmds and the programs of extraExe. If LacksPrograms is true, they may name any file.
	Scripts       []string
	LacksPrograms bool
	// Programs are the names of the programs of extraExe.
	Programs []string
	// ReadScript is nil if scripts are not checked.
	ReadScript syntax.ScriptReader
	// MaxPackageBytes bounds the XML that is inspected. The objects of further packages count as unknown.
	MaxPackageBytes int
	// MaxParseCost is a share of [MaxParseCost].
	MaxParseCost int
	// Now is the time at which certificates must be valid. If it is zero, their dates cause no finding.
	Now time.Time
	// Stopped reports whether the caller no longer needs the findings.
	Stopped func() bool
}

// HasOtherSources reports whether the gateway may get files or commands that no input shows.
func (o Options) HasOtherSources() bool { return o.HasOwnImageOrVolume || o.MayEditFiles }

// Linter checks one service. Give each [Domain] its commands in the order in which they run, and finish the
// domain. Then check the ports.
type Linter struct {
	Options
	// DefinesPeering is true after an enabled gateway peering whose peer group is not off.
	DefinesPeering bool
	// peerings has the gateway peerings of all domains.
	peerings peerings
	// listeners has the listeners of all domains.
	listeners listener.Listeners
	// packageBytes counts the XML of the packages that were inspected.
	packageBytes int
	// parseCost counts the work for the files that were parsed.
	parseCost int
	// byLowerCase has the paths of all files. It is nil until a file is missing.
	byLowerCase map[string]string
	// ports collects further signs that an exposed port is open.
	ports *portSearch
	// cryptoFiles has the certificates and keys that were read, by their path.
	cryptoFiles map[string]certificate.File
	// certificates has the certificates whose dates the gateway checks, by their path.
	certificates map[string]certificate.Use
	// cryptoPaths has the files of local: that keys and certificates name.
	cryptoPaths map[string]bool
	// visible has the visible domains of each domain.
	visible map[string][]string
	// named has the paths of the files of local: that are parsed already, or that are known to be no program.
	named map[string]bool
	gaps  gaps
	edits edits
	// packageFiles has the paths of the packages whose objects are known.
	packageFiles map[string]bool
	// searchedBytes counts the work of the search for the names of certificates.
	searchedBytes   int
	disabledDomains map[string]bool
	// copied is the result of [copiedBy] for initCmds.
	copied map[string][]filetree.Area
	supply supply
	// hasHiddenCommands is true if the domain default has commands behind which the checks cannot see.
	hasHiddenCommands bool
}

// New returns the linter of a service.
func New(o Options) *Linter {
	return &Linter{
		Options: o, ports: newPortSearch(expose.TargetPorts(o.Spec)),
		cryptoFiles: map[string]certificate.File{}, certificates: map[string]certificate.Use{},
		visible: map[string][]string{}, named: map[string]bool{}, copied: copiedBy(o.Spec.InitCmds),
		cryptoPaths: map[string]bool{}, gaps: gaps{has: map[finding.Gap]bool{}, hiding: map[string]int{}},
		edits: editsOf(o), packageFiles: map[string]bool{}, disabledDomains: map[string]bool{},
		supply: supplyOf(o),
	}
}

// Domain checks the commands of one domain.
type Domain struct {
	*Linter
	domain   string
	defined  map[objectName]bool
	packages importpackage.Packages
	// readPackages has the names of the packages whose objects are known.
	readPackages map[string]bool
	// optional are the URLs whose existence the commands test.
	optional map[string]bool
	// hasInclude is true after the domain has run commands that no input shows.
	hasInclude bool
	// generated are the operator's commands.
	generated string
	names     names
	crypto    cryptoObjects
	// texts has the commands, and the values of the packages. readable is the result of [Domain.readableFiles].
	texts    []string
	readable [][]byte
	// queue has the reached files in the order in which they are parsed.
	queue   []reachedFile
	reached map[reachedFile]bool
	// namedByCommands has the reached files that need no import.
	namedByCommands map[reachedFile]bool
	// optionalQueue has the files that only an optional import reaches. mayNotRun is true while they are parsed.
	optionalQueue []reachedFile
	mayNotRun     bool
}

// StartDomain begins the checks of a domain. generated are the operator's commands, which precede the user's files.
func (l *Linter) StartDomain(name, generated string) *Domain {
	l.listeners.AddCommandsAt(name, generated, l.Service)
	d := &Domain{
		Linter: l, domain: name, optional: map[string]bool{}, defined: map[objectName]bool{},
		generated: generated, reached: map[reachedFile]bool{},
		readPackages: map[string]bool{},
		names:        names{defined: map[objectName]bool{}, unmentioned: map[string]bool{}, unknown: map[string]bool{}},
	}
	for s := range command.Statements(generated) {
		d.define(s)
	}
	return d
}

// isIncomplete reports whether the gateway may have objects that no input shows.
func (d *Domain) isIncomplete() bool { return d.HasOtherSources() || d.hasInclude }

// HasSkippedInput reports whether packages or files have exceeded the bounds of the [Options].
func (l *Linter) HasSkippedInput() bool {
	return l.hasSkippedPackages() || l.parseCost > l.MaxParseCost
}

// EndFile must follow the last statement of each file.
func (d *Domain) EndFile() { d.listeners.EndFile() }

// Remembers reports whether the linter keeps a name of the statement in memory.
func Remembers(s command.Statement) bool {
	return definedClass(s) != "" || command.TestedURL(s.Command) != ""
}

// Check checks the next statement. placeOf returns the place of a line.
func (d *Domain) Check(s command.Statement, placeOf func(line int) finding.Place) {
	if url := command.IncludedURL(s); url != "" && path.Base(url) != filetree.UsersFile {
		d.noteInclude()
	}
	if url := command.TestedURL(s.Command); url != "" {
		d.optional[url] = true
	}
	disabled := s.Disabled()
	for i, c := range s.Commands {
		at := placeOf(c.Line)
		if c.Unclosed {
			d.mistakef(finding.Finding{
				Rule: finding.UnclosedQuote, Place: at, Certain: !d.mayEditCommands(d.domain),
				Subject: finding.Subject{Class: c.Word(0), Name: c.Word(len(c.Words) - 1)},
			}, `a quote is not closed: add it, or write \" for a quote within a value`)
			continue
		}
		if disabled {
			continue
		}
		d.checkFiles(at, c)
		if i > 0 {
			d.checkReference(at, c)
		}
	}
	d.listeners.AddStatement(d.domain, s, placeOf)
	if p, executed := d.packages.Read(s.Command); executed {
		d.checkPackage(placeOf(s.Line), p)
	}
	d.peerings.addStatement(d.domain, s)
	if s.Is("gateway-peering") && !disabled {
		d.checkPeering(placeOf(s.Line), s)
	}
	d.define(s)
}

// checkPeering checks an enabled gateway peering.
func (d *Domain) checkPeering(at finding.Place, s command.Statement) {
	if s.Value("enable-peer-group") != "off" {
		d.DefinesPeering = true
	}
	isKnown := d.defined[objectName{"gateway-peering", s.Word(1)}]
	hasAddress := s.Value("local-address") != "" || s.Value("peer-group") != ""
	if !isKnown && !hasAddress && !d.isIncomplete() {
		d.Report.Warnf(at, finding.PeeringAddress,
			"gateway-peering %q has no local-address: add one, or use spec.peering, which also sets the peers",
			s.Word(1))
	}
}

// define records the object that s may define.
func (d *Domain) define(s command.Statement) {
	d.noteVisibleDomains(s)
	d.noteDisabledDomain(s)
	if class := definedClass(s); class != "" {
		d.defined[objectName{class, s.Word(1)}] = true
	}
}

// definedClass returns the class of the object that s may define, or "" if the linter does not check that class. A
// setting of an unknown class counts too, which can only hide a finding.
func definedClass(s command.Statement) string {
	switch class := strings.TrimPrefix(s.Word(0), "wsm-"); {
	case strings.HasPrefix(class, "source-"):
		return "front-protocol"
	case references[class] != "", class == "gateway-peering":
		return class
	}
	return ""
}

func (d *Domain) checkReference(at finding.Place, c command.Command) {
	term, name := references[c.Word(0)], c.Word(1)
	builtIn := name == "default" || strings.HasPrefix(name, "default-")
	if term == "" || name == "" || builtIn || d.defined[objectName{c.Word(0), name}] ||
		d.Files.Unknown[filetree.Config.Path(d.domain, "")] {
		return
	}
	d.mistakef(finding.Finding{
		Rule: finding.UndefinedObject, Place: at, Certain: !d.isIncomplete(),
		Subject: finding.Subject{Domain: d.domain, Class: c.Word(0), Name: name},
		Remedy:  "define it first, or correct the name",
	}, "no earlier command of domain %s defines the %s %q", d.domain, term, name)
}

// areaFields has the field of the domain that provides the files of each area.
var areaFields = map[filetree.Area]string{
	filetree.Config: "dpApp.config", filetree.Local: "dpApp.local",
	filetree.Certs: "certs", filetree.SharedCerts: "certs",
}

// nonReaders are commands and properties whose URL need not exist.
var nonReaders = []string{
	"summary", "value", "mkdir", "rmdir", "delete", "copy", "move", "local-file", "local-directory", "no",
	"UserSummary", "Value", "LocalFile",
}

func (d *Domain) checkFiles(at finding.Place, c command.Command) {
	for _, word := range c.Words[1:] {
		in, _, isFile := filetree.FileOf(word.Text)
		d.noteCryptoFile(c.Word(0), word.Text)
		if !isFile || slices.Contains(nonReaders, c.Word(0)) {
			continue
		}
		if in != filetree.Config || c.Word(0) == "exec" || c.Word(0) == "config-url" {
			d.checkFile(at, word.Text, command.IsKeyClass(c.Word(0)), true)
		}
	}
}

// checkFile reports a file that is missing or empty. isKey is true if a key object reads the file.
func (d *Domain) checkFile(at finding.Place, url string, isKey, certain bool) {
	in, name, _ := filetree.FileOf(url)
	own := in.Path(d.domain, name)
	if file := d.Files.Entries[own]; file.Secret && len(file.Data) == 0 {
		d.mistakef(finding.Finding{
			Rule: finding.InvalidValue, Place: file.From, Certain: !d.mayBeEdited(own),
			Subject: finding.Subject{Name: file.From.Name + "/" + file.From.Key},
		}, "is empty, but %s uses it: set a value", at)
	}
	d.checkReplacement(in, url, own)
	if d.Files.Has(own) || d.optional[url] || d.Files.Unknown[in.Path(d.domain, "")] {
		return
	}
	if d.isCopied(in, name) {
		d.gaps.add(finding.Doubt(d.domain, url), finding.MissingFile)
		return
	}
	f := finding.Finding{
		Rule: finding.MissingFile, Place: at, Certain: certain && !d.mayGetFile(in, name),
		Subject: finding.Subject{Domain: d.domain, Name: url},
	}
	if advice := d.adviceOnCase(in, url, name); advice != "" {
		d.mistakef(f, "%s", advice)
		return
	}
	const missing = "no input has the file %q: add it to %s of domain %s, or correct the URL"
	switch folder := path.Base(path.Dir(own)); {
	case in == filetree.Local && (isKey || command.HasKeyExtension(name)):
		d.mistakef(f, "no input has the key file %.200q: put it into a Secret in certs of domain %s, "+
			"and use a URL of cert:", url, d.domain)
	case d.domain == command.DefaultDomain && own == in.Path(folder, filetree.StartupName(folder)) &&
		d.Files.Has(filetree.Local.Path(folder, "")):
		d.mistakef(f, "%.200q is the start-up file of another domain: remove this reference, "+
			"and add the commands to dpApp.config of domain %.200s", url, folder)
	case in == filetree.Local:
		d.mistakef(f, missing+"; if the file is too large for a ConfigMap, put it into your own image (spec.image) "+
			"or on a volume; if the file has a secret, let initCmds copy it from a Secret",
			url, areaFields[in], d.domain)
	default:
		d.mistakef(f, missing, url, areaFields[in], d.domain)
	}
}
