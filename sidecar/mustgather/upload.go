package mustgather

import (
	"context"
	"errors"
	"fmt"
	"strings"

	corev1 "k8s.io/api/core/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/log"

	"github.com/datapower-operator/datapower-operator/api/datapower"
	"github.com/datapower-operator/datapower-operator/api/datapower/v1beta1"
)

// Keys of the Secret with the credentials of a bucket.
const (
	keyAccessID     = "accessID"
	keySecretKey    = "secretKey"
	keySessionToken = "sessionToken" // optional
)

// errCredentials means that the Secret for the bucket is missing or incomplete.
var errCredentials = errors.New("the Secret of spec.remoteStoragePolicy.s3.accessKey needs the keys accessID and secretKey")

// upload copies an archive to its bucket, and reports the result.
func (r *Reconciler) upload(ctx context.Context, m *v1beta1.DataPowerMustGather, archive v1beta1.AvailableArchive) error {
	uri, err := r.send(ctx, m, archive)
	if err != nil {
		log.FromContext(ctx).Info("Failed to upload an archive", "File", archive.FileName, "Reason", err.Error())
		return r.write(ctx, m, func(status *v1beta1.DataPowerMustGatherStatus) {
			status.UploadStatus = &v1beta1.UploadStatus{Error: err.Error()}
		})
	}
	remove := m.Spec.RemoteStoragePolicy.DeleteOnUpload
	err = r.write(ctx, m, func(status *v1beta1.DataPowerMustGatherStatus) {
		status.UploadStatus = &v1beta1.UploadStatus{Complete: true, URI: uri}
		retire(status, r.Clock.Now(), func(a v1beta1.AvailableArchive) string {
			if remove && a.FileName == archive.FileName {
				return datapower.ReasonArchiveUploaded
			}
			return ""
		})
	})
	if err != nil || !remove {
		return err
	}
	return r.Store.remove(m.UID, archive.FileName)
}

func (r *Reconciler) send(ctx context.Context, m *v1beta1.DataPowerMustGather, archive v1beta1.AvailableArchive) (string, error) {
	s3 := m.Spec.RemoteStoragePolicy.S3
	secret := &corev1.Secret{}
	err := r.Live.Get(ctx, client.ObjectKey{Namespace: m.Namespace, Name: s3.AccessKey}, secret)
	if err != nil || len(secret.Data[keyAccessID]) == 0 || len(secret.Data[keySecretKey]) == 0 {
		return "", errCredentials
	}
	content, err := r.Store.open(m.UID, archive.FileName)
	if err != nil {
		return "", fmt.Errorf("the archive is in the operator's pod %s, which is no longer the leader: "+
			"change spec.context to collect a new archive", archive.Pod)
	}
	defer content.Close()
	ctx, cancel := context.WithTimeout(ctx, uploadTime)
	defer cancel()
	return r.Upload(ctx, Bucket{
		S3Storage: *s3, AccessID: strings.TrimSpace(string(secret.Data[keyAccessID])), SecretKey: strings.TrimSpace(string(secret.Data[keySecretKey])),
		SessionToken: strings.TrimSpace(string(secret.Data[keySessionToken])),
	}, archive.FileName, content, archive.Size)
}
