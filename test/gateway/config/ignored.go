// SPDX-License-Identifier: Apache-2.0

package config

import (
	"cmp"
	"fmt"
	"maps"
	"slices"
	"strings"
)

// subject is an object, such as mpgw(shop). The subject without an object stands for the commands of its domain.
type subject struct{ domain, object string }

// ignoredNames has the names of the settings and commands that have no effect in the simulator. It has no values,
// because a value may be a secret.
type ignoredNames map[subject][]string

func (s *session) subjectOf(command, name string) subject {
	return subject{s.domain.Name, command + "(" + name + ")"}
}

// ignore notes a setting of an object for the log.
func (s *session) ignore(of subject, setting string) {
	if !slices.Contains(s.config.ignored[of], setting) {
		s.config.ignored[of] = append(s.config.ignored[of], setting)
	}
}

// skip notes a command that the simulator does not know.
func (s *session) skip(c command) {
	s.uncheck(c, "is not known to the simulator")
	s.ignore(subject{domain: s.domain.Name}, c.name)
}

// skipSetting notes a setting that the simulator does not know.
func (s *session) skipSetting(c command, object *Object, setting string) {
	s.uncheck(c, "is not known to the simulator")
	s.ignore(s.subjectOf(object.Class.Command, object.Name), setting)
}

// doubt notes a command that the simulator runs, although no record shows that a gateway accepts the command.
func (s *session) doubt(c command, problem string) {
	s.uncheck(c, problem)
	message := fmt.Sprintf("%s:%d: %s %s. A gateway may refuse this command.", c.file, c.line, c.name, problem)
	s.config.doubts = append(s.config.doubts, simulatorLine(s.domain.Name, message))
}

func (s *session) uncheck(c command, problem string) {
	s.config.Unchecked = append(s.config.Unchecked, Error{s.domain.Name, c.file, c.line, c.name, problem})
}

// reset removes all settings of an object.
func (s *session) reset(object *Object) {
	object.Values = nil
	delete(s.config.ignored, s.subjectOf(object.Class.Command, object.Name))
}

// lines returns a log line for each subject.
func (n ignoredNames) lines() (lines []string) {
	subjects := slices.SortedFunc(maps.Keys(n), func(a, b subject) int {
		return cmp.Or(cmp.Compare(a.domain, b.domain), cmp.Compare(a.object, b.object))
	})
	for _, of := range subjects {
		message := "The simulator ignores these commands"
		if of.object != "" {
			message = of.object + ": The simulator ignores these settings"
		}
		lines = append(lines, simulatorLine(of.domain, message+": "+strings.Join(n[of], ", ")))
	}
	return lines
}

// simulatorLine returns a log line that a real gateway would not print.
func simulatorLine(domain, message string) string {
	return fmt.Sprintf("%s[simulator][warn] %s", domainTag(domain), message)
}
