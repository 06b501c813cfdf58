// SPDX-License-Identifier: Apache-2.0

//go:build sentinel

package peering

import (
	"cmp"
	"context"
	"crypto/tls"
	"errors"
	"fmt"
	"net"
	"os"
	"os/exec"
	"path/filepath"
	"strconv"
	"sync"
	"syscall"
	"time"

	"github.com/redis/go-redis/v9"
	"k8s.io/apimachinery/pkg/util/wait"
)

// Sentinel's settings in milliseconds. IBM's technote swg21981525 gives 10 s and a quorum of 2 for quota enforcement, the
// sibling of peering. The timeout is a guess.
const (
	downAfter       = 10_000
	failoverTimeout = 15_000
)

const dialTime = 2 * time.Second

// shortWait is how long a new member waits for each peer with [Variant.WaitShort].
const shortWait = time.Second

// Redis runs a real redis-server and a Sentinel, version 7 or later, on each member's own address.
type Redis struct {
	// Program is the path of redis-server. Empty means the one in the PATH.
	Program string
}

type redisNode struct {
	options   Options
	folder    string
	tls       *tls.Config
	processes []*exec.Cmd
	ctx       context.Context
	cancel    context.CancelFunc

	mutex   sync.Mutex
	clients map[string]*redis.Client
}

func (r Redis) start(options Options) (node, error) {
	program, err := exec.LookPath(cmp.Or(r.Program, "redis-server"))
	if err != nil {
		return nil, fmt.Errorf("%w: install the package redis-server", err)
	}
	n := &redisNode{options: options, clients: map[string]*redis.Client{}}
	if n.folder, err = os.MkdirTemp("", "peering-"); err != nil {
		return nil, err
	}
	n.ctx, n.cancel = context.WithCancel(context.Background())
	if err := n.launch(program); err != nil {
		n.stop()
		return nil, fmt.Errorf("start peering %s at %s: %w", options.Name, options.Address, err)
	}
	return n, nil
}

func (n *redisNode) launch(program string) error {
	o := n.options
	if err := n.loadTLS(); err != nil {
		return err
	}
	primary := n.findPrimary()
	store := fmt.Sprintf("save \"\"\nrepl-diskless-sync-delay 0\nreplica-priority %d\nmasterauth %q\n", n.priority(), o.Password)
	if primary != o.Address {
		store += fmt.Sprintf("replicaof %s %d\n", primary, o.Port)
	}
	if err := n.run(program, o.Port, store); err != nil {
		return err
	}
	sentinel := fmt.Sprintf("sentinel monitor %s %s %d %d\n", o.Name, primary, o.Port, quorum)
	for name, value := range n.sentinelSettings() {
		sentinel += fmt.Sprintf("sentinel %s %s %q\n", name, o.Name, value)
	}
	return n.run(program, o.MonitorPort, sentinel, "--sentinel")
}

func (n *redisNode) sentinelSettings() map[string]string {
	settings := map[string]string{"down-after-milliseconds": strconv.Itoa(downAfter), "failover-timeout": strconv.Itoa(failoverTimeout)}
	if n.options.Password != "" {
		settings["auth-pass"] = n.options.Password
	}
	return settings
}

// priority keeps 1 free for a switchover.
func (n *redisNode) priority() int { return 2 * n.options.Priority }

func (n *redisNode) loadTLS() error {
	o := n.options
	if len(o.Key) == 0 {
		return nil
	}
	pair, err := tls.X509KeyPair(o.Certificate, o.Key)
	n.tls = &tls.Config{Certificates: []tls.Certificate{pair}, InsecureSkipVerify: true} //nolint:gosec // Redis verifies both sides
	// The simulator's own client must not reach a peer that the member's Redis would refuse.
	n.tls.VerifyConnection = func(state tls.ConnectionState) error {
		return o.verify(state.PeerCertificates, time.Now())
	}
	for name, content := range map[string][]byte{"tls.key": o.Key, "tls.crt": o.Certificate, "ca.crt": o.trusted()} {
		err = errors.Join(err, os.WriteFile(filepath.Join(n.folder, name), content, 0o600))
	}
	return err
}

// findPrimary follows IBM's rule: a member asks its peers for the primary, and becomes the primary if no peer responds.
// No record says how long a gateway waits for a slow peer, so the simulator waits for Sentinel's down period.
func (n *redisNode) findPrimary() string {
	deadline := time.Now().Add(downAfter * time.Millisecond)
	for {
		timedOut := false
		for _, peer := range n.options.Peers {
			primary, err := n.askPeer(peer)
			if err == nil && (!n.options.Variant.JoinAlive || n.store(primary).Ping(n.ctx).Err() == nil) {
				return primary
			}
			timedOut = timedOut || os.IsTimeout(err)
		}
		if !timedOut || n.options.Variant.WaitShort || time.Now().After(deadline) {
			return n.options.Address
		}
	}
}

// askPeer returns the primary that a peer names to a new member.
func (n *redisNode) askPeer(address string) (string, error) {
	if !n.options.Variant.WaitShort {
		return n.primaryOf(address)
	}
	ctx, cancel := context.WithTimeout(n.ctx, shortWait)
	defer cancel()
	sentinel := n.client(address, n.options.MonitorPort)
	endpoint, err := sentinel.Do(ctx, "sentinel", "get-master-addr-by-name", n.options.Name).StringSlice()
	if err != nil {
		return "", err
	}
	return endpoint[0], nil
}

// run starts a process and waits until it responds.
func (n *redisNode) run(program string, port int, settings string, arguments ...string) error {
	file := filepath.Join(n.folder, strconv.Itoa(port))
	settings += fmt.Sprintf("bind %[1]s\nbind-source-addr %[1]s\nprotected-mode no\nmaxclients 200\nrequirepass %q\n",
		n.options.Address, n.options.Password)
	if n.tls != nil {
		settings += "tls-replication yes\ntls-key-file tls.key\ntls-cert-file tls.crt\ntls-ca-cert-file ca.crt\nport 0\ntls-"
	}
	if err := os.WriteFile(file, fmt.Appendf(nil, "%sport %d\n", settings, port), 0o600); err != nil {
		return err
	}
	log, err := os.Create(file + ".log")
	if err != nil {
		return err
	}
	process := exec.Command(program, append([]string{file}, arguments...)...)
	process.Dir, process.Stdout, process.Stderr, process.SysProcAttr = n.folder, log, log, diesWithParent()
	if err := errors.Join(process.Start(), log.Close()); err != nil {
		return err
	}
	n.processes = append(n.processes, process)
	if !n.await(20*time.Second, func() bool { return n.client(n.options.Address, port).Info(n.ctx, "server").Err() == nil }) {
		output, _ := os.ReadFile(log.Name())
		return fmt.Errorf("redis-server does not respond on port %d: %s", port, output)
	}
	return nil
}

func (n *redisNode) await(timeout time.Duration, done func() bool) bool {
	return wait.PollUntilContextTimeout(n.ctx, 20*time.Millisecond, timeout, true,
		func(context.Context) (bool, error) { return done(), nil }) == nil
}

func (n *redisNode) client(address string, port int) *redis.Client {
	n.mutex.Lock()
	defer n.mutex.Unlock()
	endpoint := net.JoinHostPort(address, strconv.Itoa(port))
	if n.clients[endpoint] == nil {
		n.clients[endpoint] = redis.NewClient(&redis.Options{
			Addr: endpoint, Password: n.options.Password, TLSConfig: n.tls, Protocol: 2, DisableIdentity: true,
			DialTimeout: dialTime, MaxRetries: 1, // a failover closes the connections of all clients
			ContextTimeoutEnabled: true, Dialer: n.dial,
		})
	}
	return n.clients[endpoint]
}

// dial connects from the member's own address, so that a firewall can cut the member off.
func (n *redisNode) dial(ctx context.Context, network, endpoint string) (net.Conn, error) {
	dialer := &net.Dialer{Timeout: dialTime, LocalAddr: &net.TCPAddr{IP: net.ParseIP(n.options.Address)}}
	if n.tls == nil {
		return dialer.DialContext(ctx, network, endpoint)
	}
	return (&tls.Dialer{NetDialer: dialer, Config: n.tls}).DialContext(ctx, network, endpoint)
}

func (n *redisNode) store(address string) *redis.Client { return n.client(address, n.options.Port) }

func (n *redisNode) isolate(isolated bool) {
	signal := syscall.SIGCONT
	if isolated {
		signal = syscall.SIGSTOP
	}
	for _, process := range n.processes {
		_ = process.Process.Signal(signal) // it may have exited
	}
}

func (n *redisNode) slow(isSlow bool) {
	if n.isolate(isSlow); isSlow {
		time.AfterFunc(downAfter*time.Millisecond*3/4, func() { n.isolate(false) })
	}
}

func (n *redisNode) stop() {
	n.cancel()
	for _, process := range n.processes {
		_ = process.Process.Kill()
		_ = process.Wait() // reports the signal
	}
	n.mutex.Lock()
	defer n.mutex.Unlock()
	for _, client := range n.clients {
		_ = client.Close()
	}
	_ = os.RemoveAll(n.folder)
}
