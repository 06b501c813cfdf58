//go:build slow

package product_test

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"

	"github.com/datapower-operator/datapower-operator/test/lib/env"
)

const (
	withPeering = "peering: [{name: sessions, domain: default}]"
	regenerate  = "datapower.ibm.com/regenerate-secrets"
)

// contentsOf returns the type and the data of each generated Secret of gw.
func contentsOf(s *env.Env, names ...string) map[string]string {
	contents := map[string]string{}
	for _, name := range names {
		contents[name] = s.Field("secret/"+name, "{.type} {.data}")
	}
	return contents
}

func TestLostGeneratedSecretsReturnAndRestartNoGateway(t *testing.T) {
	t.Parallel()
	s := running(t, "generated-lost", generated, withPeering)
	before := contentsOf(s, "gw-hash-key", "gw-default-passphrase", "gw-default-backend-password",
		"gw-peering-tls", "gw-peering-auth")
	template, pod := s.Field("statefulset/gw", ".spec.template"), s.Field("pod/gw-0", ".metadata.uid")
	loseAll := func() {
		for name := range before {
			s.Delete("secret/" + name)
		}
	}
	allReturn := func() {
		for name, content := range before {
			s.Becomes("secret/"+name, "{.type} {.data}", content)
		}
		s.Ready("gw")
		assert.Equal(t, template, s.Field("statefulset/gw", ".spec.template"))
	}
	loseAll()
	allReturn()
	assert.Equal(t, pod, s.Field("pod/gw-0", ".metadata.uid"))

	s.Kubectl("annotate", "dp/gw", "datapower.ibm.com/hibernate=true")
	s.Gone("pod/gw-0")
	loseAll()
	s.Kubectl("annotate", "dp/gw", "datapower.ibm.com/hibernate-")
	allReturn()
}

func TestAGeneratedSecretWithoutACopyGetsNewContentOnlyOnPurpose(t *testing.T) {
	t.Parallel()
	s := running(t, "generated-held", generated)
	names := []string{"gw-default-passphrase", "gw-hash-key"}
	before, pod := contentsOf(s, names...), s.Field("pod/gw-0", ".metadata.uid")
	s.Kubectl("annotate", "dp/gw", "datapower.ibm.com/pause=true")
	s.Says("dp/gw", "Warning", "True", "paused")
	s.Kubectl("delete", "secrets", "--selector=datapower.ibm.com/revision-role=generated-secrets")
	s.Delete("secret/"+names[0], "secret/"+names[1])
	s.Kubectl("annotate", "dp/gw", "datapower.ibm.com/pause-")
	annotation := regenerate + "=" + strings.Join(names, ",")
	s.Says("dp/gw", "Irreconcilable", "True GeneratedSecretLost", annotation)
	assert.NotContains(t, s.Kubectl("get", "secrets", "--output=name"), "gw-hash-key")
	assert.Equal(t, pod, s.Field("pod/gw-0", ".metadata.uid"))

	s.Kubectl("annotate", "dp/gw", annotation)
	s.Changes("pod/gw-0", ".metadata.uid", pod)
	s.Ready("gw")
	for name, content := range contentsOf(s, names...) {
		assert.NotEqual(t, before[name], content, name)
	}
	s.Says("dp/gw", "Warning", "True", regenerate)
}
