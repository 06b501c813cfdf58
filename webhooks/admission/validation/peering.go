package validation

import (
	"fmt"
	"slices"

	"k8s.io/apimachinery/pkg/util/validation/field"

	"github.com/datapower-operator/datapower-operator/api/datapower/v1beta3"
)

// peering requires that each peering has a domain to live in, and ports of its own.
func (f *findings) peering(spec *v1beta3.DataPowerServiceSpec) {
	users := map[int32]string{5550: "XML management", 5554: "REST management", 7879: "the health check", 9090: "the web interface"}
	claim := func(path *field.Path, port int32) {
		if user, taken := users[port]; taken {
			f.invalid(path, fmt.Sprintf("%s already uses port %d: choose another port", user, port))
			return
		}
		users[port] = path.String()
	}
	for i, peering := range spec.Peering {
		path := specPath.Child("peering").Index(i)
		declared := slices.ContainsFunc(spec.Domains, func(d v1beta3.Domain) bool { return d.Name == peering.Domain })
		if !declared && peering.Domain != "default" {
			f.invalid(path.Child("domain"), `must be "default" or a name in spec.domains: add the domain there`)
		}
		port, monitorPort := peering.Ports()
		claim(path.Child("port"), port)
		claim(path.Child("monitorPort"), monitorPort)
		f.object(path.Child("tlsSecret"), peering.TLSSecret, "Secret")
		f.object(path.Child("passwordSecret"), peering.PasswordSecret, "Secret")
	}
}
