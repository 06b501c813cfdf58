//go:build e2e

// Package mirror has chart values for the end-to-end tests: another registry and a new channel for the edition
// production, which no other gateway of these tests uses.
package mirror

import (
	"fmt"
	"path"
	"strings"

	"github.com/stretchr/testify/assert"

	"github.com/datapower-operator/datapower-operator/test/lib/env"
)

// Values returns chart values under which the channel house-lts has an image. The image needs a tag.
func Values(image string) string {
	name, tag, _ := strings.Cut(path.Base(image), ":")
	return fmt.Sprintf(`{"registries":{"production":%q},"images":{"production":%q},`+
		`"catalogue":{"channels":{"house-lts":{"version":"10.6.0.99"}},"versions":{"10.6.0.99":{"tag":%q}}}}`, path.Dir(image), name, tag)
}

// Serves checks that a gateway of the channel house-lts becomes ready with an image, and deletes it.
func Serves(s *env.Env, image string) {
	s.Helper()
	s.Until("the webhook accepts the new channel", func() error {
		_, err := s.TryApply(env.Service("mirrored", "version: house-lts", "license: {accept: true, use: production, license: L-EYGU-PVGRBC}",
			`resources: {requests: {cpu: 100m, memory: 2Gi}, limits: {cpu: "1", memory: 2Gi}}`))
		return err
	})
	s.Ready("mirrored")
	assert.Equal(s, image, s.Field("pod/mirrored-0", ".spec.containers[0].image"))
	s.Delete("dp/mirrored", "secret/mirrored-admin")
	s.Gone("statefulset/mirrored")
	s.Kubectl("delete", "pod", "mirrored-0", "--ignore-not-found", "--grace-period=1")
}

// Operators has the UIDs and restarts of the operator's pods in a namespace.
func Operators(s *env.Env) string {
	s.Helper()
	return s.Kubectl("get", "pods", "--selector=app.kubernetes.io/name=datapower-operator", "--output=go-template="+
		"{{range .items}}{{if not .metadata.deletionTimestamp}}{{.metadata.uid}}"+
		"{{range .status.containerStatuses}} {{.restartCount}}{{end}};{{end}}{{end}}")
}
