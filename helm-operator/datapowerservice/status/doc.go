// Package status computes the gateways' part of DataPowerService.status, with its conditions and columns.
//
// [Compute] is a pure function that computes the status. [Reporter] reads its inputs from caches. The function
// problemsOf ranks all problems, assess names the situation, and the table appearances says how a situation is shown.
// The plugin and the alerts read that result.
//
// # Conditions
//
// Available is always present, and is True while at least one gateway gets traffic. Its reason distinguishes a stop,
// hibernation and a planned start from an outage.
//
// Ready is always present. True (reason StatefulSetReady) means that the StatefulSet controller has acted on the newest
// StatefulSet, that all pods which the update strategy updates are updated, and that exactly the desired number of pods
// exists and is ready. The desired number is the StatefulSet's, because an autoscaler or a stop may ask for another one
// than spec.replicas. The message is "StatefulSet replicas ready: 3/3", followed by the first reason why the service is
// not as its spec asks, if there is one. Ready's observedGeneration is the newest generation that was deployed, so that
//
//	kubectl wait --for=condition=Ready dp/example
//
// right after an edit waits for the edited state, also when the edit cannot be deployed.
//
// Pending is present, and True, while Ready is not True or something is missing that usually appears by itself, such as
// a Secret that is applied after the service. After two minutes this counts as an error.
//
// Error is always present. While it is True, its reason is that of the first problem and its message lists all of them,
// causes before effects. False (reason NoError) means that there is no known problem. Users can wait for it:
//
//	kubectl wait --for=condition=Error=false dp/example
//
// Warning is always present: True (reason ReconcileWarning) with everything that works but needs attention, or False
// (reason NoWarning).
//
// Stalled and Reconciling follow the conventions of kstatus. Stalled is present while the user must act: there is an
// error that the running rollout does not resolve, or the rollout is stopped. Otherwise Reconciling is present until
// the gateways match the spec and the rollout is complete. Its message is then the rollout's step.
//
// All conditions except Ready describe the state that was observed at metadata.generation.
//
// The phase sums up: Failed while Error is True, else Pending while Pending is True, else Running.
//
// # Columns
//
// The fields summary, rolloutState and gateways exist for kubectl get. The summary begins with the cause. The
// conditions have the complete text in the order cause, place, remedy.
package status
