// SPDX-License-Identifier: Apache-2.0

package forecast

import (
	"cmp"
	"encoding/json"
	"fmt"
	"maps"
	"regexp"
	"slices"
	"strings"
	"unicode/utf16"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/equality"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/datapower-operator/datapower-operator/api/datapower"
	"github.com/datapower-operator/datapower-operator/api/datapower/v1beta2"
	"github.com/datapower-operator/datapower-operator/api/datapower/v1beta3"
	"github.com/datapower-operator/datapower-operator/internal/rollout/successor"
	"github.com/datapower-operator/datapower-operator/internal/service/foreign"
	"github.com/datapower-operator/datapower-operator/internal/service/gatewaypod"
)

// livenessOverride is the annotation without which IBM's operator overwrites spec.livenessProbe (IBM DataPower Operator
// 1.11, "livenessProbe").
const livenessOverride = datapower.Group + "/liveness-override"

// meteringKey matches the annotations that IBM's License Service reads.
var meteringKey = regexp.MustCompile(`^(product|cloudpak)`)

// Obstacle is a reason why the gateways of another operator must not move yet.
type Obstacle struct {
	Cause string
	// Remedy has one or more lines. A command ends its line.
	Remedy string
}

// move compares the gateways of another operator with those that would replace them.
type move struct {
	service *v1beta3.DataPowerService
	old     foreign.Gateways
	// set is the StatefulSet that would adopt the old pods. Its replicas are always set.
	set appsv1.StatefulSet
	// lacksMonitoring is true if the files define a peering that the monitor does not watch.
	lacksMonitoring bool
}

func (m move) obstacles() []Obstacle {
	if stranger := m.stranger(); stranger != nil {
		return []Obstacle{*stranger}
	}
	var found []Obstacle
	for _, obstacle := range []*Obstacle{
		m.otherVolumes(), m.lostMetering(), m.unmonitoredPeering(), m.unreadyGateway(), m.scaleDown(), m.lostFIPS(),
	} {
		if obstacle != nil {
			found = append(found, *obstacle)
		}
	}
	return found
}

// target returns the name and the namespace flag for a command.
func (m move) target() string { return m.service.Name + " -n " + m.service.Namespace }

// samples returns the old pods. Without any, it returns the first pod that the old StatefulSet would create.
func (m move) samples() []corev1.Pod {
	if len(m.old.Pods) > 0 || m.old.Set == nil {
		return m.old.Pods
	}
	return []corev1.Pod{*successor.PodOf(m.old.Set, 0)}
}

// claimsOf returns the PVCs of a pod by the names of their volumes.
func claimsOf(pod corev1.Pod) map[string]string {
	claims := map[string]string{}
	for _, volume := range pod.Spec.Volumes {
		if source := volume.PersistentVolumeClaim; source != nil {
			claims[volume.Name] = source.ClaimName
		}
	}
	return claims
}

// stranger reports a pod that only has the name of a gateway.
func (m move) stranger() *Obstacle {
	for i := range m.old.Pods {
		pod := &m.old.Pods[i]
		owner := metav1.GetControllerOf(pod)
		isOfOther := owner != nil && (owner.Kind != "StatefulSet" || owner.Name != m.service.Name)
		isStateful := pod.Labels[appsv1.StatefulSetPodNameLabel] == pod.Name
		if isOfOther || !isStateful || !foreign.RunsGateway(pod.Spec) {
			return &Obstacle{
				"pod " + pod.Name + " has the name of a gateway, but no StatefulSet of this service has created it",
				"If you do not need the pod, run: kubectl delete pod " + pod.Name + " -n " + m.service.Namespace,
			}
		}
	}
	return nil
}

// otherVolumes reports the first pod whose PVCs differ. A StatefulSet that adopts such a pod creates empty PVCs, and
// then stops, because it cannot change the volumes of a pod.
func (m move) otherVolumes() *Obstacle {
	describe := func(claims map[string]string) string {
		var texts []string
		for _, volume := range slices.Sorted(maps.Keys(claims)) {
			texts = append(texts, claims[volume]+" as volume "+volume)
		}
		return cmp.Or(strings.Join(texts, " and "), "none")
	}
	for _, pod := range m.samples() {
		replacement := successor.PodOf(&m.set, gatewaypod.Ordinal(pod.Name))
		old := claimsOf(pod)
		next := claimsOf(*replacement)
		if !maps.Equal(old, next) {
			return &Obstacle{
				fmt.Sprintf("the PVCs of pod %s differ: it has %s, and the new pod would have %s",
					pod.Name, describe(old), describe(next)),
				`Move this service by hand: see "If the volumes differ" in docs/guides/from-ibm-operator.md.`,
			}
		}
	}
	return nil
}

func (m move) lostMetering() *Obstacle {
	lost := map[string]string{}
	for _, pod := range m.samples() {
		for key, value := range pod.Annotations {
			if meteringKey.MatchString(key) && value != "" && m.set.Spec.Template.Annotations[key] == "" {
				lost[key] = value
			}
		}
	}
	if len(lost) == 0 {
		return nil
	}
	annotations := pasteableJSON(lost)
	return &Obstacle{
		"the new pods would lose the metering annotations " + strings.Join(slices.Sorted(maps.Keys(lost)), ", "),
		fmt.Sprintf("To keep them in this service, run: kubectl patch dp %s --type=merge -p "+
			`'{"spec":{"annotations":%s}}'`+"\nTo keep them in all services of this edition, set the chart value: "+
			`metering: {%q: %s}`, m.target(), annotations, m.service.Spec.License.Use, annotations),
	}
}

// pasteableJSON encodes a tenant's texts so that a terminal shows them, and a shell's single quotes hold them.
func pasteableJSON(texts map[string]string) string {
	encoded, _ := json.Marshal(texts) // A map of strings always has an encoding.
	var out strings.Builder
	for _, unit := range utf16.Encode([]rune(string(encoded))) {
		if isPlain := unit >= ' ' && unit <= '~' && unit != '\''; isPlain {
			out.WriteRune(rune(unit))
		} else {
			fmt.Fprintf(&out, `\u%04x`, unit)
		}
	}
	return out.String()
}

func (m move) unmonitoredPeering() *Obstacle {
	if !m.lacksMonitoring || *m.set.Spec.Replicas < 2 {
		return nil
	}
	// A patch would fail without a monitor, and the operator creates none during the pause.
	monitor := fmt.Sprintf(`{"apiVersion":%q,"kind":"DataPowerMonitor","metadata":{"name":%q},`+
		`"spec":{"monitorGatewayPeering":true}}`, v1beta2.GroupVersion, m.service.Name)
	return &Obstacle{
		"the files define a gateway peering that is not monitored, so the move could lose its data",
		fmt.Sprintf("To monitor the peering, run: echo '%s' | kubectl apply -n %s "+
			"--server-side --force-conflicts --field-manager=migration -f -", monitor, m.service.Namespace),
	}
}

// unreadyGateway applies only while the old StatefulSet can restore a gateway. Afterwards only the move can do that.
func (m move) unreadyGateway() *Obstacle {
	hasOldSet := m.old.Set != nil && m.old.Set.DeletionTimestamp == nil
	if !hasOldSet || m.old.Serving() >= m.old.Replicas() {
		return nil
	}
	object := "statefulset/" + m.service.Name // Its events say why a pod is missing.
	isUnready := func(pod corev1.Pod) bool { return !gatewaypod.Serves(&pod) }
	if at := slices.IndexFunc(m.old.Pods, isUnready); at >= 0 {
		object = "pod/" + m.old.Pods[at].Name
	}
	return &Obstacle{
		fmt.Sprintf("only %d of %d gateways are ready", m.old.Serving(), m.old.Replicas()),
		"Wait for the gateways, or repair them. To see the cause, run: kubectl describe " + object +
			" -n " + m.service.Namespace,
	}
}

func (m move) scaleDown() *Obstacle {
	needed := int32(0)
	for i := range m.old.Pods {
		needed = max(needed, gatewaypod.Ordinal(m.old.Pods[i].Name)+1)
	}
	if needed <= *m.set.Spec.Replicas {
		return nil
	}
	return &Obstacle{
		fmt.Sprintf("pod %s-%d would be scaled away, because the service asks for %d gateways",
			m.service.Name, needed-1, *m.set.Spec.Replicas),
		fmt.Sprintf("Ask for at least %d gateways, without a stop or a hibernation: kubectl edit dp %s",
			needed, m.target()),
	}
}

func (m move) lostFIPS() *Obstacle {
	if m.service.Spec.CryptoMode != v1beta3.CryptoModeFIPS || m.service.Spec.Image != "" {
		return nil
	}
	return &Obstacle{
		"spec.cryptoMode asks for FIPS mode, which the new gateways would probably not have",
		"Set spec.image to an image that starts in FIPS mode, or remove spec.cryptoMode: kubectl edit dp " + m.target(),
	}
}

// notes names the effects of a move that lose nothing.
func (m move) notes() (notes []string) {
	samples := m.samples()
	if len(samples) == 0 {
		return nil
	}
	probe := m.service.Spec.LivenessProbe
	hasProbe := func(c corev1.Container) bool { return equality.Semantic.DeepDerivative(probe, c.LivenessProbe) }
	wasOverwritten := probe != nil && m.service.Annotations[livenessOverride] != "true"
	if wasOverwritten && !slices.ContainsFunc(samples[0].Spec.Containers, hasProbe) {
		notes = append(notes, "spec.livenessProbe would newly take effect")
	}
	if m.service.Spec.RolloutGate != nil {
		notes = append(notes, "the rollout gate only sends its requests, and compares no objects")
	}
	if old := samples[0].Spec.Subdomain; old != "" && old != m.set.Spec.ServiceName {
		notes = append(notes, fmt.Sprintf("the DNS names of the pods change from POD.%s to POD.%s",
			old, m.set.Spec.ServiceName))
	}
	return notes
}
