// SPDX-License-Identifier: Apache-2.0

//go:build slow

package releases_test

import (
	"encoding/json"
	"errors"
	"fmt"
	"path"
	"slices"
	"strings"

	"github.com/stretchr/testify/require"
	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/equality"
	"k8s.io/apimachinery/pkg/api/meta"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/yaml"

	"github.com/datapower-operator/datapower-operator/api/datapower/v1beta3"
	"github.com/datapower-operator/datapower-operator/internal/rollout/rolloutstate"
	"github.com/datapower-operator/datapower-operator/internal/service/gatewaypod"
	"github.com/datapower-operator/datapower-operator/internal/service/observed"
	"github.com/datapower-operator/datapower-operator/internal/service/operating"
	"github.com/datapower-operator/datapower-operator/test/gateway/config"
	"github.com/datapower-operator/datapower-operator/test/lib/guide"
)

// This file reads the cluster and the gateways.

// objects is a service's spec and the ConfigMaps that the spec names, either in the cluster or in a folder.
type objects struct {
	Spec       v1beta3.DataPowerServiceSpec
	ConfigMaps map[string]configMap
}

type configMap struct{ Labels, Data map[string]string }

func (o objects) equals(other objects) bool { return equality.Semantic.DeepEqual(o, other) }

func (o objects) release() release {
	scripts := o.ConfigMaps[o.Spec.Domains[1].DPApp.Local[0]].Data
	_, hasHelper := scripts[helperName]
	_, hasAnnotation := o.Spec.Annotations[annotationName]
	return release{
		script: scripts[path.Base(guide.ScriptFile)], hasHelper: hasHelper,
		hasVariable: slices.ContainsFunc(o.Spec.Env, isOptionalVariable), hasAnnotation: hasAnnotation,
	}
}

func isOptionalVariable(v corev1.EnvVar) bool { return v.Name == variableName }

// build returns the objects of the repository. A dry run of a new service adds the defaults to the spec.
func (h *history) build() objects {
	built := objects{ConfigMaps: map[string]configMap{}}
	for document := range strings.SplitSeq(h.project.Manifests(), "\n---\n") {
		object := &unstructured.Unstructured{}
		require.NoError(h, yaml.Unmarshal([]byte(document), object))
		if object.GetKind() == v1beta3.KindConfigMap {
			data, _, err := unstructured.NestedStringMap(object.Object, "data")
			require.NoError(h, err)
			built.ConfigMaps[object.GetName()] = configMap{Labels: object.GetLabels(), Data: data}
			continue
		}
		object.SetName("new")
		require.NoError(h, h.Kube.Create(h.Context(), object, client.DryRunAll))
		spec, err := json.Marshal(object.Object["spec"])
		require.NoError(h, err)
		require.NoError(h, json.Unmarshal(spec, &built.Spec))
	}
	return built
}

// observation is one reading of the namespace.
type observation struct {
	service *v1beta3.DataPowerService
	plan    rolloutstate.Plan
	pods    []*corev1.Pod
	objects objects
	// unused has the names of the project's ConfigMaps that the spec does not name.
	unused []string
	// record is the data of the deploy record.
	record map[string]string

	// Only an observation at rest has the remaining fields. running has the release of each gateway, and stable is
	// the release of the gateway that is no canary.
	running []release
	stable  release
}

func (o observation) is(state rolloutstate.State) bool {
	return o.service.Status.RolloutState == string(state)
}

func (o observation) isSoaking() bool      { return o.is(rolloutstate.Soaking) }
func (o observation) hasEditOnTrial() bool { return o.objects.release() != o.stable }

func (o observation) String() string {
	return fmt.Sprintf("%s: the cluster has %s, and the gateways run %s",
		o.service.Status.RolloutState, o.objects.release(), o.running)
}

func (h *history) readService() *v1beta3.DataPowerService {
	s := &v1beta3.DataPowerService{}
	require.NoError(h, h.Kube.Get(h.Context(), client.ObjectKey{Namespace: h.Namespace, Name: "shop"}, s))
	return s
}

func (h *history) observe() observation { return h.observeWith(h.readService()) }

// observeWith reads the other objects after the service, so that they are at least as new as its status.
func (h *history) observeWith(s *v1beta3.DataPowerService) observation {
	o := observation{service: s}
	set := &appsv1.StatefulSet{}
	require.NoError(h, h.Kube.Get(h.Context(), client.ObjectKeyFromObject(s), set))
	o.plan = rolloutstate.PlanOf(set)
	var err error
	o.pods, err = gatewaypod.OfSet(h.Context(), h.Kube, set)
	require.NoError(h, err)

	list := &corev1.ConfigMapList{}
	require.NoError(h, h.Kube.List(h.Context(), list, client.InNamespace(h.Namespace)))
	o.objects = objects{Spec: o.service.Spec, ConfigMaps: map[string]configMap{}}
	for _, live := range list.Items {
		isThis := func(r v1beta3.Reference) bool { return r.Kind == v1beta3.KindConfigMap && r.Name == live.Name }
		switch {
		case slices.ContainsFunc(v1beta3.References(o.service), isThis):
			o.objects.ConfigMaps[live.Name] = configMap{Labels: live.Labels, Data: live.Data}
		case live.Labels["datapower.ibm.com/import"] == "shop":
			o.unused = append(o.unused, live.Name)
		case live.Name == "shop-deploy-record":
			o.record = live.Data
		}
	}
	return o
}

var restingStates = []rolloutstate.State{rolloutstate.Stable, rolloutstate.Soaking, rolloutstate.Rejected}

// awaitRest waits until only a person could change the service.
func (h *history) awaitRest() (o observation) {
	h.Until("the service is at rest", func() (err error) {
		o = observation{service: h.readService()}
		inProgress := fmt.Errorf("the rollout is %s: %s", o.service.Status.RolloutState, o.service.Status.Summary)
		if !slices.ContainsFunc(restingStates, o.is) { // Most polls end here, after one request.
			return inProgress
		}
		if !h.hasCurrentStatus(o.service) {
			return errors.New("the status describes an earlier spec or earlier inputs")
		}
		o = h.observeWith(o.service)
		if !o.isAtRest() {
			return inProgress
		}
		if o.mayBeRejectedByHaste() {
			h.run(h.repository, h.rollout("retry"))
			return errors.New("the rollout gate rejects a good release")
		}
		o.running, err = h.readGateways(o.pods)
		return err
	})
	o.stable = o.running[0]
	return o
}

func (h *history) hasCurrentStatus(s *v1beta3.DataPowerService) bool {
	versions := observed.Versions(s.Status.ObservedVersions)
	if s.Status.ObservedGeneration != s.Generation || versions.ChangedAnnotation(s.Annotations) != "" {
		return false
	}
	return !slices.ContainsFunc(versions.Inputs(), func(input observed.Input) bool {
		version, err := input.Version(h.Context(), h.Kube, h.Namespace)
		require.NoError(h, err)
		return version != versions[input.Key()]
	})
}

// isAtRest expects one gateway, and an extra pod only during a soak.
func (o observation) isAtRest() bool {
	serves := func(i int, revision string) bool {
		return gatewaypod.Serves(o.pods[i]) && gatewaypod.Revision(o.pods[i]) == revision
	}
	switch {
	case len(o.pods) == 0 || !serves(0, o.plan.Stable):
		return false
	case o.isSoaking():
		isPromoted := operating.Of(o.service.Annotations).PromoteRevision == o.plan.Desired
		hasCanary := len(o.pods) == 2 && serves(1, o.plan.Desired) && gatewaypod.Soaks(o.pods[1])
		return o.plan.State == rolloutstate.Verifying && hasCanary && !isPromoted
	case len(o.pods) > 1 || !o.is(o.plan.State):
		return false
	}
	isReady := meta.IsStatusConditionTrue(o.service.Status.Conditions, "Ready")
	return o.is(rolloutstate.Rejected) || (o.is(rolloutstate.Stable) && isReady)
}

// mayBeRejectedByHaste reports whether a good release has failed under the short timeout of a bad release. An undo
// leaves that timeout in the spec, and a busy machine can exceed it.
func (o observation) mayBeRejectedByHaste() bool {
	isHasty := *o.objects.Spec.RolloutGate.TimeoutSeconds == shortTimeout
	return isHasty && o.is(rolloutstate.Rejected) && !o.objects.release().isBad()
}

// readGateways takes the files from the simulated gateways, and the fields from their pods.
func (h *history) readGateways(pods []*corev1.Pod) (running []release, _ error) {
	for _, pod := range pods {
		instance := fleet.Instance(pod.Namespace, pod.Name)
		if instance == nil || instance.Address() != pod.Status.PodIP {
			return nil, fmt.Errorf("the gateway of %s has not started", pod.Name)
		}
		files := instance.Files()
		_, hasHelper := files[config.FileAt("shop", "local:///"+helperName)]
		_, hasAnnotation := pod.Annotations[annotationName]
		running = append(running, release{
			script: string(files[config.FileAt("shop", "local:///hello.js")]), hasHelper: hasHelper,
			hasVariable:   slices.ContainsFunc(pod.Spec.Containers[0].Env, isOptionalVariable),
			hasAnnotation: hasAnnotation,
		})
	}
	return running, nil
}

// row is a revision in the output of rollout history.
type row struct {
	Revision     int64
	Name, Commit string
}

// desiredRow returns the row of the revision that is stable, soaks or is rejected.
func (h *history) desiredRow() row {
	done := h.start(h.repository, h.rollout("history --output=json")).wait()
	require.Equal(h, succeeded, done.code, done.output)
	var printed struct{ Revisions []row }
	require.NoError(h, json.Unmarshal([]byte(done.output), &printed), done.output)
	i := slices.IndexFunc(printed.Revisions, func(r row) bool { return r.Name == h.now.plan.Desired })
	require.NotEqual(h, -1, i, "rollout history lacks %s:\n%s", h.now.plan.Desired, done.output)
	return printed.Revisions[i]
}
