// Package support collects what IBM's support asks for about one DataPowerService into an archive: objects, events, logs, and
// from each gateway its error report, status and log files. It removes credentials. The operator and kubectl datapower use it.
package support

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/client-go/kubernetes"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/yaml"

	"github.com/datapower-operator/datapower-operator/api/datapower"
	"github.com/datapower-operator/datapower-operator/api/datapower/v1beta1"
	"github.com/datapower-operator/datapower-operator/api/datapower/v1beta2"
	"github.com/datapower-operator/datapower-operator/api/datapower/v1beta3"
	"github.com/datapower-operator/datapower-operator/internal/service/gatewaypod"
	"github.com/datapower-operator/datapower-operator/sidecar/gateway"
)

// Limits for lists, because tenants can make any number of objects.
const (
	pageSize   = 20
	maxObjects = 500
)

// kindsOfService are the kinds of objects that belong to a service by label. Secrets are never part of an archive.
var kindsOfService = []schema.GroupVersionKind{
	{Group: "apps", Version: "v1", Kind: "StatefulSet"},
	{Version: "v1", Kind: "Service"},
	{Version: "v1", Kind: "ConfigMap"},
	{Version: "v1", Kind: "ServiceAccount"},
	{Version: "v1", Kind: "PersistentVolumeClaim"},
	{Group: "apps", Version: "v1", Kind: "ControllerRevision"},
	{Group: "policy", Version: "v1", Kind: "PodDisruptionBudget"},
	{Group: "networking.k8s.io", Version: "v1", Kind: "Ingress"},
	{Group: "networking.k8s.io", Version: "v1", Kind: "NetworkPolicy"},
	{Group: "gateway.networking.k8s.io", Version: "v1", Kind: "HTTPRoute"},
	{Group: "gateway.networking.k8s.io", Version: "v1", Kind: "TLSRoute"},
	{Group: "autoscaling", Version: "v2", Kind: "HorizontalPodAutoscaler"},
}

// Collector collects archives. All fields without a remark are required.
type Collector struct {
	// Objects reads from the API server, not from a cache.
	Objects client.Reader
	Logs    kubernetes.Interface
	// Gateway connects to the gateway of a pod. Without it no gateway is asked.
	Gateway func(ctx context.Context, pod *corev1.Pod) (*gateway.Client, error)
	// OperatorNamespace is where the operator runs.
	OperatorNamespace string
	// Tenant is the namespace whose users get the archive: it has only objects of this namespace, and lines of the operator's logs
	// that are about it. Empty means an administrator, who may see everything.
	Tenant   string
	Redactor *Redactor
}

// Collect writes everything about a service into an archive. What can't be read is in its errors.txt.
func (c *Collector) Collect(ctx context.Context, service *v1beta3.DataPowerService, archive *Archive) {
	here := client.InNamespace(service.Namespace)
	ofService := client.MatchingLabels{datapower.ServiceLabel: service.Name}
	c.one(ctx, archive, v1beta3.GroupVersion.WithKind("DataPowerService"), client.ObjectKeyFromObject(service))
	pods := c.pods(ctx, archive, here, ofService)
	for _, kind := range kindsOfService {
		c.objects(ctx, archive, kind, nil, here, ofService)
	}
	c.one(ctx, archive, v1beta2.GroupVersion.WithKind("DataPowerMonitor"), client.ObjectKeyFromObject(service))
	c.objects(ctx, archive, v1beta1.GroupVersion.WithKind("DataPowerRollout"), func(u *unstructured.Unstructured) bool {
		return metav1.IsControlledBy(u, service)
	}, here)
	c.events(ctx, archive, service, pods)
	for i := range pods {
		c.logs(ctx, archive, &pods[i], "logs/", nil)
	}
	c.operator(ctx, archive)
	for i := range pods { // last, because gateways that hang can take all the time that is left
		c.gateway(ctx, archive, &pods[i])
	}
}

// AddText adds a text of the caller, without credentials.
func (c *Collector) AddText(archive *Archive, name, text string) {
	archive.add(name, c.Redactor.Text(text))
}

// one adds an object if it exists.
func (c *Collector) one(ctx context.Context, archive *Archive, kind schema.GroupVersionKind, key client.ObjectKey) {
	u := &unstructured.Unstructured{}
	u.SetGroupVersionKind(kind)
	if err := c.Objects.Get(ctx, key, u); err == nil {
		c.object(archive, u)
	} else if !apierrors.IsNotFound(err) {
		archive.problem(fmt.Errorf("read %s %s: %w", kind.Kind, key.Name, err))
	}
}

// objects adds the objects of a kind. belongs chooses among them, nil takes all.
func (c *Collector) objects(
	ctx context.Context, archive *Archive, kind schema.GroupVersionKind, belongs func(*unstructured.Unstructured) bool, options ...client.ListOption,
) {
	err := c.each(ctx, kind, func(u *unstructured.Unstructured) {
		if belongs == nil || belongs(u) {
			c.object(archive, u)
		}
	}, options...)
	if !meta.IsNoMatchError(err) { // the cluster does not have the kind
		archive.problem(err)
	}
}

// each calls use with each object of a kind, up to maxObjects.
func (c *Collector) each(
	ctx context.Context, kind schema.GroupVersionKind, use func(*unstructured.Unstructured), options ...client.ListOption,
) error {
	count := 0
	return c.list(ctx, kind, func(u *unstructured.Unstructured) error {
		count++
		if count > maxObjects {
			return tooMany(kind)
		}
		use(u)
		return nil
	}, options...)
}

func tooMany(kind schema.GroupVersionKind) error {
	return fmt.Errorf("there are more than %d objects of kind %s: the others were left out", maxObjects, kind.Kind)
}

// list reads the objects of a kind a few at a time. It calls use with each one, until use returns an error.
func (c *Collector) list(
	ctx context.Context, kind schema.GroupVersionKind, use func(*unstructured.Unstructured) error,
	options ...client.ListOption,
) error {
	next := ""
	for {
		list := &unstructured.UnstructuredList{}
		list.SetGroupVersionKind(kind.GroupVersion().WithKind(kind.Kind + "List"))
		page := []client.ListOption{client.Limit(pageSize), client.Continue(next)}
		if err := c.Objects.List(ctx, list, slices.Concat(options, page)...); err != nil {
			return fmt.Errorf("list %s: %w", kind.Kind, err)
		}
		for i := range list.Items {
			if err := use(&list.Items[i]); err != nil {
				return err
			}
		}
		next = list.GetContinue()
		if next == "" {
			return nil
		}
	}
}

func (c *Collector) object(archive *Archive, u *unstructured.Unstructured) {
	if c.Tenant != "" && u.GetNamespace() != c.Tenant {
		return
	}
	if versions, found, _ := unstructured.NestedSlice(u.Object, "spec", "versions"); found { // of a CustomResourceDefinition
		for i := range versions {
			if version, ok := versions[i].(map[string]any); ok {
				delete(version, "schema") // long, and known to support
			}
		}
		_ = unstructured.SetNestedSlice(u.Object, versions, "spec", "versions")
	}
	c.Redactor.LearnObject(u)
	c.Redactor.Object(u)
	data, err := yaml.Marshal(u.Object)
	if err != nil {
		archive.problem(fmt.Errorf("write %s %s: %w", u.GetKind(), u.GetName(), err))
		return
	}
	archive.add("objects/"+strings.ToLower(u.GetKind())+"/"+u.GetName()+".yaml", string(data))
}

// pods adds the pods, and returns what is needed to ask for more about them, in the order of their names.
func (c *Collector) pods(ctx context.Context, archive *Archive, options ...client.ListOption) []corev1.Pod {
	var pods []corev1.Pod
	err := c.each(ctx, corev1.SchemeGroupVersion.WithKind("Pod"), func(u *unstructured.Unstructured) {
		pod := corev1.Pod{}
		archive.problem(runtime.DefaultUnstructuredConverter.FromUnstructured(u.Object, &pod))
		pods = append(pods, outline(&pod))
		c.object(archive, u)
	}, options...)
	archive.problem(err)
	slices.SortFunc(pods, func(a, b corev1.Pod) int { return cmp.Compare(a.Name, b.Name) })
	return pods
}

// outline returns a pod without what its users can make large.
func outline(pod *corev1.Pod) corev1.Pod {
	small := corev1.Pod{ObjectMeta: metav1.ObjectMeta{
		Namespace: pod.Namespace, Name: pod.Name, UID: pod.UID, ResourceVersion: pod.ResourceVersion, Annotations: gatewaypod.Annotations(pod),
	}, Status: pod.Status}
	if owner := metav1.GetControllerOf(pod); owner != nil {
		small.OwnerReferences = []metav1.OwnerReference{*owner}
	}
	names := func(containers []corev1.Container) (named []corev1.Container) {
		for i := range containers {
			named = append(named, corev1.Container{Name: containers[i].Name})
		}
		return named
	}
	small.Spec.InitContainers, small.Spec.Containers = names(pod.Spec.InitContainers), names(pod.Spec.Containers)
	return small
}

// operator adds the operator's own objects and logs, and what it installed in the cluster.
func (c *Collector) operator(ctx context.Context, archive *Archive) {
	here := client.InNamespace(c.OperatorNamespace)
	var only func(string) bool
	if c.Tenant != "" {
		only = func(line string) bool { return isAbout(line, c.Tenant) }
	}
	pods := c.pods(ctx, archive, here, client.MatchingLabels{datapower.NameLabel: datapower.OperatorName})
	if len(pods) == 0 {
		archive.problem(fmt.Errorf("no pods of the operator in namespace %s: is it installed in another one?", c.OperatorNamespace))
	}
	for i := range pods {
		c.logs(ctx, archive, &pods[i], "operator/", only)
	}
	if c.Tenant != "" {
		return
	}
	for _, object := range c.installed() {
		c.objects(ctx, archive, object.GroupVersionKind, nil, here, client.MatchingFields{metav1.ObjectNameField: object.name})
	}
	for _, kind := range []string{"ClusterServiceVersion", "Subscription", "InstallPlan"} {
		c.objects(ctx, archive, schema.GroupVersionKind{Group: "operators.coreos.com", Version: "v1alpha1", Kind: kind}, nil, here)
	}
}

type installedObject struct {
	schema.GroupVersionKind
	name string
}

// installed returns the objects of the operator's installation, by name: the operator may read no others.
func (c *Collector) installed() []installedObject {
	deployment := schema.GroupVersionKind{Group: "apps", Version: "v1", Kind: "Deployment"}
	objects := []installedObject{{deployment, datapower.OperatorName}, {deployment, datapower.OperatorName + "-conversion-webhook"}}
	for _, plural := range []string{"datapowerservices", "datapowermonitors"} {
		for kind, suffix := range map[string]string{"MutatingWebhookConfiguration": "defaulter", "ValidatingWebhookConfiguration": "validator"} {
			objects = append(objects, installedObject{
				schema.GroupVersionKind{Group: "admissionregistration.k8s.io", Version: "v1", Kind: kind},
				c.OperatorNamespace + "." + plural + "." + suffix + "." + datapower.Group,
			})
		}
		objects = append(objects, installedObject{
			schema.GroupVersionKind{Group: "apiextensions.k8s.io", Version: "v1", Kind: "CustomResourceDefinition"}, plural + "." + datapower.Group,
		})
	}
	return objects
}
