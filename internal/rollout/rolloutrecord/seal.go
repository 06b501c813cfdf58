package rolloutrecord

import (
	"crypto/hmac"

	corev1 "k8s.io/api/core/v1"

	"github.com/datapower-operator/datapower-operator/internal/service/revision"
)

// Seal returns the proof that the operator wrote an encoded record. key is derived from the service's hash key, so a
// user who may only write ConfigMaps cannot compute the seal.
func Seal(record []byte, service, key string) string {
	return revision.Packer{Service: service, Key: []byte(key)}.Seal(revision.Object{
		Kind: revision.ConfigMap, Name: revision.RecordName(service),
		Data: map[string][]byte{RecordKey: record},
	})
}

// IsSealed reports whether a ConfigMap has a record with the right seal.
func IsSealed(stored *corev1.ConfigMap, service, key string) bool {
	seal := Seal(stored.BinaryData[RecordKey], service, key)
	return hmac.Equal([]byte(seal), []byte(stored.Annotations[revision.SealAnnotation]))
}
