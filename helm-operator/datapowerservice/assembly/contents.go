package assembly

import (
	"context"
	"fmt"
	"strings"

	"github.com/datapower-operator/datapower-operator/api/datapower"
	"github.com/datapower-operator/datapower-operator/api/datapower/v1beta3"
	"github.com/datapower-operator/datapower-operator/helm-operator/datapowerservice/lanes"
	"github.com/datapower-operator/datapower-operator/helm-operator/kind"
	"github.com/datapower-operator/datapower-operator/internal/service/revision"
)

// contentsOf describes the content of all referenced objects. It returns a *kind.BlockedError when one of them is
// missing or lacks a key, or when they exceed a limit.
func (c *Cache) contentsOf(ctx context.Context, in Inputs) (map[kind.Reference]kind.Content, error) {
	refs := references(in.Service, in.Offline)
	contents, err := c.readContents(ctx, in, refs)
	if err != nil {
		return nil, err
	}
	uses := append(v1beta3.AllReferences(in.Service), generatedReferences(in.Service, in.Offline)...)
	if missing := missingKeys(uses, contents); len(missing) > 0 {
		return nil, missingError(datapower.ReasonReferenceUnusable, missing, missingKey)
	}
	return contents, nil
}

// missingError returns the error for the references whose object or key is missing.
func missingError(reason string, refs []v1beta3.Reference, describe func(v1beta3.Reference) string) error {
	var messages, secrets []string
	for _, ref := range refs {
		messages = append(messages, describe(ref))
		if ref.Kind == v1beta3.KindSecret {
			secrets = append(secrets, ref.Name)
		}
	}
	message := strings.Join(firstFindings(messages), "; ")
	return &kind.BlockedError{Reason: reason, Message: message, MissingSecrets: secrets}
}

func unusableError(message string) error {
	return &kind.BlockedError{Reason: datapower.ReasonReferenceUnusable, Message: message}
}

// CheckCount refuses a service with too many objects before the operator reads or generates any of them.
func CheckCount(svc *v1beta3.DataPowerService) error {
	refs := references(svc, false)
	if len(refs) <= revision.MaxInputObjects {
		return nil
	}
	return unusableError(fmt.Sprintf("the service needs %d Secrets and ConfigMaps, which exceeds the limit of %d: "+
		"combine some of them, or distribute the domains over several services (%s)",
		len(refs), revision.MaxInputObjects, refs[revision.MaxInputObjects].Path))
}

// readContents describes all referenced objects, and reads those that have changed. It enters a lane as soon as the
// changed objects exceed the size of a small service.
func (c *Cache) readContents(
	ctx context.Context, in Inputs, refs []v1beta3.Reference,
) (map[kind.Reference]kind.Content, error) {
	svc := in.Service
	if _, err := in.Enter(c.readLane.classFor(svc.Generation)); err != nil {
		return nil, err
	}
	c.readLane = neededLane[int64]{}
	contents := map[kind.Reference]kind.Content{}
	known := c.contents
	c.contents = map[kind.Reference]*kind.Content{}
	var total, read revision.InputSize
	var missing []v1beta3.Reference
	for _, ref := range refs {
		object := Reference(ref.Kind, ref.Name)
		content, err := in.Cluster.Content(ctx, object, svc.Namespace)
		if err != nil {
			return nil, err
		}
		c.contents[object] = content
		size := revision.InputSize{Objects: 1}
		if content != nil {
			contents[object], size.Keys, size.Bytes = *content, content.Keys, content.Size
		} else if !ref.Optional {
			missing = append(missing, ref)
		}
		if content == nil || content != known[object] { // This object was read from the API server.
			read.Add(size)
		}
		total.Add(size)
		if err := total.Check(); err != nil {
			return nil, unusableError(fmt.Sprintf("with %s %q %v (%s)", ref.Kind, ref.Name, err, ref.Path))
		}
		if len(missing) == MaxFindings {
			break // Each missing object costs a request in every reconcile.
		}
		if _, err := in.Enter(lanes.ClassOf(read)); err != nil {
			c.readLane = neededLane[int64]{svc.Generation, lanes.ClassOf(read)}
			return nil, err
		}
	}
	if len(missing) > 0 {
		return nil, missingError(datapower.ReasonReferenceNotFound, missing, missingObject)
	}
	return contents, nil
}

// references returns the references of the spec and the Secrets that the operator generates.
func references(svc *v1beta3.DataPowerService, offline bool) []v1beta3.Reference {
	return append(v1beta3.References(svc), generatedReferences(svc, offline)...)
}

func generatedReferences(svc *v1beta3.DataPowerService, offline bool) (refs []v1beta3.Reference) {
	for _, g := range v1beta3.GeneratedSecrets(svc) {
		refs = append(refs, v1beta3.Reference{
			Kind: "Secret", Name: g.Name, Path: g.Path, Key: g.Key, Optional: offline,
		})
	}
	return refs
}

// missingKeys lists the referenced objects that lack a required key.
func missingKeys(refs []v1beta3.Reference, contents map[kind.Reference]kind.Content) (out []v1beta3.Reference) {
	for _, ref := range refs {
		content := contents[Reference(ref.Kind, ref.Name)]
		if ref.Key == "" || ref.Optional || content.KeyNames == nil { // The assembly then finds a missing key.
			continue
		}
		if !content.KeyNames.Has(ref.Key) {
			out = append(out, ref)
		}
	}
	return out
}

func missingObject(ref v1beta3.Reference) string {
	return fmt.Sprintf("%s %q not found (%s)", ref.Kind, ref.Name, ref.Path)
}

func missingKey(ref v1beta3.Reference) string {
	return fmt.Sprintf("%s %q has no key %q (%s)", ref.Kind, ref.Name, ref.Key, ref.Path)
}
