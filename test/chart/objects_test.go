// SPDX-License-Identifier: Apache-2.0

package chart_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"k8s.io/apimachinery/pkg/util/validation"

	"github.com/datapower-operator/datapower-operator/api/datapower"
)

func TestWhichObjectsAreRendered(t *testing.T) {
	always := []string{"Service/gw-headless", "StatefulSet/gw"}
	usual := append([]string{"DataPowerMonitor/gw", "ServiceAccount/gw-datapower"}, always...)
	for name, c := range map[string]struct {
		values string
		want   []string
	}{
		"the usual ones":                        {``, usual},
		"several pods get a budget":             {`replicas: 2`, append([]string{"PodDisruptionBudget/gw"}, usual...)},
		"no pods get none":                      {`replicas: 0`, usual},
		"a stopped service keeps its budget":    {"replicas: 2\noperator: {stopped: true}", append([]string{"PodDisruptionBudget/gw"}, usual...)},
		"the budget can be left out":            {"replicas: 2\npodDisruptionBudget: {enabled: false}", usual},
		"a horizontal autoscaler gets a budget": {`podAutoScaling: {method: HPA, hpa: {maxReplicas: 2}}`, append([]string{"HorizontalPodAutoscaler/gw", "PodDisruptionBudget/gw"}, usual...)},
		"a vertical autoscaler":                 {`podAutoScaling: {method: VPA, vpa: {}}`, append([]string{"VerticalPodAutoscaler/gw"}, usual...)},
		"autoscaling by no method":              {`podAutoScaling: {method: None, hpa: {maxReplicas: 2}}`, usual},
		"a traffic Service":                     {`expose: {ports: [{name: https, port: 443}]}`, append([]string{"Service/gw"}, usual...)},
		"a port with a host name":               {`expose: {ports: [{name: https, port: 443, ingress: {host: api.example.com}}]}`, append([]string{"Ingress/gw-https", "Service/gw"}, usual...)},
		"a policy for the network":              {`networkPolicy: {mode: Restricted}`, append([]string{"NetworkPolicy/gw"}, usual...)},
		"a policy that is switched off":         {`networkPolicy: {enabled: false, mode: Restricted}`, usual},
		"an exporter gets a configuration":      {`snmp: {exporter: {enabled: true}}`, append([]string{"ConfigMap/gw-snmp"}, usual...)},
		"unless one is generated":               {`snmp: {exporter: {enabled: true}, generator: {config: g}}`, usual},
		"nothing that can be left out": {`
operator: {monitor: {external: true}}
serviceAccountName: theirs`, always},
	} {
		t.Run(name, func(t *testing.T) {
			var got []string
			for _, object := range render(t, values(t, minimal, c.values)).objects {
				got = append(got, object.GetKind()+"/"+object.GetName())
			}
			slices.Sort(got)
			want := slices.Sorted(slices.Values(c.want))
			assert.Equal(t, want, got)
		})
	}
}

// The golden files show what each value does alone.
func TestValuesThatDecideTogether(t *testing.T) {
	const (
		horizontal = "podAutoScaling: {method: HPA, hpa: {minReplicas: 2, maxReplicas: 3}}"
		unbounded  = "podAutoScaling: {method: HPA, hpa: {maxReplicas: 3}}"
		vertical   = "podAutoScaling: {method: VPA, vpa: {}}"
		bounded    = "podAutoScaling: {method: VPA, vpa: {maxAllowedCPU: 8, maxAllowedMemory: 0}}"
		policy     = "VerticalPodAutoscaler|spec|resourcePolicy|containerPolicies|0|"
		deprecated = "service: {enabled: true, ports: [{port: 53, protocol: UDP}]}\n"
		stopped    = "\noperator: {stopped: true}"
		automatic  = "updateStrategy: {mode: automatic, partition: 3, rolloutHistoryLimit: 2}"
		limited    = "updateStrategy: {rolloutHistoryLimit: 2}"
		replicas   = "StatefulSet|spec|replicas"
		minimum    = "StatefulSet|metadata|annotations|helm.sdk.operatorframework.io/min-replicas"
		partition  = "StatefulSet|spec|updateStrategy|rollingUpdate|partition"
		history    = "StatefulSet|spec|revisionHistoryLimit"
		metrics    = "HorizontalPodAutoscaler|spec|metrics|"
		exporter   = pod + "containers|name=snmp-exporter"
	)
	for name, e := range map[string]effect{
		"an autoscaler owns the replicas":                   {"replicas: 3\n" + horizontal, replicas, nil},
		"a vertical one does not":                           {"replicas: 3\n" + vertical, replicas, int64(3)},
		"a stopped service has none":                        {"replicas: 3" + stopped, replicas, int64(0)},
		"in spite of an autoscaler":                         {horizontal + stopped, replicas, int64(0)},
		"the operator hands over at least the minimum":      {horizontal, minimum, "2"},
		"which is 1 by default":                             {unbounded, minimum, "1"},
		"and nothing while the service is stopped":          {horizontal + stopped, minimum, nil},
		"CPU is the default target":                         {unbounded, metrics + "0|resource|name", "cpu"},
		"one target replaces it":                            {"podAutoScaling: {method: HPA, hpa: {maxReplicas: 3, targetMemoryUtilizationPercentage: 60}}", metrics + "0|resource|name", "memory"},
		"a vertical autoscaler without bounds is off":       {vertical, policy + "mode", "Off"},
		"it scales only what has a bound":                   {bounded, policy + "controlledResources", []any{"cpu"}},
		"and 0 is none":                                     {bounded, policy + "maxAllowed", map[string]any{"cpu": "8"}},
		"a bound is for the limit, here twice the request":  {"podAutoScaling: {method: VPA, vpa: {maxAllowedMemory: 16Gi}}", policy + "maxAllowed|memory", "8589934592000m"},
		"a bound below the request has no effect":           {"podAutoScaling: {method: VPA, vpa: {maxAllowedMemory: 6Gi}}", policy + "maxAllowed|memory", "4Gi"},
		"only manual updates have a partition":              {automatic, partition, int64(0)},
		"the history limit is constant":                     {automatic, history, int64(10)},
		"whatever its default is":                           {"defaults: {" + limited + "}", history, int64(10)},
		"pods have only one budget":                         {"replicas: 3\noperator: {budgeted: true}", "PodDisruptionBudget|spec", nil},
		"a budget has one rule":                             {"replicas: 3\npodDisruptionBudget: {minAvailable: 50%}", "PodDisruptionBudget|spec|maxUnavailable", nil},
		"without claims there is no policy for them":        {"storage: [{path: /a, type: ephemeral, deleteClaim: true}]", "StatefulSet|spec|persistentVolumeClaimRetentionPolicy", nil},
		"a policy may allow everything":                     {"networkPolicy: {mode: AllowAll}", "NetworkPolicy|spec|ingress", []any{map[string]any{}}},
		"an agent needs no exporter":                        {"snmp: {config: {port: 1161}}", exporter, nil},
		"an exporter that is disabled":                      {"snmp: {exporter: {enabled: false}, generator: {config: g}}", exporter, nil},
		"needs no generator":                                {"snmp: {exporter: {enabled: false}, generator: {config: g}}", pod + "initContainers", nil},
		"Prometheus finds the exporter by annotations":      {"snmp: {exporter: {enabled: true}}", annotated + "prometheus.io/scrape", "true"},
		"unless the chart's value says otherwise":           {"snmp: {exporter: {enabled: true}}\ndefaults: {annotations: {prometheus.io/scrape: 'false'}}", annotated + "prometheus.io/scrape", "false"},
		"the deprecated values create a Service":            {deprecated, "Service/gw|spec|ports|0|protocol", "UDP"},
		"and open its port":                                 {deprecated + "networkPolicy: {mode: Restricted}", "NetworkPolicy|spec|ingress|2|ports|0|port", int64(53)},
		"unless expose is set":                              {deprecated + "expose: {ports: [{name: a, port: 1}]}", "Service/gw|spec|ports|0|port", int64(1)},
		"a VPA targets the topmost owner":                   {vertical, "VerticalPodAutoscaler|spec|targetRef|kind", "DataPowerService"},
		"an administrator's user wins over that of volumes": {"operator: {legacyVolumes: true}\nsecurityContext: {runAsUser: 7}", pod + "securityContext|runAsUser", int64(7)},
		"a grace period of 0 is not absent":                 {"terminationGracePeriodSeconds: 0", pod + "terminationGracePeriodSeconds", int64(0)},
		"a user's ServiceAccount gets no pull Secret":       {"serviceAccountName: theirs", pod + "imagePullSecrets", nil},
		"no default pull Secret": {
			"defaults: {imagePullSecret: null}", "ServiceAccount|imagePullSecrets", nil},
		"a user's pull Secret replaces that of the account": {"imagePullSecrets: [mine]", "ServiceAccount|imagePullSecrets", nil},
		"a label of the user never breaks the selector":     {"labels: {datapower.ibm.com/service: stolen}", "StatefulSet|spec|template|metadata|labels|datapower.ibm.com/service", "gw"},
		"an affinity of the user replaces the default":      {"affinity: {}", pod + "affinity", map[string]any{}},
		"without a group all may read Secrets":              {"securityContext: {runAsUser: null, fsGroup: null}", pod + "volumes|name=revision|projected|defaultMode", int64(0o444)},
		"a program of the user's image may start":           {"startCommand: [/own.sh, -v]", gateway + "args", []any{"/own.sh", "-v"}},
		"half a CPU needs a thread":                         {"resources: {limits: {cpu: 500m}}", gateway + "env|name=DATAPOWER_WORKER_THREADS|value", "1"},
		"a bit more than one needs two":                     {"resources: {limits: {cpu: 1001m}}", gateway + "env|name=DATAPOWER_WORKER_THREADS|value", "2"},
	} {
		t.Run(name, e.check)
	}
	hash := annotated + "datapower.ibm.com/init.reconciled"
	assert.NotEqual(t, "mine", render(t, values(t, minimal, "annotations: {datapower.ibm.com/init.reconciled: mine}")).at(hash))
	probed := render(t, values(t, minimal, "healthCheck: {probe: {port: 9090}}"))
	assert.Len(t, probed.at("Service|spec|ports"), 2, "a Service with one port twice would be refused")
}

func TestClaimTemplatesHaveTheNamesByWhichTheOperatorFindsTheirClaims(t *testing.T) {
	seen := map[string]string{}
	for _, path := range []string{
		"/opt/ibm/datapower/drouter/config", "/a", "/a/b", "/a-b", "/a//b", "/a/b/", "/A/b", "/a.b", "/a b", "/", "/ä/€", "/İ",
		"/" + strings.Repeat("a", 55), "/" + strings.Repeat("a", 56), "/" + strings.Repeat("a", 200), "/" + strings.Repeat("ä", 60),
		"/" + strings.Repeat("a/", 60) + "a", "/" + strings.Repeat("a", 45) + "/bbbbbbbbb/ccc",
	} {
		m := render(t, values(t, minimal, fmt.Sprintf("storage: [{path: %q, type: persistent, size: 1Gi}]", path)))
		name := datapower.VolumeName(path)
		assert.Equal(t, name, m.at("StatefulSet|spec|volumeClaimTemplates|0|metadata|name"), path)
		assert.Empty(t, validation.IsDNS1123Label(name), path)
		assert.Empty(t, seen[name], path)
		seen[name] = path
	}
}

func TestClaimTemplatesDoNotChangeWithTheVersion(t *testing.T) {
	storage := `storage: [{path: /a, type: persistent, size: 1Gi, class: c}]`
	claims := "StatefulSet|spec|volumeClaimTemplates"
	before := render(t, values(t, minimal, storage)).at(claims)
	after := render(t, values(t, minimal, storage, `version: 11.0-sc2`, `labels: {a: b}`)).at(claims)
	assert.NotNil(t, before)
	assert.Equal(t, before, after)
}

func TestAKeptClaimTemplateTakesNoNameOfAnotherVolume(t *testing.T) {
	const storage = "storage: [{type: persistent, path: /a.b, size: 1Gi}, {type: persistent, path: /c, size: 1Gi}]"
	kept := func(name string) string { return "operator: {claimTemplates: {/a.b: '" + name + "'}}" }
	m := render(t, values(t, minimal, storage, kept("1")))
	assert.Equal(t, "/a.b", m.at(gateway+"volumeMounts|name=1|mountPath"))
	for _, name := range []string{"revision", "storage-c", "mine"} {
		refusal := renderError(t, values(t, minimal, storage, "extraVolumes: [{name: mine, emptyDir: {}}]", kept(name)))
		assert.Contains(t, refusal, `the volume name "`+name+`", which another volume of the pod has`)
	}
}
