package inspection

import (
	"cmp"
	"context"
	"encoding/json"
	"fmt"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/datapower-operator/datapower-operator/api/datapower"
	"github.com/datapower-operator/datapower-operator/internal/service/gatewaypod"
	"github.com/datapower-operator/datapower-operator/sidecar/peering"
)

// Facts are what the operator has to remember about a gateway. They are in the annotation [datapower.GatewayAnnotation] of
// its pod, as JSON, and hold for one run of the container: a restarted gateway has its configured state and another
// certificate.
type Facts struct {
	gatewaypod.Report
	// Certificate is the fingerprint of the certificate at first contact.
	Certificate string `json:"certificate,omitempty"`
	// Refused identifies the login that the gateway refused last. It does not derive from the password.
	Refused string `json:"refused,omitempty"`
	// Marks has the peerings whose data the gateway is known to have.
	Marks gatewaypod.Marks `json:"marks,omitempty"`
	// Resets were begun and are not confirmed.
	Resets []peering.Reset `json:"resets,omitempty"`
}

// FactsOf returns what is known about the present run of a pod's gateway. It ignores an annotation that it cannot read:
// a user who can damage it can also write a valid one, and without a new one healing would end.
func FactsOf(pod *corev1.Pod) Facts {
	var facts Facts
	if !gatewaypod.Read(pod, &facts) {
		return Facts{Report: gatewaypod.Report{Container: gatewaypod.Run(pod)}}
	}
	return facts
}

// Record persists facts about the gateway of a pod and updates the pod. It fails with a conflict when the pod has changed
// since it was read, because another process could have recorded something.
func (i *Inspector) Record(ctx context.Context, pod *corev1.Pod, facts Facts) error {
	text, factsErr := json.Marshal(facts)
	patch, err := json.Marshal(map[string]any{"metadata": map[string]any{
		"uid": pod.UID, "resourceVersion": pod.ResourceVersion, "annotations": map[string]string{datapower.GatewayAnnotation: string(text)},
	}})
	if err = cmp.Or(factsErr, err); err != nil {
		return fmt.Errorf("encode the annotation: %w", err)
	}
	object := &metav1.PartialObjectMetadata{ObjectMeta: metav1.ObjectMeta{Namespace: pod.Namespace, Name: pod.Name}}
	object.SetGroupVersionKind(corev1.SchemeGroupVersion.WithKind("Pod"))
	err = i.Writer.Patch(ctx, object, client.RawPatch(types.MergePatchType, patch), client.FieldOwner(datapower.SidecarPodFieldManager))
	if err != nil {
		return fmt.Errorf("annotate pod %s: %w", pod.Name, err)
	}
	pod.ResourceVersion, pod.Annotations = object.ResourceVersion, object.Annotations
	return nil
}
