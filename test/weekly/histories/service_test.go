// SPDX-License-Identifier: Apache-2.0

//go:build slow

package histories_test

import (
	"cmp"
	"encoding/json"
	"fmt"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/datapower-operator/datapower-operator/api/datapower"
	"github.com/datapower-operator/datapower-operator/api/datapower/v1beta3"
	"github.com/datapower-operator/datapower-operator/internal/config"
	"github.com/datapower-operator/datapower-operator/internal/service/revision"
	"github.com/datapower-operator/datapower-operator/test/lib/env"
	"github.com/datapower-operator/datapower-operator/test/lib/histories"
)

// Each change leaves the number of its event in one of these places. So a pod shows which changes it has.
const (
	specVariable     = "SPEC_CHANGE"
	valuesAnnotation = "example.com/values-change"
	// goodFile and badFile are keys of the ConfigMap shop.
	goodFile = "good.cfg"
	badFile  = "bad.cfg"
	// missingPool is the key of the node selector that a wrong chart value adds.
	missingPool = "missing-pool"
)

// The firmware of [histories.NewVersion], and its licence.
const newVersion, newLicense = "11.0.0.3", "L-MBWD-G64ATA"

var digits = regexp.MustCompile(`\d+`)

var gate = map[string]any{"timeoutSeconds": gateTimeout.Seconds()}

// domains is the field of the spec with the domains. See [shopConfigMaps].
const domains = `{"domains": [{"name": "default", "dpApp": {"config": ["management"]}}, {"name": "shop", ` +
	`"certs": [{"certType": "usrcerts", "secret": "web-tls"}], ` +
	`"settings": {"passphrase": {"generate": true}}, "dpApp": {"config": ["shop", "web"], "local": ["scripts"]}}]}`

// install creates the service gw with its inputs.
func (r *run) install() {
	shape := r.history.Shape
	door := shape.FirstDoor()
	spec := []string{fmt.Sprint("replicas: ", shape.Replicas), domains, "updateStrategy: {mode: automatic}"}
	for field, wanted := range map[string]bool{
		"rolloutGate: " + toJSON(firstGate(shape)):                                    shape.Gate,
		"peering: [{name: sessions, domain: shop}]":                                   shape.Peering,
		"storage: [{type: persistent, path: /data, size: 1Gi, deleteClaim: true}]":    shape.Volumes,
		"expose: " + toJSON(r.exposeOf(door.Entries)):                                 shape.Exposed,
		"podManagementPolicy: OrderedReady":                                           shape.OrderedReady,
		fmt.Sprintf("updateStrategy: {mode: manual, partition: %d}", shape.Partition): shape.Manual(),
		"updateStrategy: {mode: automatic, maxSurge: 1}":                              shape.Surge,
	} {
		if wanted {
			spec = append(spec, field)
		}
	}
	r.files = map[string]string{"shop.cfg": "logging category shop\n", greeterFile: greeter("")}
	if startsWrong(shape) {
		r.files[greeterFile] = greeter("0")
	}
	require.NoError(r, r.Kube.Create(r.Context(), &corev1.Secret{
		ObjectMeta: metav1.ObjectMeta{Namespace: r.Namespace, Name: "web-tls"},
		Data:       map[string][]byte{corev1.TLSCertKey: r.world.certificate, corev1.TLSPrivateKeyKey: r.world.key},
	}))
	r.createShipperSecret()
	r.createConfigMap("scripts", scripts)
	r.createConfigMap("web", listenerData(door.Listeners, 0))
	r.createConfigMap("shop", r.files)
	r.createConfigMap("management",
		map[string]string{"rest.cfg": "rest-mgmt\n admin-state enabled\n local-address 0.0.0.0 5554\nexit\n"})
	r.createConfigMap(config.ChartValuesConfigMap, r.chartValues())
	for _, object := range env.Objects(r, env.Monitor("gw", "lifecycleDebounceMs: 1000",
		fmt.Sprint("monitorGatewayPeering: ", shape.Peering))+"---\n"+env.Service("gw", spec...)) {
		object.SetNamespace(r.Namespace)
		require.NoError(r, r.Kube.Create(r.Context(), object))
	}
}

func (r *run) createConfigMap(name string, data map[string]string) {
	configMap := &corev1.ConfigMap{ObjectMeta: metav1.ObjectMeta{Namespace: r.Namespace, Name: name}, Data: data}
	require.NoError(r, client.IgnoreAlreadyExists(r.Kube.Create(r.Context(), configMap)))
}

func (r *run) service() *v1beta3.DataPowerService {
	service := &v1beta3.DataPowerService{}
	require.NoError(r, r.Kube.Get(r.Context(), client.ObjectKey{Namespace: r.Namespace, Name: "gw"}, service))
	return service
}

// editService changes the service in one request.
func (r *run) editService(edit func(*v1beta3.DataPowerService)) {
	before := r.service()
	service := before.DeepCopy()
	edit(service)
	require.NoError(r, r.Kube.Patch(r.Context(), service, client.MergeFrom(before)))
}

// invalid reports whether the operator may refuse the inputs. That is the case if the spec names a ConfigMap that does
// not exist, if a chart value conflicts with the spec, or if an ignore-drift rule could hold back a change.
func (r *run) invalid() bool {
	service := r.service()
	lacksInput := slices.Contains(*shopConfigMaps(service), "absent") || r.Get("configmap/shop") == nil
	return lacksInput || r.site.Misfits(r.history.Shape) || slices.ContainsFunc(rulesOf(service), isPodRule)
}

// changes is what distinguishes the versions of a history.
type changes struct {
	env          []corev1.EnvVar
	nodeSelector map[string]string
	files        map[string]string
	// values and wrongValues are the numbers of the events that have changed the chart values.
	values, wrongValues string
	shipperKey          string
	gated, isUpgraded   bool
	fields              []string
	// listeners is the content of listenerFile.
	listeners string
}

// version names the changes, for example "v0+spec2+bad3+gate".
func (c changes) version() histories.Version {
	flaw := digits.FindString(c.files[badFile])
	name := "v0"
	add := func(label, number string) {
		if number != "" {
			name += "+" + label + number
		}
	}
	if i := slices.IndexFunc(c.env, func(v corev1.EnvVar) bool { return v.Name == specVariable }); i >= 0 {
		add("spec", c.env[i].Value)
	}
	add("file", digits.FindString(c.files[goodFile]))
	add("bad", flaw)
	wrong := wrongResponseIn(c.files[greeterFile])
	add("wrong", wrong)
	add("node", c.nodeSelector["missing"])
	add("listeners", listenerChangeIn(c.listeners))
	add("", strings.Join(c.fields, "+"))
	if c.isUpgraded {
		name += "+upgraded"
	}
	user := name
	add("values", c.values)
	add("pool", c.wrongValues)
	add("shipper", c.shipperKey)
	site := strings.TrimPrefix(name, user)
	if c.gated {
		name += "+gate"
	}
	return histories.Version{
		Name: name, User: user, Site: site, Value: c.values,
		Gated: c.gated, Flaw: flaw, WrongResponse: wrong != "",
		Listeners:  histories.ListenersOf(append(listenersIn(c.listeners), management)...),
		PullSecret: pullSecretOf(c.fields),
	}
}

// desiredVersion reads the inputs back from the cluster, because an undo changes them as the plugin sees fit.
func (r *run) desiredVersion(service *v1beta3.DataPowerService) histories.Version {
	shop := &corev1.ConfigMap{}
	err := r.Kube.Get(r.Context(), client.ObjectKey{Namespace: r.Namespace, Name: "shop"}, shop)
	require.NoError(r, client.IgnoreNotFound(err))
	if err == nil {
		r.files = shop.Data
	}
	return changes{
		env: service.Spec.Env, nodeSelector: service.Spec.NodeSelector, files: r.files,
		values:      cmp.Or(service.Spec.Annotations[valuesAnnotation], numberText(r.site.Change)),
		wrongValues: numberText(r.site.Mistake), shipperKey: numberText(r.site.ShipperKey),
		gated:      service.Spec.RolloutGate != nil || r.site.Gate,
		isUpgraded: service.Spec.Version == newVersion && service.Spec.License.License == newLicense,
		fields:     changedFields(service.Spec.Annotations), listeners: r.desiredListeners(service),
	}.version()
}

// versionOf returns the version of a pod. It is not known if the pod's files are gone, and such a pod cannot start.
func (r *run) versionOf(pod *corev1.Pod) (version histories.Version, known bool) {
	key := toJSON(revision.NamedBy(nil, &pod.Spec))
	if r.filesOfPods[key] == nil {
		inputs, err := revision.Inputs(r.Context(), r.Kube, pod.Namespace, &pod.Spec)
		if err != nil {
			r.note("the files of %s cannot be read: %v", pod.Name, err)
			return histories.Version{}, false
		}
		shop := inputs.ConfigMaps["shop"]
		r.filesOfPods[key] = map[string]string{
			goodFile: string(shop[goodFile]), badFile: string(shop[badFile]), greeterFile: string(shop[greeterFile]),
		}
		for _, files := range inputs.ConfigMaps {
			r.filesOfPods[key][listenerFile] += string(files[listenerFile])
		}
	}
	return changes{
		env: pod.Spec.Containers[0].Env, nodeSelector: pod.Spec.NodeSelector, files: r.filesOfPods[key],
		values: pod.Annotations[valuesAnnotation], wrongValues: pod.Spec.NodeSelector[missingPool],
		gated: len(pod.Spec.ReadinessGates) > 0, isUpgraded: pod.Labels[datapower.VersionLabel] == newVersion,
		fields: changedFields(pod.Annotations), listeners: r.filesOfPods[key][listenerFile],
		shipperKey: shipperKeyOf(pod),
	}.version(), true
}

// numberText returns the number of an event as text. It is empty for 0, which means no event.
func numberText(number int) string {
	if number == 0 {
		return ""
	}
	return strconv.Itoa(number)
}

func toJSON(value any) string {
	text, err := json.Marshal(value)
	if err != nil {
		return err.Error()
	}
	return string(text)
}

func lastLine(text string) string {
	text = strings.TrimSpace(text)
	return cmp.Or(text[strings.LastIndexByte(text, '\n')+1:], "nothing")
}
