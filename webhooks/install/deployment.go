package install

import (
	"cmp"
	"context"
	"fmt"
	"maps"
	"slices"
	"strings"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	rbacv1 "k8s.io/api/rbac/v1"
	"k8s.io/apimachinery/pkg/api/resource"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/labels"
	"k8s.io/apimachinery/pkg/util/intstr"
	"k8s.io/utils/ptr"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/datapower-operator/datapower-operator/api/datapower"
	"github.com/datapower-operator/datapower-operator/internal/config"
	"github.com/datapower-operator/datapower-operator/internal/program/chartvalues"
)

// These names are the same as in IBM's operator.
const (
	// CRDName is the CRD whose versions are converted.
	CRDName = "datapowerservices." + datapower.Group
	// ConversionName is the name of the Deployment and of the Service.
	ConversionName = "datapower-operator-conversion-webhook"
	// ConversionSecret holds the webhook's certificate, ConversionCASecret its CA.
	ConversionSecret   = "datapower-conversion-key-cert"
	ConversionCASecret = "datapower-conversion-ca"
	// AccountName is the name of the ServiceAccount, the ClusterRole and the ClusterRoleBinding.
	AccountName = "dpop-conv-webhook"
	// ManagedByAnnotation on the Deployment names its operator, as "<namespace>/<name>" of that Deployment.
	ManagedByAnnotation = "datapower.ibm.com/managed-by"
	// HolderAnnotation on the CRD names the operator that manages the webhook, in the same form.
	HolderAnnotation = "datapower.ibm.com/conversion-managed-by"
	// HolderUIDAnnotation is the UID of that operator's Deployment. Without it, a tenant could impersonate a deleted
	// operator with a Deployment of the same name.
	HolderUIDAnnotation = "datapower.ibm.com/conversion-managed-by-uid"
	// ConversionPort is the port of the webhook, in the pods and in the Service.
	ConversionPort = 9090
	// HealthPort is the pods' port for /healthz, /readyz and /metrics.
	HealthPort = 8081
	// CertDir is the pods' directory with tls.crt and tls.key.
	CertDir = "/etc/datapower-conversion/tls"
)

const (
	replicas        = 2
	containerName   = "conversion-webhook"
	portName        = "webhook"
	healthPortName  = "health"
	certVolume      = "certificate"
	valuesVolume    = "chart-values"
	partOfLabel     = "app.kubernetes.io/part-of"
	hostnameLabel   = "kubernetes.io/hostname"
	terminationTime = 30 // seconds
)

// inheritedAnnotation on the Deployment lists the pod labels that were copied from the operator, so that a label can be
// removed again. The labels that a mesh or a policy engine has added stay.
const inheritedAnnotation = "datapower.ibm.com/inherited-labels"

// sidecarContainer is the operator's container whose image the webhook runs.
const sidecarContainer = "sidecar"

// podSettings are the settings that the webhook's pods inherit from the operator's Deployment.
type podSettings struct {
	image       string
	command     []string
	pullSecrets []corev1.LocalObjectReference
	pullPolicy  corev1.PullPolicy
	// nodeSelector and tolerations: where the operator may run, its webhook may, too.
	nodeSelector map[string]string
	tolerations  []corev1.Toleration
	// environment holds the references to ConfigMaps and Secrets, because overrideValues may use their variables.
	environment []corev1.EnvFromSource
	// labels are the pod labels, because a policy may require a label on every pod.
	labels map[string]string
}

// conversionLabels returns the labels of all objects of the conversion webhook.
func conversionLabels() map[string]string {
	return map[string]string{
		datapower.NameLabel: ConversionName, datapower.ComponentLabel: containerName,
		partOfLabel: datapower.OperatorName, datapower.ManagedByLabel: datapower.OperatorName,
	}
}

// selector returns the pod selector. It must never change, because a Deployment's selector is immutable.
func selector() map[string]string { return map[string]string{datapower.NameLabel: ConversionName} }

// ensureObjects reconciles all objects except the Secrets. It reports whether the operator lacked a permission for the
// RBAC objects, which is not fatal because conversions do not need them.
func (c *Conversion) ensureObjects(ctx context.Context) (forbidden bool, err error) {
	settings, err := c.podSettings(ctx)
	if err != nil {
		return false, err
	}
	for _, part := range conversionParts(c.Namespace, settings) {
		err := part.ensure(ctx, c.client, conversionLabels(), c.owners)
		if part.object.GetNamespace() == "" && c.reportForbidden(err, part.object) {
			forbidden = true
			continue
		}
		if err != nil {
			return forbidden, err
		}
	}
	return forbidden, nil
}

// podSettings reads the operator's own Deployment. If there is none, because the operator is being uninstalled or runs
// outside the cluster, the webhook keeps its current settings.
func (c *Conversion) podSettings(ctx context.Context) (podSettings, error) {
	pod := podSettings{image: c.Image, command: c.Command, pullPolicy: corev1.PullIfNotPresent}
	own, current := &appsv1.Deployment{}, &appsv1.Deployment{}
	for name, into := range map[string]*appsv1.Deployment{datapower.OperatorName: own, ConversionName: current} {
		if err := c.client.Get(ctx, client.ObjectKey{Namespace: c.Namespace, Name: name}, into); client.IgnoreNotFound(err) != nil {
			return pod, fmt.Errorf("reading Deployment %s: %w", name, err)
		}
	}
	template, name := own.Spec.Template.Spec, sidecarContainer
	pod.labels = own.Spec.Template.Labels
	if own.UID == "" {
		template, name = current.Spec.Template.Spec, containerName
	}
	pod.pullSecrets, pod.nodeSelector, pod.tolerations = template.ImagePullSecrets, template.NodeSelector, template.Tolerations
	if len(pod.pullSecrets) == 0 && template.ServiceAccountName == datapower.OperatorName {
		// Kubernetes gives the pull Secrets of the account to each pod that names none.
		account := &corev1.ServiceAccount{}
		err := c.client.Get(ctx, client.ObjectKey{Namespace: c.Namespace, Name: datapower.OperatorName}, account)
		if client.IgnoreNotFound(err) != nil {
			return pod, fmt.Errorf("reading ServiceAccount %s: %w", datapower.OperatorName, err)
		}
		pod.pullSecrets = account.ImagePullSecrets
	}
	if i := slices.IndexFunc(template.Containers, func(c corev1.Container) bool { return c.Name == name }); i >= 0 {
		container := template.Containers[i]
		pod.environment = container.EnvFrom
		pod.image = cmp.Or(pod.image, container.Image)
		pod.pullPolicy = cmp.Or(container.ImagePullPolicy, pod.pullPolicy)
	}
	if pod.image == "" {
		return pod, errNoImage
	}
	return pod, nil
}

// conversionParts returns the objects of the conversion webhook in a namespace.
func conversionParts(namespace string, settings podSettings) []part {
	account := &corev1.ServiceAccount{ObjectMeta: metav1.ObjectMeta{Namespace: namespace, Name: AccountName}}
	service := &corev1.Service{ObjectMeta: metav1.ObjectMeta{Namespace: namespace, Name: ConversionName}}
	deployment := &appsv1.Deployment{ObjectMeta: metav1.ObjectMeta{Namespace: namespace, Name: ConversionName}}
	clusterRole := &rbacv1.ClusterRole{ObjectMeta: metav1.ObjectMeta{Name: AccountName}}
	binding := &rbacv1.ClusterRoleBinding{ObjectMeta: metav1.ObjectMeta{Name: AccountName}}
	grant := rbacv1.RoleRef{APIGroup: rbacv1.GroupName, Kind: "ClusterRole", Name: AccountName}
	return []part{
		// The ClusterRole grants no permissions, because the webhook does not use the API server.
		{object: clusterRole, set: func() { clusterRole.Rules = []rbacv1.PolicyRule{} }},
		{object: binding, immutable: func() bool { return binding.RoleRef != grant }, set: func() {
			binding.RoleRef = grant
			binding.Subjects = []rbacv1.Subject{{Kind: rbacv1.ServiceAccountKind, Name: AccountName, Namespace: namespace}}
		}},
		{object: account, set: func() { account.AutomountServiceAccountToken = ptr.To(false) }},
		{object: service, immutable: func() bool {
			return service.Spec.Type != corev1.ServiceTypeClusterIP || service.Spec.ClusterIP == corev1.ClusterIPNone
		},
			set: func() {
				service.Spec.Type, service.Spec.Selector = corev1.ServiceTypeClusterIP, selector()
				service.Spec.Ports = []corev1.ServicePort{{
					Name: portName, Port: ConversionPort, Protocol: corev1.ProtocolTCP, TargetPort: intstr.FromString(portName),
				}}
			}},
		{object: deployment, immutable: func() bool {
			return !maps.Equal(deployment.Spec.Selector.MatchLabels, selector()) || len(deployment.Spec.Selector.MatchExpressions) > 0
		},
			set: func() {
				metav1.SetMetaDataAnnotation(&deployment.ObjectMeta, ManagedByAnnotation, operatorIn(namespace))
				added := deployment.Spec.Template.ObjectMeta // by kubectl rollout restart, a mesh or a policy engine
				deployment.Spec = deploymentSpec(settings)
				deployment.Spec.Template.Annotations = added.Annotations
				deployment.Spec.Template.Labels = added.Labels
				inheritLabels(deployment, settings.labels)
			}},
	}
}

// inheritLabels gives the webhook's pods the labels of the operator's pods, except for the labels that identify the
// webhook. If the operator has no Deployment, ofOperator is nil, and the labels that were inherited stay.
func inheritLabels(deployment *appsv1.Deployment, ofOperator map[string]string) {
	pod := &deployment.Spec.Template
	if ofOperator != nil {
		for key := range strings.SplitSeq(deployment.Annotations[inheritedAnnotation], ",") {
			delete(pod.Labels, key)
		}
		keys := slices.Sorted(maps.Keys(ofOperator))
		metav1.SetMetaDataAnnotation(&deployment.ObjectMeta, inheritedAnnotation, strings.Join(keys, ","))
	}
	pod.Labels = labels.Merge(labels.Merge(pod.Labels, ofOperator), conversionLabels())
}

func deploymentSpec(settings podSettings) appsv1.DeploymentSpec {
	none, one := intstr.FromInt32(0), intstr.FromInt32(1)
	return appsv1.DeploymentSpec{
		Replicas: ptr.To[int32](replicas),
		Selector: &metav1.LabelSelector{MatchLabels: selector()},
		Strategy: appsv1.DeploymentStrategy{
			Type:          appsv1.RollingUpdateDeploymentStrategyType,
			RollingUpdate: &appsv1.RollingUpdateDeployment{MaxUnavailable: &none, MaxSurge: &one},
		},
		RevisionHistoryLimit: ptr.To[int32](10), ProgressDeadlineSeconds: ptr.To[int32](600),
		Template: corev1.PodTemplateSpec{ObjectMeta: metav1.ObjectMeta{Labels: conversionLabels()}, Spec: podSpec(settings)},
	}
}

func podSpec(settings podSettings) corev1.PodSpec {
	return corev1.PodSpec{
		ServiceAccountName:            AccountName,
		DeprecatedServiceAccount:      AccountName,
		AutomountServiceAccountToken:  ptr.To(false),
		ImagePullSecrets:              settings.pullSecrets,
		NodeSelector:                  settings.nodeSelector,
		Tolerations:                   settings.tolerations,
		TerminationGracePeriodSeconds: ptr.To[int64](terminationTime),
		RestartPolicy:                 corev1.RestartPolicyAlways,
		DNSPolicy:                     corev1.DNSClusterFirst,
		SchedulerName:                 corev1.DefaultSchedulerName,
		SecurityContext: &corev1.PodSecurityContext{
			RunAsNonRoot:   ptr.To(true),
			SeccompProfile: &corev1.SeccompProfile{Type: corev1.SeccompProfileTypeRuntimeDefault},
		},
		TopologySpreadConstraints: []corev1.TopologySpreadConstraint{{
			MaxSkew: 1, TopologyKey: hostnameLabel, WhenUnsatisfiable: corev1.ScheduleAnyway,
			LabelSelector: &metav1.LabelSelector{MatchLabels: selector()},
		}},
		Containers: []corev1.Container{container(settings)},
		Volumes: []corev1.Volume{{Name: certVolume, VolumeSource: corev1.VolumeSource{Secret: &corev1.SecretVolumeSource{
			SecretName: ConversionSecret, DefaultMode: ptr.To(corev1.SecretVolumeSourceDefaultMode),
			Items: []corev1.KeyToPath{
				{Key: corev1.TLSCertKey, Path: corev1.TLSCertKey}, {Key: corev1.TLSPrivateKeyKey, Path: corev1.TLSPrivateKeyKey},
			},
		}}}, {Name: valuesVolume, VolumeSource: corev1.VolumeSource{ConfigMap: &corev1.ConfigMapVolumeSource{
			LocalObjectReference: corev1.LocalObjectReference{Name: config.AcceptedValuesConfigMap},
			Optional:             ptr.To(true), DefaultMode: ptr.To(corev1.ConfigMapVolumeSourceDefaultMode),
		}}}},
	}
}

func container(settings podSettings) corev1.Container {
	probe := func(path string, period int32) *corev1.Probe {
		return &corev1.Probe{
			PeriodSeconds: period, TimeoutSeconds: 1, SuccessThreshold: 1, FailureThreshold: 3,
			ProbeHandler: corev1.ProbeHandler{HTTPGet: &corev1.HTTPGetAction{
				Path: path, Port: intstr.FromString(healthPortName), Scheme: corev1.URISchemeHTTP}},
		}
	}
	return corev1.Container{
		Name:                     containerName,
		Image:                    settings.image,
		ImagePullPolicy:          settings.pullPolicy,
		Command:                  settings.command,
		EnvFrom:                  settings.environment,
		TerminationMessagePath:   corev1.TerminationMessagePathDefault,
		TerminationMessagePolicy: corev1.TerminationMessageReadFile,
		Args: []string{
			"--cert-dir=" + CertDir, fmt.Sprintf("--bind-address=:%d", ConversionPort), fmt.Sprintf("--health-probe-bind-address=:%d", HealthPort),
		},
		Ports: []corev1.ContainerPort{
			{Name: portName, ContainerPort: ConversionPort, Protocol: corev1.ProtocolTCP},
			{Name: healthPortName, ContainerPort: HealthPort, Protocol: corev1.ProtocolTCP},
		},
		LivenessProbe:  probe("/healthz", 10),
		ReadinessProbe: probe("/readyz", 5),
		Resources:      containerResources(),
		SecurityContext: &corev1.SecurityContext{
			AllowPrivilegeEscalation: ptr.To(false),
			ReadOnlyRootFilesystem:   ptr.To(true),
			Capabilities:             &corev1.Capabilities{Drop: []corev1.Capability{"ALL"}},
		},
		VolumeMounts: []corev1.VolumeMount{
			{Name: certVolume, MountPath: CertDir, ReadOnly: true},
			{Name: valuesVolume, MountPath: chartvalues.MountPath, ReadOnly: true},
		},
	}
}

// containerResources names each resource that the operator's containers name, because a ResourceQuota refuses a pod
// that lacks one of the quota's resources.
func containerResources() corev1.ResourceRequirements {
	list := func(cpu, memory, storage string) corev1.ResourceList {
		return corev1.ResourceList{
			corev1.ResourceCPU:              resource.MustParse(cpu),
			corev1.ResourceMemory:           resource.MustParse(memory),
			corev1.ResourceEphemeralStorage: resource.MustParse(storage),
		}
	}
	return corev1.ResourceRequirements{Requests: list("20m", "64Mi", "16Mi"), Limits: list("1", "512Mi", "256Mi")}
}
