// SPDX-License-Identifier: Apache-2.0

package gateways

import (
	"bufio"
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"log"
	"math"
	"sync"
	"time"

	"github.com/spf13/cobra"
	corev1 "k8s.io/api/core/v1"

	"github.com/datapower-operator/datapower-operator/api/datapower"
	"github.com/datapower-operator/datapower-operator/cmd/kubectl-datapower/internal/cli"
	"github.com/datapower-operator/datapower-operator/cmd/kubectl-datapower/internal/cli/interrupt"
	"github.com/datapower-operator/datapower-operator/cmd/kubectl-datapower/internal/cluster/rejection"
)

// logFlags are the flags of the command logs.
type logFlags struct {
	follow, previous, rejected bool
	tail                       int64
	since                      time.Duration
	container                  string
}

// NewLogs returns the command logs.
func NewLogs(o cli.Options) *cobra.Command {
	var flags logFlags
	const short = "Print the logs of the gateways, or of a rejected canary"
	cmd := o.Command("logs NAME|POD", short, func(ctx context.Context, c cli.Clients, name string) error {
		if flags.rejected {
			return rejection.Print(ctx, o, c, name, flags.tail)
		}
		return runLogs(ctx, o, c, name, flags)
	})
	cmd.Long = short + `.

NAME is a service, and POD is one of its pods. Each line begins with its pod.

--rejected prints what the operator kept when the rollout gate last rejected a
change: the end of the canary's log, and the beginning of each failed response.
That needs the permission to get the Secret NAME-canary-log.`
	checkName := cmd.Args
	cmd.Args = func(cmd *cobra.Command, args []string) error {
		isPod := len(args) == 1 && podReference.MatchString(args[0])
		if isPod {
			return flags.check(cmd)
		}
		return cmp.Or(checkName(cmd, args), flags.check(cmd))
	}
	cmd.Flags().BoolVarP(&flags.follow, "follow", "f", false, "stream new lines until interrupted")
	cmd.Flags().BoolVarP(&flags.previous, "previous", "p", false, "print the logs from before the last restart")
	cmd.Flags().Int64Var(&flags.tail, "tail", -1, "number of recent lines to print for each gateway; -1 for all")
	cmd.Flags().DurationVar(&flags.since, "since", 0, "print only lines that are newer than this, for example 10m")
	cmd.Flags().StringVarP(&flags.container, "container", "c", datapower.ContainerName,
		"container, init container or sidecar to read")
	cmd.Flags().BoolVar(&flags.rejected, "rejected", false, "print the log and the responses of the rejected canary")
	cmd.ValidArgsFunction = completeLogSources(o)
	_ = cmd.RegisterFlagCompletionFunc("container", completeContainers(o)) // The flag exists.
	return cmd
}

func (f logFlags) check(cmd *cobra.Command) error {
	if f.since < 0 {
		return errors.New("--since must not be negative")
	}
	for _, flag := range []string{"follow", "previous", "since", "container"} {
		if f.rejected && cmd.Flags().Changed(flag) {
			return fmt.Errorf("--rejected prints a stored log, so remove --%s", flag)
		}
	}
	return nil
}

func (f logFlags) options() *corev1.PodLogOptions {
	options := &corev1.PodLogOptions{Container: f.container, Follow: f.follow, Previous: f.previous}
	if f.tail >= 0 {
		options.TailLines = &f.tail
	}
	if f.since > 0 {
		options.SinceSeconds = new(int64(math.Ceil(f.since.Seconds())))
	}
	return options
}

func runLogs(ctx context.Context, o cli.Options, c cli.Clients, name string, flags logFlags) error {
	if flags.follow {
		interrupt.GuardOf(ctx).Expect()
	}
	pods, err := podsNamed(ctx, c, name)
	if err != nil {
		return err
	}
	pods, err = withContainer(o.ErrOut, pods, flags.container)
	if err != nil {
		return err
	}
	return printLogs(ctx, o, c, pods, flags.options())
}

// printLogs prints the logs pod by pod, or all at once with --follow. An error of one pod does not hide the logs of the
// others.
func printLogs(
	ctx context.Context, o cli.Options, c cli.Clients, pods []corev1.Pod, options *corev1.PodLogOptions,
) error {
	lines := log.New(o.Out, "", 0) // A logger writes whole lines, so the lines of several pods do not mix.
	warnings := log.New(o.ErrOut, "Warning: ", 0)
	errs := make([]error, len(pods))
	var wait sync.WaitGroup
	for i := range pods {
		name := pods[i].Name
		if !options.Follow {
			errs[i] = copyLogs(ctx, c, name, options, lines)
			continue
		}
		wait.Go(func() {
			errs[i] = copyLogs(ctx, c, name, options, lines)
			if errs[i] != nil && len(pods) > 1 { // The other logs go on until Ctrl-C, which reports no error.
				warnings.Print(errs[i])
			}
		})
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
	width, _ := cli.TerminalSize(out.Writer())
	reader := bufio.NewReader(stream)
	for {
		text, err := reader.ReadString('\n')
		if width > 0 { // A log can quote a request or a response. A file or a pipe gets the original bytes.
			text = cli.Printable(text)
		}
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
