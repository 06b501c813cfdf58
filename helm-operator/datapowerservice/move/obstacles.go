// SPDX-License-Identifier: Apache-2.0

package move

import (
	"context"
	"errors"
	"fmt"
	"maps"
	"regexp"
	"slices"
	"strings"
	"time"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/equality"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/utils/ptr"

	"github.com/datapower-operator/datapower-operator/api/datapower"
	"github.com/datapower-operator/datapower-operator/api/datapower/v1beta2"
	"github.com/datapower-operator/datapower-operator/api/datapower/v1beta3"
	"github.com/datapower-operator/datapower-operator/helm-operator/kind"
	"github.com/datapower-operator/datapower-operator/internal/config"
	"github.com/datapower-operator/datapower-operator/internal/rollout/rolloutrecord"
	"github.com/datapower-operator/datapower-operator/internal/rollout/rolloutstate"
	"github.com/datapower-operator/datapower-operator/internal/service/foreign"
	"github.com/datapower-operator/datapower-operator/internal/service/gatewaypod"
)

// livenessOverride is the annotation without which IBM's operator overwrites spec.livenessProbe (IBM DataPower Operator
// 1.11, "livenessProbe").
const livenessOverride = datapower.Group + "/liveness-override"

// meteringKey matches the annotations that IBM's License Service reads.
var meteringKey = regexp.MustCompile(`^(product|cloudpak)`)

// Successor is what the operator would deploy.
type Successor struct {
	// Set is the StatefulSet that would adopt the old pods. Its replicas are always set.
	Set      appsv1.StatefulSet
	Rendered []*unstructured.Unstructured
	// Revision has the mistakes and the certificates of the new pods.
	Revision rolloutrecord.Revision
	// LacksMonitoring is true if the files define a peering that the monitor does not watch.
	LacksMonitoring bool
	// Inputs reads the service's Secrets and ConfigMaps.
	Inputs    kind.Cluster
	Catalogue *config.Catalogue
	Now       time.Time
}

// comparison has both sides of a move.
type comparison struct {
	*Move
	Successor
}

// Compare returns everything that the move would change.
func (m *Move) Compare(ctx context.Context, next Successor) (Result, error) {
	c := comparison{m, next}
	if stranger := c.stranger(); stranger != nil {
		return Result{Obstacles: stranger}, nil
	}
	names, namesErr := c.endingNames(ctx)
	autoscalers, autoscalersErr := c.secondAutoscalers(ctx)
	policies, policiesErr := c.policyNotes(ctx)
	volumes, volumesErr := c.unknownVolumes(ctx)
	return Result{
		Obstacles: slices.Concat(
			c.otherFirmware(), c.secretObstacles, c.otherVolumes(), volumes, c.lostClass(), c.lostMetering(),
			c.unmonitoredPeering(), c.unreadyGateway(), c.scaleDown(), autoscalers, c.lostFIPS(), c.lostReadOnlyRoot(),
			c.mistakes(), c.expiredCertificates(), names,
		),
		Notes:  slices.Concat(c.notes(), c.secretNotes, c.volumeNotes(), policies),
		Writes: c.writes,
	}, errors.Join(namesErr, autoscalersErr, policiesErr, volumesErr)
}

// stranger reports a pod that only has the name of a gateway.
func (c comparison) stranger() []Obstacle {
	for i := range c.old.Pods {
		pod := &c.old.Pods[i]
		owner := metav1.GetControllerOf(pod)
		isOfOther := owner != nil && (owner.Kind != "StatefulSet" || owner.Name != c.service.Name)
		isStateful := pod.Labels[appsv1.StatefulSetPodNameLabel] == pod.Name
		if isOfOther || !isStateful || !foreign.RunsGateway(pod.Spec) {
			return []Obstacle{{
				Cause: "pod " + pod.Name + " has the name of a gateway, " +
					"but no StatefulSet of this service has created it",
				Remedy: "If you do not need the pod, run: kubectl delete pod " + pod.Name + " -n " + pod.Namespace,
			}}
		}
	}
	return nil
}

func (c comparison) lostMetering() []Obstacle {
	lost := map[string]string{}
	for _, pod := range c.samples() {
		for key, value := range pod.Annotations {
			if meteringKey.MatchString(key) && value != "" && c.Set.Spec.Template.Annotations[key] == "" {
				lost[key] = value
			}
		}
	}
	if len(lost) == 0 {
		return nil
	}
	return []Obstacle{{
		Cause: "the new pods would lose the metering annotations " + strings.Join(slices.Sorted(maps.Keys(lost)), ", "),
		Remedy: fmt.Sprintf("To keep them in this service, run: %s\n%s\n"+
			"To keep them in all services of this edition, set the chart value: metering: {%q: %s}",
			c.patchCommand(map[string]any{"annotations": lost}), belongsInGit,
			c.service.Spec.License.Use, pasteableJSON(lost)),
	}}
}

func (c comparison) unmonitoredPeering() []Obstacle {
	if !c.LacksMonitoring || *c.Set.Spec.Replicas < 2 {
		return nil
	}
	// A patch would fail without a monitor, and the operator creates none during the pause.
	monitor := fmt.Sprintf(`{"apiVersion":%q,"kind":"DataPowerMonitor","metadata":{"name":%q},`+
		`"spec":{"monitorGatewayPeering":true}}`, v1beta2.GroupVersion, c.service.Name)
	return []Obstacle{{
		Cause: "the files define a gateway peering that is not monitored, so the move could lose its data",
		Remedy: fmt.Sprintf("To monitor the peering, run: echo '%s' | kubectl apply -n %s "+
			"--server-side --force-conflicts --field-manager=migration -f -", monitor, c.service.Namespace),
	}}
}

// unreadyGateway applies only while the old StatefulSet can restore a gateway. Afterwards only the move can do that.
func (c comparison) unreadyGateway() []Obstacle {
	hasOldSet := c.old.Set != nil && c.old.Set.DeletionTimestamp == nil
	if !hasOldSet || c.old.Serving() >= c.old.Replicas() {
		return nil
	}
	object := "statefulset/" + c.service.Name // Its events say why a pod is missing.
	isUnready := func(pod corev1.Pod) bool { return !gatewaypod.Serves(&pod) }
	if at := slices.IndexFunc(c.old.Pods, isUnready); at >= 0 {
		object = "pod/" + c.old.Pods[at].Name
	}
	return []Obstacle{{
		Cause: fmt.Sprintf("only %d of %d gateways are ready", c.old.Serving(), c.old.Replicas()),
		Remedy: "Wait for the gateways, or repair them. To see the cause, run: kubectl describe " + object +
			" -n " + c.service.Namespace,
	}}
}

func (c comparison) scaleDown() []Obstacle {
	needed := c.old.NeededReplicas()
	if needed <= *c.Set.Spec.Replicas {
		return nil
	}
	return []Obstacle{{
		Cause: fmt.Sprintf("pod %s-%d would be scaled away, because the service asks for %d gateways",
			c.service.Name, needed-1, *c.Set.Spec.Replicas),
		Remedy: fmt.Sprintf("Ask for at least %d gateways, without a stop or a hibernation: kubectl edit dp %s",
			needed, c.target()),
	}}
}

func (c comparison) lostFIPS() []Obstacle {
	if c.service.Spec.CryptoMode != v1beta3.CryptoModeFIPS || c.service.Spec.Image != "" {
		return nil
	}
	return []Obstacle{{
		Cause: "spec.cryptoMode asks for FIPS mode, which the new gateways would probably not have",
		Remedy: "Set spec.image to an image that starts in FIPS mode, or remove spec.cryptoMode: kubectl edit dp " +
			c.target(),
	}}
}

func (c comparison) lostReadOnlyRoot() []Obstacle {
	if !ptr.Deref(c.service.Spec.ReadOnlyRootFilesystem, false) {
		return nil
	}
	patch := c.patchCommand(map[string]any{"readOnlyRootFilesystem": false})
	return []Obstacle{{
		Cause:  "spec.readOnlyRootFilesystem asks for a read-only root file system, which the new pods would not have",
		Remedy: "To accept a writable root file system, run: " + patch + "\n" + belongsInGit,
	}}
}

// mistakes reports all certain mistakes, because nothing shows which files the old gateways have started from.
func (c comparison) mistakes() (found []Obstacle) {
	for _, mistake := range c.Revision.Mistakes {
		found = append(found, Obstacle{
			Cause:  mistake.Place + ": " + mistake.Message,
			Remedy: "Correct this mistake. The old gateways may have started before it was made.",
			ID:     datapower.ShortHash(mistake.ID),
		})
	}
	return found
}

// expiredCertificates reports the certificates that work only as long as the old gateways run.
func (c comparison) expiredCertificates() (found []Obstacle) {
	for _, use := range c.Revision.Certificates {
		stillWorks := func(pod corev1.Pod) bool {
			return rolloutrecord.StartedBeforeExpiry(rolloutstate.PodOf(&pod), use)
		}
		if use.HarmsAt(c.Now) && slices.ContainsFunc(c.old.Pods, stillWorks) {
			found = append(found, Obstacle{
				Cause:  use.Place + ": " + use.Problem(c.Now),
				Remedy: "Renew this certificate. The old gateways have loaded it before it expired.",
				ID:     datapower.ShortHash(fmt.Sprint(use.URL, use.Place, use.NotAfter)),
			})
		}
	}
	return found
}

func (c comparison) notes() (notes []string) {
	samples := c.samples()
	if len(samples) == 0 {
		return nil
	}
	gateway := gatewaypod.ContainerSpec(samples[0].Spec)
	probe := c.service.Spec.LivenessProbe
	wasOverwritten := probe != nil && c.service.Annotations[livenessOverride] != "true"
	if wasOverwritten && !equality.Semantic.DeepDerivative(probe, gateway.LivenessProbe) {
		notes = append(notes, "spec.livenessProbe would newly take effect")
	}
	if security := gateway.SecurityContext; security != nil && ptr.Deref(security.ReadOnlyRootFilesystem, false) {
		notes = append(notes, "the root file system of the gateways becomes writable")
	}
	if gate := c.service.Spec.RolloutGate; gate != nil && len(gate.Requests) > 0 {
		notes = append(notes, "the rollout gate only sends its requests, and compares no objects")
	} else {
		notes = append(notes, "without spec.rolloutGate.requests, nothing checks the responses of a new gateway")
	}
	if old := c.endingSubdomain(); old != "" {
		notes = append(notes, fmt.Sprintf("the DNS names of the pods change from POD.%s to POD.%s",
			old, c.Set.Spec.ServiceName))
	}
	return notes
}
