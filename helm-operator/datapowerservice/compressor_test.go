// SPDX-License-Identifier: Apache-2.0

package datapowerservice_test

import (
	"context"
	"encoding/json"
	"maps"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/interceptor"

	"github.com/datapower-operator/datapower-operator/helm-operator/datapowerservice"
	"github.com/datapower-operator/datapower-operator/helm-operator/datapowerservice/assembly"
	"github.com/datapower-operator/datapower-operator/helm-operator/reconciler/references"
	"github.com/datapower-operator/datapower-operator/internal/service/revision"
)

// deployedByAnotherCompressor returns a service with a split archive whose bytes this build does not produce, and the
// name of the Secret with the first piece.
func deployedByAnotherCompressor(t *testing.T) (s site, firstPiece string) {
	s = newNamespace(t).startWith("")
	s.addLargeDomain(1)
	s.deploy()
	own := s.storedRecord().Desired.Hash
	original, data := s.firstPiece()
	for _, piece := range data {
		piece[4]++ // This is the time in the header of gzip.
	}
	key, err := assembly.SealKey(t.Context(), s.cr, s.staging().Cluster)
	require.NoError(t, err)
	object := revision.Object{Ref: revision.Ref{Kind: revision.Secret, Name: original}, Data: data}
	secret := &corev1.Secret{ObjectMeta: named(original), Data: data}
	secret.Annotations = map[string]string{revision.SealAnnotation: revision.Packer{Key: []byte(key)}.Seal(object)}
	s.put(secret)
	s = s.upgrade()
	s.deploy()
	s.remove(&corev1.Secret{ObjectMeta: named(original)})
	require.NotEqual(t, own, s.storedRecord().Desired.Hash)
	firstPiece, _ = s.firstPiece()
	return s, firstPiece
}

func (s site) firstPiece() (name string, data map[string][]byte) {
	for ref, data := range s.stored() {
		for key := range data {
			if strings.HasPrefix(key, "domain-") && strings.HasSuffix(key, ".000") {
				return ref.Name, data
			}
		}
	}
	require.Fail(s, "no Secret has the first piece of a domain")
	return "", nil
}

// upgrade starts a process that reads the inputs again, as another build does.
func (s site) upgrade() site {
	s.edit("shop", "first")
	s.reader = references.NewReader(s.api, s.api)
	return s.startWith("")
}

func TestAnotherCompressorChangesNoRevision(t *testing.T) {
	s, firstPiece := deployedByAnotherCompressor(t)
	before, objects := s.storedRecord().Desired.Hash, slices.Collect(maps.Keys(s.stored()))

	s = s.upgrade()
	s.deploy()
	assert.Equal(t, before, s.storedRecord().Desired.Hash)
	assert.ElementsMatch(t, objects, slices.Collect(maps.Keys(s.stored())))

	previewed, err := datapowerservice.NewValues(s.config).Preview(t.Context(), s.cr, s.staging().Cluster)
	require.NoError(t, err)
	text, err := json.Marshal(previewed)
	require.NoError(t, err)
	assert.Contains(t, string(text), firstPiece, "a preview agrees with the operator")
}

func TestAFailedReadOfAPieceRenamesNothing(t *testing.T) {
	s, firstPiece := deployedByAnotherCompressor(t)
	before := s.storedRecord().Desired.Hash
	s = s.upgrade()
	working := s.reader
	s.reader = references.NewReader(s.api, interceptor.NewClient(s.api, interceptor.Funcs{
		Get: func(
			ctx context.Context, c client.WithWatch, key client.ObjectKey, o client.Object, _ ...client.GetOption,
		) error {
			if key.Name == firstPiece {
				return errCrashed
			}
			return c.Get(ctx, key, o)
		},
	}))
	run := s.begin()
	_, err := run.Values(t.Context())
	run.Finish()
	require.ErrorIs(t, err, errCrashed)

	s.reader = working
	s.deploy()
	assert.Equal(t, before, s.storedRecord().Desired.Hash)
}

func TestALostPieceOfAnotherCompressorGivesANewRevision(t *testing.T) {
	s, firstPiece := deployedByAnotherCompressor(t)
	s.remove(&corev1.Secret{ObjectMeta: named(firstPiece)})
	s.reader.Release()
	run := s.begin()
	_, err := run.Values(t.Context())
	require.NoError(t, err)
	err = run.Write(t.Context(), exists)
	run.Finish()
	require.True(t, apierrors.IsConflict(err), err)

	s.deploy()
	template, err := s.storedRecord().Desired.PodTemplate()
	require.NoError(t, err)
	assert.Subset(t, slices.Collect(maps.Keys(s.stored())), revision.NamedBy(nil, &template.Spec))
}
