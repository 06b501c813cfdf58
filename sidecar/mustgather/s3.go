package mustgather

import (
	"context"
	"crypto/tls"
	"crypto/x509"
	"errors"
	"fmt"
	"io"
	"net"
	"net/http"
	"net/netip"
	"path"
	"slices"
	"strings"
	"syscall"
	"time"

	"github.com/minio/minio-go/v7"
	"github.com/minio/minio-go/v7/pkg/s3utils"
	"golang.org/x/crypto/x509roots/fallback/bundle"

	"github.com/datapower-operator/datapower-operator/api/datapower/v1beta1"
)

// Bucket is where to upload to.
type Bucket struct {
	v1beta1.S3Storage
	AccessID, SecretKey string
	// SessionToken belongs to temporary credentials; it is empty for others.
	SessionToken string
}

// errNoStore is the only answer about what is no S3 store. Tenants must not learn through the operator which addresses and ports answer.
var errNoStore = errors.New("no S3 store responds at the endpoint over TLS, or its certificate is not trusted")

// errForbidden means that an endpoint is an address that tenants must not reach through the operator.
var errForbidden = errors.New("the endpoint is an address of the operator or of a metadata service")

// metadata are the metadata services of Alibaba, Azure, Oracle, Amazon and Google that are not link-local.
var metadata = []netip.Prefix{
	netip.MustParsePrefix("100.100.100.200/32"), netip.MustParsePrefix("168.63.129.16/32"), netip.MustParsePrefix("192.0.0.192/32"),
	netip.MustParsePrefix("fd00:ec2::/32"), netip.MustParsePrefix("fd20:ce::/32"),
}

// nat64 has all IPv4 addresses for clusters that have only IPv6.
var nat64 = netip.MustParsePrefix("64:ff9b::/96")

// Guard refuses connections to an address. Tenants choose the endpoint, and the operator must not connect for them to what only it can
// reach. A dialer calls it after it resolved the name. With HTTPS_PROXY the proxy connects, and its own rules apply.
func Guard(_, address string, _ syscall.RawConn) error {
	to, err := netip.ParseAddrPort(address)
	if err != nil {
		return errForbidden
	}
	ip := to.Addr().Unmap()
	if nat64.Contains(ip) {
		ip, _ = netip.AddrFromSlice(ip.AsSlice()[12:])
	}
	if ip.IsLoopback() || ip.IsUnspecified() || ip.IsLinkLocalUnicast() || ip.IsMulticast() ||
		slices.ContainsFunc(metadata, func(p netip.Prefix) bool { return p.Contains(ip) }) {
		return errForbidden
	}
	own, err := net.InterfaceAddrs()
	if err != nil || slices.ContainsFunc(own, func(a net.Addr) bool { return strings.HasPrefix(a.String(), ip.String()+"/") }) {
		return errForbidden
	}
	return nil
}

// Uploader uploads to S3. Guard checks the address of each connection.
type Uploader struct {
	Guard func(network, address string, connection syscall.RawConn) error
	// Roots are the trusted authorities; nil means those of the system and Mozilla's.
	Roots *x509.CertPool
}

// Upload copies a file to a bucket and returns its address. Errors are short and contain no answer of the endpoint.
func (u Uploader) Upload(ctx context.Context, to Bucket, name string, content io.Reader, size int64) (string, error) {
	if s3utils.CheckValidBucketName(to.BucketName) != nil {
		return "", errors.New("bucketName is not a valid bucket name: write it without s3:// and without a path")
	}
	if u.Roots == nil {
		u.Roots = publicAndSystemRoots()
	}
	transport := &http.Transport{
		Proxy:                 http.ProxyFromEnvironment,
		DialContext:           (&net.Dialer{Timeout: 10 * time.Second, Control: u.Guard}).DialContext,
		TLSClientConfig:       &tls.Config{MinVersion: tls.VersionTLS12, RootCAs: u.Roots, InsecureSkipVerify: to.DisableSSL},
		TLSHandshakeTimeout:   10 * time.Second,
		ResponseHeaderTimeout: time.Minute,
	}
	defer transport.CloseIdleConnections()
	store, err := newS3Client(to, transport)
	if err != nil {
		return "", errors.New("the endpoint is not a valid host name")
	}
	key := path.Join(strings.Trim(to.Key, "/"), name)
	_, err = store.PutObject(ctx, to.BucketName, key, content, size, minio.PutObjectOptions{
		ContentType: "application/gzip", DisableMultipart: true,
		SendContentMd5: true, // buckets with a retention period require a checksum
	})
	if err != nil {
		return "", explain(err)
	}
	return "s3://" + to.BucketName + "/" + key, nil
}

// publicAndSystemRoots adds Mozilla's CAs to those of the system, which SSL_CERT_FILE may replace by a CA for gateways.
func publicAndSystemRoots() *x509.CertPool {
	pool, err := x509.SystemCertPool()
	if err != nil {
		pool = x509.NewCertPool()
	}
	for root := range bundle.Roots() {
		if certificate, err := x509.ParseCertificate(root.Certificate); err == nil {
			pool.AddCertWithConstraint(certificate, root.Constraint)
		}
	}
	return pool
}

const wrongRegion = "the bucket is in another region or at another endpoint: correct region and endpoint"

// explanations are for the error codes of S3 that users can act on.
var explanations = map[string]string{
	"NoSuchBucket":                       "the bucket does not exist",
	"InvalidBucketName":                  "the store does not accept bucketName as the name of a bucket",
	"AuthorizationHeaderMalformed":       wrongRegion,
	"IllegalLocationConstraintException": wrongRegion,
	"InvalidRegion":                      wrongRegion,
	"PermanentRedirect":                  wrongRegion,
	"ExpiredToken":                       "the sessionToken in the Secret has expired",
	"InvalidToken":                       "the sessionToken in the Secret is not valid",
	"RequestTimeTooSkewed":               "the clocks of the operator's node and of the store differ too much",
}

// explain returns the reason of a failed upload in our own words.
func explain(err error) error {
	answer := minio.ToErrorResponse(err)
	switch {
	case errors.Is(err, errForbidden):
		return errForbidden
	case answer.XMLName.Local == "": // each error of S3 is an XML document
		return errNoStore
	case explanations[answer.Code] != "":
		return errors.New(explanations[answer.Code])
	case answer.StatusCode == http.StatusForbidden, answer.StatusCode == http.StatusUnauthorized:
		return errors.New("the endpoint refuses the credentials, or they may not write to the bucket")
	}
	return fmt.Errorf("the endpoint responded with status %d", answer.StatusCode)
}
