// SPDX-License-Identifier: Apache-2.0

// Package traffic chooses the ports, the routes and the selector of the client Service, so that they fit every
// revision that runs or can still start. It renders nothing, and all its functions are pure.
//
// [NeedsOf] returns the settings that one revision depends on, and the rollout record keeps them. [Arrange] chooses
// among the settings of all revisions in use. The helm-operator then lets the chart render that [Arrangement]. The
// record holds settings instead of objects, because a tenant can forge the record.
//
// An entry of spec.expose.ports is held back or released as a whole, with its Ingress and its route. All other settings
// of the Service, such as its source ranges, are always the newest ones.
//
// # Example: port 8080 moves to 8443
//
//  1. The stable revision listens on 8080, and the candidate on 8443. The revision with the most ready pods leads,
//     which is the stable one. So the Service keeps the target 8080, and selects only stable pods.
//  2. If the rollout gate rejects the candidate, no pod of the candidate ever becomes ready. The stable revision keeps
//     the lead, and clients stay on 8080 although the spec says 8443.
//  3. If the candidate passes, its pods become ready one by one. Once they are as many as the old pods, the Service
//     changes its target and its selector in one write.
package traffic
