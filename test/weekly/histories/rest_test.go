// SPDX-License-Identifier: Apache-2.0

//go:build slow

package histories_test

import (
	"crypto/sha256"
	"fmt"
	"regexp"
	"slices"
	"strings"

	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/datapower-operator/datapower-operator/api/datapower"
	"github.com/datapower-operator/datapower-operator/internal/service/revision"
	"github.com/datapower-operator/datapower-operator/test/lib/env"
	"github.com/datapower-operator/datapower-operator/test/lib/histories"
)

// objectsOfRevision is how many ConfigMaps, and how many Secrets, a small revision has.
// See docs/reference/managed-objects.md.
const objectsOfRevision = 2

// onlyCounts matches a condition Ready that counts the pods and gives no reason.
var onlyCounts = regexp.MustCompile(`: StatefulSet replicas ready: \d+/\d+(, updated: \d+/\d+)?$`)

// conditions returns the conditions of the service that can give a reason. Those of an older generation are empty.
func (r *run) conditions() (ready string, problems []string) {
	service := r.There("dp/gw")
	for _, name := range []string{datapower.ConditionWarning, datapower.ConditionError, datapower.ConditionPending} {
		if condition := env.Condition(service, name); strings.HasPrefix(condition, "True") {
			problems = append(problems, name+" "+condition)
		}
	}
	return env.Condition(service, datapower.ConditionReady), problems
}

// explained reports whether the conditions give a reason why the pods are not as desired.
func (r *run) explained() bool {
	ready, problems := r.conditions()
	return len(problems) > 0 || (strings.HasPrefix(ready, "False") && !onlyCounts.MatchString(ready))
}

// inspect reads the state of a service at rest, and checks the objects that must be preserved.
func (r *run) inspect() histories.Rest {
	ready, problems := r.conditions()
	r.note("at rest: Ready %s %s", ready, strings.Join(problems, " "))
	refusesInputs := func(problem string) bool { return !strings.HasPrefix(problem, datapower.ConditionWarning) }
	if !slices.ContainsFunc(problems, refusesInputs) {
		r.unsettled = r.unsettled[len(r.unsettled)-1:]
	}
	r.checkPreserved()
	rest := histories.Rest{Explained: r.explained(), IsHindered: r.wishes.hibernated || r.lacksRoom}
	rest.IsVerifying = r.isVerifying()
	rest.WithOtherFiles = r.podsWithOtherFiles()
	for _, kind := range []string{"v1 ConfigMap", "v1 Secret"} {
		objects := 0
		for _, object := range r.list(kind, client.HasLabels{revision.Label}) {
			if revision.IsName("gw", object.GetName()) {
				objects++
			}
		}
		rest.Revisions = max(rest.Revisions, (objects+objectsOfRevision-1)/objectsOfRevision)
	}
	return rest
}

// checkPreserved checks the claims and the generated Secrets. A restore keeps the content, but gives new UIDs.
func (r *run) checkPreserved() {
	uids := map[string]string{}
	for _, claim := range r.list("v1 PersistentVolumeClaim") {
		if claim.GetDeletionTimestamp() == nil {
			uids[claim.GetName()] = string(claim.GetUID())
		}
	}
	for ordinal := range histories.MaxReplicas {
		name := fmt.Sprint("storage-data-gw-", ordinal)
		r.checker.Keep("the claim "+r.Namespace+"/"+name, uids[name])
	}
	for _, name := range []string{"gw-shop-passphrase", "gw-hash-key"} {
		var uid, content string
		if secret := r.Get("secret/" + name); secret != nil {
			uid = string(secret.GetUID())
			content = fmt.Sprintf("%.6x", sha256.Sum256([]byte(toJSON(secret.Object["data"]))))
		}
		r.checker.Keep("the Secret "+r.Namespace+"/"+name, uid)
		r.checker.Keep("the content of the Secret "+name, content)
	}
}
