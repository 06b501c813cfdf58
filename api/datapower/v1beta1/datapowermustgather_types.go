// SPDX-License-Identifier: Apache-2.0

package v1beta1

import (
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
)

// DataPowerMustGather creates a must-gather archive.
// The archive has the objects, events and logs of a DataPowerService, and each gateway's
// error report, status and log files.
// Credentials are left out.
// The operator creates one archive for each change of the spec.
//
// +kubebuilder:object:root=true
// +kubebuilder:storageversion
// +kubebuilder:subresource:status
// +kubebuilder:resource:path=datapowermustgathers,singular=datapowermustgather,shortName=dpmg,scope=Namespaced,categories={all,apic,integration,cp4i}
// +kubebuilder:metadata:labels={"app.kubernetes.io/instance=datapower-operator","app.kubernetes.io/managed-by=datapower-operator","app.kubernetes.io/name=datapowermustgathers.datapower.ibm.com"}
// +kubebuilder:metadata:annotations="datapower.ibm.com/operator-version=0.9.0"
// +kubebuilder:printcolumn:name="Service_Name",type=string,JSONPath=`.spec.serviceName`,description="The DataPowerService"
// +kubebuilder:printcolumn:name="Available",type=integer,JSONPath=`.status.availableCount`,description="Number of archives that can be fetched"
// +kubebuilder:printcolumn:name=Collected,type=string,JSONPath=`.status.conditions[?(@.type=="Collected")].status`,description="Whether the archive of the present spec is complete",priority=1
// +kubebuilder:printcolumn:name=Reason,type=string,JSONPath=`.status.conditions[?(@.type=="Collected")].reason`,description="Why it is not",priority=1
type DataPowerMustGather struct {
	metav1.TypeMeta `json:",inline"`
	// +optional
	metav1.ObjectMeta `json:"metadata,omitzero"`

	// Spec is what to collect, and where to keep it.
	// +required
	Spec DataPowerMustGatherSpec `json:"spec"`

	// Status is the observed state.
	// Only the operator writes it.
	// +optional
	// +kubebuilder:default={observedGeneration:-1}
	Status DataPowerMustGatherStatus `json:"status,omitzero"`
}

// DataPowerMustGatherList is a list of DataPowerMustGather.
//
// +kubebuilder:object:root=true
type DataPowerMustGatherList struct {
	metav1.TypeMeta `json:",inline"`
	metav1.ListMeta `json:"metadata,omitzero"`

	// Items are the objects.
	Items []DataPowerMustGather `json:"items"`
}

// DataPowerMustGatherSpec is what to collect, and where to keep it.
type DataPowerMustGatherSpec struct {
	// ServiceName is the name of the DataPowerService, in the same namespace.
	// +required
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=253
	ServiceName string `json:"serviceName"`

	// Context says why the archive is created.
	// A DataPowerMustGatherManager describes the triggering event here.
	// +optional
	// +kubebuilder:validation:MaxLength=1024
	Context string `json:"context,omitempty"`

	ArchivePolicy `json:",inline"`
}

// ArchivePolicy says how long and where archives are kept.
type ArchivePolicy struct {
	// RetentionPolicy says how long the operator keeps the archive.
	// Default: one day.
	// +optional
	RetentionPolicy *RetentionPolicy `json:"retentionPolicy,omitempty"`

	// RemoteStoragePolicy also copies the archive to an object store.
	// The operator never deletes the copy.
	// +optional
	RemoteStoragePolicy *RemoteStoragePolicy `json:"remoteStoragePolicy,omitempty"`
}

// RetentionPolicy is the sum of its fields: from 5 minutes to 30 days.
//
// +kubebuilder:validation:XValidation:rule="!(has(self.days) || has(self.hours) || has(self.minutes)) || ((has(self.days) ? self.days : 0) * 1440 + (has(self.hours) ? self.hours : 0) * 60 + (has(self.minutes) ? self.minutes : 0) >= 5 && (has(self.days) ? self.days : 0) * 1440 + (has(self.hours) ? self.hours : 0) * 60 + (has(self.minutes) ? self.minutes : 0) <= 43200)",message="keep archives for 5 minutes to 30 days in total",reason=FieldValueForbidden
type RetentionPolicy struct {
	// Days to keep the archive.
	// +optional
	// +kubebuilder:validation:Minimum=0
	// +kubebuilder:validation:Maximum=30
	Days int32 `json:"days,omitempty"`

	// Hours to keep the archive, in addition to the days.
	// +optional
	// +kubebuilder:validation:Minimum=0
	// +kubebuilder:validation:Maximum=720
	Hours int32 `json:"hours,omitempty"`

	// Minutes to keep the archive, in addition to the days and hours.
	// +optional
	// +kubebuilder:validation:Minimum=0
	// +kubebuilder:validation:Maximum=43200
	Minutes int32 `json:"minutes,omitempty"`
}

// RemoteStoragePolicy is a copy of the archive outside of the cluster.
type RemoteStoragePolicy struct {
	// DeleteOnUpload deletes the operator's own file after a successful upload.
	// Default: false.
	// +optional
	DeleteOnUpload bool `json:"deleteOnUpload,omitempty"`

	// S3 is a bucket of Amazon S3 or of a compatible store.
	// +optional
	S3 *S3Storage `json:"s3,omitempty"`
}

// S3Storage is a bucket, and how to reach it.
type S3Storage struct {
	// AccessKey is the name of a Secret with the keys accessID and secretKey.
	// +required
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=253
	AccessKey string `json:"accessKey"`

	// BucketName is the name of an existing bucket.
	// +required
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=255
	BucketName string `json:"bucketName"`

	// Region of the bucket.
	// +required
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=64
	Region string `json:"region"`

	// Endpoint is the host name of a compatible store, with a port if it is not 443.
	// The endpoint must support TLS.
	// The operator refuses loopback and link-local addresses, metadata services, and its own pod.
	// Default: Amazon S3.
	// +optional
	// +kubebuilder:validation:MaxLength=261
	// +kubebuilder:validation:Pattern=`^(https://)?[A-Za-z0-9.-]+(:[0-9]{1,5})?/?$`
	Endpoint string `json:"endpoint,omitempty"`

	// Key is a folder in the bucket.
	// +optional
	// +kubebuilder:validation:MaxLength=512
	Key string `json:"key,omitempty"`

	// DisableSSL accepts any certificate of the endpoint.
	// The connection still uses TLS.
	// Default: false.
	// +optional
	DisableSSL bool `json:"disableSSL,omitempty"`

	// ForcePathStyle puts the bucket into the path also for Amazon, Google and Alibaba, as for all other stores.
	// Default: false.
	// +optional
	ForcePathStyle bool `json:"forcePathStyle,omitempty"`
}

// DataPowerMustGatherStatus is the observed state of a DataPowerMustGather.
type DataPowerMustGatherStatus struct {
	// ObservedGeneration is the generation of the spec that was collected last, or is being collected.
	// +optional
	ObservedGeneration int64 `json:"observedGeneration,omitempty"`

	// Conditions include Collected, which is True once the archive for the current spec is complete.
	// Reconciling is present while the operator works on the archive, and Stalled while it needs your action.
	// +optional
	// +listType=map
	// +listMapKey=type
	Conditions []metav1.Condition `json:"conditions,omitempty"`

	// Available are the archives that can be fetched.
	// +optional
	// +listType=atomic
	Available []AvailableArchive `json:"available,omitempty"`

	// Expired are the archives that were deleted or lost.
	// +optional
	// +listType=atomic
	Expired []ExpiredArchive `json:"expired,omitempty"`

	// AvailableCount is the number of archives that can be fetched.
	// +optional
	AvailableCount int32 `json:"availableCount"`

	// ExpiredCount is the number of archives that were deleted or lost.
	// +optional
	ExpiredCount int32 `json:"expiredCount"`

	// Path is the folder of the archives in the operator's pod.
	// +optional
	Path string `json:"path,omitempty"`

	// CopyCmd is the command that fetches the newest archive.
	// +optional
	CopyCmd string `json:"copyCmd,omitempty"`

	// UploadStatus is the result of the upload to remote storage.
	// +optional
	UploadStatus *UploadStatus `json:"uploadStatus,omitempty"`
}

// AvailableArchive is an archive that can be fetched.
type AvailableArchive struct {
	// FileName is the name of the file in the folder status.path.
	// +required
	FileName string `json:"fileName"`

	// ExpiresAt is when the operator deletes the file.
	// +optional
	ExpiresAt metav1.Time `json:"expiresAt,omitzero"`

	// Context says why the archive was created.
	// +optional
	Context string `json:"context,omitempty"`

	// Pod is the operator's pod that has the file.
	// It is empty if all pods of the operator have the file.
	// +optional
	Pod string `json:"pod,omitempty"`

	// Size of the file in bytes.
	// +optional
	Size int64 `json:"size,omitempty"`

	// SHA256 is the checksum of the file.
	// +optional
	SHA256 string `json:"sha256,omitempty"`
}

// ExpiredArchive is an archive that is gone.
type ExpiredArchive struct {
	// FileName was the name of the file.
	// +required
	FileName string `json:"fileName"`

	// ExpiredAt is when the file was deleted, or found to be lost.
	// +optional
	ExpiredAt metav1.Time `json:"expiredAt,omitzero"`

	// Context says why the archive was created.
	// +optional
	Context string `json:"context,omitempty"`

	// Reason is Expired, Uploaded or Lost. An archive is lost when the operator's pod is deleted.
	// +optional
	Reason string `json:"reason,omitempty"`
}

// UploadStatus is the result of an upload.
type UploadStatus struct {
	// Complete is true once the archive is in the bucket.
	// +optional
	Complete bool `json:"complete"`

	// Error says why the last attempt failed.
	// +optional
	Error string `json:"error,omitempty"`

	// URI of the copy.
	// +optional
	URI string `json:"uri,omitempty"`
}
