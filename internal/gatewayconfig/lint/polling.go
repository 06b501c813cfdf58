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

// IsPollingHandler reports whether a command or an exported class is that of a handler that fetches its own work.
func IsPollingHandler(class string) bool { return pollingHandler.MatchString(class) }

// notePolling adds a note if a gated service has a polling handler, because the canary then consumes real messages.
// class is the handler's command in a configuration file, or the handler's class in an export.
func (l *Linter) notePolling(at finding.Place, class, name string) {
	if l.Spec.RolloutGate != nil && IsPollingHandler(class) {
		l.Report.Addf(finding.Finding{Severity: finding.Note, Rule: finding.PollingHandler, Place: at},
			"the handler %.200q fetches its own work, so the canary of the rollout gate takes real messages", name)
	}
}
