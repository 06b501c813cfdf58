// SPDX-License-Identifier: Apache-2.0

// Package assembly turns the spec of a service and its Secrets and ConfigMaps into a revision. It writes nothing, so
// previews use it alone.
package assembly

import (
	"context"
	"errors"
	"reflect"
	"strings"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/runtime/schema"

	"github.com/datapower-operator/datapower-operator/api/datapower"
	"github.com/datapower-operator/datapower-operator/helm-operator/datapowerservice/lanes"
	"github.com/datapower-operator/datapower-operator/helm-operator/kind"
	"github.com/datapower-operator/datapower-operator/internal/gatewayconfig"
	"github.com/datapower-operator/datapower-operator/internal/service/revision"
)

var (
	errInputsChanged = errors.New("an input has changed during the reconcile")
	errRepacked      = errors.New("a piece of an archive is lost, and this operator compresses differently")
)

// Revision is the outcome of an assembly.
type Revision struct {
	Result
	Packer revision.Packer
	// Objects returns the content of the revision. It may read the inputs again, so call it in the same reconcile.
	Objects func(context.Context) ([]revision.Object, error)
}

// Cache remembers the last assembly of one service, so that unchanged inputs are neither read nor assembled again. The
// zero value is ready.
type Cache struct {
	// Last may be set from a checkpoint while [Cache.IsEmpty] is true.
	Last Result

	// content is the digest of the content that Last was made from. It is empty if Last is from a checkpoint.
	content string
	// readLane is the lane that was busy when the inputs were last read. buildLane is the lane that their assembly
	// needs. The next attempt asks for these lanes first, so that it does not repeat work before it is refused again.
	readLane  neededLane[int64]
	buildLane neededLane[string]
	// contents describes the inputs as they were last read.
	// The reader returns the same pointer again while an object is unchanged.
	contents map[kind.Reference]*kind.Content
}

// neededLane remembers a class for one version of the inputs. The key is a generation or a digest.
type neededLane[K comparable] struct {
	key   K
	class lanes.Class
}

func (n neededLane[K]) classFor(key K) lanes.Class {
	if key != n.key {
		return lanes.Small
	}
	return n.class
}

// IsEmpty reports whether the cache knows no assembly.
func (c *Cache) IsEmpty() bool { return c.Last.Versions == "" && c.content == "" }

// Assemble returns the revision of the inputs, or a *kind.BlockedError if the inputs are unusable. versions is their
// [Inputs.VersionsDigest], or empty if it is unknown.
func (c *Cache) Assemble(ctx context.Context, in Inputs, versions string) (_ Revision, err error) {
	var objects []revision.Object
	if isKnown := versions != "" && versions == c.Last.Versions; !isKnown {
		if objects, err = c.update(ctx, in); err != nil {
			return Revision{}, err
		}
	}
	return Revision{c.Last, in.packer(), func(ctx context.Context) (_ []revision.Object, err error) {
		if objects == nil {
			objects, err = c.rebuild(ctx, in)
		}
		return objects, err
	}}, nil
}

// update reads the inputs. It assembles them, and returns objects, only if their content has changed.
func (c *Cache) update(ctx context.Context, in Inputs) ([]revision.Object, error) {
	in, err := c.describeInputs(ctx, in)
	if err != nil {
		return nil, err
	}
	var objects []revision.Object
	if c.content != in.contentDigest {
		var result Result
		if result, objects, err = c.build(ctx, in); err != nil {
			return nil, err
		}
		c.content, c.Last = in.contentDigest, result
	}
	if len(c.Last.problems) > 0 {
		return nil, unusableError(strings.Join(c.Last.problems, "; "))
	}
	c.Last.Versions = in.versionsDigest
	return objects, nil
}

// rebuild returns the objects of the last assembly. If their names cannot be reproduced, the next reconcile gets the
// new names.
func (c *Cache) rebuild(ctx context.Context, in Inputs) ([]revision.Object, error) {
	in, err := c.describeInputs(ctx, in)
	if err != nil {
		return nil, err
	}
	if in.versionsDigest != c.Last.Versions {
		return nil, apierrors.NewConflict(schema.GroupResource{Resource: "inputs"}, in.Service.Name, errInputsChanged)
	}
	result, objects, err := c.build(ctx, in)
	if err == nil && !reflect.DeepEqual(result.Names.Sources, c.Last.Names.Sources) {
		c.content = in.contentDigest
		c.Last = result
		return nil, apierrors.NewConflict(schema.GroupResource{Resource: "revisions"}, in.Service.Name, errRepacked)
	}
	return objects, err
}

// describeInputs returns in with its contents and their digests.
func (c *Cache) describeInputs(ctx context.Context, in Inputs) (_ Inputs, err error) {
	if in.contents, err = c.contentsOf(ctx, in); err != nil {
		return in, err
	}
	hashes, versions := map[string]string{}, map[string]string{}
	for ref, content := range in.contents {
		hashes[ref.Kind+"/"+ref.Name], versions[ref.Kind+"/"+ref.Name] = content.Hash, content.Version
	}
	if in.contentDigest, err = in.digest(hashes); err == nil && !in.Offline {
		in.versionsDigest, err = in.digestOfVersions(versions)
	}
	return in, err
}

// build reads the inputs and assembles them. Small inputs can need much work, for example an archive of zeros. So an
// assembly that exceeds the share of its class starts again in the next lane.
func (c *Cache) build(ctx context.Context, in Inputs) (Result, []revision.Object, error) {
	class, err := in.Enter(max(lanes.ClassOf(in.size()), c.buildLane.classFor(in.contentDigest)))
	if err != nil {
		return Result{}, nil, err
	}
	input, secretHashes, err := in.read(ctx)
	if err != nil {
		return Result{}, nil, err
	}
	if input.Settings, err = in.Settings(); err != nil {
		return Result{}, nil, &kind.BlockedError{Reason: datapower.ReasonValuesError, Message: err.Error()}
	}
	stored := &storedParts{in: in, ctx: ctx}
	input.Stored = stored.revisions
	for {
		input.Share = class.Share()
		result, objects, err := assemble(ctx, in.packer(), input, secretHashes)
		if stored.err != nil {
			return Result{}, nil, stored.err
		}
		if !errors.Is(err, gatewayconfig.ErrShareExceeded) {
			return result, objects, err
		}
		class++ // The share of the last class is the whole, which cannot be exceeded.
		c.buildLane = neededLane[string]{in.contentDigest, class}
		if _, err := in.Enter(class); err != nil {
			return Result{}, nil, err
		}
	}
}
