package status

import (
	"time"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/apimachinery/pkg/util/sets"

	"github.com/datapower-operator/datapower-operator/api/datapower/v1beta1"
	"github.com/datapower-operator/datapower-operator/api/datapower/v1beta3"
	"github.com/datapower-operator/datapower-operator/internal/config"
	"github.com/datapower-operator/datapower-operator/internal/rollout/rolloutrecord"
	"github.com/datapower-operator/datapower-operator/internal/rollout/rolloutstate"
)

// Input has everything that [Compute] reads.
type Input struct {
	// Service is the DataPowerService with its effective spec. Its conditions are inputs, too: the result of the last
	// deployment, and of the last [Compute].
	Service *v1beta3.DataPowerService
	// StatefulSet is the service's own StatefulSet; nil when there is none. Its status describes the progress towards
	// the desired revision: see [rolloutstate.TowardsDesired].
	StatefulSet *appsv1.StatefulSet
	// Outdated is true when the StatefulSet was written after it was read.
	Outdated bool
	// Orphaned is true when the StatefulSet has outlived a deleted service, and this service has not adopted it yet.
	Orphaned bool
	// Pods are the pods that the StatefulSet owns, in any order.
	Pods []corev1.Pod
	// Orphans are the serving gateways whose StatefulSet was deleted with --cascade=orphan. The list is empty again
	// once a new StatefulSet reports its pods.
	Orphans []corev1.Pod
	// Foreign is set only while the service has no pod of ours.
	Foreign Foreign
	// Rollouts are the DataPowerRollouts of the service, in any order.
	Rollouts []v1beta1.DataPowerRollout
	// MonitorError is the error that the sidecar reports on the monitor. It is empty if there is none.
	MonitorError string
	// Refusal is the reason why Kubernetes cannot create the missing pods; empty when it can.
	Refusal string
	// RefusedObjects are the rendered objects that the API server has refused in the last deployment.
	RefusedObjects []v1beta3.RefusedObject
	// PodEvents has the last message of the kubelet about pods that do not start.
	PodEvents map[types.UID]string
	// Warnings are about the service's inputs and PVCs.
	Warnings []string
	// Record is the rollout record. It describes the gateways also while their inputs are invalid.
	Record rolloutrecord.Record
	// Place is the place of the service in a site change.
	Place rolloutstate.Place
	// Generated has the names of the generated Secrets that exist.
	Generated sets.Set[string]
	// ForeignDefinitions names the CustomResourceDefinitions of this operator that another one has replaced.
	ForeignDefinitions []string
	// Catalogue has the versions and licences of the chart.
	Catalogue *config.Catalogue
	Now       time.Time
	// StartTimeout is when a slow start becomes an error. 0 means the time of the chart's own startup probe.
	StartTimeout time.Duration

	// observed are the warnings about other objects, such as the routes, the load balancer and the autoscaler.
	observed problems
}
