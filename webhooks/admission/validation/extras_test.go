// SPDX-License-Identifier: Apache-2.0

package validation_test

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/datapower-operator/datapower-operator/webhooks/admission/validation"
)

// The rules that the chart repeats have their examples in test/lib/specrules.
func TestMistakesInExtrasAreRefusedByField(t *testing.T) {
	sidecar := func(fields string) string {
		return "extraInitContainers: [{name: a, image: a, restartPolicy: Always, " + fields + "}]"
	}
	volume := func(source string) string { return "extraVolumes: [{name: a, " + source + "}]" }
	for field, spec := range map[string]string{
		"env[0].name":       sidecar("env: [{name: a=b}]"),
		"limits.mem":        sidecar("resources: {limits: {mem: 1Gi}}"),
		"requests.memory":   sidecar("resources: {requests: {memory: -1}}"),
		"livenessProbe":     sidecar("livenessProbe: {tcpSocket: {port: absent}}"),
		"medium":            volume("emptyDir: {medium: memory}"),
		"driver":            volume("csi: {driver: ''}"),
		"path":              volume("projected: {sources: [{serviceAccountToken: {path: ''}}]}"),
		"ports[1]":          sidecar("ports: [{name: a, containerPort: 1}, {name: a, containerPort: 2}]"),
		"requests.cpu":      sidecar("resources: {requests: {cpu: 2}, limits: {cpu: 1}}"),
		"startupProbe":      sidecar("startupProbe: {periodSeconds: 1}"),
		"successThreshold":  sidecar("livenessProbe: {tcpSocket: {port: 1}, successThreshold: 2}"),
		"subPath":           sidecar("volumeMounts: [{name: a, mountPath: /a, subPath: ../a}]"),
		"subPathExpr":       sidecar("volumeMounts: [{name: a, mountPath: /a, subPath: a, subPathExpr: a}]"),
		"defaultMode":       volume("secret: {secretName: a, defaultMode: 644}"),
		"items[0]":          volume("secret: {secretName: a, items: [{key: '', path: a}]}"),
		"items[0].path":     volume("configMap: {name: a, items: [{key: a, path: /a}]}"),
		"claimName":         volume("persistentVolumeClaim: {claimName: A}"),
		"expirationSeconds": volume("projected: {sources: [{serviceAccountToken: {path: a, expirationSeconds: 60}}]}"),
		"passwordKey":       "users: [{name: a, passwordSecret: a, passwordKey: password-hashed}]",
	} {
		errs, _ := validation.Service(service(t, spec), nil, loadCatalogue(t))
		require.Len(t, errs, 1, field)
		assert.ErrorContains(t, errs[0], "."+field+": ")
	}
}

func TestMeteringOfAllContainersCausesAWarningIfTheSpecAddsOne(t *testing.T) {
	for containers, warns := range map[string]bool{"[]": false, "[{name: a, image: a}]": true} {
		spec := "annotations: {productChargedContainers: All}\nextraInitContainers: " + containers
		_, warnings := validation.Service(service(t, spec), nil, loadCatalogue(t))
		assert.Equal(t, warns, strings.Contains(strings.Join(warnings, " "), "productChargedContainers"), containers)
	}
}
