// SPDX-License-Identifier: Apache-2.0

package gatewayconfig

import (
	"context"
	"encoding/asn1"
	"encoding/pem"
	"fmt"
	"math/big"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/datapower-operator/datapower-operator/api/datapower/v1beta3"
	"github.com/datapower-operator/datapower-operator/internal/gatewayconfig/archive"
	"github.com/datapower-operator/datapower-operator/internal/gatewayconfig/command"
	"github.com/datapower-operator/datapower-operator/test/lib/shapes"
)

func shapeNamed(t *testing.T, name string) shapes.Shape {
	t.Helper()
	at := slices.IndexFunc(shapes.All(), func(s shapes.Shape) bool { return s.Name == name })
	require.GreaterOrEqual(t, at, 0, name)
	return shapes.All()[at]
}

func TestAnObjectWithoutEndIsRefused(t *testing.T) {
	piece := "%endif%\nmpgw shop\n%if% available mpgw\n" + strings.Repeat("a\n", command.MaxObjectWords/2)
	r := Assemble(input(t, "domains: [{name: shop, dpApp: {config: [c, c, c]}}]", keys{"configmap/c/a": piece}))
	assert.EqualError(t, r.Findings.Err(), "ConfigMap c, key a, line 2: exceeds the limit of 250000 words for one "+
		"object or command: check that exit closes the object, or remove settings")
}

func TestLongPathsAndEmptyObjectsCount(t *testing.T) {
	content := keys{}
	for i := range 9000 {
		content[fmt.Sprint("secret/s/", i)] = "a"
	}
	folder := strings.Repeat(strings.Repeat("f", 240)+"/", 8)
	spec := "domains: [{name: a, certs: [{certType: usrcerts, secret: s, subPath: " + folder + "}]}]"
	r := Assemble(input(t, spec, content))
	require.ErrorContains(t, r.Findings.Err(), "exceeds the limit of 16 MiB of paths")

	in := input(t, "", nil)
	in.ConfigMaps["empty"], in.Spec.ExtraExe = nil, slices.Repeat([]string{"empty"}, archive.MaxFiles+1)
	assert.ErrorContains(t, Assemble(in).Findings.Err(), "exceeds the limit of 100000 files")
}

func TestZIPMembersThatOverlapAreRefused(t *testing.T) {
	build := shapeNamed(t, "overlapping-zip-members").Build
	require.NoError(t, Assemble(inputOf(t, build(1))).Findings.Err())
	assert.ErrorContains(t, Assemble(inputOf(t, build(2))).Findings.Err(), "its members overlap")
}

// Without the values of the Chinese remainder theorem, Go computes a power modulo the prime p before it checks the key.
func TestAKeyWithAHugePrimeIsRefusedBeforeItIsChecked(t *testing.T) {
	odd := func(bits uint) *big.Int { return new(big.Int).SetBit(big.NewInt(1), int(bits), 1) }
	key, err := asn1.Marshal([]*big.Int{big.NewInt(0), odd(2047), big.NewInt(65537), odd(2000), odd(50_000), odd(9)})
	require.NoError(t, err)
	content := fullKeys(t)
	content["secret/peers/tls.key"] = string(pem.EncodeToMemory(&pem.Block{Type: "RSA PRIVATE KEY", Bytes: key}))
	assert.EqualError(t, Assemble(input(t, fullSpec, content)).Findings.Err(),
		"Secret peers, key tls.key: exceeds the limit of 8192 bits for a key: use a shorter key")

	wrapped, err := asn1.Marshal(struct {
		Version int
		Key     []byte
	}{Key: key})
	require.NoError(t, err)
	assert.True(t, isOversizedKey(pem.EncodeToMemory(&pem.Block{Type: "PRIVATE KEY", Bytes: wrapped})))
}

// countdown is a context that is cancelled after it was asked a number of times.
type countdown struct {
	context.Context
	left *int
}

func (c countdown) Err() error {
	if *c.left--; *c.left < 0 {
		return context.Canceled
	}
	return nil
}

// The number of times that the context is asked stands for the work that is done.
func TestACancelledAssemblyEndsSoonAndWithoutAResult(t *testing.T) {
	for _, name := range []string{"ordinary-objects", "long-paths-on-volumes", "many-users", "noise"} {
		shape := shapeNamed(t, name)
		in := inputOf(t, shape.Build(10*shape.Small))
		in.Spec.Domains = append(in.Spec.Domains, v1beta3.Domain{Name: "last"})
		const plenty = 1 << 30
		left := plenty
		_, err := AssembleContext(countdown{t.Context(), &left}, in)
		require.NoError(t, err)
		total := plenty - left
		for _, allowed := range []int{0, total / 4, total / 2, total - 2} {
			left = allowed
			result, err := AssembleContext(countdown{t.Context(), &left}, in)
			require.ErrorIs(t, err, context.Canceled, name)
			assert.Zero(t, result, name)
			assert.Less(t, -left, 100, "%s: steps after the cancellation at step %d of %d", name, allowed, total)
		}
	}
}

func inputOf(t testing.TB, s *shapes.Service) Input {
	t.Helper()
	in := input(t, "", nil)
	in.Spec, in.ConfigMaps, in.Secrets = &s.Spec, s.ConfigMaps, s.Secrets
	return in
}
