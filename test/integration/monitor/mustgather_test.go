//go:build slow

package monitor_test

import (
	"archive/tar"
	"compress/gzip"
	"errors"
	"io"
	"net/http"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/datapower-operator/datapower-operator/test/lib/env"
	"github.com/datapower-operator/datapower-operator/test/lib/fleettest"
)

// unpacked downloads the newest archive of a DataPowerMustGather.
func unpacked(s *env.Env, name string) map[string]string {
	s.Helper()
	uid, file := s.Field("dpmg/"+name, ".metadata.uid"), s.Field("dpmg/"+name, ".status.available[-1:].fileName")
	answer, err := http.Get("http://" + shared.ArchivesAddress + "/" + uid + "/" + file)
	require.NoError(s, err)
	defer func() { _ = answer.Body.Close() }()
	require.Equal(s, http.StatusOK, answer.StatusCode)
	zip, err := gzip.NewReader(answer.Body)
	require.NoError(s, err)
	files, reader := map[string]string{}, tar.NewReader(zip)
	for {
		header, err := reader.Next()
		if errors.Is(err, io.EOF) {
			return files
		}
		require.NoError(s, err)
		content, err := io.ReadAll(reader)
		require.NoError(s, err)
		files[header.Name] = string(content)
	}
}

// secret is planted where users of a real API server write one. Package sidecar/support plants texts in every field.
const secret = "hush-4711"

// planted are a Secret, and an event that repeats its value.
const planted = `
{apiVersion: v1, kind: Secret, metadata: {name: planted}, stringData: {key: hush of the Secret, accessID: a, secretKey: b}}
---
{apiVersion: v1, kind: Event, metadata: {name: planted}, involvedObject: {namespace: support, name: gw-0}, type: Warning, message: got hush of the Secret}
---
`

func TestAnArchiveForSupportHasNoSecrets(t *testing.T) {
	t.Parallel()
	s := shared.In(t, "support")
	s.Apply(env.Manifest("datapower.ibm.com/v1beta1", "DataPowerMustGather", "case", "{serviceName: gw, context: case 1}"))
	s.Says("dpmg/case", "Collected", "False", `there is no DataPowerService "gw"`)
	s.Apply(planted + env.Peered("gw", 1, `{
		env: [{name: TOKEN, value: `+secret+`}, {name: KEY, valueFrom: {secretKeyRef: {name: planted, key: key}}}], initCmds: ["login `+secret+`"], labels: {team: `+secret+`}, annotations: {note: `+secret+`},
		livenessProbe: {httpGet: {path: /`+secret+`, port: 9090, httpHeaders: [{name: X-Key, value: `+secret+`}]}}}`))
	s.Ready("gw")
	// A simulated pod is ready before its gateway answers.
	fleettest.WaitHealed(t, shared.Fleet, s.Namespace, "gw", 3, s.Patience)
	s.Patch("dpmg/case", `{"spec":{"context":"case 2"}}`)
	s.Says("dpmg/case", "Collected", "True", "be lost when the operator's pod")
	s.Eventually("an archive of the gateways", func() bool { return s.Field("dpmg/case", ".status.available[-1:].context") == "case 2" })

	files := unpacked(s, "case")
	for name, content := range files {
		assert.NotContains(t, content, "hush", name)
		assert.NotContains(t, content, "s3cret", name)
	}
	const root = "datapower-must-gather/"
	for _, name := range []string{
		"events.yaml", "objects/datapowerservice/gw.yaml", "objects/datapowermonitor/gw.yaml", "objects/statefulset/gw.yaml", "objects/pod/gw-0.yaml",
		"gateways/gw-2/domains.txt",
	} {
		assert.Contains(t, files, root+name)
	}
	assert.Contains(t, files[root+"gateways/gw-0/error-report.txt"], "gateway-peering", "with the configuration")
	assert.Contains(t, files[root+"events.yaml"], "got <removed>")

	s.Apply(env.Manifest("datapower.ibm.com/v1beta1", "DataPowerMustGather", "upload",
		"{serviceName: gw, remoteStoragePolicy: {s3: {accessKey: planted, bucketName: support, region: eu, endpoint: '127.0.0.1:6443'}}}"))
	s.Becomes("dpmg/upload", ".status.uploadStatus.error", "the endpoint is an address of the operator or of a metadata service")
}

func TestARestartLeadsToOneArchive(t *testing.T) {
	t.Parallel()
	s := shared.In(t, "incident")
	s.Apply(env.Service("gw"))
	s.Ready("gw")
	s.Apply(env.Manifest("datapower.ibm.com/v1beta1", "DataPowerMustGatherManager", "watch", "{serviceName: gw, onEvents: [PodEvent:Restart]}"))
	_, err := s.TryApply(env.Manifest("datapower.ibm.com/v1beta1", "DataPowerMustGatherManager", "other", "{serviceName: gw, onEvents: [PodEvent:Flood]}"))
	assert.ErrorContains(t, err, `supported values: "PodEvent:Restart"`)
	s.Restart("gw-0")
	s.Becomes("dpmgm/watch", ".status.created[*].context",
		"PodEvent:Restart: container datapower of pod gw-0 exited with code 137")
	made := "dpmg/" + s.Field("dpmgm/watch", ".status.created[0].name")
	s.Says(made, "Collected", "True")
	s.Delete("dpmgm/watch")
	s.Gone(made)
}
