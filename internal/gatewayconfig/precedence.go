// SPDX-License-Identifier: Apache-2.0

package gatewayconfig

import (
	"fmt"
	"slices"

	"github.com/datapower-operator/datapower-operator/api/datapower/v1beta3"
	"github.com/datapower-operator/datapower-operator/internal/gatewayconfig/command"
	"github.com/datapower-operator/datapower-operator/internal/gatewayconfig/finding"
)

// stated is what a field of the spec decides about an object.
type stated struct {
	field string
	// settings has the value that a file may repeat for each setting, or "" if it may not set it at all.
	settings map[string]string
}

func exclusive(field string, settings ...string) stated {
	s := stated{field, map[string]string{}}
	for _, name := range settings {
		s.settings[name] = ""
	}
	return s
}

// statedFor returns what the spec decides about an object of the domain. The field is empty if it decides nothing.
func (l *linker) statedFor(class, name string) stated {
	switch class {
	case "password-alias":
		if slices.ContainsFunc(l.domain.PasswordMap, func(e v1beta3.PasswordMapEntry) bool { return e.Alias == name }) {
			return exclusive("spec.domains[].passwordMap", "password", "password-encrypted")
		}
		if l.hasPeering(peeringPrefix, name) {
			return exclusive("spec.peering", "password", "password-encrypted")
		}
	case "domain-settings":
		if secret, _ := l.passphraseSecret(l.domain); secret != "" {
			return stated{"spec.domains[].settings.passphrase", map[string]string{
				"passphrase": "", "passphrase-encrypted": "", "admin-state": "enabled", "password-treatment": "masked",
			}}
		}
	case "gateway-peering":
		if l.hasPeering("", name) {
			return exclusive("spec.peering", "admin-state", "password-alias", "local-address", "local-port", "monitor-port",
				"enable-peer-group", "peer-group", "peer", "priority", "primary-count", "cluster-node",
				"enable-ssl", "idcred", "valcred", "ssl-key", "ssl-cert")
		}
	}
	switch method := deref(l.Spec.RBM).PasswordHashAlgorithm; {
	case l.domain.Name != command.DefaultDomain:
	case class == "user" && l.accounts[name]:
		return exclusive("spec.users", "summary", "password", "password-hashed", "access-level", "group", "suppress-password-change")
	case class == "rbm" && method != "":
		return stated{"spec.rbm", map[string]string{"password-hash-algorithm": method + "crypt"}}
	case class == "crypto-mode-set" && l.Spec.CryptoMode != "":
		return stated{"spec.cryptoMode", map[string]string{class: l.Spec.CryptoMode}}
	case class == "snmp" && l.snmpPort() != 0:
		return stated{"spec.snmp", map[string]string{"admin-state": "enabled", "port": fmt.Sprint(l.snmpPort())}}
	case class == "rest-mgmt" && len(l.Spec.Peering) > 0:
		return stated{"spec.peering", map[string]string{"admin-state": "enabled"}}
	case class == "source-http" && name == healthCheckName && l.Settings.HealthCheckListener:
		return stated{"spec.healthCheck", map[string]string{"admin-state": "enabled", "port": fmt.Sprint(l.healthPort())}}
	}
	return stated{}
}

func (l *linker) hasPeering(prefix, name string) bool {
	return slices.ContainsFunc(l.Spec.Peering, func(p v1beta3.Peering) bool {
		return p.Domain == l.domain.Name && prefix+p.Name == name
	})
}

func (s stated) contradictedBy(c command.Command) bool {
	name, value := c.Word(0), c.Word(1)
	if name == "no" {
		name, value = value, "off"
	}
	allowed, decided := s.settings[name]
	return name == "reset" || decided && (allowed == "" || value != allowed)
}

// overridden reports and returns the commands of s that contradict the spec, in their order.
func (l *linker) overridden(file *source, s command.Statement) []command.Command {
	class, name := s.Word(0), s.Word(1)
	deletes := class == "no" && !s.Indented
	if deletes {
		class, name = name, s.Word(2)
	}
	spec := l.statedFor(class, name)
	if spec.field == "" {
		return nil
	}
	var commands []command.Command
	var names []string
	for _, c := range s.Commands {
		if deletes || spec.contradictedBy(c) {
			commands, names = append(commands, c), append(names, c.Word(0))
			if c.Word(0) == "no" {
				names[len(names)-1] += " " + c.Word(1)
			}
		}
	}
	if len(commands) == 0 {
		return nil
	}
	if name != "" {
		class += fmt.Sprintf(" %q", name)
	}
	l.Warnf(file.at(commands[0].Line), finding.Overridden, "%s overrides %s: remove the ignored commands %q",
		spec.field, class, slices.Compact(names))
	if s.Exit != nil && len(commands) == len(s.Settings) {
		// Nothing is left of the object.
		return slices.Concat([]command.Command{s.Command}, s.Settings, []command.Command{*s.Exit})
	}
	return commands
}
