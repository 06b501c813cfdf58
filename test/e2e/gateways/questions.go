// SPDX-License-Identifier: Apache-2.0

package gateways

import (
	"net/http"
	"slices"
	"strings"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/datapower-operator/datapower-operator/api/datapower"
	"github.com/datapower-operator/datapower-operator/test/env"
	"github.com/datapower-operator/datapower-operator/test/internal/guide"
)

// These are the answers to the questions that no public record decides. The operator works with each answer.
const (
	tarUnpacks  = "programs: tar unpacks the revision"
	nodeUnpacks = "programs: tar cannot unpack the revision, so Node.js does"

	healthUp    = "health service: it comes up and answers probes"
	healthDown  = "health service: it stays down, so datapower-health-check answers probes"
	healthTaken = "health service: another program holds its port and answers probes"

	mkdirWorks       = "mkdir: it works in the start-up files of all domains"
	mkdirDefaultOnly = "mkdir: it works only in the start-up file of the default domain"
	mkdirRefused     = "mkdir: it does not work in start-up files"

	ciphersRequired = "ciphers: a TLS server profile without them stays down"
	ciphersOptional = "ciphers: a TLS server profile comes up without them"
)

// withoutCiphers uses the credentials of the domains guide.
const withoutCiphers = `
apiVersion: v1
kind: ConfigMap
metadata: {name: without-ciphers}
data:
  profile.cfg: |
    crypto
      ssl-server "without-ciphers"
        idcred "shop"
      exit
    exit
---
`

func questions(r *Run) { r.askQuestions() }

// askQuestions starts the README's gateway with the domain of the domains guide, and reports the image's answers.
// Texts replace fields of the service's spec.
func (r *Run) askQuestions(fields ...string) []string {
	const pod = "gateway-0"
	inputs := guide.Basics(r.Env) + guide.Inputs(r.Env, domainsGuide) + "---" + withoutCiphers
	r.Create(inputs+env.Shown(r, "README.md", "gateway.yaml"), append(fields, noDrain, `
users: [{name: admin, passwordSecret: shop-admin, accessLevel: privileged}]
domains:
- {name: default, dpApp: {config: [management]}}
- name: shop
  dpApp: {config: [shop-config, without-ciphers], local: [shop-local]}
  certs: [{certType: usrcerts, secret: shop-tls}]`)...)
	r.Becomes("pod/"+pod, podReady, "True")
	r.Check("the domain serves as soon as the pod is Ready", func() {
		status, body := r.Fetch(pod, 8080, "/")
		assert.Equal(r, http.StatusOK, status, body)
	})
	r.Ready("gateway")
	r.Check("it is Ready without a restart", func() { assert.Equal(r, "0", r.Field("pod/"+pod, restarts)) })
	objects, err := rows[objectStatus](r, pod, "shop", "ObjectStatus")
	require.NoError(r, err)
	r.Check("the guide's TLS server profile is up", func() { assert.True(r, profileIsUp(objects, "shop")) })

	log := r.Kubectl("logs", pod, "--container="+datapower.ContainerName)
	_, probeResponse := r.Fetch(pod, 7879, "/")
	answers := []string{programsAnswer(log), healthAnswer(log, probeResponse), mkdirAnswer(log), ciphersAnswer(objects)}
	for _, answer := range answers {
		r.Note("%s", answer)
	}
	return answers
}

func programsAnswer(log string) string {
	if strings.Contains(log, "datapower-operator: tar cannot unpack") {
		return nodeUnpacks
	}
	return tarUnpacks
}

func healthAnswer(log, probeResponse string) string {
	switch {
	case strings.Contains(log, "datapower-health-check answers the probes"):
		return healthDown
	case strings.Join(strings.Fields(probeResponse), "") == `{"status":"ok"}`:
		return healthUp
	}
	return healthTaken
}

func mkdirAnswer(log string) string {
	switch _, domains, warned := strings.Cut(log, "have not signalled that they have loaded: "); {
	case !warned:
		return mkdirWorks
	case strings.HasPrefix(domains, "default"):
		return mkdirRefused
	}
	return mkdirDefaultOnly
}

func ciphersAnswer(objects []objectStatus) string {
	if profileIsUp(objects, "without-ciphers") {
		return ciphersOptional
	}
	return ciphersRequired
}

func profileIsUp(objects []objectStatus, name string) bool {
	return slices.ContainsFunc(objects, func(object objectStatus) bool {
		return object.Class == "SSLServerProfile" && object.Name == name && object.OpState == "up"
	})
}
