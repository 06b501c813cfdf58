// SPDX-License-Identifier: Apache-2.0

package datapowerservice_test

import (
	"fmt"
	"maps"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/apimachinery/pkg/util/sets"

	"github.com/datapower-operator/datapower-operator/api/datapower"
	"github.com/datapower-operator/datapower-operator/helm-operator/apply"
)

// These lines of a spec keep the spec from being deployed.
const (
	undecodable = "debug: [no boolean]"
	lacksInput  = "env: [{name: A, valueFrom: {secretKeyRef: {name: absent, key: a}}}]"
)

// pathsOf has the paths that a service may use. The first paths of both services lead to the same claims.
var pathsOf = map[string][]string{"gw": {"/data/logs", "/own"}, "logs-gw": {"/data", "/own"}}

// wish is what a user has last applied for a service.
type wish struct {
	// deletes has deleteClaim for each path.
	deletes  map[string]bool
	domains  sets.Set[string]
	replicas int
	// mistake is a further line of the spec, or is empty.
	mistake            string
	paused, hibernates bool
}

// life is one service from its creation to its deletion.
type life struct {
	wish
	name string
	// secrets are the generated Secrets that the service has deployed.
	secrets sets.Set[string]
	// isCurrent is true if the operator was allowed to add owners after the last change of the storage or the claims.
	isCurrent bool
}

// history draws events, and checks the property "preserving" after each one.
type history struct {
	*world
	random *rand.Rand
	lives  map[string]*life
	// needs has the data of the Secrets with which a claim was written, by the claim's UID and the Secret's name.
	needs map[types.UID]map[string]any
	// seen counts the situations that the property is about.
	seen map[string]int
}

func TestInAnyHistoryOnlyRequestedClaimsAreDeletedAndKeptClaimsKeepTheirPassphrases(t *testing.T) {
	checkHistories(t, 2, 3) // A history takes over a second, and these two contain every situation.
}

func checkHistories(t *testing.T, firstSeed, lastSeed uint64) {
	site, seen := loadSite(t), map[string]int{}
	for seed := firstSeed; seed <= lastSeed; seed++ {
		t.Run(fmt.Sprint("seed ", seed), func(t *testing.T) {
			h := &history{
				world: newWorld(t, site), random: rand.New(rand.NewPCG(seed, 0)),
				lives: map[string]*life{}, needs: map[types.UID]map[string]any{}, seen: seen,
			}
			for range 25 {
				h.step()
			}
		})
	}
	t.Log(seen)
	for _, situation := range []string{"deleted claim", "kept claim", "clean deletion", "inactive release", "wait"} {
		require.Positive(t, seen[situation], "no history has a %s", situation)
	}
}

func draw[T any](random *rand.Rand, from ...T) T { return from[random.IntN(len(from))] }

func (h *history) step() {
	name := draw(h.random, "gw", "gw", "logs-gw")
	l := h.lives[name]
	switch event := h.random.IntN(12); {
	case event == 0:
		h.touchClaim(name)
	case l == nil:
		h.create(name)
	case event <= 3:
		h.delete(l)
	default:
		h.edit(l)
	}
	before := h.references()
	h.settle(slices.Sorted(maps.Keys(h.lives))...)
	for _, l := range h.lives {
		h.observe(l, before)
	}
	for _, claim := range h.all(claimKind) {
		h.requirePreserved(claim)
	}
}

func (h *history) create(name string) {
	l := &life{name: name, secrets: sets.New[string](), wish: wish{
		deletes: map[string]bool{}, domains: sets.New(draw(h.random, "a", "a", "B-b")), replicas: 1,
	}}
	for _, path := range pathsOf[name] {
		if h.random.IntN(3) > 0 {
			l.deletes[path] = h.random.IntN(4) > 0
		}
	}
	h.lives[name] = l
	hadRun := h.find(setKind, name) != nil || h.hasRecord(name)
	h.applyWish(l)
	if !hadRun && slices.ContainsFunc(h.all(claimKind), l.wouldTake) {
		h.seen["wait"]++
		h.settle(name)
		require.Nil(h, h.find(setKind, name), "%s takes the claim of another service", name)
	}
}

func (h *history) hasRecord(name string) bool {
	return h.find(corev1.SchemeGroupVersion.WithKind("ConfigMap"), name+"-rollout-record") != nil
}

// edit also adds and removes entries of the storage. The CRD refuses that, but chart values can have this effect.
func (h *history) edit(l *life) {
	path := draw(h.random, pathsOf[l.name]...)
	_, hasPath := l.deletes[path]
	isInactive := l.paused || l.hibernates
	switch event := h.random.IntN(14); {
	case event < 4 && hasPath, event < 9 && l.deletes[path] && isInactive:
		l.deletes[path], l.isCurrent = !l.deletes[path], false
	case event == 4 && hasPath:
		delete(l.deletes, path)
		l.isCurrent = false
	case event == 4:
		l.deletes[path], l.isCurrent = true, false
	case event < 7:
		l.domains = l.domains.SymmetricDifference(sets.New(draw(h.random, "a", "B-b")))
	case event == 7:
		l.replicas, l.isCurrent = h.random.IntN(3), false
	case event == 8 && l.mistake == "":
		l.mistake = draw(h.random, undecodable, lacksInput)
	case event == 8:
		l.mistake = ""
	case event < 12:
		l.paused = !l.paused
	default:
		l.hibernates = !l.hibernates
	}
	h.applyWish(l)
}

func (h *history) applyWish(l *life) {
	var storage, domains []string
	for _, path := range slices.Sorted(maps.Keys(l.deletes)) {
		const entry = "{type: persistent, size: 1Gi, path: %s, deleteClaim: %t}"
		storage = append(storage, fmt.Sprintf(entry, path, l.deletes[path]))
	}
	for _, domain := range sets.List(l.domains) {
		domains = append(domains, fmt.Sprintf("{name: %s, settings: {passphrase: {generate: true}}}", domain))
	}
	h.Logf("apply %s: %+v", l.name, l.wish)
	annotations := map[string]string{
		datapower.PauseAnnotation: fmt.Sprint(l.paused), datapower.HibernateAnnotation: fmt.Sprint(l.hibernates),
	}
	h.apply(l.name, annotations, fmt.Sprint("replicas: ", l.replicas), l.mistake,
		"storage: ["+strings.Join(storage, ", ")+"]", "domains: ["+strings.Join(domains, ", ")+"]")
}

// touchClaim creates a claim without a label. Of an existing claim, it changes the label or deletes the claim.
func (h *history) touchClaim(service string) {
	volume := datapower.VolumeName(draw(h.random, pathsOf[service]...))
	name := fmt.Sprintf("%s-%s-%d", volume, service, h.random.IntN(2))
	for _, l := range h.lives {
		l.isCurrent = false
	}
	switch claim := h.find(claimKind, name); {
	case claim == nil:
		h.Log("create", name)
		require.NoError(h, h.api.Create(h.Context(), &corev1.PersistentVolumeClaim{ObjectMeta: inProd(name)}))
	case serviceOf(claim) == service:
		h.Log("delete", name)
		require.NoError(h, h.api.Delete(h.Context(), claim))
	default:
		h.Log("label", name, "for", service)
		claim.SetLabels(map[string]string{datapower.ServiceLabel: service})
		require.NoError(h, h.api.Update(h.Context(), claim))
		delete(h.needs, claim.GetUID()) // The user has given up the data of the other service.
	}
}

func serviceOf(claim metav1.Object) string { return claim.GetLabels()[datapower.ServiceLabel] }

// entryOf returns deleteClaim of the entry that leads to the name of a claim.
func (l *life) entryOf(claim metav1.Object) (deletes, hasEntry bool) {
	for path, deletes := range l.deletes {
		if strings.HasPrefix(claim.GetName(), datapower.VolumeName(path)+"-"+l.name+"-") {
			return deletes, true
		}
	}
	return false, false
}

func (l *life) wouldTake(claim *unstructured.Unstructured) bool {
	_, hasEntry := l.entryOf(claim)
	return hasEntry && serviceOf(claim) != "" && serviceOf(claim) != l.name
}

func (l *life) mayNeed(claim metav1.Object) bool {
	_, hasEntry := l.entryOf(claim)
	hasName := strings.Contains(claim.GetName(), "-"+l.name+"-")
	return hasEntry || serviceOf(claim) == l.name || serviceOf(claim) == "" && hasName
}

func (h *history) delete(l *life) {
	policy := draw(h.random, metav1.DeletePropagationBackground, metav1.DeletePropagationBackground,
		metav1.DeletePropagationForeground, metav1.DeletePropagationOrphan)
	h.Log("delete", l.name, policy)
	cr, claims := h.find(resourceKind, l.name), h.all(claimKind)
	h.remove(l.name, policy)
	delete(h.lives, l.name)

	keepsData := slices.Contains(slices.Collect(maps.Values(l.deletes)), false)
	for _, claim := range claims {
		keepsData = keepsData || l.mayNeed(claim) && !hasOwner(claim, cr)
		if h.find(claimKind, claim.GetName()) != nil {
			h.seen["kept claim"] += len(h.needs[claim.GetUID()])
			continue
		}
		h.seen["deleted claim"]++
		l.requireRequested(h.T, claim)
	}
	if policy != metav1.DeletePropagationOrphan && l.isCurrent {
		require.Nil(h, h.find(secretKind, l.name+"-hash-key"))
		if !keepsData {
			h.requireNothingLeft(l, cr.GetUID())
		}
	}
}

func (h *history) requireNothingLeft(l *life, uid types.UID) {
	h.seen["clean deletion"]++
	for _, object := range h.all(dependentKinds...) {
		isLeft := object.GetLabels()[apply.OwnerUIDLabel] == string(uid) || l.secrets.Has(object.GetName())
		require.False(h, isLeft, "%s %s is left", object.GetKind(), object.GetName())
	}
}

// references returns the owner references of claims and Secrets as "owner object".
func (h *history) references() sets.Set[string] {
	found := sets.New[string]()
	for _, object := range h.all(claimKind, secretKind) {
		for _, ref := range object.GetOwnerReferences() {
			found.Insert(ref.Name + " " + object.GetName())
		}
	}
	return found
}

// observe checks what a paused service has changed, and notes what the gateways of a deployed service write.
func (h *history) observe(l *life, before sets.Set[string]) {
	isOfService := func(reference string) bool { return strings.HasPrefix(reference, l.name+" ") }
	after := h.references()
	if l.paused {
		added := after.Difference(before).UnsortedList()
		require.False(h, slices.ContainsFunc(added, isOfService), "a paused service has added one of %v", added)
	}
	isClaim := func(reference string) bool { return strings.HasPrefix(reference, l.name+" storage-") }
	if (l.paused || l.hibernates) && slices.ContainsFunc(before.Difference(after).UnsortedList(), isClaim) {
		h.seen["inactive release"]++
	}
	if l.paused || !strings.HasPrefix(h.condition(l.name, "Deployed"), "True") {
		return
	}
	l.isCurrent = true
	passphrases := map[string]any{}
	generated, _, _ := unstructured.NestedSlice(h.find(resourceKind, l.name).Object, "status", "generated")
	require.Len(h, generated, len(l.domains))
	for _, item := range generated {
		name := item.(map[string]any)["name"].(string)
		passphrases[name] = h.find(secretKind, name).Object["data"]
		l.secrets.Insert(name)
	}
	for _, mounted := range h.mountedClaims() {
		claim := h.find(claimKind, mounted.Name)
		if serviceOf(mounted) != l.name || l.wouldTake(claim) {
			continue
		}
		if h.needs[claim.GetUID()] == nil {
			h.needs[claim.GetUID()] = map[string]any{}
		}
		maps.Copy(h.needs[claim.GetUID()], passphrases)
	}
}

// requirePreserved checks that a claim has its passphrases, and that no deletion at this moment would do harm.
func (h *history) requirePreserved(claim *unstructured.Unstructured) {
	for _, owner := range claim.GetOwnerReferences() {
		h.lives[owner.Name].requireRequested(h.T, claim)
	}
	for name, data := range h.needs[claim.GetUID()] {
		secret := h.find(secretKind, name)
		require.NotNil(h, secret, "%s has lost its passphrase %s", claim.GetName(), name)
		require.Equal(h, data, secret.Object["data"], "%s has a new passphrase %s", claim.GetName(), name)
		for _, owner := range secret.GetOwnerReferences() {
			require.True(h, hasOwner(claim, &metav1.ObjectMeta{UID: owner.UID}),
				"%s would lose its passphrase %s", claim.GetName(), name)
		}
	}
}

// requireRequested checks that a claim may be deleted with the service.
func (l *life) requireRequested(t *testing.T, claim metav1.Object) {
	deletes, _ := l.entryOf(claim)
	require.Equal(t, l.name, serviceOf(claim), "%s goes with another service", claim.GetName())
	require.True(t, deletes, "%s goes with the service, but the spec does not ask for that", claim.GetName())
}
