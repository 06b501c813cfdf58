// SPDX-License-Identifier: Apache-2.0

package importer

import (
	"fmt"
	"maps"
	"path"
	"slices"

	"github.com/datapower-operator/datapower-operator/api/datapower/v1beta2"
	"github.com/datapower-operator/datapower-operator/api/datapower/v1beta3"
	"github.com/datapower-operator/datapower-operator/cmd/kubectl-datapower/internal/project/backup"
	"github.com/datapower-operator/datapower-operator/cmd/kubectl-datapower/internal/project/export"
	"github.com/datapower-operator/datapower-operator/cmd/kubectl-datapower/internal/project/script"
	"github.com/datapower-operator/datapower-operator/internal/gatewayconfig/lint"
	"github.com/datapower-operator/datapower-operator/internal/gatewayconfig/listener"
	"github.com/datapower-operator/datapower-operator/internal/gatewayconfig/objectexport"
)

const (
	restManagement = "rest-mgmt"
	// managementPort is the port on which the operator expects REST management.
	managementPort = v1beta2.DefaultRestManagementPort
)

var managementCommands = script.Enter + fmt.Sprintf(`

# The operator needs REST management for the rollout gate, for metrics, and to quiesce a gateway.
rest-mgmt
  admin-state enabled
  local-address 0.0.0.0 %d
exit
`, managementPort)

// pollers says of each handler that fetches its own work whether the handler is enabled. The keys are for the report.
type pollers map[string]bool

func (p pollers) addCommands(domain, text string) {
	s := script.Parse(text)
	for i, c := range s.Commands {
		if lint.IsPollingHandler(c.Word(0)) {
			last, _ := s.Object(i)
			p[inDomain(c.Word(0)+" "+c.Word(1), domain)] = s.Setting(i, last, "admin-state") != "disabled"
		}
	}
}

func (p pollers) addObject(domain string, o *objectexport.Element) {
	if lint.IsPollingHandler(o.Tag) {
		p[inDomain(o.Title(), domain)] = !o.Disabled()
	}
}

func inDomain(title, domain string) string { return title + " of domain " + domain }

// addGate gives the service the rollout gate, and an extra pod unless an object rules that pod out.
func (im *importer) addGate() {
	im.spec.RolloutGate = &v1beta3.RolloutGate{}
	im.report.SurgeConflicts = im.surgeConflicts()
	if len(im.report.SurgeConflicts) == 0 {
		im.spec.UpdateStrategy = &v1beta3.UpdateStrategy{Mode: "automatic", MaxSurge: new(int32(1))}
	}
}

// surgeConflicts names the peerings, whose quorum an extra pod would change, and the handlers with which an extra pod
// would take real work before the gate has admitted it.
func (im *importer) surgeConflicts() []string {
	conflicts := maps.Clone(im.pollers)
	maps.DeleteFunc(conflicts, func(_ string, isEnabled bool) bool { return !isEnabled })
	for _, l := range im.listeners.All() {
		if l.Command == "gateway-peering" {
			conflicts[inDomain(l.Title(), l.Domain)] = true
		}
	}
	return slices.Sorted(maps.Keys(conflicts))
}

// addManagement enables REST management in a file of its own, unless that would change an interface of the inputs.
// folder is that of the domain default.
func (im *importer) addManagement(folder string) error {
	listeners := im.listeners.All()
	isManagement := func(l listener.Listener) bool { return l.Command == restManagement }
	if at := slices.IndexFunc(listeners, isManagement); at >= 0 {
		if l := listeners[at]; l.Port != managementPort || l.IsLoopback() {
			im.notesOf(l.Domain).Add(noteManagement, fmt.Sprintf("%s: %s %d", l.Title(), l.Address, l.Port))
		}
		return nil
	}
	hasPort := func(l listener.Listener) bool { return l.Port == managementPort && l.Use != listener.ForSNMP }
	if at := slices.IndexFunc(listeners, hasPort); at >= 0 {
		l := listeners[at]
		im.notesOf(l.Domain).Add(noteManagement, fmt.Sprintf("%s uses the port %d", l.Title(), l.Port))
		return nil
	}
	if im.spec.Domains[0].Name != backup.Default { // That domain comes first if the inputs have it.
		im.spec.Domains = slices.Insert(im.spec.Domains, 0, v1beta3.Domain{
			Name: backup.Default, DPApp: &v1beta3.DPApp{},
		})
	}
	files := im.spec.Domains[0].DPApp
	configMap := export.Name(im.Name, folder, restManagement)
	files.Config = append(files.Config, configMap)
	im.report.ManagementFile = path.Join(domainsFolder, folder, restManagement+".cfg")
	im.addGenerator(configMap, im.report.ManagementFile)
	return im.write(im.report.ManagementFile, []byte(managementCommands), 0o644)
}

// notesOf returns the notes of an imported domain.
func (im *importer) notesOf(domain string) export.Notes {
	at := slices.IndexFunc(im.report.Domains, func(d domainReport) bool { return d.Name == domain })
	return im.report.Domains[at].Notes
}
