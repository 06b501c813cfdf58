// SPDX-License-Identifier: Apache-2.0

//go:build slow

package operators_test

import (
	"fmt"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"

	"github.com/datapower-operator/datapower-operator/test/lib/env"
	"github.com/datapower-operator/datapower-operator/test/lib/rollouttest"
	"github.com/datapower-operator/datapower-operator/test/lib/shapes"
)

func TestASiteChangeWaitsForAnExpiredCertificateUntilTheUserAcceptsIt(t *testing.T) {
	t.Parallel()
	s := withoutOperator.NewSite(t, "site-obstacle", 1, "siteChanges: {maxConcurrent: 1}")
	certificate, key := rollouttest.KeyPair(-time.Hour)
	s.Kubectl("create", "secret", "generic", "tls",
		"--from-literal=tls.crt="+certificate, "--from-literal=tls.key="+key)
	s.Apply(rollouttest.ConfigMap("tls", shapes.Credentials))
	s.Apply(env.Service("gw", "replicas: 1",
		"domains: [{name: shop, dpApp: {config: [tls]}, certs: [{certType: usrcerts, secret: tls}]}]"))
	s.Ready("gw")
	s.Kubectl("patch", "pod/gw-0", "--subresource=status", "--type=json", fmt.Sprintf(
		`--patch=[{"op":"replace","path":"/status/containerStatuses/0/state/running/startedAt","value":%q}]`,
		time.Now().AddDate(0, 0, -1).UTC().Format(time.RFC3339)))
	service := &rollouttest.Service{Env: s.Env}
	service.Promotes(service.Desired())
	before := service.UIDs("pod/gw-0")

	s.WriteValues("{siteChanges: {maxConcurrent: 1}, env: [{name: SITE, value: new}]}")
	s.Says("dp/gw", "Warning", "True", "a site change cannot begin", "tls.crt")
	s.Says("dp/gw", "Ready", "True")
	s.Becomes("pod/gw0-0", `.spec.containers[0].env[?(@.name=="SITE")].value`, "new")
	assert.Equal(t, before, service.UIDs("pod/gw-0"))

	service.Plugin("accept gw --yes", 0)
	s.Becomes("pod/gw-0", `.spec.containers[0].env[?(@.name=="SITE")].value`, "new")
	s.Ready("gw")
}
