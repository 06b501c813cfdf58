package gatewaypod

import (
	"fmt"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/datapower-operator/datapower-operator/api/datapower"
	"github.com/datapower-operator/datapower-operator/api/datapower/v1beta3"
)

// annotated returns a pod in the second run of its container.
func annotated(annotation string) *corev1.Pod {
	pod := &corev1.Pod{ObjectMeta: metav1.ObjectMeta{UID: "uid", Annotations: map[string]string{datapower.GatewayAnnotation: annotation}}}
	pod.Status.ContainerStatuses = []corev1.ContainerStatus{{Name: "other"}, {Name: datapower.ContainerName, RestartCount: 1}}
	return pod
}

func TestRead(t *testing.T) {
	info := func(version string) string {
		return fmt.Sprintf(`"firmware":{"version":%q,"build":"1","buildDate":"2026/11/20"}`, version)
	}
	for name, test := range map[string]struct {
		annotation string
		want       *Report
	}{
		"what the gateway said": {
			`{"container":"uid/1","resets":[],` + info("10.6") + `,"cryptoMode":"permissive"}`,
			&Report{Container: "uid/1", Firmware: &v1beta3.FirmwareInfo{Version: "10.6", Build: "1", BuildDate: "2026/11/20"}, CryptoMode: "permissive"},
		},
		"a former run of the container":      {`{"container":"uid/0","cryptoMode":"permissive"}`, nil},
		"a damaged annotation":               {`{`, nil},
		"none":                               {``, nil},
		"an annotation that is too large":    {`{"container":"uid/1","x":"` + strings.Repeat("x", maxAnnotation) + `"}`, nil},
		"a mode that does not exist":         {`{"container":"uid/1","cryptoMode":"strong"}`, &Report{Container: "uid/1"}},
		"a version that no gateway has":      {`{"container":"uid/1",` + info("10\n6") + `}`, &Report{Container: "uid/1"}},
		"a version that is too long":         {`{"container":"uid/1",` + info(strings.Repeat("1", 101)) + `}`, &Report{Container: "uid/1"}},
		"a firmware that has only a version": {`{"container":"uid/1","firmware":{"version":"1"}}`, &Report{Container: "uid/1", Firmware: &v1beta3.FirmwareInfo{Version: "1"}}},
	} {
		t.Run(name, func(t *testing.T) {
			var report Report
			assert.Equal(t, test.want != nil, Read(annotated(test.annotation), &report))
			if test.want != nil {
				assert.Equal(t, *test.want, report)
			}
		})
	}
}

func TestACryptoModeIsKnownOnlyIfAllTextsAgree(t *testing.T) {
	for want, texts := range map[string][]string{
		"permissive":    {"on", "permissive", "Permissive", "2026"},
		"fips-140-3-l1": {"fips-140-3-l1"},
		"":              {"permissive", "fips-140-3-l1", "permissive"},
	} {
		assert.Equal(t, want, CryptoMode(texts...))
	}
	assert.Empty(t, CryptoMode("off", "fips"))
}

func TestCachesKeepOnlyTheAnnotationOfTheOperator(t *testing.T) {
	pod := annotated("{}")
	pod.Annotations["other"] = "x"
	assert.Equal(t, map[string]string{datapower.GatewayAnnotation: "{}"}, Annotations(pod))
	assert.Empty(t, Annotations(annotated(strings.Repeat("x", maxAnnotation+1))))
}
