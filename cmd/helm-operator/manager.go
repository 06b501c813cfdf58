// SPDX-License-Identifier: Apache-2.0

package main

import (
	"errors"
	"fmt"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	discoveryv1 "k8s.io/api/discovery/v1"
	"k8s.io/apimachinery/pkg/runtime"
	ctrl "sigs.k8s.io/controller-runtime"

	"github.com/datapower-operator/datapower-operator/api/datapower/v1beta1"
	"github.com/datapower-operator/datapower-operator/cmd/helm-operator/internal/kinds"
	"github.com/datapower-operator/datapower-operator/helm-operator/reconciler"
	"github.com/datapower-operator/datapower-operator/internal/config"
	"github.com/datapower-operator/datapower-operator/internal/program/manager"
	"github.com/datapower-operator/datapower-operator/internal/program/manager/leader"
)

// newManager returns the manager, with the controllers for the readable namespaces.
func newManager(opts *manager.Options, configured *config.Config, access *manager.Access) (ctrl.Manager, error) {
	scheme := runtime.NewScheme()
	err := errors.Join(corev1.AddToScheme(scheme), appsv1.AddToScheme(scheme), discoveryv1.AddToScheme(scheme),
		v1beta1.AddToScheme(scheme))
	if err != nil {
		return nil, fmt.Errorf("build scheme: %w", err)
	}
	if err := kinds.ConfigureCache(opts, configured); err != nil {
		return nil, err
	}
	mgr, err := manager.NewManager(name, scheme, opts)
	if err != nil {
		return nil, err
	}
	if err := leader.Add(mgr, opts, leader.HelmOperatorLabel); err != nil {
		return nil, err
	}
	namespaces, hasAny := access.Readable()
	if !hasAny {
		return mgr, nil
	}
	known := &kinds.Kinds{Manager: mgr, Config: configured, Namespaces: namespaces}
	return mgr, reconciler.SetupKinds(mgr, configured.Watches, known.For)
}
