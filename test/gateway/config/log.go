package config

import (
	"fmt"
	"slices"
	"strings"
)

// Error is a command that a gateway would refuse, or that the simulator could not check. It has no secret.
type Error struct {
	Domain, File string
	Line         int
	// Command is the name of the command, without arguments.
	Command, Problem string
}

// String has the tags of a gateway's log. The text is the simulator's own.
func (e Error) String() string {
	return fmt.Sprintf("%s[cli][error] : %s:%d: %s %s", domainTag(e.Domain), e.File, e.Line, e.Command, e.Problem)
}

func domainTag(domain string) string {
	if domain == DefaultDomain {
		return ""
	}
	return "[" + domain + "]"
}

func (s *session) refuse(c command, format string, args ...any) {
	s.config.Errors = append(s.config.Errors, Error{s.domain.Name, c.file, c.line, c.name, fmt.Sprintf(format, args...)})
}

// Down returns a log line for each enabled object that is down for a reason.
func (c *Config) Down() []string {
	var lines []string
	for _, domain := range c.Domains {
		for _, object := range domain.Objects {
			if fault := c.Fault(domain.Name, object); object.Enabled() && fault.Text != "" {
				lines = append(lines, fmt.Sprintf("%s[%s][mgmt][error] %s(%s): %s",
					domainTag(domain.Name), fault.Code, object.Class.Command, object.Name, fault.Text))
			}
		}
	}
	return lines
}

// Log is what the gateway prints while it loads its configuration.
func (c *Config) Log() string {
	var log strings.Builder
	log.WriteString("[0x8100006e][system][notice] : Executing startup configuration.\n")
	// These lines come first, so that the errors stay in the end of a long log.
	for _, line := range slices.Concat(c.ignored.lines(), c.doubts) {
		fmt.Fprintln(&log, line)
	}
	for _, refused := range c.Errors {
		fmt.Fprintln(&log, refused)
	}
	for _, line := range c.Down() {
		fmt.Fprintln(&log, line)
	}
	return log.String()
}
