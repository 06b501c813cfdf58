package gateway

import (
	"errors"
	"maps"
	"slices"
	"time"

	"github.com/datapower-operator/datapower-operator/test/gateway/config"
)

// minQuiesceTimeout is the shortest timeout that gateways take for all of them, in seconds.
const minQuiesceTimeout = 60

// idleTime is how long the handlers of a quiescing domain must be idle until they go down. No record names a time.
const idleTime = 2 * time.Second

// quiescence is from when on a domain accepts nothing new, and until when open transactions are waited for.
type quiescence struct {
	from, until time.Time
	// down means that the handlers are down, and their connections are closed.
	down bool
}

// quiesceState is what the field Quiesce of a summary says (ScottW514/terraform-provider-datapower,
// internal/provider/actions/process.go): nothing while the domain serves.
func (i *Instance) quiesceState(domain string) string {
	now := i.host.clock.Now()
	i.mutex.Lock()
	defer i.mutex.Unlock()
	order, quiet := i.quiesced[domain]
	if !quiet || now.Before(order.from) {
		return ""
	}
	return word(order.down, "quiesced", "quiescing")
}

// quiesce makes a domain quiesce as the parameters of an action say.
func (i *Instance) quiesce(domain string, args arguments) {
	i.mutex.Lock()
	defer i.mutex.Unlock()
	if _, quiet := i.quiesced[domain]; quiet {
		return
	}
	from := i.host.clock.Now().Add(time.Duration(args.number("delay")) * time.Second)
	order := quiescence{from: from, until: from.Add(time.Duration(args.number("timeout")) * time.Second)}
	i.quiesced[domain] = order
	i.stopHandlersWhenIdle(domain, order, false)
}

// stopHandlersWhenIdle ends a quiescence in the background. The handlers go down, as IBM's documentation of the command
// appliance-quiesce says, so their connections are closed. After the timeout, that also breaks open transactions.
func (i *Instance) stopHandlersWhenIdle(domain string, order quiescence, wasIdle bool) {
	time.AfterFunc(idleTime/10, func() {
		for _, conn := range i.stopIdleHandlers(domain, order, wasIdle) {
			_ = conn.Close()
		}
	})
}

// stopIdleHandlers returns the connections to close. If it is too early for that, it plans another attempt. Two
// attempts in a row must find the handlers idle, because a process that was starved of CPU may have unread requests.
func (i *Instance) stopIdleHandlers(domain string, order quiescence, wasIdle bool) []*target {
	i.mutex.Lock()
	defer i.mutex.Unlock()
	if i.closed || i.quiesced[domain] != order {
		return nil
	}
	now := i.host.clock.Now()
	busy := now.Sub(order.from) < idleTime
	for handler, served := range i.served {
		if handler.domain == domain && (served.open > 0 || now.Sub(served.lastEnd) < idleTime) {
			busy = true
		}
	}
	if (busy || !wasIdle) && now.Before(order.until) {
		i.stopHandlersWhenIdle(domain, order, !busy)
		return nil
	}
	order.down = true
	i.quiesced[domain] = order
	return slices.DeleteFunc(slices.Collect(maps.Keys(i.conns)), func(conn *target) bool {
		return conn.http == nil || conn.http.domain != domain
	})
}

func (i *Instance) unquiesce(domain string, _ arguments) {
	i.mutex.Lock()
	defer i.mutex.Unlock()
	delete(i.quiesced, domain)
}

// inAllDomains makes the action for the whole gateway. The default domain goes on, and with it the health check, as IBM's
// documentation of the command appliance-quiesce says.
func inAllDomains(do func(*Instance, string, arguments)) func(*call, arguments) (any, error) {
	return func(c *call, args arguments) (any, error) {
		if args.text("timeout") != "" && args.number("timeout") < minQuiesceTimeout {
			return nil, errors.New("the timeout must be 60 seconds or more")
		}
		for _, domain := range c.config.Domains {
			if domain.Name != config.DefaultDomain {
				do(c.Instance, domain.Name, args)
			}
		}
		return nil, nil
	}
}

// errNoDomain refuses an action for a domain that does not exist.
var errNoDomain = errors.New("the domain does not exist")

// inDomain makes the action for the domain that its parameter names.
func inDomain(do func(*Instance, string, arguments)) func(*call, arguments) (any, error) {
	return func(c *call, args arguments) (any, error) {
		name := args.text("name")
		if c.config.Domain(name) == nil || !c.rights.in(name, accessExecute) {
			return nil, errNoDomain
		}
		do(c.Instance, name, args)
		return nil, nil
	}
}
