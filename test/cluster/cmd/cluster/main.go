// Command cluster runs a local Kubernetes cluster: a real control plane, nodes simulated by kwok, no root needed; for root also
// a real node.
package main

import (
	"context"
	"errors"
	"fmt"
	"io"
	"os"
	"os/signal"
	"path/filepath"
	"runtime"
	"strings"
	"syscall"
	"time"

	"github.com/spf13/pflag"

	"github.com/datapower-operator/datapower-operator/test/cluster"
	"github.com/datapower-operator/datapower-operator/test/cluster/binaries"
	"github.com/datapower-operator/datapower-operator/test/cluster/node"
)

// Exit statuses; 3 is what `systemctl status` uses for "not running" too.
const (
	exitOK         = 0
	exitError      = 1
	exitUsage      = 2
	exitNotRunning = 3
)

const usage = `Usage: cluster COMMAND [flags]

Runs a local Kubernetes cluster: etcd, kube-apiserver, kube-controller-manager and kube-scheduler, downloaded or
compiled, with nodes simulated by kwok. It needs Go and Linux, but no root and no containers. With --real-node it has
one node that runs pods, in namespaces of its own: that needs root and the Debian packages containerd, runc, iproute2,
iptables and containernetworking-plugins.

Commands:
  up      build the programs if need be, start the cluster, wait until it is ready
  down    stop the cluster and remove its state
  status  say whether the cluster runs (exit status 3 if not)
  load    give images to the real node: cluster load ARCHIVE... (tar in OCI layout, or of docker save)
  build   only build the programs

Flags:
%s
The environment variable ` + binaries.EnvDir + ` names a directory with ready-made programs to use instead of building
them. The state lives in .cluster of the repository; the administrator's kubeconfig is .cluster/kubeconfig.
` + binaries.EnvVersion + ` chooses the version of Kubernetes: 1.30, 1.34 (the default) or source (compiled).
`

func main() {
	ctx, stop := signal.NotifyContext(context.Background(), syscall.SIGINT, syscall.SIGTERM, syscall.SIGHUP)
	code := run(ctx, os.Args[1:], os.Stdout, os.Stderr)
	stop()
	os.Exit(code)
}

// errNotRunning is returned by `status`.
var errNotRunning = errors.New("no cluster runs")

// options are the command line.
type options struct {
	dir      string
	nodes    int
	realNode bool
	images   []string
	archives []string // of load
	auditLog bool
	stdout   io.Writer
	begin    time.Time
}

var commands = map[string]func(context.Context, *options) error{
	"up": up, "down": down, "status": status, "load": load, "build": build, holdCommand: hold,
}

// run does what the arguments say and returns the exit status.
func run(ctx context.Context, args []string, stdout, stderr io.Writer) int {
	if node.Handles(args) {
		fmt.Fprintln(stderr, "error:", node.Run(args))
		return exitError
	}
	o := options{stdout: stdout, begin: time.Now()}
	flags := pflag.NewFlagSet("cluster", pflag.ContinueOnError)
	flags.SetOutput(io.Discard)
	flags.StringVar(&o.dir, "dir", "", "directory of the cluster (default: .cluster in the repository)")
	flags.IntVar(&o.nodes, "nodes", cluster.DefaultNodes, fmt.Sprintf("number of simulated nodes, 0 to %d", cluster.MaxNodes))
	flags.BoolVar(&o.realNode, "real-node", false, "have a node that runs pods, instead of simulated ones unless --nodes is given too")
	flags.StringSliceVar(&o.images, "image", nil, "archive of an image that the real node has from the start; may be repeated")
	flags.BoolVar(&o.auditLog, "audit-log", false, "write an audit log with one line per request")
	err := flags.Parse(args)
	command, known := commands[flags.Arg(0)]
	switch {
	case errors.Is(err, pflag.ErrHelp) || (err == nil && flags.Arg(0) == "help"):
		fmt.Fprintf(stdout, usage, flags.FlagUsages())
		return exitOK
	case err == nil && !known:
		err = fmt.Errorf("unknown command %q", flags.Arg(0))
	case err == nil && (flags.NArg() > 1) != (flags.Arg(0) == "load"):
		err = errors.New("only load has arguments: the archives of images")
	}
	if err != nil {
		fmt.Fprintf(stderr, "error: %v\n\n"+usage, err, flags.FlagUsages())
		return exitUsage
	}
	o.archives = flags.Args()[1:]
	if o.realNode && !flags.Changed("nodes") {
		o.nodes = 0
	}
	if err = o.findDir(); err == nil {
		err = command(ctx, &o)
	}
	switch {
	case errors.Is(err, errNotRunning):
		return exitNotRunning
	case err != nil:
		fmt.Fprintln(stderr, "error:", err)
		return exitError
	}
	return exitOK
}

// findDir makes the directory of the cluster absolute.
func (o *options) findDir() (err error) {
	if o.dir == "" {
		root, err := binaries.RepositoryRoot(".")
		o.dir = binaries.StateDir(root)
		return err
	}
	o.dir, err = filepath.Abs(o.dir)
	return err
}

// progress prints a line with the time since the start.
func (o *options) progress(line string) {
	fmt.Fprintf(o.stdout, "[%3.0fs] %s\n", time.Since(o.begin).Seconds(), line)
}

// programs returns the directory of the programs, after building them if need be.
func (o *options) programs(ctx context.Context) (string, error) {
	if runtime.GOOS != "linux" {
		return "", errors.New("the local cluster needs Linux: use a cluster of your own with CLUSTER=existing")
	}
	sets := []binaries.Set{binaries.ControlPlane}
	if o.realNode {
		sets = binaries.RealNode()
	}
	root, err := binaries.RepositoryRoot(".")
	if err != nil && os.Getenv(binaries.EnvDir) == "" {
		return "", err
	}
	return binaries.Build(ctx, root, o.progress, sets...)
}

func build(ctx context.Context, o *options) error {
	dir, err := o.programs(ctx)
	if err == nil {
		fmt.Fprintf(o.stdout, "The programs are up to date in %s\n", dir)
	}
	return err
}

// up makes sure that the cluster runs. One that another `up` is starting is waited for.
func up(ctx context.Context, o *options) error {
	if o.realNode {
		if err := node.Check(cluster.NodeIn(o.dir)); err != nil { // before minutes of building
			return err
		}
	}
	if err := os.MkdirAll(o.dir, 0o755); err != nil {
		return fmt.Errorf("make the cluster's directory: %w", err)
	}
	for {
		pid, err := holder(o.dir)
		if err != nil {
			return err
		}
		text, err := os.ReadFile(filepath.Join(o.dir, statusFile))
		fmt.Fprintf(o.stdout, "%s", text)
		if pid != 0 && err == nil {
			fmt.Fprintln(o.stdout, "\nStop it with: make cluster-down")
			return nil
		}
		if pid == 0 {
			programs, err := o.programs(ctx)
			if err != nil {
				return err
			}
			if err := startHolder(ctx, o, programs); err != nil {
				return err
			}
		}
		select {
		case <-ctx.Done():
			return context.Cause(ctx)
		case <-time.After(pollInterval):
		}
	}
}

// describe is the text of the status file.
func (o *options) describe(c *cluster.Cluster) string {
	var nodes []string
	if o.realNode {
		nodes = append(nodes, "a real node")
	}
	if o.nodes > 0 {
		nodes = append(nodes, fmt.Sprintf("%d simulated nodes", o.nodes))
	}
	var text strings.Builder
	fmt.Fprintf(&text, "\nKubernetes %s runs since %s: %s\n", c.Version(), time.Now().Format(time.DateTime), strings.Join(nodes, " and "))
	for _, p := range c.Processes() {
		fmt.Fprintf(&text, "  %-24s process %-8d %s\n", p.Name(), p.Pid(), p.LogPath())
	}
	if o.auditLog {
		fmt.Fprintf(&text, "  audit log: %s\n", c.AuditLogPath())
	}
	fmt.Fprintf(&text, "\n  export KUBECONFIG=%s\n  export PATH=%s:$PATH\n  kubectl get nodes\n", c.KubeconfigPath(), os.Getenv(binaries.EnvDir))
	return text.String()
}

func load(ctx context.Context, o *options) error {
	printed, err := node.Load(ctx, cluster.NodeIn(o.dir), o.archives...)
	fmt.Fprint(o.stdout, printed)
	return err
}

// down stops the cluster, and removes what a killed one has left.
func down(ctx context.Context, o *options) error {
	pid, err := holder(o.dir)
	for deadline := time.Now().Add(stopTimeout); err == nil && pid != 0; pid, err = holder(o.dir) {
		if time.Now().After(deadline) {
			return fmt.Errorf("process %d does not stop the cluster", pid)
		}
		if err := syscall.Kill(pid, syscall.SIGTERM); err != nil && !errors.Is(err, syscall.ESRCH) {
			return fmt.Errorf("stop process %d, which holds the cluster: %w", pid, err)
		}
		time.Sleep(pollInterval)
	}
	if err := errors.Join(err, cluster.RemoveState(o.dir), os.RemoveAll(filepath.Join(o.dir, statusFile))); err != nil {
		return err
	}
	fmt.Fprintln(o.stdout, "The cluster is stopped.")
	return nil
}

func status(_ context.Context, o *options) error {
	pid, err := holder(o.dir)
	if err != nil {
		return err
	}
	text, err := os.ReadFile(filepath.Join(o.dir, statusFile))
	if pid != 0 && err == nil {
		fmt.Fprintf(o.stdout, "%s", text)
		return nil
	}
	fmt.Fprintf(o.stdout, "No cluster runs.\n%s", text)
	return errNotRunning
}
