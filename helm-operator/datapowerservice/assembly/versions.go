// SPDX-License-Identifier: Apache-2.0

package assembly

import (
	"context"
	"crypto/rand"
	"crypto/sha256"
	"fmt"
	"io"
	"os"
	"sync"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	readers "github.com/datapower-operator/datapower-operator/helm-operator/reconciler/references"
)

// VersionsDigest identifies everything that an assembly depends on, without reading any content. cached has the
// metadata of Secrets and ConfigMaps.
func (in Inputs) VersionsDigest(ctx context.Context, cached client.Reader) (string, error) {
	versions := map[string]string{}
	for _, ref := range references(in.Service, false) {
		object := &metav1.PartialObjectMetadata{TypeMeta: metav1.TypeMeta{APIVersion: "v1", Kind: ref.Kind}}
		err := cached.Get(ctx, client.ObjectKey{Namespace: in.Service.Namespace, Name: ref.Name}, object)
		if client.IgnoreNotFound(err) != nil {
			return "", fmt.Errorf("read %s %s: %w", ref.Kind, ref.Name, err)
		}
		if err == nil {
			versions[ref.Kind+"/"+ref.Name] = readers.VersionOf(object)
		}
	}
	return in.digestOfVersions(versions)
}

func (in Inputs) digestOfVersions(versions map[string]string) (string, error) {
	settings, _ := in.Settings() // The assembly reports invalid settings.
	return in.digest(ProgramDigest(), settings, versions)
}

// ProgramDigest identifies this executable, because another build may assemble other files from the same inputs. If the
// executable cannot be read, the digest is random, and no checkpoint of another process fits.
var ProgramDigest = sync.OnceValue(func() string {
	path, _ := os.Executable() // Open fails for an empty path.
	file, err := os.Open(path)
	if err != nil {
		return rand.Text()
	}
	defer file.Close()
	sum := sha256.New()
	if _, err := io.Copy(sum, file); err != nil {
		return rand.Text()
	}
	return fmt.Sprintf("%x", sum.Sum(nil))
})
