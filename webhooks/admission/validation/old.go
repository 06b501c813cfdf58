package validation

import (
	"errors"
	"fmt"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/equality"
	"k8s.io/apimachinery/pkg/api/resource"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/util/validation/field"
	"k8s.io/utils/ptr"

	"github.com/datapower-operator/datapower-operator/api/datapower/v1beta1"
	"github.com/datapower-operator/datapower-operator/api/datapower/v1beta3"
	"github.com/datapower-operator/datapower-operator/webhooks/conversion"
)

// OlderService validates a DataPowerService of v1beta1 or v1beta2, like [Service]. It validates the result of the
// conversion to v1beta3, and the fields that only these versions have.
func OlderService(svc, old *unstructured.Unstructured, catalogue Catalogue) (field.ErrorList, []string) {
	f := &findings{}
	if svc.GetDeletionTimestamp() == nil {
		f.olderService(svc, old, catalogue)
	}
	return f.errors, f.warnings
}

func (f *findings) olderService(svc, old *unstructured.Unstructured, catalogue Catalogue) {
	if conversion.Incomplete(svc) || old != nil && conversion.Incomplete(old) {
		f.forbidden(incompletePath, "writing the object in this API version would lose fields: write it as "+
			"datapower.ibm.com/v1beta3, or make its annotations smaller there")
		return
	}
	converter := conversion.Converter{CurrentName: catalogue.CurrentName}
	current, err := converter.ToHub(svc.Object)
	var stored *v1beta3.DataPowerService
	if old != nil && err == nil {
		stored, err = converter.ToHub(old.Object)
	}
	if err != nil {
		f.unconvertible(err)
		return
	}
	f.annotations(current, stored)
	keepsShownFields := old != nil && equality.Semantic.DeepEqual(old.Object["spec"], svc.Object["spec"])
	if old == nil {
		f.name(current.Name)
	} else if keepsShownFields && !editsHidden(svc, current, stored) {
		return
	}
	f.schema(current, stored)
	f.resize(current, stored)
	f.peeringPassword(current, stored, catalogue)
	f.readOnlyRoot(current, stored)
	f.license(&current.Spec, catalogue, accepted)
	f.spec(&current.Spec, catalogue)
	f.oldMemory(svc)
	f.monitorSettings(svc)
}

// editsHidden reports whether the annotation of an older version brings other hidden fields than the stored ones.
func editsHidden(written *unstructured.Unstructured, current, stored *v1beta3.DataPowerService) bool {
	hasHidden := conversion.Preserves(written.GetAnnotations()[conversion.DataAnnotation], "spec")
	return hasHidden && !equality.Semantic.DeepEqual(current.Spec, stored.Spec)
}

func (f *findings) unconvertible(err error) {
	detail := "must be convertible to v1beta3"
	if errors.Is(err, conversion.ErrTooLarge) {
		detail = err.Error()
	}
	f.invalid(field.NewPath("metadata", "annotations"), detail)
}

// oldMemory validates the memory of the DataPower container, which v1beta3 has as quantities.
func (f *findings) oldMemory(svc *unstructured.Unstructured) {
	for _, parent := range []string{"requests", "limits"} {
		memory, _, _ := unstructured.NestedString(svc.Object, "spec", "resources", parent, "memory")
		if _, err := resource.ParseQuantity(memory); memory != "" && err != nil {
			f.invalid(specPath.Child("resources", parent, "memory"), "must be a quantity, for example 8Gi")
		}
	}
}

// Former defaults of the monitor's Deployment. Services can have them although no user set them.
const (
	oldMonitorImage     = "docker.io/ibmcom/datapower-monitor:latest"
	oldMonitorProbePort = 8080
	oldXMLMgmtPort      = 5550
)

var oldMonitorResources = corev1.ResourceRequirements{
	Requests: corev1.ResourceList{corev1.ResourceCPU: resource.MustParse("250m"), corev1.ResourceMemory: resource.MustParse("256Mi")},
	Limits:   corev1.ResourceList{corev1.ResourceCPU: resource.MustParse("500m"), corev1.ResourceMemory: resource.MustParse("1Gi")},
}

// monitorSettings warns about legacy settings without effect: the monitor no longer has a Deployment.
func (f *findings) monitorSettings(svc *unstructured.Unstructured) {
	path, settings := specPath.Child("datapowerMonitor"), v1beta1.DatapowerMonitorSettings{}
	object, _, _ := unstructured.NestedMap(svc.Object, "spec", "datapowerMonitor")
	if err := runtime.DefaultUnstructuredConverter.FromUnstructured(object, &settings); err != nil {
		return // impossible: the webhook has decoded the object
	}
	for _, part := range []part{
		{"image", settings.Image != "" && settings.Image != oldMonitorImage},
		{"livenessProbePort", ptr.Deref(settings.LivenessProbePort, oldMonitorProbePort) != oldMonitorProbePort},
		{"resources", settings.Resources != nil && !equality.Semantic.DeepEqual(*settings.Resources, oldMonitorResources)}, {"env", len(settings.Env) > 0},
	} {
		if part.isSet {
			f.warn(path.Child(part.name), "has no effect: the monitor is part of the operator")
		}
	}
	if ptr.Deref(settings.XMLMgmtPort, oldXMLMgmtPort) != oldXMLMgmtPort {
		f.warn(path.Child("xmlMgmtPort"), "has no effect: the operator uses rest-mgmt")
	}
	f.shortInterval(path.Child("lifecycleDebounceMs"), settings.LifecycleDebounceMs)
	f.shortInterval(path.Child("peeringRecoveryCheckIntervalMs"), settings.PeeringRecoveryCheckIntervalMs)
}

func (f *findings) shortInterval(path *field.Path, value *int32) {
	if value != nil && *value < minimumInterval {
		f.warn(path, fmt.Sprintf("is too short: the DataPowerMonitor gets %d", minimumInterval))
	}
}
