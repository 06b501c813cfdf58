// SPDX-License-Identifier: Apache-2.0

package assembly

import (
	"context"
	"fmt"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/datapower-operator/datapower-operator/api/datapower/v1beta3"
	"github.com/datapower-operator/datapower-operator/helm-operator/kind"
	"github.com/datapower-operator/datapower-operator/internal/rollout/rolloutrecord"
	"github.com/datapower-operator/datapower-operator/internal/service/revision"
)

// forgedCluster has a record, and the same data in each Secret. All objects are sealed, apart from those of one kind.
type forgedCluster struct {
	kind.Cluster
	record   []byte
	secret   map[string][]byte
	unsealed string
	reads    int
}

func (c *forgedCluster) Content(ctx context.Context, ref kind.Reference, _ string) (*kind.Content, error) {
	if ref.Kind == revision.Secret {
		c.reads++
	}
	if ref.Kind == c.unsealed {
		return &kind.Content{}, nil
	}
	data, err := c.Data(ctx, ref, "")
	object := revision.Object{Ref: revision.Ref{Kind: ref.Kind, Name: ref.Name}, Data: data}
	return &kind.Content{Seal: revision.Packer{Key: []byte("key")}.Seal(object)}, err
}

func (c *forgedCluster) Data(_ context.Context, ref kind.Reference, _ string) (map[string][]byte, error) {
	if ref.Kind == revision.Secret {
		return c.secret, nil
	}
	return map[string][]byte{rolloutrecord.RecordKey: c.record}, nil
}

func TestOnlySealedPartsAreReadAndWithinBounds(t *testing.T) {
	sources := strings.Repeat(`{"secret":{"name":"gw-rev-0123456789abcdef"}},`, 2*maxStoredParts)
	template := `{"spec":{"volumes":[{"name":"revision","projected":{"sources":[` + sources + `{}]}}]}}`
	record, err := rolloutrecord.Record{Desired: rolloutrecord.NewRevision([]byte(template))}.Encode()
	require.NoError(t, err)
	oneKey, emptyKeys := map[string][]byte{"a": nil}, map[string][]byte{}
	for i := range 20_000 {
		emptyKeys[fmt.Sprint(i)] = nil
	}
	for name, want := range map[string]struct {
		cluster     forgedCluster
		reads, keys int
	}{
		"an unsealed record": {forgedCluster{secret: oneKey, unsealed: revision.ConfigMap}, 0, 0},
		"unsealed Secrets":   {forgedCluster{secret: oneKey, unsealed: revision.Secret}, maxStoredParts, 0},
		"many Secrets":       {forgedCluster{secret: oneKey}, maxStoredParts, 1},
		"many empty keys":    {forgedCluster{secret: emptyKeys}, 1, len(emptyKeys)},
	} {
		want.cluster.record = record
		in := Inputs{Service: &v1beta3.DataPowerService{}, Key: "key", Cluster: &want.cluster}
		in.Service.Name = "gw"
		stored := &storedParts{in: in, ctx: t.Context()}
		assert.Len(t, slices.Collect(stored.revisions(1 << 20))[0], want.keys, name)
		assert.Equal(t, want.reads, want.cluster.reads, name)
	}
}
