package mustgather

import (
	"crypto/x509"
	"io"
	"log"
	"net"
	"net/http"
	"net/http/httptest"
	"strings"
	"syscall"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"golang.org/x/crypto/x509roots/fallback/bundle"

	"github.com/datapower-operator/datapower-operator/api/datapower/v1beta1"
)

func TestTheOperatorConnectsToNoAddressThatOnlyItReaches(t *testing.T) {
	for _, address := range []string{
		"127.0.0.1:443", "[::1]:443", "169.254.169.254:443", "[fe80::1%eth0]:443", "0.0.0.0:443", "[::ffff:127.0.0.1]:443", "224.0.0.1:443",
		"100.100.100.200:443", "[fd00:ec2::254]:443", "[64:ff9b::a9fe:a9fe]:443", "nonsense",
	} {
		assert.ErrorIs(t, Guard("tcp", address, nil), errForbidden, address)
	}
	own, err := net.InterfaceAddrs()
	require.NoError(t, err)
	for _, address := range own {
		ip, _, err := net.ParseCIDR(address.String())
		require.NoError(t, err)
		assert.ErrorIs(t, Guard("tcp", net.JoinHostPort(ip.String(), "443"), nil), errForbidden)
	}
	for _, address := range []string{"198.51.100.7:443", "10.1.2.3:9000", "[2001:db8::1]:443", "[64:ff9b::c633:6407]:443"} {
		assert.NoError(t, Guard("tcp", address, nil), address)
	}
}

func TestWhatAnUploadReports(t *testing.T) {
	anywhere := func(string, string, syscall.RawConn) error { return nil }
	closed := func(string, string, syscall.RawConn) error { return syscall.ECONNREFUSED }
	for name, test := range map[string]struct {
		status  int
		answer  string
		trusted bool
		guard   func(string, string, syscall.RawConn) error
		want    string
	}{
		"success": {http.StatusOK, "", true, anywhere, ""},
		"wrong credentials": {
			http.StatusForbidden, "<Error><Code>AccessDenied</Code><Message>hush</Message></Error>", true, anywhere,
			"refuses the credentials",
		},
		"no bucket": {
			http.StatusNotFound, "<Error><Code>NoSuchBucket</Code><Message>hush</Message></Error>", true, anywhere,
			"the bucket does not exist",
		},
		"another region":               {http.StatusMovedPermanently, "<Error><Code>PermanentRedirect</Code></Error>", true, anywhere, "another region"},
		"an old token":                 {http.StatusBadRequest, "<Error><Code>ExpiredToken</Code></Error>", true, anywhere, "has expired"},
		"another refusal of the store": {http.StatusInsufficientStorage, "<Error><Code>Full</Code><Message>hush</Message></Error>", true, anywhere, "status 507"},
		"an answer that is not S3":     {http.StatusTeapot, "hush", true, anywhere, errNoStore.Error()},
		"a refusal that is not S3":     {http.StatusForbidden, "{}", true, anywhere, errNoStore.Error()},
		"a redirect":                   {http.StatusTemporaryRedirect, "hush", true, anywhere, errNoStore.Error()},
		"an unknown authority":         {http.StatusOK, "", false, anywhere, errNoStore.Error()},
		"an address that is closed":    {http.StatusOK, "", true, closed, errNoStore.Error()},
		"an address of the operator":   {http.StatusOK, "", true, Guard, "address of the operator"},
	} {
		t.Run(name, func(t *testing.T) {
			var path, body string
			var header http.Header
			server := httptest.NewUnstartedServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
				content, _ := io.ReadAll(r.Body)
				path, body, header = r.URL.Path, string(content), r.Header
				w.Header().Set("Location", "http://"+r.Host+"/elsewhere")
				w.WriteHeader(test.status)
				_, _ = io.WriteString(w, test.answer)
			}))
			server.Config.ErrorLog = log.New(io.Discard, "", 0)
			server.StartTLS()
			defer server.Close()
			uploader := Uploader{Guard: test.guard, Roots: x509.NewCertPool()}
			if test.trusted {
				uploader.Roots.AddCert(server.Certificate())
			}
			to := Bucket{AccessID: "id", SecretKey: "hush-key", SessionToken: "hush-token", S3Storage: v1beta1.S3Storage{
				Endpoint: server.URL, BucketName: "support", Region: "eu", Key: "/gateways/", ForcePathStyle: true,
			}}
			uri, err := uploader.Upload(t.Context(), to, "a.tar.gz", strings.NewReader("hello"), 5)
			if test.want == "" {
				require.NoError(t, err)
				assert.Equal(t, "s3://support/gateways/a.tar.gz", uri)
				assert.Equal(t, "/support/gateways/a.tar.gz", path)
				assert.Contains(t, body, "hello")
				assert.Equal(t, "XUFAKrxLKna5cZ2REBfFkg==", header.Get("Content-MD5"))
				assert.Equal(t, "hush-token", header.Get("X-Amz-Security-Token"))
				to.BucketName = "s3://support"
				_, err = uploader.Upload(t.Context(), to, "a.tar.gz", strings.NewReader("hello"), 5)
				assert.ErrorContains(t, err, "bucketName is not a valid bucket name")
				return
			}
			require.ErrorContains(t, err, test.want)
			assert.NotContains(t, err.Error(), "hush")
		})
	}
}

func TestUploadsTrustPublicCAsBesideAPrivateOne(t *testing.T) {
	t.Setenv("SSL_CERT_FILE", "/dev/null")
	t.Setenv("SSL_CERT_DIR", t.TempDir())
	for root := range bundle.Roots() {
		if ca, err := x509.ParseCertificate(root.Certificate); err == nil && ca.Subject.CommonName == "Amazon Root CA 1" {
			_, err = ca.Verify(x509.VerifyOptions{Roots: publicAndSystemRoots(), CurrentTime: ca.NotBefore})
			require.NoError(t, err)
			return
		}
	}
	t.Fatal("Mozilla's list lacks the CA of Amazon S3")
}
