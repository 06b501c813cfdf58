// SPDX-License-Identifier: Apache-2.0

package config

import (
	"fmt"
	"strings"
)

// healthService is the name of the operator's service that answers probes.
const healthService = "datapower-operator-health-check"

// Variant chooses among ways to load a configuration that no public record of a gateway settles. The operator must be
// safe under each.
type Variant struct {
	// HealthDown keeps the operator's health service down, so that its port stays closed.
	HealthDown bool
	// NoMkdirInDefault and NoMkdirInApplications refuse the command mkdir in the start-up files of these domains.
	NoMkdirInDefault, NoMkdirInApplications bool
	// CiphersOptional lets a TLS server profile come up without ciphers.
	CiphersOptional bool
	// CheckerOnlyHealthz makes IBM's health check refuse every path except /healthz.
	CheckerOnlyHealthz bool
	// BuiltInsDown gives each domain the firmware's objects of peering, one of which is down with an error.
	BuiltInsDown bool
}

// ParseVariant reads a list such as "health=down,mkdir=refused".
func ParseVariant(text string) (v Variant, err error) {
	for option := range strings.SplitSeq(text, ",") {
		switch strings.TrimSpace(option) {
		case "":
		case "health=down", "health=taken": // With the second, the image's start program opens the port first.
			v.HealthDown = true
		case "mkdir=refused":
			v.NoMkdirInDefault, v.NoMkdirInApplications = true, true
		case "mkdir=default-only":
			v.NoMkdirInApplications = true
		case "ciphers=optional":
			v.CiphersOptional = true
		case "checker=healthz":
			v.CheckerOnlyHealthz = true
		case "builtins=down":
			v.BuiltInsDown = true
		default:
			return v, fmt.Errorf("unknown start option %q: use health=down|taken, checker=healthz, "+
				"mkdir=refused|default-only, ciphers=optional, builtins=down", option)
		}
	}
	return v, nil
}

func (v Variant) refuses(domain, command string) bool {
	if domain == DefaultDomain {
		return command == "mkdir" && v.NoMkdirInDefault
	}
	return command == "mkdir" && v.NoMkdirInApplications
}

// fault returns why an object is down in this variant, although it would be up in another.
func (v Variant) fault(object *Object) Fault {
	switch class := object.Class.Name; {
	case class == ClassGateway && object.Name == healthService && v.HealthDown:
		return faultStart
	case class == ClassTLSServer && len(object.Values[ciphers.Name]) == 0 && !v.CiphersOptional:
		return Fault{faultStart.Code, "Required property ciphers is missing"}
	}
	return Fault{}
}
