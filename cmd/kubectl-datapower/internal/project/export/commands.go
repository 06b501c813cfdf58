// SPDX-License-Identifier: Apache-2.0

package export

import (
	"regexp"
	"slices"
	"strings"

	"github.com/datapower-operator/datapower-operator/cmd/kubectl-datapower/internal/project/script"
	"github.com/datapower-operator/datapower-operator/internal/gatewayconfig/command"
	"github.com/datapower-operator/datapower-operator/internal/gatewayconfig/credentials"
	"github.com/datapower-operator/datapower-operator/internal/gatewayconfig/marker"
)

const (
	// These comments stand for objects that the operator writes from Secrets.
	aliasMarker      = "# MOVED to passwordMap of the DataPowerService: password-alias "
	passphraseMarker = "# MOVED to settings of the DataPowerService: the passphrase of domain-settings"
	// operatorPrefix begins the names of the operator's own objects and files.
	operatorPrefix = "datapower-operator-"
)

// commands are configuration commands without secret values, and what they need.
type commands struct {
	text string
	// aliases are the password aliases that they define or use.
	aliases []string
	// certificates are the files of cert: and sharedcert: that they use.
	certificates []string
	// passphrase is true when the domain has a passphrase.
	passphrase bool
	notes      Notes
}

// generated matches the comments of the gateway and the operator: the time of saving, and the marks of the operator's block.
var generated = regexp.MustCompile(`^# (configuration .*generated .*|(BEGIN|END) datapower-operator.*)$`)

// clean removes secret values from a domain's start-up file, and what the gateway and the operator add to it. So a gateway that
// starts with the result has the same result.
func clean(text string) commands {
	c := commands{notes: Notes{}}
	body := c.tidy(c.blank(c.withoutManaged(text)))
	slices.Sort(c.aliases)
	slices.Sort(c.certificates)
	c.aliases, c.certificates = slices.Compact(c.aliases), slices.Compact(c.certificates)
	head := []string{script.Enter}
	for _, alias := range c.aliases {
		head = append(head, aliasMarker+command.Quote(alias))
	}
	if c.passphrase {
		head = append(head, passphraseMarker)
	}
	c.text = strings.TrimRight(strings.Join(head, "\n")+"\n\n"+body, "\n") + "\n"
	return c
}

// withoutManaged removes the objects that the operator writes from the spec.
func (c *commands) withoutManaged(text string) string {
	s := script.Parse(text)
	var kept []int
	for i := 0; i < len(s.Commands); i++ {
		last, managed := c.managed(s, i)
		if !managed {
			kept = append(kept, i)
			c.addCertificates(s.Commands[i])
			continue
		}
		s.Replace(i, last, "")
		// A mode or condition that held nothing else goes too.
		for i = last; len(kept) > 0; i++ {
			open := kept[len(kept)-1]
			if pair := s.Name(open) + " " + s.Name(i+1); pair != "crypto exit" && pair != "%if% %endif%" {
				break
			}
			s.Replace(open, open, "")
			s.Replace(i+1, i+1, "")
			kept = kept[:len(kept)-1]
		}
	}
	return s.String()
}

// managed reports whether command i begins something that the operator writes, and where that ends.
func (c *commands) managed(s *script.Script, i int) (last int, managed bool) {
	cmd := s.Commands[i]
	ours := strings.HasPrefix(strings.TrimPrefix(cmd.Word(1), "local:///"), operatorPrefix)
	switch cmd.Word(0) {
	case "mkdir":
		return i, ours
	case "key", "certificate", "idcred":
		return i, ours && len(cmd.Words) > 2
	case "valcred":
		return s.Exit(i), ours && (s.Name(i+1) == "reset" || s.Name(i+1) == "certificate" || s.Name(i-1) == "crypto")
	case "gateway-peering":
		last, _ = s.Object(i)
		return last, strings.HasPrefix(s.Setting(i, last, "password-alias"), operatorPrefix)
	case "password-alias":
		if last, managed = s.Object(i); managed && !ours {
			c.aliases = append(c.aliases, cmd.Word(1))
		}
		return last, managed
	case "domain-settings":
		last, _ = s.Object(i)
		return last, c.movePassphrase(s, i, last)
	}
	return i, false
}

// movePassphrase removes the passphrase of domain-settings. It returns true if the operator writes the other settings too.
func (c *commands) movePassphrase(s *script.Script, first, last int) bool {
	found, others := false, false
	for i := first + 1; i < last; i++ {
		switch value := s.Commands[i].Word(1); {
		case strings.HasPrefix(s.Name(i), "passphrase") && value != "":
			found, c.passphrase = true, true
			s.Replace(i, i, "")
		case value != "enabled" && value != "masked":
			others = true
		}
	}
	return found && !others
}

func (c *commands) addCertificates(cmd command.Command) {
	if cmd.Word(0) != "summary" {
		for _, word := range cmd.Words[1:] {
			c.addCertificate(word.Text)
		}
	}
}

// addCertificate records a value if it is the URL of a file of cert: or sharedcert:.
func (c *commands) addCertificate(value string) {
	place, name, _ := strings.Cut(value, ":")
	if name = strings.TrimLeft(name, "/"); name != "" && (place == "cert" || place == "sharedcert") {
		c.certificates = append(c.certificates, place+":///"+name)
	}
}

// blank empties secret values, and says so in a comment above the line.
func (c *commands) blank(text string) string {
	var out strings.Builder
	var scanner credentials.Scanner
	object, followsValue := "", false
	for line := range strings.Lines(text) {
		values := scanner.Line(strings.TrimRight(line, "\r\n"))
		isMarked := followsValue && len(values) > 0 && values[0].IsPart
		followsValue = len(values) > 0
		if isMarked {
			line = credentials.Replace(line, values, "")
		} else if len(values) > 0 {
			line = credentials.Replace(line, values, "")
			if object == "" || object == "crypto" {
				c.notes.Add(useAlias, title(line)+": "+values[0].Setting)
			} else {
				c.notes.Add(useAlias, title(object)+": "+values[0].Setting)
			}
			out.WriteString(marker.Line(values[0].Setting))
		} else if strings.HasPrefix(line, "exit") {
			object = ""
		} else if line[0] >= 'a' && line[0] <= 'z' {
			object = strings.TrimSpace(line)
		}
		out.WriteString(line)
	}
	c.aliases = append(c.aliases, scanner.Aliases...)
	return out.String()
}

// title names an object by the line that begins it.
func title(line string) string {
	for cmd := range command.All(line) {
		return strings.TrimSpace(cmd.Word(0) + " " + cmd.Word(1))
	}
	return "between objects"
}

// tidy removes what has no effect and differs between two exports. It reads the markers of an earlier export back.
func (c *commands) tidy(text string) string {
	var lines []string
	for line := range strings.Lines(text) {
		line = strings.TrimRight(line, " \t\n") // with trailing spaces, YAML would quote the whole file
		switch alias, isAlias := strings.CutPrefix(line, aliasMarker); {
		case isAlias:
			for quoted := range command.All(alias) {
				c.aliases = append(c.aliases, quoted.Word(0))
			}
		case line == passphraseMarker:
			c.passphrase = true
		case strings.HasPrefix(line, "#") && generated.MatchString(line):
		case len(lines) == 0 && (line == "" || line == script.Enter):
		case line == "" && lines[len(lines)-1] == "":
		default:
			lines = append(lines, line)
		}
	}
	for len(lines) > 0 && (lines[len(lines)-1] == "" || lines[len(lines)-1] == script.Enter) {
		lines = lines[:len(lines)-1]
	}
	return strings.Join(lines, "\n")
}
