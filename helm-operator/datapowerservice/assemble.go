package datapowerservice

import (
	"fmt"
	"maps"
	"slices"
	"unicode/utf8"

	"github.com/datapower-operator/datapower-operator/internal/rolloutstate"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/util/sets"
	"k8s.io/utils/ptr"

	"github.com/datapower-operator/datapower-operator/api/datapower/v1beta3"
	"github.com/datapower-operator/datapower-operator/internal/gatewayconfig"
	"github.com/datapower-operator/datapower-operator/internal/revision"
)

// revisionNames is the chart's value operator.revision.
type revisionNames struct {
	// Sources and ExtraExe are those of the pod's two projected volumes.
	Sources  []corev1.VolumeProjection `json:"sources"`
	ExtraExe []corev1.VolumeProjection `json:"extraExe,omitempty"`
	// Copies has the copies that env and snmp use, by "Kind/name" of the original.
	Copies map[string]string `json:"copies,omitempty"`
	Login  string            `json:"login,omitempty"`
	// Leftovers describe earlier revisions, so they do not change the pod template.
	Leftovers []string `json:"leftovers,omitempty"`
}

// assembled describes the revision for some inputs. It holds no content, so that it can be kept between reconciles.
type assembled struct {
	names revisionNames
	refs  []revision.Ref
	// With problems there is no revision.
	problems, warnings []string
	mistakes           []rolloutstate.Mistake
}

// assemble returns the revision for the inputs, and its objects. secretHashes are keyed.
func assemble(packer revision.Packer, in gatewayconfig.Input, secretHashes map[string]string) (assembled, []revision.Object, error) {
	result := gatewayconfig.Assemble(in)
	out := assembled{warnings: firstFindings(result.Findings.Warnings().Strings())}
	out.mistakes = mistakesOf(result.Findings)
	copies, problems := copiesOf(in)
	if out.problems = firstFindings(append(withFields(result.Findings.Errors(), in.Spec), problems...)); len(out.problems) > 0 {
		return out, nil, nil
	}
	snapshot, err := packer.Snapshot(revision.Snapshot{ConfigMaps: in.ConfigMaps, Secrets: secretHashes})
	if err != nil {
		return out, nil, err
	}
	var objects []revision.Object
	add := func(object revision.Object) revision.Ref {
		if !slices.Contains(out.refs, object.Ref) {
			objects, out.refs = append(objects, object), append(out.refs, object.Ref)
		}
		return object.Ref
	}
	for _, part := range result.Parts {
		kind, volume := revision.ConfigMap, &out.names.Sources
		if part.Secret {
			kind = revision.Secret
		}
		if part.MountPath == gatewayconfig.ExtraPath {
			volume = &out.names.ExtraExe
		}
		*volume = append(*volume, projection(add(packer.Compressed(kind, part.Digest, part.Data))))
	}
	for _, object := range snapshot {
		out.names.Sources = append(out.names.Sources, projection(add(object)))
	}
	out.names.Copies = map[string]string{}
	for original, data := range copies {
		out.names.Copies[original.Kind+"/"+original.Name] = add(packer.Object(original.Kind, data)).Name
	}
	if login, found := loginOf(in.Spec.Users, result.Passwords); found {
		out.names.Login = add(packer.Login(login)).Name
	}
	return out, objects, nil
}

// withFields describes findings, each with the field of the spec that names its object.
func withFields(findings gatewayconfig.Findings, spec *v1beta3.DataPowerServiceSpec) []string {
	fields := map[revision.Ref]string{}
	for _, ref := range v1beta3.References(&v1beta3.DataPowerService{Spec: *spec}) {
		fields[revision.Ref{Kind: ref.Kind, Name: ref.Name}] = " (" + ref.Path + ")"
	}
	var texts []string
	for _, finding := range findings {
		texts = append(texts, finding.String()+fields[revision.Ref{Kind: finding.Kind, Name: finding.Name}])
	}
	return texts
}

func projection(ref revision.Ref) corev1.VolumeProjection {
	name := corev1.LocalObjectReference{Name: ref.Name}
	if ref.Kind == revision.Secret {
		return corev1.VolumeProjection{Secret: &corev1.SecretProjection{LocalObjectReference: name}}
	}
	return corev1.VolumeProjection{ConfigMap: &corev1.ConfigMapProjection{LocalObjectReference: name}}
}

// copiesOf returns the data that the kubelet reads whenever a container starts, by their origin: the keys that env names,
// and the files of the SNMP generator. An optional key that is absent stays absent for the life of the revision.
func copiesOf(in gatewayconfig.Input) (copies map[revision.Ref]map[string][]byte, problems []string) {
	copies = map[revision.Ref]map[string][]byte{}
	if snmp := in.Spec.SNMP; snmp != nil && snmp.Generator != nil && snmp.Generator.Config != "" {
		name := snmp.Generator.Config
		copies[revision.Ref{Kind: revision.ConfigMap, Name: name}] = maps.Clone(in.ConfigMaps[name])
	}
	seen := sets.New[string]()
	for i, variable := range slices.Backward(in.Spec.Env) {
		take := func(ref revision.Ref, from gatewayconfig.Objects, key string, optional *bool) {
			if copies[ref] == nil {
				copies[ref] = map[string][]byte{}
			}
			switch value, found := from[ref.Name][key]; {
			case found && !isText(value):
				problems = append(problems, fmt.Sprintf("%s %q, key %q: a variable must be UTF-8 without zero bytes; convert the value "+
					"(spec.env[%d].valueFrom)", ref.Kind, ref.Name, key, i))
			case found && len(variable.Name)+len(value) > maxVariableBytes:
				problems = append(problems, fmt.Sprintf("%s %q, key %q: Linux starts no program with a variable of 128 KiB or more; "+
					"make it a file of dpApp.local or certs (spec.env[%d].valueFrom)", ref.Kind, ref.Name, key, i))
			case found:
				copies[ref][key] = value
			case !ptr.Deref(optional, false):
				problems = append(problems, fmt.Sprintf("%s %q has no key %q (spec.env[%d].valueFrom)", ref.Kind, ref.Name, key, i))
			}
		}
		if from := variable.ValueFrom; from != nil && !seen.Has(variable.Name) { // the last of a name applies
			if s := from.SecretKeyRef; s != nil {
				take(revision.Ref{Kind: revision.Secret, Name: s.Name}, in.Secrets, s.Key, s.Optional)
			}
			if c := from.ConfigMapKeyRef; c != nil {
				take(revision.Ref{Kind: revision.ConfigMap, Name: c.Name}, in.ConfigMaps, c.Key, c.Optional)
			}
		}
		seen.Insert(variable.Name)
	}
	return copies, problems
}

// maxVariableBytes is Linux's MAX_ARG_STRLEN without "=" and the final zero.
const maxVariableBytes = 128<<10 - 2

func isText(data []byte) bool { return utf8.Valid(data) && !slices.Contains(data, 0) }

// loginOf returns the first user with a clear-text password, privileged users first.
func loginOf(users []v1beta3.User, passwords map[string]string) (revision.Credentials, bool) {
	for _, privileged := range []bool{true, false} {
		for _, user := range users {
			if password := passwords[user.Name]; password != "" && privileged == (user.AccessLevel == v1beta3.AccessLevelPrivileged) {
				return revision.Credentials{Username: user.Name, Password: password}, true
			}
		}
	}
	return revision.Credentials{}, false
}

// maxFindings keeps a condition readable.
const maxFindings = 10

func firstFindings(all []string) []string {
	if len(all) <= maxFindings {
		return all
	}
	return append(slices.Clone(all[:maxFindings]), fmt.Sprintf("and %d more", len(all)-maxFindings))
}
