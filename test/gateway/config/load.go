package config

import (
	"cmp"
	"fmt"
	"path"
	"slices"
	"strings"
)

// Files that a gateway reads at its start.
const (
	startupFile = FolderConfig + "/auto-startup.cfg"
	usersFile   = FolderConfig + "/auto-user.cfg"
)

// builtIn is the account that every gateway has. Its password is its name until the configuration sets another.
var builtIn = User{Name: "admin", PasswordHash: "$1$12345678$kbapHduhihjieYIUP66Xt/", AccessLevel: AccessPrivileged}

// Load runs a gateway's start-up files (paths below /opt/ibm/datapower): that of the default domain to its end, then those of the
// application domains. The firmware has all commands but the unavailable ones.
func Load(files Files, unavailable ...string) *Config { return Variant{}.Load(files, unavailable...) }

// Load runs the start-up files as this variant of the firmware does.
func (v Variant) Load(files Files, unavailable ...string) *Config {
	home := newDomain(DefaultDomain)
	home.put(&Object{Class: ClassOf(ClassDomain), Name: DefaultDomain, Values: map[string][]string{"UserSummary": {"Default System Domain"}}})
	home.put(&Object{Class: ClassOf(ClassUser), Name: builtIn.Name, Values: map[string][]string{
		"HashedPassword": {builtIn.PasswordHash}, "AccessLevel": {builtIn.AccessLevel},
	}})
	loaded := &Config{variant: v, files: files, ignored: ignoredNames{}}
	load := func(domain *Domain, file string) {
		loaded.Domains = append(loaded.Domains, domain)
		s := &session{config: loaded, domain: domain, unavailable: unavailable, mode: modeGlobal}
		s.exec(file)
		s.end()
	}
	load(home, startupFile)
	for object := range home.All(ClassDomain) {
		if object.Name != DefaultDomain && object.Enabled() {
			start := path.Base(cmp.Or(object.Text("ConfigFile"), object.Name+".cfg"))
			load(newDomain(object.Name), DomainFolder(FolderConfig, object.Name)+"/"+start)
		}
	}
	return loaded.started()
}

// mode decides which commands exist.
type mode int

const (
	modeLogin mode = iota
	modeGlobal
	modeCrypto
)

// session runs the commands of one domain.
type session struct {
	config      *Config
	domain      *Domain
	unavailable []string
	// running are the files that are being executed, the innermost last.
	running []string

	mode mode
	// open is the object whose settings follow, opener the command that began them.
	open   *Object
	opener command
	// foreign is the last command if the simulator does not know it. Only the indentation tells whether it opened a mode.
	foreign *command
	// early are references to objects that did not exist yet.
	early []earlyReference
}

type earlyReference struct {
	at   command
	from *Object
	to   target
}

// orderedSettings must follow the object that they name, as the operator's lint demands. Files that gateways have saved
// keep that order. For some other settings they do not, such as rule and slm in an action (DEV_MARSHA.cfg in
// ibm-mrrt-workshop/datapower-operator-scripts).
var orderedSettings = []string{"front-protocol", "stylepolicy", "ssl-client", "ssl-server", "idcred", "valcred"}

// isRefused reports whether the reference is an error. A name with the prefix default may be one of the firmware's.
func (r earlyReference) isRefused() bool {
	isSetting := r.from.Class.setting(r.at.name) != nil
	mayBeBuiltIn := r.to.name == "default" || strings.HasPrefix(r.to.name, "default-")
	isUnknownToLint := r.from.Class.Name == ClassPeeringGroup || r.from.Class.Name == ClassWebMgmt
	if !isSetting || mayBeBuiltIn || isUnknownToLint {
		return false
	}
	return slices.Contains(orderedSettings, r.at.name)
}

func (s *session) exec(file string) {
	s.running = append(s.running, file)
	for _, c := range parse(string(s.config.files[file]), s.holds) {
		c.file = file
		if c.unclosed {
			s.refuse(c, "has a quote that is not closed")
		} else if !s.inForeignMode(c) {
			s.run(c)
		}
	}
	s.running, s.foreign = s.running[:len(s.running)-1], nil
}

// holds evaluates the condition of an %if%.
func (s *session) holds(test, subject string) bool {
	if test == "isfile" {
		_, exists := s.config.File(s.domain.Name, subject)
		return exists
	}
	return slices.Contains(s.unavailable, subject) == (test == "unavailable")
}

// inForeignMode consumes the settings of an unknown class, and their exit.
func (s *session) inForeignMode(c command) bool {
	opener := s.foreign
	if opener == nil {
		return false
	}
	if c.indent <= opener.indent || c.name == "top" {
		s.foreign = nil
		return c.name == "exit" && c.indent == opener.indent
	}
	if c.name == "front-protocol" {
		s.domain.usedByForeign = append(s.domain.usedByForeign, c.arg(0))
	}
	isOfUnknownClass := s.open == nil && classFor(*opener) == nil
	if isOfUnknownClass && c.name != "reset" && c.name != "exit" {
		s.ignore(s.subjectOf(opener.name, opener.arg(0)), c.name)
	}
	return true
}

func (s *session) run(c command) {
	switch {
	case c.name == "top":
		s.mode, s.open = modeLogin, nil
	case s.open != nil:
		s.inObject(c)
	case c.name == "exit":
		s.mode = max(modeLogin, s.mode-1)
	case c.name == "configure" || c.name == "config" || c.name == "co":
		s.mode = modeGlobal
	case c.name == "exec":
		s.include(c)
	case s.mode == modeLogin:
		s.refuse(c, "is outside of the configuration mode: there is an exit too many, or no configure terminal")
	case slices.Contains(s.unavailable, c.name), s.config.variant.refuses(s.domain.Name, c.name):
		s.refuse(c, "is not available in this firmware")
	case c.name == "import-execute" && s.mode == modeGlobal:
		s.importPackage(c)
	case c.name == "crypto":
		s.mode = modeCrypto
	default:
		s.configure(c)
	}
}

func (s *session) include(c command) {
	file := FileAt(s.domain.Name, c.arg(0))
	switch _, exists := s.config.files[file]; {
	case len(c.args) != 1:
		s.refuse(c, "takes 1 argument, not %d", len(c.args))
	case file == "": // of the firmware, or of another host
		s.skip(c)
	case !exists:
		s.refuse(c, "names a file that does not exist: %s", c.arg(0))
	case slices.Contains(s.running, file):
		s.refuse(c, "names a file that is being executed: %s", c.arg(0))
	default:
		s.exec(file)
	}
}

// end reports what only the end of a domain's commands shows. An object that refers to one that never came is down instead.
func (s *session) end() {
	if s.open != nil {
		s.refuse(s.opener, "has no exit")
	}
	for _, reference := range s.early {
		problem := fmt.Sprintf("refers to %s, which is defined later", reference.to.name)
		switch {
		case s.domain.find(reference.to) == nil:
		case reference.isRefused():
			s.refuse(reference.at, "%s", problem)
		default:
			s.doubt(reference.at, problem)
		}
	}
}
