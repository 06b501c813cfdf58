// SPDX-License-Identifier: Apache-2.0

package gaterequest

// Problem says why the request cannot be sent to any gateway, for example because a Secret is missing. It is empty if
// the request can be sent.
func (r Request) Problem() string { return r.problem }

// Port returns the port of the gateway to which the request goes.
func (r Request) Port() int { return int(r.spec.Port) }
