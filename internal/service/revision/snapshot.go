package revision

import (
	"bytes"
	"compress/gzip"
	"context"
	"crypto/sha256"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"maps"
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/datapower-operator/datapower-operator/internal/util/gzippool"
)

// ErrNotKept is returned for a pod without a revision, and for a revision that was pruned.
var ErrNotKept = errors.New("the inputs of the revision are not kept")

var errTooLarge = errors.New("the inputs exceed the limit")

const (
	// maxSnapshotSize leaves room for base64.
	maxSnapshotSize = 2 * MaxInputSize
	snapshotPrefix  = "input."
	// secretsDocument is the part of a snapshot with the hashes of the Secrets.
	secretsDocument = "secrets"
	// maxDocumentSize is the limit for that part, and for the part with one ConfigMap.
	maxDocumentSize = 4 << 20
	// maxObjectSize leaves room for gzip's overhead. The API server accepts 1 MiB.
	maxObjectSize = 1000 << 10
	// ownObjectSize is the size from which a file has its own object, so that a change of other files does not copy it.
	ownObjectSize = 128 << 10
)

// Snapshot has the inputs that a revision was assembled from, so that a change of them can be shown and undone.
type Snapshot struct {
	// ConfigMaps has the data of each ConfigMap, by its name.
	ConfigMaps map[string]map[string][]byte `json:"configMaps,omitempty"`
	// Keys has the used keys of the ConfigMaps that were not used as a whole. The snapshot knows nothing about their
	// other keys. Snapshots of earlier releases have all ConfigMaps as a whole.
	Keys map[string][]string `json:"keys,omitempty"`
	// Secrets has a keyed hash of the used keys of each Secret. Only hashes of the same service can be compared.
	Secrets map[string]string `json:"secrets,omitempty"`
}

// KeysOf returns the keys of a ConfigMap for which the snapshot knows the value, or knows that they were absent.
func (s Snapshot) KeysOf(configMap string) Keys {
	_, isKept := s.ConfigMaps[configMap]
	names, isPartial := s.Keys[configMap]
	return Keys{All: isKept && !isPartial, Names: names}
}

// Snapshot returns the ConfigMaps that [Inputs] reads from the pod's [SnapshotVolume]. In the order of their keys,
// their files are one gzip stream of JSON documents.
func (p Packer) Snapshot(s Snapshot) ([]Object, error) {
	documents := map[string]Snapshot{secretsDocument: {Secrets: s.Secrets}}
	for name, data := range s.ConfigMaps {
		id := fmt.Sprintf("%.8x", sha256.Sum256([]byte(name)))
		document := Snapshot{ConfigMaps: map[string]map[string][]byte{name: data}}
		if keys, isPartial := s.Keys[name]; isPartial {
			document.Keys = map[string][]string{name: keys}
		}
		documents[id] = document
	}
	files := map[string][]byte{}
	for id, document := range documents {
		text, err := json.Marshal(document)
		if err != nil {
			return nil, fmt.Errorf("encode the inputs: %w", err)
		}
		for i, chunk := range slices.Collect(slices.Chunk(text, maxObjectSize)) {
			files[fmt.Sprintf("%s%s.%02d", snapshotPrefix, id, i)] = chunk
		}
	}
	var objects []Object
	var zipped bytes.Buffer
	zipper := gzippool.Get(nil)
	defer gzippool.Put(zipper)
	for _, data := range distribute(files) {
		object := p.Object(ConfigMap, data) // named before compression, see [Packer.Compressed]
		for name, text := range data {
			zipped.Reset()
			zipper.Reset(&zipped)
			_, err := zipper.Write(text)
			if err := errors.Join(err, zipper.Close()); err != nil {
				return nil, fmt.Errorf("compress the inputs: %w", err)
			}
			object.Data[name] = bytes.Clone(zipped.Bytes())
		}
		objects = append(objects, object)
	}
	return objects, nil
}

// distribute groups files so that each group fits an object.
func distribute(files map[string][]byte) []map[string][]byte {
	var groups []map[string][]byte
	shared, size := map[string][]byte{}, 0
	for _, name := range slices.Sorted(maps.Keys(files)) {
		data := files[name]
		if len(data) >= ownObjectSize {
			groups = append(groups, map[string][]byte{name: data})
			continue
		}
		if size+len(data) > maxObjectSize {
			groups, shared, size = append(groups, shared), map[string][]byte{}, 0
		}
		shared[name], size = data, size+len(name)+len(data)
	}
	return append(groups, shared)
}

// Inputs reads the snapshot of a pod's or a pod template's revision. It reads no Secret.
func Inputs(ctx context.Context, reader client.Reader, namespace string, pod *corev1.PodSpec) (*Snapshot, error) {
	files, err := readFiles(ctx, reader, namespace, pod, snapshotPrefix)
	if err != nil {
		return nil, err
	}
	snapshot, err := decodeSnapshot(files, maxSnapshotSize)
	if err != nil {
		return nil, fmt.Errorf("decode the inputs of the revision: %w", err)
	}
	return snapshot, nil
}

// SecretsOf returns the names of the Secrets that a pod's revision was assembled from. It returns none if the snapshot
// is gone or damaged.
func SecretsOf(ctx context.Context, reader client.Reader, namespace string, pod *corev1.PodSpec) ([]string, error) {
	files, err := readFiles(ctx, reader, namespace, pod, snapshotPrefix+secretsDocument)
	if err != nil && !errors.Is(err, ErrNotKept) && !errors.Is(err, errTooLarge) {
		return nil, err
	}
	var names []string
	if snapshot, err := decodeSnapshot(files, maxDocumentSize); err == nil {
		names = slices.Sorted(maps.Keys(snapshot.Secrets))
	}
	return names, nil
}

// SnapshotHolders returns the ConfigMaps that may hold a pod's snapshot. Earlier releases named them in [Volume].
func SnapshotHolders(pod *corev1.PodSpec) []Ref {
	var refs []Ref
	for _, volume := range pod.Volumes {
		if volume.Name == SnapshotVolume || volume.Name == Volume {
			refs = append(refs, sourcesOf(volume)...)
		}
	}
	return slices.DeleteFunc(refs, func(ref Ref) bool { return ref.Kind != ConfigMap })
}

// readFiles returns the files of a pod's snapshot whose names have a prefix.
func readFiles(
	ctx context.Context, reader client.Reader, namespace string, pod *corev1.PodSpec, prefix string,
) (map[string][]byte, error) {
	files, size := map[string][]byte{}, 0
	for _, ref := range SnapshotHolders(pod) {
		configMap := &corev1.ConfigMap{}
		switch err := reader.Get(ctx, client.ObjectKey{Namespace: namespace, Name: ref.Name}, configMap); {
		case apierrors.IsNotFound(err):
			return nil, fmt.Errorf("%w: %s is gone", ErrNotKept, ref)
		case err != nil:
			return nil, fmt.Errorf("read %s: %w", ref, err)
		}
		for name, data := range configMap.BinaryData {
			if strings.HasPrefix(name, prefix) {
				files[name], size = data, size+len(data)
			}
		}
		if size > maxSnapshotSize {
			return nil, errTooLarge
		}
	}
	if len(files) == 0 {
		return nil, ErrNotKept
	}
	return files, nil
}

// decodeSnapshot uses bounded memory, because a tenant can replace the ConfigMaps of a snapshot.
func decodeSnapshot(files map[string][]byte, limit int64) (*Snapshot, error) {
	var parts []io.Reader
	for _, name := range slices.Sorted(maps.Keys(files)) {
		parts = append(parts, bytes.NewReader(files[name]))
	}
	unzipped, err := gzip.NewReader(io.MultiReader(parts...))
	if err != nil {
		return nil, err
	}
	all := &io.LimitedReader{R: unzipped, N: limit}
	one := &io.LimitedReader{R: all}
	snapshot := &Snapshot{
		ConfigMaps: map[string]map[string][]byte{}, Keys: map[string][]string{}, Secrets: map[string]string{},
	}
	for decoder, entries := json.NewDecoder(one), 0; ; {
		var document Snapshot
		one.N = maxDocumentSize
		err := decoder.Decode(&document)
		switch entries += snapshot.merge(document); {
		case all.N <= 0, one.N <= 0, entries > 2*MaxInputKeys:
			return nil, errTooLarge
		case errors.Is(err, io.EOF):
			return snapshot, nil
		case err != nil:
			return nil, err
		}
	}
}

// merge adds a document to the snapshot. It returns the number of entries, in which the document itself counts as one.
func (s *Snapshot) merge(document Snapshot) int {
	entries := 1 + len(document.Secrets)
	maps.Copy(s.Secrets, document.Secrets)
	for name, data := range document.ConfigMaps {
		s.ConfigMaps[name], entries = data, entries+1+len(data)
	}
	for name, keys := range document.Keys {
		s.Keys[name], entries = keys, entries+1+len(keys)
	}
	return entries
}
