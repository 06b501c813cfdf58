package assembly

import (
	"cmp"
	"context"
	"errors"
	"maps"
	"slices"

	corev1 "k8s.io/api/core/v1"

	"github.com/datapower-operator/datapower-operator/api/datapower/v1beta3"
	"github.com/datapower-operator/datapower-operator/internal/gatewayconfig"
	"github.com/datapower-operator/datapower-operator/internal/gatewayconfig/certificate"
	"github.com/datapower-operator/datapower-operator/internal/gatewayconfig/finding"
	"github.com/datapower-operator/datapower-operator/internal/gatewayconfig/lint"
	"github.com/datapower-operator/datapower-operator/internal/gatewayconfig/membership"
	"github.com/datapower-operator/datapower-operator/internal/gatewayconfig/script"
	"github.com/datapower-operator/datapower-operator/internal/rollout/rolloutrecord"
	"github.com/datapower-operator/datapower-operator/internal/service/revision"
	"github.com/datapower-operator/datapower-operator/internal/util/text"
)

// Names is the chart's value operator.revision.
type Names struct {
	// Sources and ExtraExe are those of the pod's two projected volumes.
	Sources  []corev1.VolumeProjection `json:"sources"`
	ExtraExe []corev1.VolumeProjection `json:"extraExe,omitempty"`
	// Inputs has the ConfigMaps of the snapshot, which no container mounts.
	Inputs []corev1.VolumeProjection `json:"inputs"`
	// Copies has the copies of the Secrets that variables and volumes use, by "Secret/name" of the original.
	Copies map[string]string `json:"copies,omitempty"`
	// ConfigMapCopies has the Secrets with the copies of such ConfigMaps, by the name of the ConfigMap.
	// The pod template depends on these names, so merging them into Copies could restart gateways.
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
	Mistakes     []rolloutrecord.Mistake      `json:"mistakes,omitempty"`
	Ports        lint.Ports                   `json:"ports,omitzero"`
	Certificates []certificate.Use            `json:"certificates,omitempty"`
	Gaps         []finding.Gap                `json:"gaps,omitempty"`
	// CryptoHash is a keyed hash of the certificate and key files.
	CryptoHash string                `json:"cryptoHash,omitempty"`
	Peerings   []membership.Settings `json:"peerings,omitzero"`
	// HasReplicatedPeering is [rolloutrecord.Revision.HasReplicatedPeering].
	HasReplicatedPeering bool `json:"hasReplicatedPeering,omitempty"`

	// Files is [rolloutrecord.Revision.Files].
	Files map[string]map[string]string `json:"files,omitempty"`
	// Keys is [rolloutrecord.Revision.Keys].
	Keys map[string]rolloutrecord.UsedKeys `json:"keys,omitzero"`

	// DefinesPeering is only for a plan, which always assembles anew.
	DefinesPeering bool `json:"-"`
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
func (a Result) Describe(described rolloutrecord.Revision) rolloutrecord.Revision {
	described.Checks, described.Mistakes, described.Certificates = finding.Edition, a.Mistakes, a.Certificates
	described.Files = a.Files
	described.Keys = a.Keys
	described.HasReplicatedPeering = a.HasReplicatedPeering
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
	out.DefinesPeering = result.DefinesPeering
	out.HasReplicatedPeering = result.HasReplicatedPeering
	problems := unusableVariables(in)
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
	out.Keys = keyHashes(string(packer.Key), in)
	c := &collector{packer: packer}
	c.addParts(result.Parts)
	c.addCopies(copiesOf(in))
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
	for _, ref := range v1beta3.AllReferences(&v1beta3.DataPowerService{Spec: *in.Spec}) {
		data, exists := objectsOf(in, ref.Kind)[ref.Name]
		if _, has := data[ref.Key]; exists && !has && ref.Key != "" && !ref.Optional {
			problems = append(problems, missingKey(ref))
		}
	}
	return problems
}

// withFields describes findings, each with the field of the spec that names its key, or else its object.
func withFields(findings finding.List, spec *v1beta3.DataPowerServiceSpec) []string {
	type use struct{ kind, name, key string }
	fields := map[use]string{}
	for _, ref := range slices.Backward(v1beta3.AllReferences(&v1beta3.DataPowerService{Spec: *spec})) {
		fields[use{ref.Kind, ref.Name, ref.Key}] = " (" + ref.Path + ")"
	}
	for _, ref := range v1beta3.References(&v1beta3.DataPowerService{Spec: *spec}) {
		anyKey := use{ref.Kind, ref.Name, ""}
		fields[anyKey] = cmp.Or(fields[anyKey], " ("+ref.Path+")")
	}
	var texts []string
	for _, f := range findings {
		field := cmp.Or(fields[use{f.Kind, f.Name, f.Key}], fields[use{f.Kind, f.Name, ""}])
		texts = append(texts, f.String()+field)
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
