// SPDX-License-Identifier: Apache-2.0

//go:build sentinel

package peering

import (
	"errors"
	"fmt"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/redis/go-redis/v9"
)

const entriesKey = "entries"

// sentinel sends a command about the peering to the Sentinel at an address.
func (n *redisNode) sentinel(address, verb string, arguments ...any) *redis.Cmd {
	return n.client(address, n.options.MonitorPort).Do(n.ctx, append([]any{"sentinel", verb, n.options.Name}, arguments...)...)
}

func (n *redisNode) primaryOf(address string) (string, error) {
	endpoint, err := n.sentinel(address, "get-master-addr-by-name").StringSlice()
	if err != nil {
		return "", err
	}
	return endpoint[0], nil
}

// known returns the masters, replicas or sentinels that the own Sentinel lists.
func (n *redisNode) known(arguments ...any) []map[string]string {
	command := redis.NewMapStringStringSliceCmd(n.ctx, append([]any{"sentinel"}, arguments...)...)
	_ = n.client(n.options.Address, n.options.MonitorPort).Process(n.ctx, command) // without a response there are no rows
	return command.Val()
}

func (n *redisNode) rows() (rows []Row) {
	for _, instance := range slices.Concat(n.known("masters"), n.known("replicas", n.options.Name)) {
		flags := strings.Split(instance["flags"], ",")
		down := slices.Contains(flags, "s_down") || n.options.Variant.LinkEager && slices.Contains(flags, "disconnected")
		primary := slices.Contains(flags, "master")
		rows = append(rows, Row{
			Address: instance["ip"], Primary: primary, Up: !down && (primary || instance["master-link-status"] == "ok"),
			Offset: number(instance["slave-repl-offset"]), Pending: number(instance["link-pending-commands"]),
			Priority: number(instance["slave-priority"]) / 2,
		})
	}
	return rows
}

func (n *redisNode) own() Row {
	info := n.store(n.options.Address).InfoMap(n.ctx, "replication").Val()["Replication"]
	return Row{
		Address: n.options.Address, Primary: info["role"] == "master", Up: info["master_link_status"] == "up",
		Offset: number(info["slave_repl_offset"]), Priority: n.options.Priority,
	}
}

func number(text string) int {
	parsed, _ := strconv.Atoi(text)
	return parsed
}

func (n *redisNode) reset() error { return n.sentinel(n.options.Address, "reset").Err() }

func (n *redisNode) write(entry string) error {
	primary, err := n.primaryOf(n.options.Address)
	if err == nil {
		err = n.store(primary).RPush(n.ctx, entriesKey, entry).Err()
	}
	if err != nil {
		return fmt.Errorf("%w: %w", ErrNoPrimary, err)
	}
	return nil
}

func (n *redisNode) entries() []string {
	return n.store(n.options.Address).LRange(n.ctx, entriesKey, 0, -1).Val()
}

func (n *redisNode) switchPrimary() error {
	o := n.options
	if o.Variant.Switch == SwitchSentinel {
		return n.forceFailover()
	}
	var others []string
	for _, instance := range slices.Concat(n.known("masters"), n.known("replicas", o.Name), n.known("sentinels", o.Name)) {
		if ip := instance["ip"]; ip != o.Address && !slices.Contains(others, ip) && !strings.Contains(instance["flags"], "s_down") {
			others = append(others, ip)
		}
	}
	primary, err := n.primaryOf(o.Address)
	if err != nil {
		return err
	}
	if o.Variant.Switch == SwitchPause && slices.Contains(others, primary) {
		if err := n.takeOverFrom(primary); err != nil {
			return err
		}
	}
	if err := n.store(o.Address).Do(n.ctx, "replicaof", "no", "one").Err(); err != nil {
		return err
	}
	for _, other := range others { // a member that does not respond is left behind
		n.store(other).Do(n.ctx, "replicaof", o.Address, o.Port)
	}
	// All Sentinels must forget the old primary first. SENTINEL MONITOR begins with epoch 0, so a Sentinel that still
	// announces the result of an election would bring the old primary back.
	members := append([]string{o.Address}, others...)
	for _, member := range members {
		n.sentinel(member, "remove")
	}
	for _, member := range members {
		n.sentinel(member, "monitor", o.Address, o.Port, quorum)
		for name, value := range n.sentinelSettings() {
			n.sentinel(member, "set", name, value)
		}
	}
	return nil
}

// takeOverFrom lets the primary pause its writes until the own store has all of them and is the new primary. It fails
// if the own store does not catch up in time, because a forced switch would then lose writes.
func (n *redisNode) takeOverFrom(primary string) error {
	const pause = 5 * time.Second
	o := n.options
	failover := n.store(primary).Do(n.ctx, "failover", "to", o.Address, o.Port, "timeout", pause.Milliseconds())
	hasBegun := failover.Err() == nil || redis.HasErrorPrefix(failover.Err(), "FAILOVER already in progress")
	if !hasBegun { // The primary is down, or the own store is not its replica. Only a forced switch can help.
		return nil
	}
	n.await(2*pause, func() bool { return n.own().Primary })
	if !n.own().Primary {
		return errors.New("the member did not catch up with the primary in time")
	}
	return nil
}

// forceFailover lets the own Sentinel promote the own store. SENTINEL FAILOVER takes no target, so the store gets the best
// priority for a moment, and the Sentinel reads that at once.
func (n *redisNode) forceFailover() error {
	address := n.options.Address
	store, sentinel := n.store(address), n.client(address, n.options.MonitorPort)
	store.ConfigSet(n.ctx, "replica-priority", "1")
	defer store.ConfigSet(n.ctx, "replica-priority", strconv.Itoa(n.priority()))
	sentinel.Do(n.ctx, "sentinel", "debug", "info-period", 100)
	time.Sleep(400 * time.Millisecond)
	sentinel.Do(n.ctx, "sentinel", "debug", "info-period", 10_000)
	if err := n.sentinel(address, "failover").Err(); err != nil {
		return err
	}
	n.await(2*time.Second, func() bool { return n.own().Primary })
	return nil
}
