package cluster

import (
	"context"
	"errors"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/client-go/kubernetes"

	"github.com/datapower-operator/datapower-operator/test/cluster/binaries"
	"github.com/datapower-operator/datapower-operator/test/cluster/node"
	"github.com/datapower-operator/datapower-operator/test/cluster/ports"
	"github.com/datapower-operator/datapower-operator/test/cluster/process"
)

const (
	// startTimeout ends a start that hangs. A start takes seconds; on a machine that many tests share it takes longer.
	startTimeout = 3 * time.Minute
	pollInterval = 50 * time.Millisecond
	// tailLines is how many log lines an error about a component shows.
	tailLines = 15
)

// ErrOptions says that the Options make no sense.
var ErrOptions = errors.New("invalid cluster options")

// Start starts a cluster and returns when pods can be created: the API server is ready, the ServiceAccount default/default exists and
// all nodes take pods. The context bounds the start only; the cluster runs until Stop. When the start fails, everything is stopped
// again, and the error says which component did not make it and what it printed last.
func Start(ctx context.Context, options Options) (*Cluster, error) {
	if options.Nodes < 0 || options.Nodes > MaxNodes {
		return nil, fmt.Errorf("%w: %d nodes, want 0 to %d", ErrOptions, options.Nodes, MaxNodes)
	}
	if options.Progress == nil {
		options.Progress = func(string) {}
	}
	c := &Cluster{options: options}
	if err := c.prepareDirs(); err != nil {
		return nil, err
	}
	c.life, c.end = context.WithCancelCause(context.Background())
	if err := c.prepare(); err != nil {
		return nil, errors.Join(err, c.Stop())
	}
	ctx, cancel := context.WithCancelCause(ctx)
	defer cancel(nil)
	defer context.AfterFunc(c.life, func() { cancel(context.Cause(c.life)) })()
	ctx, stop := context.WithTimeoutCause(ctx, startTimeout, fmt.Errorf("the cluster did not start within %s", startTimeout))
	defer stop()
	if err := c.start(ctx); err != nil {
		return nil, errors.Join(err, c.Stop())
	}
	return c, nil
}

// prepare makes everything that the components find when they start.
func (c *Cluster) prepare() (err error) {
	if c.options.RealNode {
		if err := node.Check(NodeIn(c.options.Dir)); err != nil {
			return err
		}
	}
	if c.port, err = ports.Free(); err != nil {
		return err
	}
	if err := c.writeCredentials(); err != nil {
		return err
	}
	if c.config, err = c.RESTConfigFor(adminUser, groupMasters); err != nil {
		return err
	}
	if c.client, err = kubernetes.NewForConfig(c.config); err != nil {
		return fmt.Errorf("make a client: %w", err)
	}
	return errors.Join(os.WriteFile(c.run(kwokConfig), stages, 0o600), os.WriteFile(c.run(auditPolicy), []byte(auditRules), 0o600),
		os.WriteFile(c.run(egressConfig), []byte(egressRules), 0o600))
}

// prepareDirs makes the cluster's directory, without anything of an earlier cluster, and finds that of the programs.
func (c *Cluster) prepareDirs() (err error) {
	o := &c.options
	if o.BinDir == "" {
		sets := []binaries.Set{binaries.ControlPlane}
		if o.RealNode {
			sets = binaries.RealNode()
		}
		if o.BinDir, err = binaries.Find(sets...); err != nil {
			return err
		}
	}
	if o.Dir == "" {
		c.temporary = true
		if o.Dir, err = os.MkdirTemp("", "datapower-cluster-"); err != nil {
			return fmt.Errorf("make the cluster's directory: %w", err)
		}
	}
	for _, path := range []*string{&o.BinDir, &o.Dir} {
		if *path, err = filepath.Abs(*path); err != nil {
			return fmt.Errorf("find the cluster's directory: %w", err)
		}
	}
	if err := errors.Join(RemoveState(o.Dir), os.MkdirAll(c.run(""), 0o700)); err != nil {
		return fmt.Errorf("make the cluster's directory: %w", err)
	}
	return nil
}

// start brings the components up in the order in which they need each other: kube-controller-manager ends when it starts before the
// API server has made its RBAC roles, which is what /readyz waits for.
func (c *Cluster) start(ctx context.Context) error {
	if err := c.launch(etcd, etcdArgs); err != nil {
		return err
	}
	if err := c.launch(kubeAPIServer, append(c.mutatingPolicyArgs(ctx), c.apiServerArgs()...)); err != nil {
		return err
	}
	err := c.await(ctx, kubeAPIServer+" is ready", func(ctx context.Context) error {
		return c.client.Discovery().RESTClient().Get().AbsPath("/readyz").Do(ctx).Error()
	})
	if err != nil {
		return err
	}
	if c.options.BeforeControllers != nil {
		if err := c.options.BeforeControllers(c.RESTConfig()); err != nil {
			return err
		}
	}
	if err := errors.Join(c.launch(controllerManager, c.controllerManagerArgs()), c.launch(kubeScheduler, schedulerArgs)); err != nil {
		return err
	}
	if c.options.Nodes > 0 {
		if err := errors.Join(c.restrictNodeDeletions(ctx), c.launch(kwok, kwokArgs)); err != nil {
			return err
		}
	}
	provisioner := volumes{client: c.client}
	if c.options.RealNode {
		provisioner.dir = c.run("volumes")
		if err := c.launch(node.Command, c.nodeSettings().Arguments()); err != nil {
			return err
		}
	}
	c.background.Go(func() { provisioner.run(c.life) })
	if err := c.addContent(ctx); err != nil {
		return errors.Join(err, context.Cause(ctx))
	}
	if err := c.await(ctx, "pods can be created", c.takesPods); err != nil {
		return err
	}
	// The kubeconfig comes last and in one step: who sees it has a ready cluster.
	if err := os.Rename(c.run(adminUser+kubeconfigSuffix), c.KubeconfigPath()); err != nil {
		return fmt.Errorf("publish the kubeconfig: %w", err)
	}
	return nil
}

// launch starts a component. The cluster fails when it ends. Its environment is empty but for what a Go program may need: proxies of
// the caller's environment must not stand between components on loopback, and HOME is the cluster's, so that no settings of the user
// (kwok reads ~/.kwok) leak in.
func (c *Cluster) launch(name string, args []string) error {
	path := filepath.Join(c.options.BinDir, name)
	if name == node.Command {
		path = "/proc/self/exe"
	}
	cmd := exec.Command(path, args...)
	cmd.Dir = c.run("")
	cmd.Env = []string{"HOME=" + cmd.Dir, "PATH=" + os.Getenv("PATH") + ":/usr/sbin:/sbin", "TMPDIR=" + cmd.Dir, "NO_PROXY=*"}
	cmd.Env = append(cmd.Env, "GOGC=400") // tests are short of CPU, not of memory
	p, err := process.Start(name, cmd, c.run(name+".log"))
	if err != nil {
		return err
	}
	c.processes = append(c.processes, p)
	c.background.Go(func() {
		<-p.Ended()
		c.end(fmt.Errorf("%w; its log %s ends with:\n%s", p.Err(), p.LogPath(), p.Log(tailLines)))
	})
	return nil
}

// await polls until a check succeeds, and reports that. It gives up when ctx ends, which is also what happens when any component dies.
func (c *Cluster) await(ctx context.Context, what string, check func(context.Context) error) error {
	begin := time.Now()
	var missing error
	for {
		err := check(ctx)
		if err == nil {
			c.options.Progress(fmt.Sprintf("%s (%.1fs)", what, time.Since(begin).Seconds()))
			return nil
		}
		if ctx.Err() == nil {
			missing = err
		}
		select {
		case <-ctx.Done():
			return fmt.Errorf("waiting until %s: %w (last: %v)", what, context.Cause(ctx), missing)
		case <-time.After(pollInterval):
		}
	}
}

// takesPods checks for what pods need: the ServiceAccount that admission gives them, and nodes that take them.
func (c *Cluster) takesPods(ctx context.Context) error {
	if _, err := c.client.CoreV1().ServiceAccounts("default").Get(ctx, "default", metav1.GetOptions{}); err != nil {
		return err
	}
	nodes, err := c.client.CoreV1().Nodes().List(ctx, metav1.ListOptions{})
	if err != nil {
		return err
	}
	want := c.options.Nodes
	if c.options.RealNode {
		want++
	}
	if len(nodes.Items) != want {
		return fmt.Errorf("%d of %d nodes exist", len(nodes.Items), want)
	}
	for i := range nodes.Items {
		if !ready(&nodes.Items[i]) {
			return fmt.Errorf("node %s is not ready", nodes.Items[i].Name)
		}
	}
	return nil
}
