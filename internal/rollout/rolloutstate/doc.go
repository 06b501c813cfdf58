// Package rolloutstate is the protocol that decides which revision the pods of a DataPowerService start from. It has
// the data that both containers and the plugin exchange, and the questions that they ask about these data. Two more
// packages make the decisions for the helm-operator:
//
//   - The package rolloutrecord has the record and its transitions, and derives the [Plan].
//   - The package traffic chooses the ports and the selector of the client Service. Its comment has an example.
//
// # Terms
//
// A revision is a pod template. The desired revision is rendered from the last valid spec and inputs. The stable
// revision is the newest one that was promoted: it passed the rollout gate, the user accepted it, or, without a gate,
// all pods ran it. The desired revision is the candidate while it differs from the stable one. The canary is the one
// pod that runs a candidate for the gate. The canary gets traffic only during a soak.
//
// # The protocol
//
// Each of three objects has one writer:
//
//   - The helm-operator keeps the record in a sealed ConfigMap. The record survives the StatefulSet, hibernation and
//     a restore, and it holds everything that a rollback needs.
//   - The helm-operator writes the [Plan] as an annotation of the StatefulSet, in the same request as the pod template
//     and the update strategy that the plan calls for.
//   - The sidecar writes the gate's [Verdict] as an annotation of the candidate's DataPowerRollout.
//
// A change of a gated service takes these steps:
//
//  1. The helm-operator records the new revision. The plan has the state Verifying, and lets Kubernetes create the next
//     pod from the candidate.
//  2. The sidecar deletes one pod, because [Plan.MayReplace] allows it. Kubernetes creates the canary.
//  3. The helm-operator sees the canary. From now on, every other pod starts from the stable revision.
//  4. The sidecar compares the canary with an old gateway, sends the gate's requests, and writes the verdict.
//     The package gate has that decision.
//  5. If the canary passed, the record promotes the candidate. The state is Progressing, [Plan.Admits] opens the
//     readiness gates, and the sidecar replaces the other pods. Then the state is Stable.
//  6. If the canary failed, the state is Rejected. The sidecar deletes the pods that [Plan.Discards] returns, and they
//     come back with the stable revision. After a retry, the steps are repeated.
//
// A candidate is also Rejected if Kubernetes cannot create its canary, or if a failing canary disappears before a soak.
//
// A candidate is Blocked, and gets no canary, if it adds a mistake that a canary cannot show, or if it would restart
// gateways with an expired certificate. Without a gate, every added mistake blocks the candidate, and the StatefulSet
// keeps the stable template. Any other change then goes straight to Progressing. With or without a gate, a change is
// not even recorded if it adds a key that does not match its certificate.
//
// # The soak
//
// If [Plan.NeedsSoak] is true, step 4 has a last part. The sidecar stores a [Soak] on the DataPowerRollout, and opens
// the canary's readiness gate with the reason Soaking. The verdict follows at [Plan.SoakEnd]. The plan stays Verifying
// meanwhile, so every other pod still starts from the stable revision, and a ready pod does not prove a promotion.
// [Plan.SoakEnding] says what else can keep a soak from ending, and [Pod.MayBeDiscarded] says when a canary goes that
// will not be promoted.
//
// If a scale-down removes a soaking canary and leaves one gateway, the candidate is Blocked. The next canary would
// otherwise get all clients.
//
// # An abort
//
// The user aborts a trial with an annotation that names the candidate. The helm-operator records that as a rejection,
// even if the candidate has just passed. The sidecar then saves the canary's log, and removes the annotation. If the
// candidate has an edit, the rejection outlasts renewals, site changes and edits of the gate.
//
// # A return
//
// The record marks the previous revision as a way back, unless a return has replaced that revision. A return is a
// candidate with the pod fields and the ConfigMaps of a marked revision. It does not soak, and its plan has the way
// back [AfterReturn]. If a return has that revision's Secrets and adds no mistake, [Plan.ToleratesObjectsDown] is true.
// Going to a previous revision without the mark is an ordinary edit.
//
// # The last gateway
//
// Under the policy Parallel, Kubernetes' own rolling update deletes the highest pod without looking at the others. If
// only that pod is ready, [Plan.LastGateway] holds the update, and the sidecar deletes the outdated pods that are not
// ready. The hold ends when another gateway is ready, or when the user deletes the kept pod.
//
// # The extra pod
//
// With [Policy.Surge], the StatefulSet has one more replica while a rollout needs it: see [Plan.ExtraPod]. The replicas
// rise once the stage UseDesired is in effect and all gateways serve, so the extra pod starts from the candidate, and
// is the canary of step 2. [Plan.AwaitsExtraPod] keeps each ready gateway until enough others are ready. An outdated
// gateway that is not ready is replaced without an extra pod.
//
// Until the extra pod is ready, a partition makes all other pods start from the stable revision, also without a gate:
// see [Plan.TriesExtraPod]. A service that gets no extra pod because a gateway is down takes the candidate at once, so
// that a broken stable revision can be corrected.
//
// The extra pod is a count, and not a role. It may be the only gateway that serves, so a ready extra pod stays until
// all lower ordinals are ready. [Plan.FreesRoom] is the exception.
//
// # Site changes
//
// The user's part of a revision is the fields of the spec that can change the pod template, and the content of the
// inputs. Everything else is the site's part: chart values, settings and the operator's version. A site change is a
// candidate that has only a site's part. The service is Waiting until the helm-operator grants it one of a limited
// number of places. The service keeps that [Place] until all its pods serve the desired revision, so a wrong value
// harms only that number of services at a time. A service stops waiting if its stable revision fails to start.
//
// The author of a change follows from what was edited. A value that the user writes into the spec is the user's, even
// if a waiting site change brings the same value. A chart value that selects other keys of an input is the site's.
//
// A change of the user never waits, and takes the site change with it. After an undo, the pods return to the stable
// revision, and the site change waits again. A site change does not end the rejection of a user's change, unless the
// rejected change had taken a site change with it. The gate then checks the change again.
//
// # Peerings
//
// With or without a gate, a candidate is Blocked if its gateways could not join a group of a peering that has data. The
// group is given up when the user accepts the candidate, or when no gateway runs: see the record's GivenUp. The new
// gateways then found a second group, and [Plan.SameGroup] reports which pods belong to the same group.
//
// # The client Service
//
// While revisions listen on different ports, the Service selects the pods of one of them. The helm-operator switches
// the Service before it writes the next plan. Until then, [Plan.Selected] keeps the last pod that the Service selects.
//
// While a canary exists, the Service selects only the stable revision. The Service narrows after the canary's creation,
// because cloud load balancers add their own readiness gates only to pods that match a Service. [Plan.IsNarrowed] keeps
// the other pods until the Service has widened again.
//
// # Kubernetes' current revision
//
// The StatefulSet's status.currentRevision is not the stable revision. Kubernetes resets the field when the StatefulSet
// is created again or has no pods, and before version 1.37 it does not advance the field under OnDelete. So the plan
// relies on a partition only while both revisions are equal. Otherwise it puts the stable template into the
// StatefulSet. See [Stage].
package rolloutstate
