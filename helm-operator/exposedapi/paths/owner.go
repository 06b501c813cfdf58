// SPDX-License-Identifier: Apache-2.0

package paths

import (
	"cmp"
	"slices"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/datapower-operator/datapower-operator/api/oda"
	"github.com/datapower-operator/datapower-operator/helm-operator/apply"
)

// A VirtualService belongs to an API if the chart engine may write the VirtualService for that API. This file asks
// [apply.Owner.MayWrite], so that the directory and the engine cannot disagree.

// apiKinds are the kinds of APIs, the newest first.
var apiKinds = []string{oda.KindExposedAPI, oda.KindLegacyAPI, oda.KindLegacyLowercase}

// OwnerOf returns the API to which a VirtualService belongs, or zero for a user's VirtualService. For an orphan, which
// has outlived its API, the key has the kind [KindVirtualService].
func (d *Directory) OwnerOf(vs *unstructured.Unstructured) oda.Key {
	if !lacksController(vs) {
		return controllerOf(vs)
	}
	d.mu.Lock()
	defer d.mu.Unlock()
	orphan := oda.Key{Kind: KindVirtualService, Namespace: vs.GetNamespace(), Name: vs.GetName()}
	return cmp.Or(d.apiNamed(client.ObjectKeyFromObject(vs)), orphan)
}

// controllerOf returns the API that is the controller of a VirtualService, or zero.
func controllerOf(vs *unstructured.Unstructured) oda.Key {
	owner := metav1.GetControllerOf(vs)
	if owner == nil || (apply.Owner{UID: owner.UID}).MayWrite(vs) != nil {
		return oda.Key{}
	}
	gv, err := schema.ParseGroupVersion(owner.APIVersion)
	if err != nil || gv.Group != oda.Group || !slices.Contains(apiKinds, owner.Kind) {
		return oda.Key{}
	}
	return oda.Key{Kind: owner.Kind, Namespace: vs.GetNamespace(), Name: owner.Name}
}

// lacksController reports whether the operator has rendered a VirtualService that was then restored or orphaned. Such a
// VirtualService belongs to the API of its name. Without that API, it keeps its paths as a user's VirtualService does.
func lacksController(vs *unstructured.Unstructured) bool {
	return metav1.GetControllerOf(vs) == nil && apply.Owner{}.MayWrite(vs) == nil
}

// apiNamed returns the API of a name, or zero. The caller holds the lock.
func (d *Directory) apiNamed(name types.NamespacedName) oda.Key {
	for _, kind := range apiKinds {
		if key := (oda.Key{Kind: kind, Namespace: name.Namespace, Name: name.Name}); d.apis[key] != nil {
			return key
		}
	}
	return oda.Key{}
}

// reassign reads a VirtualService without a controller for the present API of its name, and returns the affected
// gateways. The caller holds the lock.
func (d *Directory) reassign(name types.NamespacedName) []string {
	vs := d.uncontrolled[name]
	if vs == nil {
		return nil
	}
	return d.store(name, readAs(d.apiNamed(name), vs))
}

func nameOf(key oda.Key) types.NamespacedName {
	return types.NamespacedName{Namespace: key.Namespace, Name: key.Name}
}
