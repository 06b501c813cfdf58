// SPDX-License-Identifier: Apache-2.0

package lint

import (
	"regexp"

	"github.com/datapower-operator/datapower-operator/internal/gatewayconfig/finding"
)

// pollingHandler matches the commands and the exported classes of the handlers that fetch their own work. The names
// follow the management schema of the firmware.
var pollingHandler = regexp.MustCompile(
	`^source-(\w+-poller|(idg-)?mq(fte|mft)?|kafka|amqp|tibems|wasjms|ims-callout)$|` +
		`^(\w+Poller|MQ\w*|Kafka|AMQP|TibcoEMS|WebSphereJMS|IMSCallout)SourceProtocolHandler$`)

// notePolling adds a note if a gated service has a polling handler, because the canary then consumes real messages.
// class is the handler's command in a configuration file, or the handler's class in an export.
func (l *Linter) notePolling(at finding.Place, class, name string) {
	if l.Spec.RolloutGate != nil && pollingHandler.MatchString(class) {
		l.Report.Addf(finding.Finding{Severity: finding.Note, Rule: finding.PollingHandler, Place: at},
			"the handler %.200q fetches its own work, so the canary of the rollout gate takes real messages", name)
	}
}
