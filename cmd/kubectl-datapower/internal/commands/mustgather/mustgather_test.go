// SPDX-License-Identifier: Apache-2.0

package mustgather

import (
	"archive/tar"
	"compress/gzip"
	"errors"
	"io"
	"net/http"
	"net/http/httptest"
	"os"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/datapower-operator/datapower-operator/api/datapower"
	"github.com/datapower-operator/datapower-operator/api/datapower/v1beta1"
	"github.com/datapower-operator/datapower-operator/api/datapower/v1beta3"
	"github.com/datapower-operator/datapower-operator/internal/gatewayconfig/archive"
	"github.com/datapower-operator/datapower-operator/internal/service/revision"
	. "github.com/datapower-operator/datapower-operator/test/lib/plugintest"
)

func TestTheArchiveHoldsNoSecrets(t *testing.T) {
	// The first value is in a Secret of the spec. The others are only in the revision that a pod still runs.
	objects := append(Fleet(),
		Event("e4", "Pod", "gw-0", "login with hush-secret, hush-variable, hush-alias and hush-key", 0))
	const copied = "gw-rev-0123456789abcdef"
	part, err := archive.Write([]archive.File{
		{Path: "startup/shop/2-spec.cfg", Data: []byte("password-alias db\n  password \"hush-alias\"\nexit\n")},
		{Path: "usrcerts/shop/session", Data: []byte("hush-key")},
	})
	require.NoError(t, err)
	objects[0].(*v1beta3.DataPowerService).Spec.Users = []v1beta3.User{{Name: "admin", PasswordSecret: "gw-admin"}}
	objects[3].(*corev1.Pod).Spec.Volumes = []corev1.Volume{
		{VolumeSource: corev1.VolumeSource{Secret: &corev1.SecretVolumeSource{SecretName: copied}}},
	}
	u := newTerminal(t, append(objects, &corev1.Secret{
		ObjectMeta: metav1.ObjectMeta{
			Namespace: "prod", Name: copied,
			Labels: map[string]string{revision.Label: "true", datapower.ServiceLabel: "gw"},
		},
		Data: map[string][]byte{"secret.tgz.000": part, "S": []byte("hush-variable")},
	})...)
	require.NoError(t, u.Run("must-gather", "gw", "--file", "-"))
	zip, err := gzip.NewReader(&u.Out)
	require.NoError(t, err)
	archive := tar.NewReader(zip)
	var names []string
	for {
		header, err := archive.Next()
		if errors.Is(err, io.EOF) {
			break
		}
		require.NoError(t, err)
		names = append(names, strings.TrimPrefix(header.Name, "datapower-must-gather/"))
		data, err := io.ReadAll(archive)
		require.NoError(t, err)
		assert.NotContains(t, string(data), "hush", header.Name)
	}
	assert.ElementsMatch(t, []string{
		"errors.txt", "events.yaml", "logs/gw-0/datapower-previous.log", "logs/gw-0/datapower.log",
		"logs/gw-1/datapower-previous.log", "logs/gw-1/datapower.log", "objects/configmap/gw-init.yaml",
		"objects/datapowermonitor/gw.yaml", "objects/datapowerrollout/gw-1.yaml",
		"objects/datapowerservice/gw.yaml", "objects/pod/gw-0.yaml", "objects/pod/gw-1.yaml", "status.txt",
	}, names)
}

func TestAnArchiveOfTheOperatorIsDownloadedAndChecked(t *testing.T) {
	t.Chdir(t.TempDir())
	operator := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		assert.Equal(t, "/u1/gw-1.tar.gz", r.URL.Path)
		_, _ = io.WriteString(w, "hello")
	}))
	defer operator.Close()
	for checksum, want := range map[string]string{
		"2cf24dba5fb0a30e26e83b2ac5b9e29e1b161e5c1fa7425e73043362938b9824": "", "another": "checksum",
	} {
		u := newTerminal(t, &v1beta1.DataPowerMustGather{
			ObjectMeta: metav1.ObjectMeta{Namespace: "prod", Name: "gw", UID: "u1"},
			Status: v1beta1.DataPowerMustGatherStatus{
				Available: []v1beta1.AvailableArchive{{FileName: "gw-1.tar.gz", Pod: "operator-1", SHA256: checksum}},
			},
		})
		u.Operator = operator.Listener.Addr().String()
		err := u.Run("must-gather", "download", "gw")
		content, _ := os.ReadFile("gw-1.tar.gz")
		if want != "" {
			require.ErrorContains(t, err, want)
			assert.Empty(t, content)
			continue
		}
		require.NoError(t, err)
		assert.Equal(t, "hello", string(content))
		require.NoError(t, os.Remove("gw-1.tar.gz"))
	}
	u := newTerminal(t, &v1beta1.DataPowerMustGather{ObjectMeta: metav1.ObjectMeta{Namespace: "prod", Name: "gw"}})
	assert.ErrorIs(t, u.Run("must-gather", "download", "gw"), ErrNoArchive)
}

func TestADownloadSaysThatNoOperatorRuns(t *testing.T) {
	u := newTerminal(t, &v1beta1.DataPowerMustGather{
		ObjectMeta: metav1.ObjectMeta{Namespace: "prod", Name: "gw"},
		Status:     v1beta1.DataPowerMustGatherStatus{Available: []v1beta1.AvailableArchive{{FileName: "gw-1.tar.gz"}}},
	})
	err := u.Run("must-gather", "download", "gw", "--operator-namespace", "elsewhere")
	assert.ErrorContains(t, err, `no pod of the operator runs in namespace "elsewhere"`)
}
