// SPDX-License-Identifier: Apache-2.0

package ibm

import (
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"slices"
	"strings"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/datapower-operator/datapower-operator/api/datapower/v1beta3"
	"github.com/datapower-operator/datapower-operator/test/lib/env"
)

// maxAttempts leaves room for a remedy that shows the next obstacle.
const maxAttempts = 4

// printedCommand matches a command that can be pasted as it is.
var printedCommand = regexp.MustCompile(`(?m)[Rr]un: ((?:kubectl|echo) .*)$`)

// Paste runs a command in a shell, as a user would, and answers y to its question.
func (d *Deployment) Paste(command string) (string, error) {
	shell := exec.CommandContext(d.Context(), "sh", "-c", command+" 2>&1")
	folders := []string{filepath.Dir(d.KubectlPath()), env.NeedPrograms(d), os.Getenv("PATH")}
	shell.Env = []string{"PATH=" + strings.Join(folders, ":")}
	return d.Exec(shell, "y\n")
}

// Migrate runs the command migrate, and pastes the first command of each problem until the check passes. It returns
// all output. The test fails if a refusal has changed anything, or if the move does not end.
func (d *Deployment) Migrate() (transcript string) {
	d.Helper()
	command := fmt.Sprintf("kubectl datapower migrate %s -n %[2]s --operator-namespace=%[2]s",
		d.Service.Name, d.Namespace)
	for range maxAttempts {
		before := d.snapshot()
		out, err := d.Paste(command)
		if err == nil {
			return transcript + out
		}
		require.ErrorContains(d, err, "nothing was changed")
		require.Equal(d, before, d.snapshot())
		transcript += err.Error() + "\n"
		for paragraph := range strings.SplitSeq(err.Error(), "\n\n") {
			switch remedy := printedCommand.FindStringSubmatch(paragraph); {
			case remedy == nil:
			case strings.HasPrefix(remedy[1], "kubectl datapower migrate"):
				command = remedy[1]
			default:
				_, err := d.Paste(remedy[1])
				require.NoError(d, err, transcript)
			}
		}
	}
	require.FailNow(d, "the printed commands do not lead to a move", transcript)
	return ""
}

// snapshot describes all objects that the command may write.
func (d *Deployment) snapshot() (all []string) {
	for _, kind := range []metav1.TypeMeta{
		{APIVersion: "v1", Kind: "Secret"}, {APIVersion: "v1", Kind: "PersistentVolumeClaim"},
		{APIVersion: "v1", Kind: "Pod"}, {APIVersion: "apps/v1", Kind: "StatefulSet"},
		{APIVersion: v1beta3.GroupVersion.String(), Kind: "DataPowerService"},
	} {
		list := &metav1.PartialObjectMetadataList{APIVersion: kind.APIVersion, Kind: kind.Kind + "List"}
		require.NoError(d, d.Kube.List(d.Context(), list, client.InNamespace(d.Namespace)))
		for _, o := range list.Items {
			owners := len(o.OwnerReferences)
			all = append(all, fmt.Sprint(kind.Kind, o.Name, o.UID, o.Generation, o.Labels, o.Annotations, owners))
		}
	}
	return all
}

// Pods returns the pods of the service, which both operators label alike.
func (d *Deployment) Pods() []corev1.Pod {
	list := &corev1.PodList{}
	ofService := client.MatchingLabels(d.selector())
	require.NoError(d, d.Kube.List(d.Context(), list, client.InNamespace(d.Namespace), ofService))
	return list.Items
}

// Volumes returns the UID of each PVC of spec.storage that a gateway mounts, by the pod and the path.
func (d *Deployment) Volumes() map[string]string {
	volumes := map[string]string{}
	for _, pod := range d.Pods() {
		for _, mount := range pod.Spec.Containers[0].VolumeMounts {
			at := slices.IndexFunc(pod.Spec.Volumes, func(v corev1.Volume) bool { return v.Name == mount.Name })
			if claim := pod.Spec.Volumes[at].PersistentVolumeClaim; claim != nil {
				volumes[pod.Name+":"+mount.MountPath] = d.Field("pvc/"+claim.ClaimName, ".metadata.uid")
			}
		}
	}
	return volumes
}

// HasItsPasswords checks that this operator's Secrets have the values of the imitation.
func (d *Deployment) HasItsPasswords() {
	d.Helper()
	for _, wanted := range v1beta3.GeneratedSecrets(d.Service) {
		secret := &corev1.Secret{}
		require.NoError(d, d.Kube.Get(d.Context(), client.ObjectKey{Namespace: d.Namespace, Name: wanted.Name}, secret))
		assert.Equal(d, d.Passwords[wanted.Name], string(secret.Data[wanted.Key]), wanted.Path)
	}
}

// Recreate deletes the service with its pods, and applies a manifest.
func (d *Deployment) Recreate(manifest *unstructured.Unstructured) {
	d.Helper()
	d.Kubectl("delete", "dp", d.Service.Name, "--cascade=foreground")
	d.Eventually("the pods are gone", func() bool { return len(d.Pods()) == 0 })
	d.Apply(d.encode(manifest), "--validate=false")
	d.Ready(d.Service.Name)
}
