// SPDX-License-Identifier: Apache-2.0

package support_test

import (
	"errors"
	"fmt"
	"strings"
	"sync"
	"testing"

	"github.com/stretchr/testify/require"
	"helm.sh/helm/v3/pkg/chartutil"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/utils/ptr"
	"sigs.k8s.io/yaml"

	"github.com/datapower-operator/datapower-operator/api/datapower/v1beta3"
	"github.com/datapower-operator/datapower-operator/helm-operator/datapowerservice/support"
	"github.com/datapower-operator/datapower-operator/helm-operator/render"
	"github.com/datapower-operator/datapower-operator/internal/config"
	"github.com/datapower-operator/datapower-operator/internal/gatewayconfig/lint"
	"github.com/datapower-operator/datapower-operator/internal/rollout/traffic"
)

var (
	running  = traffic.Use{Name: "old", Ready: 2}
	starting = traffic.Use{Name: "new"}

	chart = sync.OnceValues(func() (*render.Chart, error) {
		return render.Load("../../../helm-charts/datapowerservice")
	})
)

// revision is a revision with its spec and its needs.
type revision struct {
	use     traffic.Use
	needs   traffic.Needs
	service *v1beta3.DataPowerService
	values  map[string]any
}

func listening(ports ...int32) lint.Ports { return lint.Ports{Open: ports, IsComplete: true} }

// door returns spec.expose. settings has further fields, and each port is "number target fields".
func door(settings string, ports ...string) string {
	var list []string
	for _, port := range ports {
		parts := strings.SplitN(port+" ", " ", 3)
		const format = "{name: p%[1]s, port: %[1]s, targetPort: %s, %s}"
		list = append(list, fmt.Sprintf(format, parts[0], parts[1], parts[2]))
	}
	return "expose: {ports: [" + strings.Join(list, ",") + "], " + settings + "}"
}

// unrendered returns a revision without its needs.
func unrendered(t *testing.T, use traffic.Use, values string) revision {
	t.Helper()
	r := revision{use: use, service: &v1beta3.DataPowerService{}}
	r.service.Name, r.use.IsRecorded = "gw", true
	const required = "version: 10.6-lts, license: {accept: true, license: L-EYGU-PVGRBC, use: nonproduction}"
	text := []byte("{" + required + ", " + values + "}")
	require.NoError(t, errors.Join(yaml.Unmarshal(text, &r.values), yaml.Unmarshal(text, &r.service.Spec)))
	return r
}

func newRevision(
	t *testing.T, use traffic.Use, ports lint.Ports, values string, earlier ...traffic.Needs,
) revision {
	t.Helper()
	r := unrendered(t, use, values)
	rendered, err := r.render(nil)
	require.NoError(t, err)
	r.needs = support.NeedsOf(r.service, rendered, ports, earlier...)
	return r
}

// render renders the real chart for OpenShift with Gateway API.
func (r revision) render(fields map[string]any) ([]*unstructured.Unstructured, error) {
	c, loadErr := chart()
	values, err := (&config.Overrides{}).Merge(r.values, fields)
	if err = errors.Join(loadErr, err); err != nil {
		return nil, err
	}
	capabilities := &chartutil.Capabilities{
		KubeVersion: chartutil.KubeVersion{Version: "v1.34.0", Major: "1", Minor: "34"},
		APIVersions: chartutil.VersionSet{
			"security.openshift.io/v1", "security.openshift.io/v1/SecurityContextConstraints",
			"gateway.networking.k8s.io/v1/HTTPRoute", "gateway.networking.k8s.io/v1/TLSRoute",
		},
	}
	result, err := c.Render(render.Request{Name: "gw", Namespace: "shop", Values: values, Capabilities: capabilities})
	return result.Objects, err
}

// arrange takes the desired revision first.
func arrange(t *testing.T, all ...revision) traffic.Arrangement {
	t.Helper()
	var uses []traffic.Use
	for _, r := range all {
		r.use.Support = traffic.AsStored(r.needs.Beside(all[0].needs))
		uses = append(uses, r.use)
	}
	return traffic.Arrange(uses)
}

type objects []*unstructured.Unstructured

// arranged returns the objects that the operator would apply.
func arranged(t *testing.T, all ...revision) objects {
	t.Helper()
	rendered, err := all[0].render(nil)
	require.NoError(t, err)
	applied, err := support.Apply(arrange(t, all...), all[0].service, rendered, all[0].render)
	require.NoError(t, err)
	return applied
}

// get returns the fields of an object, or nil.
func (all objects) get(kind, name string) map[string]any {
	for _, u := range all {
		if u.GetKind() == kind && u.GetName() == name {
			return u.Object
		}
	}
	return nil
}

func (all objects) service(t *testing.T) corev1.ServiceSpec {
	t.Helper()
	var s corev1.Service
	require.NoError(t, runtime.DefaultUnstructuredConverter.FromUnstructured(all.get("Service", "gw"), &s))
	return s.Spec
}

// summary prints the node port, number, target and protocol of each port, then the Ingresses with their TLS modes and
// the routes, and then the selected revision.
func summary(t *testing.T, all ...revision) string {
	t.Helper()
	applied := arranged(t, all...)
	var words []string
	for _, port := range applied.service(t).Ports {
		words = append(words, strings.TrimPrefix(fmt.Sprintf("%d>%d>%s/%s",
			port.NodePort, port.Port, port.TargetPort.String(), ptr.Deref(port.AppProtocol, "")), "0>"))
	}
	for _, u := range applied {
		if u.GetKind() == "Ingress" || strings.HasSuffix(u.GetKind(), "Route") {
			words = append(words, u.GetKind()+":"+u.GetName()+"/"+u.GetAnnotations()["route.openshift.io/termination"])
		}
	}
	text := strings.Join(append(words, applied.service(t).Selector["controller-revision-hash"]), " ")
	return strings.TrimSpace(strings.ReplaceAll(text, "/ ", " "))
}
