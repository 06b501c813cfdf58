// SPDX-License-Identifier: Apache-2.0

//go:build slow

package product_test

import (
	"testing"

	"github.com/stretchr/testify/assert"

	"github.com/datapower-operator/datapower-operator/test/cluster"
	"github.com/datapower-operator/datapower-operator/test/env"
)

func TestAnEditOfAVariableReadsNoInputAndIsCheckedRecordedAndWritten(t *testing.T) {
	const operator = "helm-operator"
	// Without pods, whose number and timing would decide how often the status changes.
	controllers := []string{"--controllers=serviceaccount-controller"}
	s := env.New(t, cluster.Options{AuditLog: true, ControllerManagerArgs: controllers}).In(t, "update")
	s.Start(env.Command{Program: operator, Kubeconfig: s.KubeconfigFor(operator)})
	s.Apply(shopFile("# first"))
	s.Apply(env.Service("gw", shopDomain))
	s.Says("dp/gw", "Deployed", "True")

	since := s.Idle(operator)
	s.Patch("dp/gw", `{"spec": {"env": [{"name": "A", "value": "added"}]}}`)
	s.Changes("statefulset/gw", ".metadata.generation", "1")
	s.Idle(operator)
	var requests []string
	for _, r := range s.Requests(operator, since) {
		if r.ObjectRef.Resource != "events" { // Events are sent in the background, so their place varies.
			requests = append(requests, r.Verb+" "+r.ObjectRef.Resource)
		}
	}
	assert.Equal(t, []string{
		"get statefulsets", "patch statefulsets", "create pods", // the check, with two dry runs
		"get datapowerservices", "patch configmaps", "patch statefulsets", // the record and the write
		"patch secrets", "delete secrets", "patch datapowerservices", // the Helm release and the status
	}, requests)
}
