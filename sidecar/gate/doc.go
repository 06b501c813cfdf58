// SPDX-License-Identifier: Apache-2.0

// Package gate is the decision of the rollout gate: may the candidate get traffic? The package rolloutstate explains
// the terms. All functions are pure.
//
// In each reconcile, the package sidecar/gate/verifier takes three steps:
//
//  1. It collects an [Observation]. It takes a [Reading] of the canary only if [NeedsReading] is true.
//  2. It calls [Decide], and keeps the returned [Memory] for the next reconcile.
//  3. It carries out the [Decision]: it shows the reason of a wait on the canary, or it writes the verdict.
//
// The file checks.go lists all checks in their order, so it has every cause of a rejection. The soak is the last
// check, and soak.go has its rules. During a soak, the verifier also compares the logs whenever [DueErrorCount] says
// so, and then decides again. errors.go has the thresholds of that comparison.
//
// # Example: a change takes an object down
//
//  1. The canary gw-1 starts. The decision is [Waiting] with the reason GatewayStarting, which the verifier writes into
//     the pod's condition. The gateway has 15 minutes for its start.
//  2. The containers become ready, so the verifier takes a reading. A handler is down that is up on the old gateway
//     gw-0. The handler may still be starting, so the gate waits for two seconds, and shows nothing.
//  3. The next reading has the same fault. The decision is [Waiting] with the reason ObjectsDown. The timeout counts
//     from the change of the pod's condition, so a restart of the sidecar does not extend the timeout.
//  4. If the handler comes up, two clean readings in a row make the decision [Passed]. If the gate has requests, their
//     [RequestCheck] must have passed too.
//  5. If the handler is still down after spec.rolloutGate.timeoutSeconds, the decision is [Rejected]. The verifier
//     keeps the canary's log, and writes the verdict. The helm-operator then returns to the stable revision.
package gate
