// SPDX-License-Identifier: Apache-2.0

package gatewayconfig

import (
	"context"
	"regexp"
	"slices"

	"github.com/datapower-operator/datapower-operator/api/datapower/v1beta3"
	"github.com/datapower-operator/datapower-operator/internal/expose"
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
	Strict bool
	// Share makes [AssembleContext] use only a part of every limit, and so of the time and the memory: 4 allows a
	// quarter. 0 allows the whole.
	Share int
}

// Result is a revision, or the reasons why there is none.
type Result struct {
	// Parts is nil if a finding is an error.
	Parts    []Part
	Findings Findings
	// Passwords has the clear-text passwords of the users that have one, by name. No part contains them.
	Passwords map[string]string
}

// assembler holds the state of one call of Assemble.
type assembler struct {
	Input
	*tree
	// service is the origin of what the spec states.
	service origin
	// accounts are the users whose password the spec decides.
	accounts map[string]bool
	// unsignalled are the domains that users' commands keep from signalling that they have loaded.
	unsignalled map[string]bool
	// unknown are the folders of the tree that lack the files of an absent or invalid input.
	unknown map[string]bool
	// listeners has the listeners of all domains.
	listeners Listeners
	// packageBytes counts the XML of the packages that were inspected.
	packageBytes int
	// ports collects further signs that an exposed port is open.
	ports *portSearch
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
	return &assembler{
		Input: in, service: origin{kind: "DataPowerService", name: in.Name},
		tree:     &tree{work: newWork(ctx, share), entries: map[string]entry{}, folders: map[string]origin{}},
		accounts: map[string]bool{adminUser: true}, unsignalled: map[string]bool{}, unknown: map[string]bool{},
		ports: newPortSearch(expose.TargetPorts(in.Spec)),
	}
}

// assemble reads and counts the input first. So input past a limit is refused before commands are checked and passwords
// are hashed, which takes most of the time.
func (a *assembler) assemble() Result {
	domains := a.domains()
	if a.failed() {
		return Result{Findings: a.findings}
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
	}
	extra := a.extraParts()
	passwords := a.addUsers(accounts)
	for i, domain := range domains {
		a.addStartup(domain, sources[i])
		sources[i] = nil // The text of a large domain is not needed twice.
	}
	if a.stopped() {
		return Result{Findings: a.findings}
	}
	a.checkPorts()
	a.addScriptInput()
	a.addInventories(persistentFolders(a.Spec.Storage), a.service)
	if a.failed() {
		return Result{Findings: a.findings}
	}
	parts, err := a.pack(scripts())
	if err != nil {
		a.refuse(a.service, err)
		return Result{Findings: a.findings}
	}
	return Result{Parts: append(parts, extra...), Findings: a.findings, Passwords: passwords}
}

// plainName matches what is safe in a path and, without quotes, in a command. With ".cfg" it still fits a file name.
var plainName = regexp.MustCompile(`^[a-zA-Z0-9_.-]{1,251}$`)

// domains returns the default domain and then the application domains. It checks their names, because overrides and
// offline files have not passed the API server's validation.
func (a *assembler) domains() []v1beta3.Domain {
	domains := []v1beta3.Domain{{Name: defaultDomain}}
	for _, domain := range a.Spec.Domains {
		if a.plain("spec.domains[].name", domain.Name) == defaultDomain {
			domains[0] = domain
		} else {
			domains = append(domains, domain)
		}
	}
	for _, p := range a.Spec.Peering {
		a.plain("spec.peering[].name", p.Name)
		if !slices.ContainsFunc(domains, func(d v1beta3.Domain) bool { return d.Name == p.Domain }) {
			a.errorf(a.service, RuleInvalidValue, "spec.peering names the domain %q: add it to spec.domains", p.Domain)
		}
	}
	return domains
}

// plain returns the value of a field for use without quotes.
func (a *assembler) plain(field, value string) string {
	if !plainName.MatchString(value) || value == "." || value == ".." {
		a.errorf(a.service, RuleInvalidValue, "%s is %q: use 1 to 251 letters, digits, '_', '-' and '.'", field, value)
	}
	return value
}

// quoted returns the value of a field as one argument.
func (a *assembler) quoted(field, value string) string {
	if hasControl(value) {
		a.errorf(a.service, RuleInvalidValue, "%s %v", field, errControl)
	}
	return Quote(value)
}

// addPublic adds a generated file that contains nothing of a Secret.
func (a *assembler) addPublic(name, content string) {
	a.put(entry{File: File{Path: name, Data: []byte(content)}, from: a.service})
}

// addSecret adds a generated file that may contain values of Secrets.
func (a *assembler) addSecret(name, content string) {
	a.put(entry{File: File{Path: name, Data: []byte(content)}, from: a.service, secret: true})
}
