// SPDX-License-Identifier: Apache-2.0

package datapowerservice_test

import (
	"regexp"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/labels"

	"github.com/datapower-operator/datapower-operator/api/datapower"
	"github.com/datapower-operator/datapower-operator/internal/service/foreign"
	"github.com/datapower-operator/datapower-operator/internal/service/revision"
)

const (
	keptClaim    = "saved-config-gw-0"
	isUnassigned = "False ClaimUnassigned"
)

var labelCommand = regexp.MustCompile(`kubectl label pvc (\S+) -n prod (\S+)=([\w.-]+)`)

func (w *world) createClaim(name string, labelled map[string]string) {
	claim := &corev1.PersistentVolumeClaim{ObjectMeta: inProd(name)}
	claim.Labels = labelled
	require.NoError(w, w.api.Create(w.Context(), claim))
}

// pasteLabel runs one of the two commands that the status of gw prints.
func (w *world) pasteLabel(index int) {
	commands := labelCommand.FindAllStringSubmatch(w.condition("gw", "Deployed"), -1)
	require.Len(w, commands, 2)
	claim, key, value := w.find(claimKind, commands[index][1]), commands[index][2], commands[index][3]
	claim.SetLabels(labels.Merge(claim.GetLabels(), labels.Set{key: value}))
	require.NoError(w, w.api.Update(w.Context(), claim))
	w.settle("gw")
}

func (w *world) mountedNames() (names []string) {
	for _, claim := range w.mountedClaims() {
		names = append(names, claim.Name)
	}
	return names
}

func TestANewServiceWaitsOnlyForAClaimThatMayHaveItsData(t *testing.T) {
	site := loadSite(t)
	ofService := map[string]string{datapower.ServiceLabel: "gw"}
	for title, c := range map[string]struct {
		claim  string
		labels map[string]string
		beside func(*world)
		waits  bool
	}{
		"a kept name without labels":     {claim: keptClaim, waits: true},
		"a kept name without its mark":   {claim: keptClaim, labels: ofService, waits: true},
		"the default name of other data": {claim: "storage-old-gw-0", waits: true},
		"a removed entry":                {claim: "storage-old-gw-0", labels: ofService},
		"another service's label":        {claim: keptClaim, labels: map[string]string{datapower.ServiceLabel: "a"}},
		"another name":                   {claim: "saved-config-egw-0"},
		"the path has a claim":           {claim: keptClaim, beside: func(w *world) { w.restoreClaim("/data", "0") }},
		"a service has a longer name":    {claim: "a-b-c-gw-0", beside: func(w *world) { w.apply("c-gw", pause) }},
		"a StatefulSet has a longer name": {claim: keptClaim, beside: func(w *world) {
			require.NoError(w, w.api.Create(w.Context(), &appsv1.StatefulSet{ObjectMeta: inProd("config-gw")}))
		}},
	} {
		t.Run(title, func(t *testing.T) {
			w := newWorld(t, site)
			w.createClaim(c.claim, c.labels)
			if c.beside != nil {
				c.beside(w)
			}
			w.deploy("gw", nil, volume("/data", false))
			assert.Equal(t, c.waits, w.find(setKind, "gw") == nil, w.condition("gw", "Deployed"))
		})
	}
}

func TestEachPrintedLabelEndsTheWaitForAClaim(t *testing.T) {
	site := loadSite(t)
	for index, mounted := range [][]string{
		{keptClaim, "saved-config-gw-1"}, {"storage-data-gw-0", "storage-data-gw-1"},
	} {
		w := newWorld(t, site)
		w.createClaim(keptClaim, nil)
		w.deploy("gw", hibernation, volume("/data", false), "replicas: 2") // A hibernation does not count as a start.
		w.deploy("gw", nil, volume("/data", false), "replicas: 2")
		require.Contains(t, w.condition("gw", "Deployed"), isUnassigned)
		w.pasteLabel(index)
		assert.Equal(t, mounted, w.mountedNames())
	}
}

func TestEachClaimOfSeveralPathsIsAssignedInTurn(t *testing.T) {
	w := newWorld(t, loadSite(t))
	w.createClaim("one-gw-0", nil)
	w.createClaim("two-gw-0", nil)
	w.deploy("gw", nil, "storage: [{type: persistent, size: 1Gi, path: /a}, {type: persistent, size: 1Gi, path: /b}]")
	assert.Equal(t, isUnassigned+": the service would start with empty volumes, although PVC one-gw-0 may have its "+
		"data. If that PVC has the data of /a, run: kubectl label pvc one-gw-0 -n prod datapower.ibm.com/storage="+
		datapower.StorageMark("gw", "/a")+"; for /b, use the value "+datapower.StorageMark("gw", "/b")+" instead; "+
		"if that PVC belongs to another service, create that service first; "+
		"if no service needs that PVC, run: kubectl label pvc one-gw-0 -n prod "+
		"datapower.ibm.com/storage=Unused", w.condition("gw", "Deployed"))
	w.pasteLabel(0)
	assert.Contains(t, w.condition("gw", "Deployed"), "PVC two-gw-0 may have its data. If that PVC has the data of /b")
	w.pasteLabel(0)
	assert.Equal(t, []string{"one-gw-0", "two-gw-0"}, w.mountedNames())
}

func TestAServiceThatHasStartedOrMovedWaitsForNoClaim(t *testing.T) {
	site := loadSite(t)
	spec := []string{volume("/data", false), "replicas: 0"} // Without a replica, the path never gets a claim.
	w := newWorld(t, site)
	w.deploy("gw", nil, spec...)
	w.createClaim(keptClaim, nil)
	w.deploy("gw", hibernation, spec...)
	w.operator = startOperator(t, w.server, site)
	w.deploy("gw", nil, spec...)
	assert.Contains(t, w.condition("gw", "Deployed"), "True", "after a hibernation")

	record := w.find(corev1.SchemeGroupVersion.WithKind("ConfigMap"), revision.RecordName("gw"))
	require.NoError(t, w.api.Delete(t.Context(), record))
	w.operator = startOperator(t, w.server, site)
	w.deploy("gw", nil, append(spec, "debug: true")...)
	assert.Contains(t, w.condition("gw", "Deployed"), "True", "after the loss of the record")

	w = newWorld(t, site)
	w.createClaim(keptClaim, nil)
	w.deploy("gw", pause, spec...)
	w.deploy("gw", w.handedOver(), spec...)
	assert.Contains(t, w.condition("gw", "Deployed"), "True", "migrate --accept has chosen empty volumes")
}

// handedOver returns the annotation with which migrate ends.
func (w *world) handedOver() map[string]string {
	return map[string]string{foreign.HandedOverAnnotation: string(w.find(resourceKind, "gw").GetUID())}
}
