package validation

import (
	"fmt"
	"maps"
	"net/netip"
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"
	apivalidation "k8s.io/apimachinery/pkg/api/validation"
	"k8s.io/apimachinery/pkg/util/validation"
	"k8s.io/apimachinery/pkg/util/validation/field"

	"github.com/datapower-operator/datapower-operator/api/datapower/v1beta3"
)

// pods validates the fields that describe the pods.
func (f *findings) pods(spec *v1beta3.DataPowerServiceSpec) {
	f.objects(specPath.Child("imagePullSecrets"), spec.ImagePullSecrets, "Secret")
	f.repeated(specPath.Child("imagePullSecrets"), spec.ImagePullSecrets)
	f.tolerations(spec.Tolerations, specPath.Child("tolerations"))
	f.object(specPath.Child("serviceAccountName"), spec.ServiceAccountName, "ServiceAccount")
	f.affinity(spec.Affinity, specPath.Child("affinity"))
	f.spreadConstraints(spec.TopologySpreadConstraints, specPath.Child("topologySpreadConstraints"))
	f.labelPairs(spec.Labels, specPath.Child("labels"))
	f.labelPairs(spec.NodeSelector, specPath.Child("nodeSelector"))
	f.annotationPairs(spec.Annotations, specPath.Child("annotations"))
	f.hostAliases(spec.HostAliases, specPath.Child("hostAliases"))
	f.gracePeriod(spec)
}

// gracePeriod warns about less than Kubernetes' own default, because the chart gives half of it to the preStop wait.
func (f *findings) gracePeriod(spec *v1beta3.DataPowerServiceSpec) {
	seconds := spec.TerminationGracePeriodSeconds
	if seconds != nil && *seconds < corev1.DefaultTerminationGracePeriodSeconds && orEmpty(spec.Lifecycle).PreStop == nil {
		f.warn(specPath.Child("terminationGracePeriodSeconds"),
			fmt.Sprintf("leaves clients at most %d s to move to other gateways: raise it", *seconds/2))
	}
}

// labelPairs requires valid keys and values of labels.
func (f *findings) labelPairs(labels map[string]string, path *field.Path) {
	for _, key := range slices.Sorted(maps.Keys(labels)) {
		if len(validation.IsQualifiedName(key)) > 0 {
			f.invalid(path.Key(key), "must have a valid label key: "+
				"an optional domain and '/', then at most 63 letters, digits, '-', '_' and '.'")
		}
		if len(validation.IsValidLabelValue(labels[key])) > 0 {
			f.invalid(path.Key(key), "must be a valid label value: at most 63 letters, digits, '-', '_' and '.'")
		}
	}
}

// annotationPairs requires valid keys of annotations, and a size that the API server accepts.
func (f *findings) annotationPairs(annotations map[string]string, path *field.Path) {
	for _, key := range slices.Sorted(maps.Keys(annotations)) {
		if len(validation.IsQualifiedName(strings.ToLower(key))) > 0 {
			f.invalid(path.Key(key), "must have a valid annotation key: "+
				"an optional domain and '/', then at most 63 letters, digits, '-', '_' and '.'")
		}
	}
	if apivalidation.ValidateAnnotationsSize(annotations) != nil {
		f.errors = append(f.errors, field.TooLong(path, omitted, apivalidation.TotalAnnotationSizeLimitB))
	}
}

func (f *findings) hostAliases(aliases []corev1.HostAlias, path *field.Path) {
	for i, alias := range aliases {
		if _, err := netip.ParseAddr(alias.IP); err != nil {
			f.invalid(path.Index(i).Child("ip"), "must be an IP address, for example 10.9.8.7")
		}
		for j, name := range alias.Hostnames {
			if len(validation.IsDNS1123Subdomain(name)) > 0 {
				f.invalid(path.Index(i).Child("hostnames").Index(j), "must be a host name: lower-case letters, digits, '-' and '.'")
			}
		}
	}
}

// repeated warns about duplicate names.
func (f *findings) repeated(path *field.Path, names []string) {
	for i, name := range names {
		if slices.Contains(names[:i], name) {
			f.warn(path.Index(i), "has no effect: an earlier entry has the same name")
		}
	}
}

// tolerations validates the requirements of Kubernetes, which would otherwise reject the pods.
func (f *findings) tolerations(tolerations []corev1.Toleration, path *field.Path) {
	for i, toleration := range tolerations {
		at := path.Index(i)
		oneOf(f, at.Child("operator"), toleration.Operator,
			corev1.TolerationOpExists, corev1.TolerationOpEqual, corev1.TolerationOpLt, corev1.TolerationOpGt)
		oneOf(f, at.Child("effect"), toleration.Effect,
			corev1.TaintEffectNoSchedule, corev1.TaintEffectPreferNoSchedule, corev1.TaintEffectNoExecute)
		if toleration.Key != "" && len(validation.IsQualifiedName(toleration.Key)) > 0 {
			f.invalid(at.Child("key"), "must be the key of a taint: an optional domain and '/', then at most 63 letters, digits, '-', '_' and '.'")
		}
		if toleration.Key == "" && toleration.Operator != corev1.TolerationOpExists {
			f.invalid(at.Child("operator"), "must be Exists when there is no key: it then tolerates every taint")
		}
		if toleration.Operator == corev1.TolerationOpExists && toleration.Value != "" {
			f.invalid(at.Child("value"), "must not be set when operator is Exists: remove it")
		}
		if toleration.TolerationSeconds != nil && toleration.Effect != corev1.TaintEffectNoExecute {
			f.invalid(at.Child("effect"), "must be NoExecute when tolerationSeconds is set")
		}
		if toleration.Operator != corev1.TolerationOpExists && len(validation.IsValidLabelValue(toleration.Value)) > 0 {
			f.invalid(at.Child("value"), "must be the value of a taint: at most 63 letters, digits, '-', '_' and '.'")
		}
	}
}
