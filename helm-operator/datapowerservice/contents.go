package datapowerservice

import (
	"context"
	"fmt"
	"strings"

	"github.com/datapower-operator/datapower-operator/api/datapower"
	"github.com/datapower-operator/datapower-operator/api/datapower/v1beta3"
	"github.com/datapower-operator/datapower-operator/helm-operator/datapowerservice/internal/lanes"
	"github.com/datapower-operator/datapower-operator/helm-operator/reconciler/values"
	"github.com/datapower-operator/datapower-operator/internal/revision"
)

// contentsOf describes the content of all referenced objects. It returns a *values.BlockedError when one of them is
// missing or unusable, or when they exceed a limit.
func (v Values) contentsOf(
	ctx context.Context, svc *v1beta3.DataPowerService, cluster values.Cluster,
) (map[values.Reference]values.Content, error) {
	refs := references(svc, v.preview())
	contents, err := v.readContents(ctx, svc, refs, cluster)
	if err != nil {
		return nil, err
	}
	faults := missingKeys(refs, contents)
	if v.assembler == nil {
		faults = append(faults, unusable(svc, contents)...)
	}
	if len(faults) > 0 {
		return nil, unusableError(strings.Join(firstFindings(faults), "; "))
	}
	return contents, nil
}

func unusableError(message string) error {
	return &values.BlockedError{Reason: datapower.ReasonReferenceUnusable, Message: message}
}

// checkCount refuses a service with too many objects before the operator reads or generates any of them.
func checkCount(refs []v1beta3.Reference) error {
	if len(refs) <= revision.MaxInputObjects {
		return nil
	}
	return unusableError(fmt.Sprintf("the service needs %d Secrets and ConfigMaps, which exceeds the limit of %d: "+
		"combine some of them, or distribute the domains over several services (%s)",
		len(refs), revision.MaxInputObjects, refs[revision.MaxInputObjects].Path))
}

// readContents describes all referenced objects, and reads those that have changed. It enters a lane as soon as the
// changed objects exceed the size of a small service.
func (v Values) readContents(
	ctx context.Context, svc *v1beta3.DataPowerService, refs []v1beta3.Reference, cluster values.Cluster,
) (map[values.Reference]values.Content, error) {
	state := v.store.stateOf(svc)
	if err := v.store.enter(svc, state.unread.classFor(svc.Generation)); err != nil {
		return nil, err
	}
	state.unread = neededLane[int64]{}
	contents, known := map[values.Reference]values.Content{}, state.contents
	state.contents = map[values.Reference]*values.Content{}
	var total, read revision.InputSize
	var missing []string
	for _, ref := range refs {
		object := reference(ref.Kind, ref.Name)
		content, err := cluster.Content(ctx, object, svc.Namespace)
		if err != nil {
			return nil, err
		}
		state.contents[object] = content
		size := revision.InputSize{Objects: 1}
		if content != nil {
			contents[object], size.Keys, size.Bytes = *content, content.Keys, content.Size
		} else if !ref.Optional {
			missing = append(missing, fmt.Sprintf("%s %q not found (%s)", ref.Kind, ref.Name, ref.Path))
		}
		if content == nil || content != known[object] { // This object was read from the API server.
			read.Add(size)
		}
		total.Add(size)
		if err := total.Check(); err != nil {
			return nil, unusableError(fmt.Sprintf("with %s %q %v (%s)", ref.Kind, ref.Name, err, ref.Path))
		}
		if len(missing) == maxFindings {
			break // Each missing object costs a request in every reconcile.
		}
		if err := v.store.enter(svc, lanes.ClassOf(read)); err != nil {
			state.unread = neededLane[int64]{svc.Generation, lanes.ClassOf(read)}
			return nil, err
		}
	}
	if len(missing) > 0 {
		message := strings.Join(missing, "; ")
		return nil, &values.BlockedError{Reason: datapower.ReasonReferenceNotFound, Message: message}
	}
	return contents, nil
}

// references returns the references of the spec and the Secrets that the operator generates.
func references(svc *v1beta3.DataPowerService, preview bool) []v1beta3.Reference {
	refs := v1beta3.References(svc)
	for _, g := range v1beta3.GeneratedSecrets(svc) {
		refs = append(refs, v1beta3.Reference{
			Kind: "Secret", Name: g.Name, Path: g.Path, Key: g.Key, Optional: preview,
		})
	}
	return refs
}

// missingKeys lists the referenced objects that lack a required key.
func missingKeys(refs []v1beta3.Reference, contents map[values.Reference]values.Content) []string {
	var out []string
	for _, ref := range refs {
		content := contents[reference(ref.Kind, ref.Name)]
		if ref.Key == "" || ref.Optional || content.KeysOmitted { // The assembly then finds a missing key.
			continue
		}
		if _, has := content.SingleLine[ref.Key]; !has {
			out = append(out, missingKey(ref))
		}
	}
	return out
}

func missingKey(ref v1beta3.Reference) string {
	return fmt.Sprintf("%s %q has no key %q (%s)", ref.Kind, ref.Name, ref.Key, ref.Path)
}

// unusable lists the passwords and configuration files that a pod cannot read without a revision.
func unusable(svc *v1beta3.DataPowerService, contents map[values.Reference]values.Content) []string {
	var out []string
	for i, user := range svc.Spec.Users {
		secret := contents[reference("Secret", user.PasswordSecret)]
		if !secret.KeysOmitted && !secret.SingleLine["password-hashed"] && !secret.SingleLine["password"] {
			out = append(out, fmt.Sprintf(
				"Secret %q needs the key password or password-hashed with one line of text "+
					"(spec.users[%d].passwordSecret)",
				user.PasswordSecret, i))
		}
	}
	for i, domain := range svc.Spec.Domains {
		if domain.DPApp == nil {
			continue
		}
		for j, name := range domain.DPApp.Config {
			for _, key := range contents[reference("ConfigMap", name)].Binary {
				out = append(out, fmt.Sprintf("ConfigMap %q: %s is no text in UTF-8; convert the file, "+
					"for example with iconv -f UTF-16 -t UTF-8 "+
					"(spec.domains[%d].dpApp.config[%d])", name, key, i, j))
			}
		}
	}
	return out
}
