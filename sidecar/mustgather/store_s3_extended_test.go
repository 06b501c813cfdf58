//go:build extended

package mustgather

import (
	"crypto/x509"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"syscall"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/datapower-operator/datapower-operator/api/datapower/v1beta1"
	"github.com/datapower-operator/datapower-operator/internal/program/certs"
	"github.com/datapower-operator/datapower-operator/test/cluster/process"
	"github.com/datapower-operator/datapower-operator/test/lib/env"
)

// TestARealStoreTakesAnArchive uploads to versitygw, which checks signatures and checksums as Amazon S3 does.
func TestARealStoreTakesAnArchive(t *testing.T) {
	program := filepath.Join(env.NeedPrograms(t), "versitygw") // make test-extended builds it
	folder, now := t.TempDir(), time.Now()
	ca, err := certs.NewCA("test", now, certs.DefaultPolicy())
	require.NoError(t, err)
	leaf, err := certs.Issue(ca, certs.NameOf("127.0.0.1"), now, certs.DefaultPolicy())
	require.NoError(t, err)
	for name, content := range map[string][]byte{"tls.crt": leaf.Cert, "tls.key": leaf.Key} {
		require.NoError(t, os.WriteFile(filepath.Join(folder, name), content, 0o600))
	}
	for _, name := range []string{"buckets/support", "metadata"} {
		require.NoError(t, os.MkdirAll(filepath.Join(folder, name), 0o700))
	}
	address := env.FreeAddress(t)
	server, err := process.Start("versitygw", exec.Command(program, "--port", address, "--access", "id", "--secret", "key", "--region", "eu",
		"--cert", folder+"/tls.crt", "--key", folder+"/tls.key", "posix", "--sidecar", folder+"/metadata", folder+"/buckets"), folder+"/log")
	require.NoError(t, err)
	t.Cleanup(func() {
		server.Stop(syscall.SIGKILL, 0)
		if t.Failed() {
			t.Log(server.Log(0))
		}
	})

	uploader := Uploader{Guard: func(string, string, syscall.RawConn) error { return nil }, Roots: x509.NewCertPool()}
	require.True(t, uploader.Roots.AppendCertsFromPEM(ca.Cert))
	upload := func(bucket, secret string) error {
		to := Bucket{AccessID: "id", SecretKey: secret, S3Storage: v1beta1.S3Storage{
			Endpoint: address, BucketName: bucket, Region: "eu", Key: "gateways", ForcePathStyle: true,
		}}
		_, err := uploader.Upload(t.Context(), to, "a.tar.gz", strings.NewReader("hello"), 5)
		return err
	}
	env.Until(t, "the store takes an archive", func() error { return upload("support", "key") })
	content, err := os.ReadFile(filepath.Join(folder, "buckets/support/gateways/a.tar.gz"))
	require.NoError(t, err)
	assert.Equal(t, "hello", string(content))
	assert.ErrorContains(t, upload("support", "wrong"), "refuses the credentials")
	assert.ErrorContains(t, upload("other", "key"), "the bucket does not exist")
}
