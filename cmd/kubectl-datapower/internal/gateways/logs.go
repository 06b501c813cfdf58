// SPDX-License-Identifier: Apache-2.0

package gateways

import (
	"bufio"
	"context"
	"errors"
	"fmt"
	"io"
	"log"
	"sync"

	"github.com/spf13/cobra"
	corev1 "k8s.io/api/core/v1"

	"github.com/datapower-operator/datapower-operator/api/datapower"
	"github.com/datapower-operator/datapower-operator/cmd/kubectl-datapower/internal/cli"
)

func NewLogs(o cli.Options) *cobra.Command {
	var follow, previous bool
	var tail int64
	const short = "Print the logs of all gateways, with the pod name before each line"
	cmd := o.Command("logs NAME", short, func(ctx context.Context, c cli.Clients, name string) error {
		pods, err := c.PodsOf(ctx, name)
		if err != nil {
			return err
		}
		if len(pods) == 0 {
			return fmt.Errorf("%w: %s/%s", ErrNoPods, c.Namespace, name)
		}
		options := &corev1.PodLogOptions{Container: datapower.ContainerName, Follow: follow, Previous: previous}
		if tail >= 0 {
			options.TailLines = &tail
		}
		return printLogs(ctx, c, pods, options, o.Out)
	})
	cmd.Flags().BoolVarP(&follow, "follow", "f", false, "stream new lines until interrupted")
	cmd.Flags().BoolVarP(&previous, "previous", "p", false, "print the logs from before the last restart")
	cmd.Flags().Int64Var(&tail, "tail", -1, "number of recent lines to print for each gateway; -1 for all")
	return cmd
}

// printLogs prints the logs pod by pod, or all at once with --follow. An error of one pod does not hide the logs of the
// others.
func printLogs(
	ctx context.Context, c cli.Clients, pods []corev1.Pod, options *corev1.PodLogOptions, out io.Writer,
) error {
	lines := log.New(out, "", 0) // A logger writes whole lines, so the lines of several pods do not mix.
	errs := make([]error, len(pods))
	var wait sync.WaitGroup
	for i := range pods {
		name := pods[i].Name
		if !options.Follow {
			errs[i] = copyLogs(ctx, c, name, options, lines)
			continue
		}
		wait.Go(func() { errs[i] = copyLogs(ctx, c, name, options, lines) })
	}
	wait.Wait()
	return errors.Join(errs...)
}

func copyLogs(ctx context.Context, c cli.Clients, pod string, options *corev1.PodLogOptions, out *log.Logger) error {
	stream, err := c.Logs.CoreV1().Pods(c.Namespace).GetLogs(pod, options).Stream(ctx)
	if err != nil {
		return fmt.Errorf("read the logs of pod %s: %w", pod, err)
	}
	defer stream.Close()
	reader := bufio.NewReader(stream)
	for {
		text, err := reader.ReadString('\n')
		if text != "" {
			out.Printf("[%s] %s", pod, text)
		}
		if err != nil {
			if errors.Is(err, io.EOF) || ctx.Err() != nil {
				return nil
			}
			return fmt.Errorf("read the logs of pod %s: %w", pod, err)
		}
	}
}
