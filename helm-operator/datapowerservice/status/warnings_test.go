package status

import (
	"testing"

	"github.com/stretchr/testify/assert"
)

func TestWarning(t *testing.T) {
	for fields, want := range map[string]string{
		"{}":                        "",
		"spec: {odTracing: {}}":     "spec.odTracing is deprecated and ignored",
		"spec: {jaegerTracing: {}}": "spec.jaegerTracing is deprecated and ignored",
		"spec: {createServiceBinding: automatic}":                                              "",
		"spec: {createServiceBinding: always}":                                                 `spec.createServiceBinding "always" is ignored, this operator makes no DataPowerServiceBinding`,
		"spec: {podAutoScaling: {method: HPA}}":                                                "spec.replicas has no effect while spec.podAutoScaling.method is HPA",
		"spec: {podAutoScaling: {method: VPA, vpa: {maxAllowedCPU: 0}}}":                       "spec.podAutoScaling.vpa scales nothing without maxAllowedCPU or maxAllowedMemory",
		"spec: {storage: [{path: /a, volumeMode: Filesystem}, {path: /b, volumeMode: Block}]}": `spec.storage[1].volumeMode "Block" is ignored, the mode is always Filesystem`,
		"spec: {version: 10.6.9.9sr1}":                                                         `spec.version "10.6.9.9sr1" is not in the catalogue`,
		"spec: {version: 99.0-cd}":                                                             "", // an error of the release
		"spec: {version: 10.6-eus}":                                                            "", // an old name of a channel
		"spec: {version: 10.0.1.0}":                                                            "", // the catalogue knows no licence of it
		"spec: {version: 10.5.0.0, image: mine}":                                               `spec.license.license "L-ABCD-EFGHIJ" is not for spec.version "10.5.0.0"`,
		"spec: {license: {license: L-NEWX-ABCDEF}}":                                            `spec.license.license "L-NEWX-ABCDEF" is not in the catalogue`,
		"spec: {license: {license: L-OTHR-ABCDEF}}":                                            `spec.license.license "L-OTHR-ABCDEF" is not for spec.license.use "production"`,
		"spec: {version: 10.0.1.0, license: {license: L-VAGU-EEEEEE}}":                         "", // the catalogue knows no use of it
		"spec: {version: 10.6.9.9, odTracing: {}}":                                             `spec.odTracing is deprecated and ignored; spec.version "10.6.9.9" is not in the catalogue`,

		`metadata: {annotations: {datapower.ibm.com/pause: "true"}}`:                                                         "Reconciliation is paused indefinitely",
		`metadata: {annotations: {datapower.ibm.com/pause: 1h, datapower.ibm.com/pause-expiration: "2026-01-02T03:04:05Z"}}`: "Reconciliation is paused until 2026-01-02T03:04:05Z",
		`metadata: {annotations: {datapower.ibm.com/pause: 1h}}`:                                                             "", // it has not begun yet
		`metadata: {annotations: {datapower.ibm.com/pause-expiration: "2026-01-02T03:04:05Z"}}`:                              "", // it is over
		`metadata: {annotations: {datapower.ibm.com/hibernate: "true"}}`:                                                     "the service hibernates by annotation datapower.ibm.com/hibernate",

		"{spec: {version: 10.5.0.0}, status: {requestedVersion: 10.5.0.0}}": "version 10.5.0.0 is held back until " +
			"spec.license.license names its licence, L-OTHR-ABCDEF (the field needs v1beta3)",
	} {
		t.Run(fields, func(t *testing.T) {
			got := Compute(healthy(t, service(fields)))
			if want == "" {
				assert.Equal(t, "False NoWarning: ", computed(got, "Warning"))
			} else {
				assert.Equal(t, "True ReconcileWarning: "+want, computed(got, "Warning"))
			}
			assert.EqualValues(t, "Running", got.Phase, "a warning is no failure")
		})
	}
}

func TestAMisspeltPauseIsReported(t *testing.T) {
	got := Compute(healthy(t, service(`metadata: {annotations: {datapower.ibm.com/pause-rollout: "True"}}`)))
	assert.Contains(t, computed(got, "Warning"), `has no effect: only the value "true" pauses`)
	got = Compute(healthy(t, service(`metadata: {annotations: {datapower.ibm.com/pause-rollout: "false"}}`)))
	assert.Equal(t, "False NoWarning: ", computed(got, "Warning"))
}

func TestDefinitionsOfAnotherOperatorAreReported(t *testing.T) {
	got := Compute(healthy(t, func(in *Input) { in.ForeignDefinitions = []string{"datapowermonitors.datapower.ibm.com"} }))
	assert.Contains(t, computed(got, "Warning"), "(datapowermonitors.datapower.ibm.com)")
	assert.Contains(t, computed(got, "Warning"), "kubectl apply --server-side --force-conflicts -k config/crd")
	assert.Contains(t, computed(got, "Warning"), "Then apply your manifests again")
}

// https://kubernetes.io/docs/tasks/run-application/horizontal-pod-autoscale/#implicit-maintenance-mode-deactivation
func TestAnAutoscalerThatIsOffIsReported(t *testing.T) {
	autoscaled, zero := service("spec: {replicas: null, podAutoScaling: {method: HPA}}"), set("{spec: {replicas: 0}, status: {replicas: 0, readyReplicas: 0, updatedReplicas: 0}}")
	got := Compute(healthy(t, autoscaled, zero))
	assert.Equal(t, "StatefulSet replicas ready: 0/0: the autoscaler does not start a service that has 0 replicas: "+
		"run kubectl scale statefulset gw --replicas=1", summaryOf(t, got))
	assert.Contains(t, computed(got, "Warning"), "kubectl scale statefulset gw --replicas=1")
	got = Compute(healthy(t, autoscaled, zero, service(`metadata: {annotations: {datapower.ibm.com/stop: "true"}}`)))
	assert.Equal(t, "StatefulSet replicas ready: 0/0", summaryOf(t, got))
}

func TestAServiceIsStoppedOnlyWhenNoPodRuns(t *testing.T) {
	stop := service(`metadata: {annotations: {datapower.ibm.com/stop: "true"}}`)
	zero := set("{spec: {replicas: 0}, status: {replicas: 0, readyReplicas: 0, updatedReplicas: 0}}")
	for _, got := range []Status{Compute(healthy(t, stop)), Compute(healthy(t, stop, zero))} {
		assert.NotContains(t, got.Summary+computed(got, "Warning"), stoppedText)
		assert.Contains(t, computed(got, "Warning"), stoppingText)
	}
	got := Compute(healthy(t, stop, zero, func(in *Input) { in.Pods = nil }))
	assert.Equal(t, stoppedText, got.Summary)
	assert.Contains(t, computed(got, "Warning"), stoppedText)
}
