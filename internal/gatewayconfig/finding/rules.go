// SPDX-License-Identifier: Apache-2.0

package finding

// Edition numbers the set of rules. Increase it with each change that adds a rule or lets a rule find more, and give
// that rule the new number in [Traits.Since]. Otherwise an upgrade could treat an old mistake of a running service as
// a new one, and stop that service's changes. The number does not depend on releases.
const Edition = 7

// Effect says what the operator does with a change that adds a certain finding. A doubtful finding stops nothing.
type Effect int

// The effects, from the mildest to the strictest.
const (
	// Reported means that the change is deployed.
	Reported Effect = iota
	// LeftToCanary means that an object goes down, which the rollout gate sees. If the canary would replace the only
	// gateway, the change is blocked instead.
	LeftToCanary
	// Blocked means that only requests fail, so a gated change gets no canary.
	Blocked
	// Refused means that the change is not deployed, also without the gate.
	Refused
	// Invalid means that there is no revision, also if an earlier revision had the finding.
	Invalid
)

// Traits describe a rule.
type Traits struct {
	Rule   string
	Effect Effect
	// Certain is the severity that lint gives to a certain finding. Doubtful is that of a doubtful finding, and is
	// empty if the rule has none. A rule that was once silent about doubts has notes, so that no pipeline fails.
	Certain, Doubtful Severity
	// Since is the first [Edition] that finds all of the rule's mistakes. A revision that an earlier edition has
	// checked may have such mistakes although its record lists none.
	Since int
}

// Rules is the table of all rules. The manual's page of findings is generated from it.
var Rules = []Traits{
	{MissingObject, Invalid, Error, "", 0},
	{PathConflict, Invalid, Error, "", 0},
	{Limit, Invalid, Error, "", 0},

	{KeyMismatch, Refused, Error, Warning, 1},
	{RemovedValue, Refused, Error, Warning, 5},

	{FileSyntax, Blocked, Error, Warning, 3},
	{MissingImport, Blocked, Error, Note, 3},
	{ConflictMarker, Blocked, Error, Warning, 1},
	{InvalidNumber, Blocked, Error, Note, 2},
	{ReplacedCertificate, Blocked, Error, Warning, 1},

	{InvalidValue, LeftToCanary, Error, Warning, 0},
	{InvalidFile, LeftToCanary, Error, Warning, 0},
	{UnclosedQuote, LeftToCanary, Error, Warning, 0},
	{MissingFile, LeftToCanary, Error, Warning, 0},
	{UndefinedObject, LeftToCanary, Error, Warning, 0},
	{UnresolvedReference, LeftToCanary, Error, Note, 3},
	{UnclosedObject, LeftToCanary, Error, Warning, 1},
	{InvalidCertificate, LeftToCanary, Error, Warning, 2},
	{EmptyCertificate, LeftToCanary, Error, Warning, 6},
	{DuplicatePort, LeftToCanary, Error, Warning, 6},
	{UnusableAddress, LeftToCanary, Error, Warning, 6},
	{UnservedPort, LeftToCanary, Warning, "", 7},
	// The operator compares the dates by itself, because the result depends on the time.
	{CertificateDates, Blocked, Error, Warning, 0},

	{DuplicatePath, Reported, Warning, "", 0},
	{SkippedFile, Reported, Warning, "", 0},
	{TopFolder, Reported, Warning, "", 0},
	{ValueLength, Reported, Warning, "", 0},
	{Overridden, Reported, Warning, "", 0},
	{PeeringAddress, Reported, Warning, "", 0},
	{UnusualSpace, Reported, Warning, "", 0},
	{UncheckedFile, Reported, Warning, Note, 0},
	{PollingHandler, Reported, Note, "", 0},
}

// TraitsOf returns the traits of a rule.
func TraitsOf(rule string) Traits {
	for _, traits := range Rules {
		if traits.Rule == rule {
			return traits
		}
	}
	return Traits{}
}
