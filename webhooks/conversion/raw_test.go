package conversion

import (
	"cmp"
	"encoding/json"
	"fmt"
	"maps"
	"math/rand"
	"os"
	"slices"
	"strconv"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
	utiljson "k8s.io/apimachinery/pkg/util/json"
)

// defaultRounds limits the random tests of this package to 20 s on a slow machine.
const defaultRounds = 360

// rounds returns the number of random objects for each version, from the environment variable CONVERSION_ROUNDS if it is
// set.
func rounds(t testing.TB) int {
	t.Helper()
	text := os.Getenv("CONVERSION_ROUNDS")
	if text == "" {
		return defaultRounds
	}
	n, err := strconv.Atoi(text)
	require.NoError(t, err, "CONVERSION_ROUNDS")
	return n
}

// chosenSeed returns the seed of the random objects. The environment variable CONVERSION_SEED chooses another one.
func chosenSeed(t *testing.T) int64 {
	t.Helper()
	seed, err := strconv.ParseInt(cmp.Or(os.Getenv("CONVERSION_SEED"), "1"), 10, 64)
	require.NoError(t, err, "CONVERSION_SEED")
	return seed
}

// generator generates random JSON of a shape. Unlike encoded Go types it has nulls, empty lists, and several notations
// of the same quantity.
type generator struct {
	*rand.Rand

	// junk also generates scalars of a wrong type.
	junk bool
}

func (g generator) value(s *shape, name string) any {
	if pool, ok := pools[name]; ok && g.Intn(10) > 0 {
		return pool[g.Intn(len(pool))]
	}
	switch {
	case g.Intn(40) == 0:
		return nil
	case g.junk && g.Intn(40) == 0:
		return []any{g.Float64(), int64(1 << 40), true, g.text()}[g.Intn(4)]
	}
	switch s.kind {
	case objectKind:
		return g.object(s)
	case mapKind:
		return g.dictionary(s.elem)
	case listKind:
		list := []any{}
		for range g.Intn(4) {
			list = append(list, g.value(s.elem, ""))
		}
		return list
	case anyKind:
		return g.anything(3)
	default:
		return g.scalar(s)
	}
}

func (g generator) object(s *shape) map[string]any {
	out := map[string]any{}
	for _, name := range slices.Sorted(maps.Keys(s.fields)) { // The same seed must give the same object.
		if g.Intn(3) > 0 {
			out[name] = g.value(s.fields[name], name)
		}
	}
	return out
}

func (g generator) dictionary(elem *shape) map[string]any {
	out := map[string]any{}
	for range g.Intn(3) {
		out[g.text()] = g.value(elem, "")
	}
	return out
}

func (g generator) scalar(s *shape) any {
	switch s.kind {
	case boolKind:
		return g.Intn(2) == 0
	case intKind:
		if s.max > 1<<32 {
			return g.Int63()
		}
		return int64(g.Int31()) - 1<<30
	case intOrStringKind:
		return []any{int64(g.Int31()), g.text()}[g.Intn(2)]
	case quantityKind:
		return quantityPool[g.Intn(len(quantityPool))]
	case timeKind:
		return time.Unix(g.Int63n(1<<32), 0).Format(time.RFC3339)
	default:
		return g.text()
	}
}

// anything returns JSON without a schema, for the old versions' spec.affinity.
func (g generator) anything(depth int) any {
	switch g.Intn(7) {
	case 0:
		return g.Float64()
	case 1:
		return int64(g.Intn(100))
	case 2:
		return g.Intn(2) == 0
	case 3:
		return map[string]any{"nodeAffinity": g.text(), "podAffinity": map[string]any{}}
	case 4:
		if depth > 0 {
			return []any{g.anything(depth - 1)}
		}
	case 5:
		if depth > 0 {
			return map[string]any{g.text(): g.anything(depth - 1), "name": g.anything(depth - 1)}
		}
	}
	return g.text()
}

func (g generator) text() string { return textPool[g.Intn(len(textPool))] }

var (
	textPool     = []string{"", "a", "b", "default", "spec", `"<&\`, "ü\u2028", "10.0-lts", "4Gi"}
	quantityPool = []any{"4", int64(4), 4.5, "4.5", int64(8), "8000m", int64(2), "4Gi", int64(4294967296), "1e3", 1e300}

	// pools are the values of fields that the conversion changes, by field name.
	pools = map[string][]any{
		"version":    {"10.0.0", "10.0.1", "10.0-eus", "10.0-lts", "10.6-lts"},
		"name":       {"default", "a", "b", "c"},
		"path":       {"/a", "/b", "/c"},
		"volumeMode": {"Block", "Filesystem", ""},
		"type":       {"Ready", "Error", "ReconcileError", "persistent"},
		"cpu":        {int64(4), "4", "4500m", "100m", int64(1), 4.5},
		"memory":     {"4Gi", "4294967296", "8G"},
	}
)

// TestServicesComeBackUnchanged converts random objects through several versions and back to the first.
func TestServicesComeBackUnchanged(t *testing.T) {
	t.Parallel()
	versions := []string{beta1, beta2, hub}
	converter := Converter{CurrentName: func(version string) string { return strings.Replace(version, "10.0-eus", "10.0-lts", 1) }}
	for _, from := range versions {
		t.Run(from, func(t *testing.T) {
			t.Parallel()
			seed := chosenSeed(t)
			g := generator{rand.New(rand.NewSource(seed)), from != hub}
			for i := range rounds(t) {
				original := g.service(t, from)
				current, walk := original, []string{versions[i%len(versions)]}
				for range g.Intn(3) {
					walk = append(walk, versions[g.Intn(len(versions))])
				}
				for _, version := range append(walk, from) {
					next, err := converter.ConvertObject(current, "datapower.ibm.com/"+version)
					require.NoError(t, err)
					current = next
				}
				require.JSONEq(t, string(original), string(current), "seed %d, round %d, walk %v", seed, i, walk)
			}
		})
	}
}

func TestTheHubAlwaysDecodes(t *testing.T) {
	t.Parallel()
	seed := chosenSeed(t)
	g := generator{rand.New(rand.NewSource(seed)), true}
	for i := range rounds(t) {
		from := []string{beta1, beta2}[i%2]
		original := g.service(t, from)
		converted, err := Converter{}.ConvertObject(original, "datapower.ibm.com/"+hub)
		require.NoError(t, err)
		var object map[string]any
		require.NoError(t, utiljson.Unmarshal(converted, &object))
		fitting := fitted(hub, body{"spec": object["spec"], "status": object["status"]})
		for _, part := range []string{"spec", "status"} {
			require.Equal(t, object[part], fitting[part], "seed %d, round %d: %s of %s", seed, i, part, converted)
		}
	}
}

// service returns a random service as JSON. It always has metadata, because the API server requires it.
func (g generator) service(t *testing.T, version string) []byte {
	t.Helper()
	object := g.object(shapes[version])
	object["apiVersion"], object["kind"] = "datapower.ibm.com/"+version, serviceKind
	metadata := map[string]any{"name": fmt.Sprint(g.Int())}
	if g.Intn(2) == 0 {
		metadata["annotations"] = map[string]any{"a": g.text()}
	}
	object["metadata"] = metadata
	out, err := json.Marshal(object)
	require.NoError(t, err)
	return out
}
