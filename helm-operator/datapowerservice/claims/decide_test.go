package claims

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/utils/ptr"
	"sigs.k8s.io/controller-runtime/pkg/client"
)

// Owners of claims.
var (
	gateway = metav1.OwnerReference{APIVersion: "datapower.ibm.com/v1beta3", Kind: "DataPowerService", Name: "gw", UID: "service"}
	former  = metav1.OwnerReference{APIVersion: "datapower.ibm.com/v1beta2", Kind: "DataPowerService", Name: "gw", UID: "deleted"}
	set     = metav1.OwnerReference{APIVersion: "apps/v1", Kind: "StatefulSet", Name: "gw", UID: "set", Controller: ptr.To(true)}
	backup  = metav1.OwnerReference{APIVersion: "example.test/v1", Kind: "Backup", Name: "gw", UID: "backup"}
	disk    = metav1.OwnerReference{APIVersion: "example.test/v1", Kind: "Disk", Name: "gw", UID: "disk", Controller: ptr.To(true)}
)

// labels are those that Kubernetes gives to the claims of service gw.
var labels = map[string]string{"datapower.ibm.com/service": "gw"}

func claim(name string, owners ...metav1.OwnerReference) metav1.PartialObjectMetadata {
	return metav1.PartialObjectMetadata{ObjectMeta: metav1.ObjectMeta{Namespace: "prod", Name: name, Labels: labels, OwnerReferences: owners}}
}

// summary writes a decision as "claim +added -removed".
func summary(d decision) string {
	var lines []string
	for _, c := range d.changes {
		line := c.object.Name
		for _, ref := range c.add {
			line += " +" + string(ref.UID)
		}
		for _, uid := range c.remove {
			line += " -" + string(uid)
		}
		lines = append(lines, line)
	}
	for _, name := range d.inherited {
		lines = append(lines, name+" inherited")
	}
	return strings.Join(lines, "\n")
}

func TestTheOwnersOfAClaimDecideWhetherItIsDeleted(t *testing.T) {
	const name = "storage-a-gw-0"
	tests := map[string]struct {
		owners  []metav1.OwnerReference
		deletes bool // deleteClaim
		deleted bool // the service
		policy  bool // the StatefulSet still makes itself an owner
		want    string
	}{
		"a new claim that is to be deleted gets the service":                {deletes: true, want: "+service"},
		"a new claim that is to be kept gets none":                          {},
		"a claim that has the service is left alone":                        {owners: []metav1.OwnerReference{gateway}, deletes: true},
		"a claim that is kept from now on loses the service":                {owners: []metav1.OwnerReference{gateway}, want: "-service"},
		"before the upgrade the service is added to the StatefulSet":        {owners: []metav1.OwnerReference{set}, deletes: true, policy: true, want: "+service"},
		"after the upgrade the StatefulSet is removed":                      {owners: []metav1.OwnerReference{set, gateway}, deletes: true, want: "-set"},
		"a kept claim loses the StatefulSet":                                {owners: []metav1.OwnerReference{set}, want: "-set"},
		"a kept claim loses no StatefulSet that Kubernetes would add again": {owners: []metav1.OwnerReference{set}, policy: true},
		"a claim that a deleted service owns is deleted with it":            {owners: []metav1.OwnerReference{gateway}, deletes: true, deleted: true},
		"a claim that was orphaned with --cascade=orphan is not taken back": {deletes: true, deleted: true},
		"a deleted service leaves a claim to a StatefulSet that deletes it": {owners: []metav1.OwnerReference{set}, deletes: true, deleted: true},
		"a deleted service releases a claim that is kept":                   {owners: []metav1.OwnerReference{set, gateway}, deleted: true, want: "-service -set"},
		"an owner that a user added stays":                                  {owners: []metav1.OwnerReference{backup}, deletes: true, want: "+service"},
		"a claim with another controller stays as it is":                    {owners: []metav1.OwnerReference{disk}, deletes: true},
		"a claim of a deleted service of the same name is not taken over":   {owners: []metav1.OwnerReference{former}, deletes: true, want: "inherited"},
		"nor is it kept from deletion":                                      {owners: []metav1.OwnerReference{former, set}, want: "inherited"},
	}
	for title, test := range tests {
		t.Run(title, func(t *testing.T) {
			s := service{name: "gw", uid: "service", deletes: map[string]bool{"storage-a": test.deletes}, deleted: test.deleted}
			got := summary(decide(s, []metav1.PartialObjectMetadata{claim(name, test.owners...)}, !test.policy))
			want := test.want
			if want != "" {
				want = name + " " + want
			}
			assert.Equal(t, want, got)
		})
	}
}

func TestAClaimThatIsBeingDeletedStaysAsItIs(t *testing.T) {
	deleting := claim("storage-a-gw-0", set)
	deleting.DeletionTimestamp = &metav1.Time{Time: metav1.Now().Time}
	s := service{name: "gw", uid: "service", deletes: map[string]bool{"storage-a": true}}
	assert.Empty(t, summary(decide(s, []metav1.PartialObjectMetadata{deleting}, true)))
}

func TestAClaimThatOnlyHasTheNameIsNotDeletedWithTheService(t *testing.T) {
	for title, labels := range map[string]map[string]string{
		"of another application": {"app": "shop"},
		"of another service":     {"datapower.ibm.com/service": "a-gw"},
		"made by hand":           nil,
	} {
		t.Run(title, func(t *testing.T) {
			other := claim("storage-a-gw-0")
			other.Labels = labels
			s := service{name: "gw", uid: "service", deletes: map[string]bool{"storage-a": true}}
			assert.Empty(t, summary(decide(s, []metav1.PartialObjectMetadata{other}, true)))
			other.OwnerReferences = []metav1.OwnerReference{set}
			assert.Equal(t, "storage-a-gw-0 -set", summary(decide(s, []metav1.PartialObjectMetadata{other}, true)), "nor with the StatefulSet")
		})
	}
}

func TestTheServiceIsAnOwnerThatControlsAndBlocksNothing(t *testing.T) {
	s := service{name: "gw", uid: "service", deletes: map[string]bool{"storage-a": true}}
	d := decide(s, []metav1.PartialObjectMetadata{claim("storage-a-gw-0")}, true)
	assert.Equal(t, []metav1.OwnerReference{gateway}, d.changes[0].add)
}

func TestClaimsAreFoundByTheirExactNames(t *testing.T) {
	s := service{name: "gw", uid: "service", deletes: map[string]bool{"storage-a": true, "storage-a-gw": true}}
	for name, want := range map[string]bool{
		"storage-a-gw-0":          true,
		"storage-a-gw-1234":       true, // a gateway that was scaled down
		"storage-a-gw-gw-0":       true,
		"storage-a-gw-00":         false,
		"storage-a-gw-+1":         false,
		"storage-a-gw-":           false,
		"storage-a-gw-x":          false,
		"storage-a-gw-4294967296": false,
		"storage-a-gw-1-0":        false, // of service gw-1
		"storage-a-other-0":       false,
		"storage-b-gw-0":          false,
		"0":                       false,
		"":                        false,
	} {
		_, got := s.templateOf(name)
		assert.Equal(t, want, got, name)
	}
}

func TestOnlyPersistentStorageHasClaimTemplates(t *testing.T) {
	storage := []any{
		map[string]any{"type": "persistent", "path": "/a", "deleteClaim": true},
		map[string]any{"type": "persistent", "path": "/b"},
		map[string]any{"type": "persistent", "path": "/c", "deleteClaim": "true"}, // the schema refuses it
		map[string]any{"type": "ephemeral", "path": "/d", "deleteClaim": true},
		map[string]any{"type": "persistent"},
		"nonsense",
	}
	assert.Equal(t, map[string]bool{"/a": true, "/b": false, "/c": false}, deletionsOf(storage))
	assert.Empty(t, deletionsOf(nil))
	assert.Empty(t, deletionsOf("nonsense"))
}

func TestEventsThatChangeTheOwnersOfAClaimReconcileItsService(t *testing.T) {
	plain, owned := claim("storage-a-gw-0"), claim("storage-a-gw-0", gateway)
	foreign := claim("other")
	foreign.Labels = nil
	for title, test := range map[string]struct {
		before, after *metav1.PartialObjectMetadata
		want          bool
	}{
		"a new claim":                {nil, &plain, true},
		"a deleted claim":            {&plain, nil, true},
		"a claim with another owner": {&owned, &plain, true},
		"a claim that was bound":     {&plain, &plain, false},
		"a claim without the label":  {nil, &foreign, false},
	} {
		t.Run(title, func(t *testing.T) {
			var before, after client.Object // nil, not a nil pointer
			if test.before != nil {
				before = test.before
			}
			if test.after != nil {
				after = test.after
			}
			got := (&Reconciler{}).requests(before, after)
			if !test.want {
				assert.Empty(t, got)
				return
			}
			assert.Len(t, got, 1)
			assert.Equal(t, types.NamespacedName{Namespace: "prod", Name: "gw"}, got[0].NamespacedName)
		})
	}
}
