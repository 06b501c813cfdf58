// SPDX-License-Identifier: Apache-2.0

package mustgather

import (
	"cmp"
	"context"
	"crypto/sha256"
	"encoding/hex"
	"errors"
	"fmt"
	"io"
	"net/http"
	"os"
	"path/filepath"

	"github.com/spf13/cobra"
	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/datapower-operator/datapower-operator/api/datapower"
	"github.com/datapower-operator/datapower-operator/api/datapower/v1beta1"
	"github.com/datapower-operator/datapower-operator/cmd/kubectl-datapower/internal/cli"
	"github.com/datapower-operator/datapower-operator/cmd/kubectl-datapower/internal/cli/interrupt"
	"github.com/datapower-operator/datapower-operator/sidecar/support"
)

// ErrNoArchive is returned when a DataPowerMustGather has no archive to download.
var ErrNoArchive = errors.New("there is no archive")

func newDownload(o cli.Options) *cobra.Command {
	var file, operator string
	cmd := &cobra.Command{
		Use: "download NAME", Short: "Download the newest archive of a DataPowerMustGather from the operator",
		Long: `Download the newest archive of a DataPowerMustGather from the operator's pod.
You need permission to forward ports of the pods in the operator's namespace.`,
		Args: func(_ *cobra.Command, args []string) error {
			if len(args) != 1 || args[0] == "" {
				return fmt.Errorf("%w: specify the name of one DataPowerMustGather", cli.ErrUsage)
			}
			return nil
		},
		ValidArgsFunction: cobra.NoFileCompletions,
		RunE: func(cmd *cobra.Command, args []string) error {
			c, err := o.Connect()
			if err != nil {
				return err
			}
			return download(cmd.Context(), o, c, args[0], operator, file)
		},
	}
	cmd.Flags().StringVar(&file, "file", "", "file to write (default: the archive's name)")
	cmd.Flags().StringVar(&operator, "operator-namespace", datapower.DefaultOperatorNamespace, "namespace of the operator")
	return cmd
}

func download(ctx context.Context, o cli.Options, c cli.Clients, name, operator, file string) error {
	m := &v1beta1.DataPowerMustGather{}
	if err := c.Objects.Get(ctx, client.ObjectKey{Namespace: c.Namespace, Name: name}, m); apierrors.IsNotFound(err) {
		return fmt.Errorf("no DataPowerMustGather %q in namespace %q: "+
			"see kubectl get datapowermustgathers -A, and set -n: %w", name, c.Namespace, err)
	} else if err != nil {
		return fmt.Errorf("read DataPowerMustGather %s/%s: %w", c.Namespace, name, err)
	}
	if len(m.Status.Available) == 0 {
		return fmt.Errorf("%w: see kubectl describe datapowermustgather %s --namespace %s", ErrNoArchive, name, c.Namespace)
	}
	archive := m.Status.Available[len(m.Status.Available)-1]
	pod, err := podWithArchive(ctx, c, operator, archive)
	if err != nil {
		return err
	}
	ctx, closeTunnel := context.WithCancel(ctx)
	defer closeTunnel()
	tunnel, err := c.Forward(ctx, operator, pod, support.DownloadPort)
	if err != nil {
		return fmt.Errorf("reach the operator's pod, which has the archive: %w", err)
	}
	file = cmp.Or(file, filepath.Base(archive.FileName))
	from := "http://" + tunnel.Address + "/" + string(m.UID) + "/" + archive.FileName
	if err := fetch(ctx, from, archive.SHA256, file); err != nil {
		return errors.Join(err, tunnel.Failure())
	}
	fmt.Fprintf(o.Out, "%s. Review the archive before you share it.\n", file)
	return nil
}

// podWithArchive returns a pod of the operator that has an archive. If the archive names no pod, all replicas have it.
func podWithArchive(
	ctx context.Context, c cli.Clients, operator string, archive v1beta1.AvailableArchive,
) (string, error) {
	if archive.Pod != "" {
		return archive.Pod, nil
	}
	pods := &corev1.PodList{}
	ofOperator := client.MatchingLabels{datapower.NameLabel: datapower.OperatorName}
	if err := c.Objects.List(ctx, pods, client.InNamespace(operator), ofOperator); err != nil {
		return "", fmt.Errorf("list the operator's pods in %s: %w", operator, err)
	}
	for i := range pods.Items {
		if pods.Items[i].Status.Phase == corev1.PodRunning {
			return pods.Items[i].Name, nil
		}
	}
	return "", fmt.Errorf("no pod of the operator runs in namespace %q: start the operator, "+
		"or set --operator-namespace", operator)
}

// fetch writes a file, and removes it again if it is not the expected one.
func fetch(ctx context.Context, from, checksum, file string) error {
	request, err := http.NewRequestWithContext(ctx, http.MethodGet, from, nil)
	if err != nil {
		return fmt.Errorf("download the archive: %w", err)
	}
	answer, err := (&http.Client{Transport: &http.Transport{DisableKeepAlives: true}}).Do(request) // no proxy
	if err != nil {
		return fmt.Errorf("download the archive: %w", err)
	}
	defer answer.Body.Close()
	if answer.StatusCode != http.StatusOK {
		return fmt.Errorf("%w: the operator's pod no longer has the archive", ErrNoArchive)
	}
	out, err := os.OpenFile(file, os.O_CREATE|os.O_TRUNC|os.O_WRONLY, 0o600)
	if err != nil {
		return fmt.Errorf("write the archive: %w", err)
	}
	guard := interrupt.GuardOf(ctx)
	guard.OnSignal(func() error {
		_ = out.Close() // Windows removes no open file.
		return os.Remove(file)
	})
	defer guard.OnSignal(nil)
	sum := sha256.New()
	_, err = io.Copy(io.MultiWriter(out, sum), answer.Body)
	if err = errors.Join(err, out.Close()); err == nil && checksum != "" && hex.EncodeToString(sum.Sum(nil)) != checksum {
		err = errors.New("the checksum does not match the status: try again")
	}
	if err != nil {
		return errors.Join(fmt.Errorf("download the archive: %w", err), os.Remove(file))
	}
	return nil
}
