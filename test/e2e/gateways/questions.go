// SPDX-License-Identifier: Apache-2.0

package gateways

import (
	"fmt"
	"net/http"
	"slices"
	"strings"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/datapower-operator/datapower-operator/api/datapower"
	"github.com/datapower-operator/datapower-operator/test/lib/env"
	"github.com/datapower-operator/datapower-operator/test/lib/guide"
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

// withoutCiphers uses the credentials of the hand-written service.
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

// questions starts the README's gateway with the domain of the hand-written service, and reports the image's answers.
func questions(r *Run) {
	const pod = "gateway-0"
	inputs := guide.HandWrittenInputs(r.Env) + "---" + withoutCiphers
	r.Create(inputs+env.Shown(r, "README.md", "gateway.yaml"), noDrain, `
users: [{name: admin, passwordSecret: shop-admin, accessLevel: privileged}]
domains:
- {name: default, dpApp: {config: [management]}}
- name: shop
  dpApp: {config: [shop-config, without-ciphers], local: [shop-local]}
  certs: [{certType: usrcerts, secret: shop-tls}]`)
	r.Becomes("pod/"+pod, podReady, "True")
	r.Check("the domain serves as soon as the pod is Ready", func() {
		status, body := r.Fetch(pod, 8080, "/")
		assert.Equal(r, http.StatusOK, status, body)
	})
	r.Ready("gateway")
	r.Check("it is Ready without a restart", func() { assert.Equal(r, "0", r.Field("pod/"+pod, restarts)) })
	r.noteAnswers(pod)
}

// noteAnswers reports the answers of a gateway whose domain shop has the TLS server profiles shop and without-ciphers.
func (r *Run) noteAnswers(pod string) {
	objects, err := rows[objectStatus](r, pod, "shop", "ObjectStatus")
	r.Check("a TLS server profile with ciphers is up", func() {
		require.NoError(r, err)
		assert.True(r, profileIsUp(objects, "shop"), "ObjectStatus has no SSLServerProfile shop that is up")
	})

	log := r.Kubectl("logs", pod, "--container="+datapower.ContainerName)
	_, probeResponse := r.Fetch(pod, 7879, "/")
	for _, answer := range []string{
		programsAnswer(log), healthAnswer(log, probeResponse), r.checkerAnswer(pod), mkdirAnswer(log),
		ciphersAnswer(objects),
	} {
		r.Note("%s", answer)
	}
}

// checkerAnswer starts IBM's health check on a free port of a running gateway, and asks both of its known paths.
func (r *Run) checkerAnswer(pod string) string {
	const program, port, startTime = "/usr/local/bin/datapower-health-check", 17879, 10 * time.Second
	start := fmt.Sprintf("if [ -x %[1]s ]; then %[1]s -port=%[2]d </dev/null >/dev/null 2>&1 & echo started; fi",
		program, port)
	if r.Shell(pod, start) == "" {
		return "health check: the image lacks datapower-health-check"
	}
	deadline := time.Now().Add(startTime)
	var healthz int
	r.Eventually("the health check has had time to start", func() bool {
		healthz, _ = r.Fetch(pod, port, "/healthz")
		return healthz != 0 || time.Now().After(deadline)
	})
	root, _ := r.Fetch(pod, port, "/")
	if root+healthz == 0 {
		return "health check: datapower-health-check does not respond"
	}
	return fmt.Sprintf("health check: datapower-health-check responds to / with %d, and to /healthz with %d",
		root, healthz)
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
