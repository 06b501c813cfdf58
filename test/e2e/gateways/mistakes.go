package gateways

import (
	"fmt"
	"regexp"
	"strings"

	"github.com/stretchr/testify/assert"

	"github.com/datapower-operator/datapower-operator/test/lib/env"
)

// mistakes makes five bad changes under load, and corrects each.
func mistakes(r *Run) {
	const revision = ".status.updateRevision"
	r.Apply(env.Manifest("v1", "LimitRange", "sizes", "limits: [{type: Container, max: {memory: 64Gi}, default: {memory: 128Mi}}]"))
	r.createShop("replicas: 3", "rolloutGate: {timeoutSeconds: 2}", exposed)
	r.Ready("shop")
	r.startLoad()
	good, kept := r.Field("statefulset/shop", revision), r.Field("pod/shop-1", ".metadata.uid")

	const files, noFile = "configmap/shop-config", `{"data": {"zz.cfg": null}}`
	file := func(commands string) string { return fmt.Sprintf(`{"data": {"zz.cfg": %q}}`, commands) }
	service := func(port int, more string) string {
		const commands = "source-http second\n port %d\nexit\nmpgw second\n front-protocol second\n type dynamic-backend\n%sexit\n"
		return file(fmt.Sprintf(commands, port, more))
	}
	const image, memory = `{"spec": {"image": %q}}`, `{"spec": {"resources": {"limits": {"memory": %q}}}}`
	ownImage := strings.Replace(fmt.Sprintf(image, r.Field("dp/shop", ".spec.image")), `""`, "null", 1)
	for _, m := range []struct{ name, object, mistake, correction, cause string }{
		{"a missing file", files, file("crypto\n certificate partner cert:///missing.pem\nexit\n"), noFile, "stopped.*shop/partner"},
		{"a port used twice", files, service(8080, ""), noFile, "stopped.*Failed to install on port"},
		{"a dangling reference", files, service(8081, " stylepolicy gone\n"), noFile, "stopped.*shop/second"},
		{"a bad image", "dp/shop", fmt.Sprintf(image, "example.invalid/DataPower:1"), ownImage, "3/3.*stopped.*InvalidImageName"},
		{"a refused pod", "dp/shop", fmt.Sprintf(memory, "65Gi"), fmt.Sprintf(memory, r.options.Memory), "maximum memory usage"},
	} {
		r.Check(m.name+" is named, and all gateways serve the previous revision", func() {
			defer r.Says("dp/shop", "Error", "False")
			defer r.Ready("shop")
			defer r.Patch(m.object, m.correction)
			r.Patch(m.object, m.mistake)
			cause := regexp.MustCompile(m.cause)
			r.Eventually("SUMMARY has "+m.cause, func() bool {
				return cause.MatchString(r.Field("dp/shop", `.status.conditions[?(@.type=="Ready")].message`))
			})
			r.Becomes("pod/shop-2", "{.metadata.labels.controller-revision-hash} {"+podReady+"}", good+" True")
			r.Note("%s", r.Kubectl("get", "dp", "shop", "--no-headers"))
			assert.Equal(r, kept, r.Field("pod/shop-1", ".metadata.uid"))
		})
	}
	r.Check("a good change passes the gate", func() {
		r.Patch("dp/shop", `{"spec": {"rolloutGate": {"timeoutSeconds": 120}}}`)
		r.Patch(files, service(8081, ""))
		r.Becomes("statefulset/shop", ".status.currentRevision", r.Changes("statefulset/shop", revision, good))
	})
	r.Check("no request has failed", r.noRequestFailed)
}
