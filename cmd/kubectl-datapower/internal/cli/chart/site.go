// SPDX-License-Identifier: Apache-2.0

package chart

import (
	"cmp"
	"context"
	"fmt"
	"sync"

	corev1 "k8s.io/api/core/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/datapower-operator/datapower-operator/api/datapower"
	"github.com/datapower-operator/datapower-operator/internal/config"
	"github.com/datapower-operator/datapower-operator/internal/service/revision"
)

// settingsConfigMap has the operator's environment variables.
const settingsConfigMap = "datapower-operator-settings"

// Site is what an administrator has configured.
type Site struct {
	Values config.ChartValues
	// Settings are the operator's environment variables.
	Settings map[string]string
	// IsInstalled is true if the operator's namespace has one of the two ConfigMaps.
	IsInstalled bool
}

// ReadSite returns the configuration of the operator in a namespace. Tenants may not be allowed to read it, so the
// result is usable despite an error: it then stands for the built-in defaults.
func ReadSite(ctx context.Context, objects client.Reader, namespace string) (Site, error) {
	var values, settings corev1.ConfigMap
	var valuesErr, settingsErr error
	key := func(name string) client.ObjectKey { return client.ObjectKey{Namespace: namespace, Name: name} }
	var reads sync.WaitGroup
	reads.Go(func() { valuesErr = objects.Get(ctx, key(config.AcceptedValuesConfigMap), &values) })
	reads.Go(func() { settingsErr = objects.Get(ctx, key(settingsConfigMap), &settings) })
	reads.Wait()
	site := Site{Values: textsOf(&values), Settings: textsOf(&settings)}
	site.Settings[config.PodNamespaceVariable] = namespace
	site.IsInstalled = valuesErr == nil || settingsErr == nil
	return site, cmp.Or(client.IgnoreNotFound(valuesErr), client.IgnoreNotFound(settingsErr))
}

func textsOf(configMap *corev1.ConfigMap) map[string]string {
	texts := map[string]string{}
	for key, data := range revision.DataOf(configMap) { // A file in UTF-16 is in binaryData.
		texts[key] = string(data)
	}
	return texts
}

// Namespace returns the namespace from which the site was read.
func (s Site) Namespace() string { return s.Settings[config.PodNamespaceVariable] }

// openShiftNamespace is where OpenShift installs the operators that watch all namespaces.
const openShiftNamespace = "openshift-operators"

// FindSite is [ReadSite] for an operator whose namespace is unknown. It tries the usual namespaces first. A user who
// may not search the cluster still finds an operator in the namespace own.
func FindSite(ctx context.Context, objects client.Reader, own string) (Site, error) {
	usual, usualErr := ReadSite(ctx, objects, datapower.DefaultOperatorNamespace)
	if usual.IsInstalled {
		return usual, usualErr
	}
	site, err := ReadSite(ctx, objects, openShiftNamespace)
	if site.IsInstalled {
		return site, err
	}
	found := &corev1.ConfigMapList{}
	searchErr := objects.List(ctx, found, client.MatchingFields{"metadata.name": config.AcceptedValuesConfigMap})
	switch {
	case len(found.Items) == 1:
		return ReadSite(ctx, objects, found.Items[0].Namespace)
	case len(found.Items) > 1:
		return usual, fmt.Errorf("%d namespaces have an operator: choose one with --operator-namespace",
			len(found.Items))
	case searchErr == nil:
		return usual, usualErr
	}
	site, err = ReadSite(ctx, objects, own)
	if site.IsInstalled {
		return site, err
	}
	return usual, usualErr
}
