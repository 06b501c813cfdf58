// SPDX-License-Identifier: Apache-2.0

//go:build slow

package histories_test

import (
	"fmt"
	"slices"
	"strings"

	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/datapower-operator/datapower-operator/api/datapower/v1beta3"
)

// siteShipper is the name of the sidecar in the chart values, and of the Secret that the sidecar reads.
const siteShipper = "site-shipper"

func (r *run) createShipperSecret() {
	require.NoError(r, r.Kube.Create(r.Context(), &corev1.Secret{
		ObjectMeta: metav1.ObjectMeta{Namespace: r.Namespace, Name: siteShipper},
		StringData: map[string]string{"key-1": "first", "key-2": "second"},
	}))
}

// shipperValues returns the chart values for the site's sidecar.
func (r *run) shipperValues() map[string]any {
	values := map[string]any{}
	if r.site.ShipperKey != 0 {
		key := map[string]any{"name": siteShipper, "key": fmt.Sprint("key-", r.site.ShipperKey)}
		values["extraInitContainers"] = []any{map[string]any{
			"name": siteShipper, "image": "example.com/shipper:1", "restartPolicy": "Always",
			"env": []any{map[string]any{"name": "TOKEN", "valueFrom": map[string]any{"secretKeyRef": key}}},
		}}
	}
	if r.site.Misfits(r.history.Shape) {
		values["extraVolumes"] = []any{map[string]any{"name": "logs", "emptyDir": map[string]any{}}}
		values["extraVolumeMounts"] = []any{map[string]any{"name": "logs", "mountPath": "/data/logs"}}
	}
	return values
}

// shipperKeyOf returns the number of the key that the site's sidecar reads in a pod, or "" if there is no such sidecar.
func shipperKeyOf(pod *corev1.Pod) string {
	for _, container := range pod.Spec.InitContainers {
		if container.Name == siteShipper {
			return digits.FindString(container.Env[0].ValueFrom.SecretKeyRef.Key)
		}
	}
	return ""
}

// pin writes the present chart value into the spec.
func (r *run) pin() {
	if r.site.Change == 0 {
		return
	}
	r.editService(func(service *v1beta3.DataPowerService) {
		if service.Spec.Annotations == nil {
			service.Spec.Annotations = map[string]string{}
		}
		service.Spec.Annotations[valuesAnnotation] = numberText(r.site.Change)
	})
}

// prune deletes the ConfigMaps of earlier listeners.
func (r *run) prune() {
	named := *shopConfigMaps(r.service())
	for _, configMap := range r.list("v1 ConfigMap") {
		if name := configMap.GetName(); strings.HasPrefix(name, "web") && !slices.Contains(named, name) {
			require.NoError(r, r.Kube.Delete(r.Context(), &configMap))
		}
	}
}
