// SPDX-License-Identifier: Apache-2.0

package mustgather

import (
	"net/http"
	"strings"
	"testing"
	"testing/synctest"

	"github.com/minio/minio-go/v7"
	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/datapower-operator/datapower-operator/api/datapower/v1beta1"
)

// lastRequest is a transport that accepts each request, and connects to nothing.
type lastRequest struct{ *http.Request }

func (l *lastRequest) RoundTrip(request *http.Request) (*http.Response, error) {
	l.Request = request
	return &http.Response{StatusCode: http.StatusOK, Header: http.Header{}, Body: http.NoBody}, nil
}

// uploadRequest returns the request of an upload to the bucket "support".
func uploadRequest(t *testing.T, storage v1beta1.S3Storage) *http.Request {
	t.Helper()
	storage.BucketName = "support"
	var sent lastRequest
	bucket := Bucket{S3Storage: storage, AccessID: "id", SecretKey: "key", SessionToken: "token"}
	store, err := newS3Client(bucket, &sent)
	require.NoError(t, err)
	_, err = store.PutObject(t.Context(), storage.BucketName, "a b.tar.gz", strings.NewReader("a"), 1,
		minio.PutObjectOptions{DisableMultipart: true, SendContentMd5: true})
	require.NoError(t, err)
	return sent.Request
}

func TestAnUploadGoesToTheNamedEndpoint(t *testing.T) {
	for endpoint, region := range map[string]string{
		"s3.eu-central-1.amazonaws.com":                    "eu-central-1",
		"s3.ap-southeast-6.amazonaws.com":                  "ap-southeast-6",
		"s3.xx-future-1.amazonaws.com":                     "xx-future-1",
		"s3.dualstack.eu-west-1.amazonaws.com":             "eu-west-1",
		"s3-eu-west-1.amazonaws.com":                       "eu-west-1",
		"s3-fips.us-east-2.amazonaws.com":                  "us-east-2",
		"s3.cn-north-1.amazonaws.com.cn":                   "cn-north-1",
		"bucket.vpce-1a2b.s3.eu-west-1.vpce.amazonaws.com": "eu-west-1",
	} {
		for _, written := range []string{endpoint, "https://" + endpoint + ":443/"} {
			storage := v1beta1.S3Storage{Endpoint: written, Region: region}
			assert.Equal(t, "https://support."+endpoint+"/a%20b.tar.gz", uploadRequest(t, storage).URL.String())
			storage.ForcePathStyle = true
			assert.Equal(t, "https://"+endpoint+"/support/a%20b.tar.gz", uploadRequest(t, storage).URL.String())
		}
	}
	compatible := v1beta1.S3Storage{Endpoint: "s3.example.com:9000", Region: "eu"}
	assert.Equal(t, "https://s3.example.com:9000/support/a%20b.tar.gz", uploadRequest(t, compatible).URL.String())
}

// The library signs the request to the default endpoint. The clock stands still, so both signatures have one date.
func TestANamedEndpointGetsTheSignatureThatTheLibraryWouldSend(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		const region = "ap-southeast-6"
		byDefault := uploadRequest(t, v1beta1.S3Storage{Region: region})
		named := uploadRequest(t, v1beta1.S3Storage{Region: region, Endpoint: "s3." + region + ".amazonaws.com"})
		assert.Equal(t, "support.s3."+region+".amazonaws.com", byDefault.URL.Host)
		assert.Contains(t, named.Header.Get("Authorization"), "Signature=")
		assert.Equal(t, byDefault.Header, named.Header)
	})
}
