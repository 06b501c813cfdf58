// SPDX-License-Identifier: Apache-2.0

package mustgather

import (
	"cmp"
	"net/http"
	"net/url"
	"strings"

	"github.com/minio/minio-go/v7"
	"github.com/minio/minio-go/v7/pkg/credentials"
	"github.com/minio/minio-go/v7/pkg/s3utils"
	"github.com/minio/minio-go/v7/pkg/signer"
)

// amazon is the default endpoint. It stands for Amazon's endpoint in the bucket's region.
const amazon = "s3.amazonaws.com"

// newS3Client returns a client that sends its requests to the endpoint of a bucket.
func newS3Client(to Bucket, transport http.RoundTripper) (*minio.Client, error) {
	endpoint := cmp.Or(strings.Trim(strings.TrimPrefix(to.Endpoint, "https://"), "/"), amazon)
	named := url.URL{Host: strings.TrimSuffix(endpoint, ":443")}
	lookup := minio.BucketLookupPath
	host := named.Host
	if !to.ForcePathStyle && s3utils.IsVirtualHostSupported(url.URL{Scheme: "https", Host: host}, to.BucketName) {
		lookup = minio.BucketLookupDNS
		host = to.BucketName + "." + host
	}
	// The name of a directory bucket determines its endpoint, and its requests have another kind of signature.
	namesAmazonHost := named.Host != amazon && s3utils.IsAmazonEndpoint(named)
	if namesAmazonHost && !s3utils.IsS3ExpressBucket(to.BucketName) {
		transport = fixedHost{host: host, bucket: to, next: transport}
	}
	store, err := minio.New(named.Host, &minio.Options{
		Creds:  credentials.NewStaticV4(to.AccessID, to.SecretKey, to.SessionToken),
		Secure: true, Region: to.Region, BucketLookup: lookup, Transport: transport, MaxRetries: 2,
	})
	if err != nil {
		return nil, err
	}
	store.SetS3EnableDualstack(false) // Dual-stack names bypass the private endpoints of a network.
	return store, nil
}

// fixedHost sends each request to one host. minio-go replaces an endpoint of Amazon by one from its own table, and has
// no option against that.
type fixedHost struct {
	host   string
	bucket Bucket
	next   http.RoundTripper
}

// RoundTrip implements [http.RoundTripper]. It signs the request again, because the signature covers the host.
func (f fixedHost) RoundTrip(request *http.Request) (*http.Response, error) {
	request = request.Clone(request.Context())
	request.Host = f.host
	request.URL.Host = f.host
	to := f.bucket
	return f.next.RoundTrip(signer.SignV4(*request, to.AccessID, to.SecretKey, to.SessionToken, to.Region))
}
