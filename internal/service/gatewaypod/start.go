// SPDX-License-Identifier: Apache-2.0

package gatewaypod

import "time"

// DefaultStartTimeout is how long a gateway may take to start if the chart values name no time. It equals the time
// that the chart's own startup probe allows.
const DefaultStartTimeout = 15 * time.Minute
