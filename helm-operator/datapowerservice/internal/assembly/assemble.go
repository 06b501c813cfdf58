package assembly

import (
	"context"
	"errors"
	"fmt"
	"maps"
	"slices"
	"unicode/utf8"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/util/sets"
	"k8s.io/utils/ptr"

	"github.com/datapower-operator/datapower-operator/api/datapower/v1beta3"
	"github.com/datapower-operator/datapower-operator/internal/gatewayconfig"
	"github.com/datapower-operator/datapower-operator/internal/gatewayconfig/certificate"
	"github.com/datapower-operator/datapower-operator/internal/gatewayconfig/finding"
	"github.com/datapower-operator/datapower-operator/internal/gatewayconfig/lint"
	"github.com/datapower-operator/datapower-operator/internal/gatewayconfig/membership"
	"github.com/datapower-operator/datapower-operator/internal/gatewayconfig/script"
	"github.com/datapower-operator/datapower-operator/internal/revision"
	"github.com/datapower-operator/datapower-operator/internal/rolloutstate"
	"github.com/datapower-operator/datapower-operator/internal/text"
)

// Names is the chart's value operator.revision.
type Names struct {
	// Sources and ExtraExe are those of the pod's two projected volumes.
	Sources  []corev1.VolumeProjection `json:"sources"`
	ExtraExe []corev1.VolumeProjection `json:"extraExe,omitempty"`
	// Inputs has the ConfigMaps of the snapshot, which no container mounts.
	Inputs []corev1.VolumeProjection `json:"inputs"`
	// Copies has the copies of the Secrets that env uses, by "Secret/name" of the original.
	Copies map[string]string `json:"copies,omitempty"`
	// ConfigMapCopies has the Secrets with the copies that env and snmp use, by the name of the ConfigMap. They are
	// not in Copies, where an administrator's copy of an earlier chart would take them for ConfigMaps.
	ConfigMapCopies map[string]string `json:"configMapCopies,omitempty"`
	Login           string            `json:"login,omitempty"`
	Generated       string            `json:"generated,omitempty"`
	// Leftovers describe earlier revisions, so they do not change the pod template.
	Leftovers []string `json:"leftovers,omitempty"`
}

// Result describes the revision for some inputs. It holds no content, so that it can be kept between reconciles.
type Result struct {
	Names Names `json:"names"`
	// Hashes has the keyed hashes of the used keys of the inputs, by kind and name.
	Hashes       map[string]map[string]string `json:"hashes"`
	Warnings     []string                     `json:"warnings,omitempty"`
	Mistakes     []rolloutstate.Mistake       `json:"mistakes,omitempty"`
	Ports        lint.Ports                   `json:"ports,omitzero"`
	Certificates []certificate.Use            `json:"certificates,omitempty"`
	Gaps         []finding.Gap                `json:"gaps,omitempty"`
	// CryptoHash is a keyed hash of the certificate and key files.
	CryptoHash string                `json:"cryptoHash,omitempty"`
	Peerings   []membership.Settings `json:"peerings,omitzero"`

	// Files is [rolloutstate.Revision.Files].
	Files map[string]map[string]string `json:"files,omitempty"`

	// Refs are the objects of the revision.
	Refs []revision.Ref `json:"-"`
	// Versions is the [Inputs.VersionsDigest] of the inputs. It is empty if the inputs are unusable.
	Versions string `json:"versions"`
	// With problems there is no revision.
	problems []string
}

// maxRecordedInputs keeps the record within the size of a ConfigMap.
const maxRecordedInputs = 1000

// Describe adds to a recorded revision what the assembly has found out about it.
func (a Result) Describe(described rolloutstate.Revision) rolloutstate.Revision {
	described.Checks, described.Mistakes, described.Certificates = finding.Edition, a.Mistakes, a.Certificates
	described.Files = a.Files
	described.Gaps, described.CryptoHash, described.Peerings = a.Gaps, a.CryptoHash, a.Peerings
	if hashes := a.Hashes[revision.Secret]; len(hashes) <= maxRecordedInputs {
		described.Secrets = hashes
	}
	if hashes := a.Hashes[revision.ConfigMap]; len(hashes) <= maxRecordedInputs {
		described.ConfigMaps = hashes
	}
	return described
}

// assemble returns the revision for the inputs, and its objects. secretHashes are keyed.
func assemble(
	ctx context.Context, packer revision.Packer, in gatewayconfig.Input, secretHashes map[string]string,
) (Result, []revision.Object, error) {
	var scripts script.Reader
	defer func() { _ = scripts.Close() }() // This call matters only after a panic.
	in.ReadScript = scripts.Read
	result, err := gatewayconfig.AssembleContext(ctx, in)
	if err = errors.Join(err, scripts.Close()); err != nil {
		return Result{}, nil, err
	}
	out := Result{Warnings: firstFindings(result.Findings.Warnings().Strings())}
	out.Mistakes, out.Ports, out.Certificates = mistakesOf(result.Findings), result.Ports, result.Certificates
	out.Gaps, out.CryptoHash = result.Gaps, keyed(string(packer.Key), result.CryptoDigest)
	copies, problems := copiesOf(in)
	if len(problems) == 0 && len(result.Findings.Errors()) == 0 {
		problems = lackingKeys(in)
	}
	out.problems = firstFindings(append(withFields(result.Findings.Errors(), in.Spec), problems...))
	if len(out.problems) > 0 {
		return out, nil, nil
	}
	if out.Peerings, err = peeringsOf(ctx, in.Spec, result.Parts, string(packer.Key)); err != nil {
		return out, nil, err
	}
	snapshot := snapshotOf(in, secretHashes)
	out.Hashes = map[string]map[string]string{
		revision.Secret: secretHashes, revision.ConfigMap: hashesOf(string(packer.Key), snapshot.ConfigMaps),
	}
	out.Files = fileHashes(string(packer.Key), snapshot.ConfigMaps)
	c := &collector{packer: packer}
	c.addParts(result.Parts)
	c.addCopies(copies)
	if login, found := loginOf(in.Spec.Users, result.Passwords); found {
		c.names.Login = c.add(packer.Login(login)).Name
	}
	if err := errors.Join(c.addSnapshot(snapshot), c.addGenerated(generatedOf(in))); err != nil {
		return out, nil, err
	}
	out.Names, out.Refs = c.names, c.refs
	return out, c.objects, nil
}

// peeringsOf returns the settings of the peerings in the parts of a revision. The result is not nil.
func peeringsOf(
	ctx context.Context, spec *v1beta3.DataPowerServiceSpec, parts []gatewayconfig.Part, key string,
) ([]membership.Settings, error) {
	if len(spec.Peering) == 0 {
		return []membership.Settings{}, nil
	}
	data := map[string][]byte{}
	for _, part := range parts {
		if part.MountPath == gatewayconfig.RevisionPath {
			maps.Copy(data, part.Data)
		}
	}
	return gatewayconfig.ReadPeerings(ctx, data, Hasher(key))
}

// collector gathers the objects of a revision and their names.
type collector struct {
	packer  revision.Packer
	names   Names
	refs    []revision.Ref
	objects []revision.Object
}

func (c *collector) add(object revision.Object) revision.Ref {
	if !slices.Contains(c.refs, object.Ref) {
		c.objects, c.refs = append(c.objects, object), append(c.refs, object.Ref)
	}
	return object.Ref
}

// addParts stores all parts in Secrets, because the pod executes what they contain.
func (c *collector) addParts(parts []gatewayconfig.Part) {
	for _, part := range parts {
		object, volume := c.packer.Compressed(revision.Secret, part.Digest, part.Data), &c.names.Sources
		if !part.Secret {
			object.Role = revision.RolePublic
		}
		if part.MountPath == gatewayconfig.ExtraPath {
			volume = &c.names.ExtraExe
		}
		*volume = append(*volume, projection(c.add(object)))
	}
}

// addCopies stores all copies in Secrets, because a variable such as BASH_ENV decides what the pod executes.
func (c *collector) addCopies(copies map[revision.Ref]map[string][]byte) {
	c.names.Copies, c.names.ConfigMapCopies = map[string]string{}, map[string]string{}
	for original, data := range copies {
		if original.Kind == revision.Secret {
			c.names.Copies[original.Kind+"/"+original.Name] = c.add(c.packer.Object(revision.Secret, data)).Name
		} else {
			c.names.ConfigMapCopies[original.Name] = c.add(c.packer.Public(data)).Name
		}
	}
}

func (c *collector) addSnapshot(snapshot revision.Snapshot) error {
	objects, err := c.packer.Snapshot(snapshot)
	for _, object := range objects {
		c.names.Inputs = append(c.names.Inputs, projection(c.add(object)))
	}
	return err
}

func (c *collector) addGenerated(secrets []revision.GeneratedSecret) error {
	object, err := c.packer.Generated(secrets)
	if err == nil {
		c.names.Generated = c.add(object).Name
	}
	return err
}

// lackingKeys repeats the check of [missingKeys], which skips objects with very many keys.
func lackingKeys(in gatewayconfig.Input) (problems []string) {
	objects := map[string]gatewayconfig.Objects{revision.Secret: in.Secrets, revision.ConfigMap: in.ConfigMaps}
	for _, ref := range v1beta3.References(&v1beta3.DataPowerService{Spec: *in.Spec}) {
		data, exists := objects[ref.Kind][ref.Name]
		if _, has := data[ref.Key]; exists && !has && ref.Key != "" && !ref.Optional {
			problems = append(problems, missingKey(ref))
		}
	}
	return problems
}

// withFields describes findings, each with the field of the spec that names its object.
func withFields(findings finding.List, spec *v1beta3.DataPowerServiceSpec) []string {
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
	// Pods start without the snapshot.
	optional := &corev1.ConfigMapProjection{LocalObjectReference: name, Optional: new(true)}
	return corev1.VolumeProjection{ConfigMap: optional}
}

// copiesOf returns the data that the kubelet reads whenever a container starts, by their origin: the keys that env
// names, and the files of the SNMP generator. An absent optional key stays absent for the life of the revision.
func copiesOf(in gatewayconfig.Input) (copies map[revision.Ref]map[string][]byte, problems []string) {
	copies = map[revision.Ref]map[string][]byte{}
	if name := revision.SNMPGeneratorConfig(in.Spec); name != "" {
		copies[revision.Ref{Kind: revision.ConfigMap, Name: name}] = maps.Clone(in.ConfigMaps[name])
	}
	for _, variable := range sourcedVariables(in.Spec.Env) {
		i := variable.Index
		take := func(ref revision.Ref, from gatewayconfig.Objects, key string, optional *bool) {
			if copies[ref] == nil {
				copies[ref] = map[string][]byte{}
			}
			switch value, found := from[ref.Name][key]; {
			case found && !isText(value):
				problems = append(problems, fmt.Sprintf("%s %q, key %q: a variable must be UTF-8 without zero bytes; "+
					"convert the value (spec.env[%d].valueFrom)", ref.Kind, ref.Name, key, i))
			case found && len(variable.Name)+len(value) > maxVariableBytes:
				problems = append(problems, fmt.Sprintf("%s %q, key %q: Linux starts no program with a variable "+
					"of 128 KiB or more; make it a file of dpApp.local or certs (spec.env[%d].valueFrom)",
					ref.Kind, ref.Name, key, i))
			case found:
				copies[ref][key] = value
			case !ptr.Deref(optional, false):
				problems = append(problems,
					fmt.Sprintf("%s %q has no key %q (spec.env[%d].valueFrom)", ref.Kind, ref.Name, key, i))
			}
		}
		if s := variable.From.SecretKeyRef; s != nil {
			take(revision.Ref{Kind: revision.Secret, Name: s.Name}, in.Secrets, s.Key, s.Optional)
		}
		if c := variable.From.ConfigMapKeyRef; c != nil {
			take(revision.Ref{Kind: revision.ConfigMap, Name: c.Name}, in.ConfigMaps, c.Key, c.Optional)
		}
	}
	return copies, problems
}

// sourcedVariable is an entry of spec.env that has the field valueFrom.
type sourcedVariable struct {
	Index int
	Name  string
	From  *corev1.EnvVarSource
}

// sourcedVariables returns the part of spec.env that a revision depends on. If several entries have the same name, only
// the last entry applies.
func sourcedVariables(env []corev1.EnvVar) (sourced []sourcedVariable) {
	seen := sets.New[string]()
	for i, variable := range slices.Backward(env) {
		if variable.ValueFrom != nil && !seen.Has(variable.Name) {
			sourced = append(sourced, sourcedVariable{i, variable.Name, variable.ValueFrom})
		}
		seen.Insert(variable.Name)
	}
	return sourced
}

// maxVariableBytes is Linux's MAX_ARG_STRLEN without "=" and the final zero.
const maxVariableBytes = 128<<10 - 2

func isText(data []byte) bool { return utf8.Valid(data) && !slices.Contains(data, 0) }

// loginOf returns the first user with a clear-text password, privileged users first.
func loginOf(users []v1beta3.User, passwords map[string]string) (revision.Credentials, bool) {
	for _, privileged := range []bool{true, false} {
		for _, user := range users {
			password := passwords[user.Name]
			if password != "" && privileged == (user.AccessLevel == v1beta3.AccessLevelPrivileged) {
				return revision.Credentials{Username: user.Name, Password: password}, true
			}
		}
	}
	return revision.Credentials{}, false
}

// MaxFindings keeps a condition readable.
const MaxFindings = 10

// firstFindings shortens a list for a message.
func firstFindings(all []string) []string { return text.First(all, MaxFindings) }
