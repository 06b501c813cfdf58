// SPDX-License-Identifier: Apache-2.0

package gateway

// Served returns the number of requests that an HTTP or HTTPS handler has received. The gateway counts them only in a
// domain with statistics.
func (i *Instance) Served(domain, handler string) int {
	count, _ := i.since(service{domain, handler}, i.host.clock.Since(i.start))
	return count
}
