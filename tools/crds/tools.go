//go:build tools

// Package crds pins the modules whose CustomResourceDefinitions the tests read. Each import is a small package of such
// a module, and only stops go mod tidy from removing the module.
package crds

import (
	_ "github.com/openshift/api/annotations"
	_ "github.com/prometheus-operator/prometheus-operator/pkg/versionutil"
	_ "istio.io/api/label"
	_ "sigs.k8s.io/gateway-api/pkg/consts"
)
