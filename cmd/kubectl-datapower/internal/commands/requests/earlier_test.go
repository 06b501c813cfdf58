// SPDX-License-Identifier: Apache-2.0

package requests

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/yaml"

	"github.com/datapower-operator/datapower-operator/helm-operator/datapowerservice"
	"github.com/datapower-operator/datapower-operator/helm-operator/reconciler/references"
	"github.com/datapower-operator/datapower-operator/internal/rollout/rolloutrecord"
	"github.com/datapower-operator/datapower-operator/internal/service/revision"
	. "github.com/datapower-operator/datapower-operator/test/lib/plugintest"
)

// changed has an altered request and a new one. The server of [echo] passes neither.
const changed = "rolloutGate: {requests: [{name: plain, port: 8080, expect: {bodyContains: new}}, " +
	"{name: stock, port: 8080, expect: {status: 201}}]}"

// changing returns a user whose service has changed from a spec. The pod gw-N runs the Nth of the given revisions.
func changing(t *testing.T, earlier string, revisions ...string) *Terminal {
	spec := Service().Spec
	require.NoError(t, yaml.UnmarshalStrict([]byte(earlier), &spec))
	data, err := rolloutrecord.Record{
		Stable:  &rolloutrecord.Revision{Name: "old", Hash: "1", Spec: MustJSON(t, spec)},
		Desired: rolloutrecord.Revision{Name: "new", Hash: "2"},
	}.Encode()
	require.NoError(t, err)
	objects := []client.Object{&corev1.ConfigMap{
		ObjectMeta: OwnedByService(revision.RecordName("gw")),
		BinaryData: map[string][]byte{rolloutrecord.RecordKey: data},
	}}
	for i, revision := range revisions {
		pod := running([]string{"gw-0", "gw-1"}[i])
		pod.Labels[appsv1.ControllerRevisionHashLabelKey] = revision
		objects = append(objects, pod)
	}
	u := terminal(t, echo(t), changed, objects...)
	set := statefulSet()
	require.NoError(t, u.Objects.Get(t.Context(), client.ObjectKeyFromObject(set), set))
	set.Status.UpdateRevision = "new"
	require.NoError(t, u.Objects.Status().Update(t.Context(), set))
	return u
}

func TestEachGatewayIsJudgedByTheRequestsOfItsRevision(t *testing.T) {
	u := changing(t, plain, "old", "new")
	require.ErrorContains(t, u.Run("test", "gw"), "2 of 3")
	assert.Regexp(t, `\ngw-0 +plain +200 +Passed\ngw-1 +plain .*WrongBody.*\ngw-1 +stock .*WrongStatus`, u.Out.String())
	assert.Contains(t, u.Problem.String(), "gw-0 did not get the requests that the change adds or alters: stock.\n"+
		"gw-0 got these requests as they were before the change: plain.\n")
}

func TestAnOldGatewayFailsOnlyItsOwnRequests(t *testing.T) {
	require.NoError(t, changing(t, plain, "old").Run("test", "gw"))
	broken := "rolloutGate: {requests: [{name: plain, port: 8080, expect: {bodyContains: old}}]}"
	require.ErrorContains(t, changing(t, broken, "old").Run("test", "gw"), "1 of 1")
}

func TestAnEditOfOnlyTheRequestsCountsBeforeTheOperatorHasSeenIt(t *testing.T) {
	u := changing(t, plain, "old")
	set := statefulSet()
	require.NoError(t, u.Objects.Get(t.Context(), client.ObjectKeyFromObject(set), set))
	set.Status.UpdateRevision = "old"
	require.NoError(t, u.Objects.Status().Update(t.Context(), set))
	service := ServiceOf(t, u)
	service.Status.Conditions = nil
	require.NoError(t, u.Objects.Update(t.Context(), service))
	require.ErrorContains(t, u.Run("test", "gw"), "2 of 2")

	service.Spec.Image = "another"
	require.NoError(t, u.Objects.Update(t.Context(), service))
	require.NoError(t, u.Run("test", "gw"))
}

func TestAllRequestsOfAFileCount(t *testing.T) {
	u := changing(t, plain, "old")
	u.Input = PlainService + "  " + changed + "\n"
	require.ErrorContains(t, u.Run("test", "gw", "-f", "-"), "2 of 2")
}

func TestARecordDoesNotChooseWhichSecretIsSent(t *testing.T) {
	u := changing(t, "rolloutGate: {requests: [{name: plain, port: 8080, "+
		"headers: [{name: X-Client, valueFrom: {secretKeyRef: {name: client, key: id}}}]}]}", "old")
	require.ErrorIs(t, u.Run("test", "gw", "-o", "json"), ErrNoRequests)
	assert.JSONEq(t, `{"results": []}`, u.Out.String())
	assert.Contains(t, u.Problem.String(), "adds or alters: plain, stock.")
}

func TestWithoutTheRecordAllRequestsCountAndTheOutputSaysWhy(t *testing.T) {
	u := changing(t, plain, "old")
	u.Objects = withoutAccess{u.Objects}
	require.ErrorContains(t, u.Run("test", "gw"), "2 of 2")
	assert.Regexp(t, "gw-0 got all requests, .* forbidden", u.Problem.String())
}

func TestTheCommandDoesNotPassWithoutSendingARequest(t *testing.T) {
	u := changing(t, "rolloutGate: {}", "old")
	require.ErrorIs(t, u.Run("test", "gw"), ErrNoRequests)
	assert.Contains(t, u.Problem.String(), "adds or alters: plain, stock.")
}

func TestARecordWithoutTheSealChoosesNoRequest(t *testing.T) {
	u := changing(t, plain, "old")
	key := &corev1.Secret{ObjectMeta: OwnedByService("gw-hash-key"), Data: map[string][]byte{"key": []byte("secret")}}
	require.NoError(t, u.Objects.Create(t.Context(), key))
	require.ErrorContains(t, u.Run("test", "gw"), "2 of 2")
	assert.Contains(t, u.Problem.String(), rolloutrecord.ErrNotSealed.Error())

	sealKey, err := datapowerservice.SealKey(t.Context(), ServiceOf(t, u), references.NewReader(u.Objects, u.Objects))
	require.NoError(t, err)
	record := &corev1.ConfigMap{ObjectMeta: OwnedByService(revision.RecordName("gw"))}
	require.NoError(t, u.Objects.Get(t.Context(), client.ObjectKeyFromObject(record), record))
	seal := rolloutrecord.Seal(record.BinaryData[rolloutrecord.RecordKey], "gw", sealKey)
	record.Annotations = map[string]string{revision.SealAnnotation: seal}
	require.NoError(t, u.Objects.Update(t.Context(), record))
	require.NoError(t, u.Run("test", "gw"))
}
