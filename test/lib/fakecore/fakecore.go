// SPDX-License-Identifier: Apache-2.0

// Package fakecore has a fake Kubernetes client for the core API group. Use it instead of client-go's fake clientset,
// which makes Go compile the fakes of all API groups. That takes about a minute.
package fakecore

import (
	"k8s.io/apimachinery/pkg/runtime"
	utilruntime "k8s.io/apimachinery/pkg/util/runtime"
	"k8s.io/client-go/kubernetes"
	"k8s.io/client-go/kubernetes/scheme"
	corev1 "k8s.io/client-go/kubernetes/typed/core/v1"
	"k8s.io/client-go/kubernetes/typed/core/v1/fake"
	clienttesting "k8s.io/client-go/testing"
)

// clientset implements only CoreV1. The embedded interface is nil.
type clientset struct {
	kubernetes.Interface
	core *fake.FakeCoreV1
}

// NewClientset returns a client of a cluster that has the given objects. The log of each pod is "fake logs". The
// client panics if a test asks it for another group than CoreV1.
func NewClientset(objects ...runtime.Object) kubernetes.Interface {
	tracker := clienttesting.NewObjectTracker(scheme.Scheme, scheme.Codecs.UniversalDecoder())
	for _, object := range objects {
		utilruntime.Must(tracker.Add(object))
	}
	requests := &clienttesting.Fake{}
	requests.AddReactor("*", "*", clienttesting.ObjectReaction(tracker))
	return clientset{core: &fake.FakeCoreV1{Fake: requests}}
}

// CoreV1 implements [kubernetes.Interface].
func (c clientset) CoreV1() corev1.CoreV1Interface { return c.core }
