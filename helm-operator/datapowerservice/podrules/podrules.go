// SPDX-License-Identifier: Apache-2.0

// Package podrules predicts what the ignore-drift rules on a pod template keep from the gateways. All functions are
// pure, and take pod templates as JSON.
//
// For example, the volumes of a pod name the Secrets of its revision. Under the rule
// StatefulSet:/spec/template/spec/volumes, the pods of a new revision would still mount the old files.
package podrules

import (
	"encoding/json"
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/util/sets"

	"github.com/datapower-operator/datapower-operator/api/datapower"
	"github.com/datapower-operator/datapower-operator/helm-operator/apply"
	"github.com/datapower-operator/datapower-operator/helm-operator/apply/driftrule"
	"github.com/datapower-operator/datapower-operator/internal/service/gatewaypod"
	"github.com/datapower-operator/datapower-operator/internal/service/revision"
	"github.com/datapower-operator/datapower-operator/internal/util/text"
)

const kind = "StatefulSet"

// Rules are the JSON pointers of the rules that concern the pod template of a StatefulSet.
type Rules []string

// Of selects the rules that concern the pod template. Most services have none.
func Of(ignored apply.Ignored) Rules {
	var rules Rules
	for _, rule := range ignored {
		if rule.Kind != kind && rule.Kind != "*" {
			continue
		}
		for _, pointer := range rule.Paths {
			if pointer == "/spec" || strings.HasPrefix(pointer+"/", "/spec/template/") {
				rules = append(rules, pointer)
			}
		}
	}
	slices.Sort(rules)
	return slices.Compact(rules)
}

// String names the first rules in the syntax of the annotation. A rule for all kinds gets the kind StatefulSet.
func (rules Rules) String() string {
	const maxNamed = 3
	var named []string
	for _, pointer := range rules {
		named = append(named, kind+":"+pointer)
	}
	return strings.Join(text.First(named, maxNamed), ", ")
}

// Aspect describes the part of a pod template that is compared.
type Aspect func(*corev1.PodTemplateSpec) string

// In returns the aspect of a template. A template that cannot be decoded counts as empty.
func (a Aspect) In(template json.RawMessage) string { return a(decode(template)) }

func decode(template json.RawMessage) *corev1.PodTemplateSpec {
	decoded := &corev1.PodTemplateSpec{}
	_ = json.Unmarshal(template, decoded) // The API server refuses such a template.
	return decoded
}

// Everything is the [Aspect] that covers the whole template.
func Everything(template *corev1.PodTemplateSpec) string { return template.String() }

// Image is the [Aspect] with the image of the gateway's container.
func Image(template *corev1.PodTemplateSpec) string {
	return gatewaypod.ContainerSpec(template.Spec).Image
}

// OtherImages returns the [Aspect] with the images of the other containers of a template, such as its sidecars. The
// aspect leaves out a container that another program has added. Commas separate the images.
func OtherImages(of json.RawMessage) Aspect {
	wanted := decode(of).Spec
	return func(template *corev1.PodTemplateSpec) string {
		byName := map[string]string{}
		for _, container := range slices.Concat(template.Spec.InitContainers, template.Spec.Containers) {
			byName[container.Name] = container.Image
		}
		var images []string
		for _, container := range slices.Concat(wanted.InitContainers, wanted.Containers) {
			if container.Name != datapower.ContainerName {
				images = append(images, byName[container.Name])
			}
		}
		return strings.Join(images, ",")
	}
}

// Files is the [Aspect] with the objects of a revision that the containers read, through mounts or through variables.
// It also has the Secret with which the operator logs in, because that Secret must fit the passwords in the files.
func Files(template *corev1.PodTemplateSpec) string {
	used := corev1.PodSpec{Containers: slices.Concat(template.Spec.InitContainers, template.Spec.Containers)}
	mounted := sets.New[string]()
	for _, container := range used.Containers {
		for _, mount := range container.VolumeMounts {
			mounted.Insert(mount.Name)
		}
	}
	for _, volume := range template.Spec.Volumes {
		if mounted.Has(volume.Name) {
			used.Volumes = append(used.Volumes, volume)
		}
	}
	names := sets.New[string]()
	login := map[string]string{revision.LoginAnnotation: template.Annotations[revision.LoginAnnotation]}
	for _, ref := range revision.NamedBy(login, &used) {
		if _, isOfRevision := revision.ServiceOf(ref.Name); isOfRevision {
			names.Insert(ref.Name)
		}
	}
	return strings.Join(sets.List(names), " ")
}

// maxSplits limits the search for the responsible rules, because an annotation has room for thousands of rules.
const maxSplits = 24

// HoldingBack returns the rules that would change an aspect of the template next, if next were written over present.
// It tries the rules in halves. After [maxSplits], the result has all rules of each half that holds something back.
func (rules Rules) HoldingBack(aspect Aspect, present, next json.RawMessage) Rules {
	wanted := aspect.In(next)
	splits := 0
	var search func(Rules) Rules
	search = func(tried Rules) Rules {
		if aspect.In(tried.written(present, next)) == wanted {
			return nil
		}
		if len(tried) == 1 || splits == maxSplits {
			return slices.Clone(tried)
		}
		splits++
		half := len(tried) / 2
		return slices.Concat(search(tried[:half]), search(tried[half:]))
	}
	return search(rules)
}

// written returns the template that results if next is written over present.
func (rules Rules) written(present, next json.RawMessage) json.RawMessage {
	if len(rules) == 0 {
		return next
	}
	live := statefulSetWith(present)
	set := statefulSetWith(next)
	for _, pointer := range rules {
		driftrule.Keep(set, live, pointer)
	}
	template, _ := json.Marshal(driftrule.Walk(set, []string{"spec", "template"})) // The value came from JSON.
	return template
}

func statefulSetWith(template json.RawMessage) map[string]any {
	var fields map[string]any
	_ = json.Unmarshal(template, &fields) // A template that cannot be decoded counts as empty.
	return map[string]any{"spec": map[string]any{"template": fields}}
}
