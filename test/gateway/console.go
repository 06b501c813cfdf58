// SPDX-License-Identifier: Apache-2.0

package gateway

import (
	"fmt"
	"io"
	"net/http"
	"net/url"
	"slices"
	"strconv"
	"strings"
	"sync"
	"time"

	"github.com/datapower-operator/datapower-operator/api/datapower"
	"github.com/datapower-operator/datapower-operator/test/gateway/config"
	"github.com/datapower-operator/datapower-operator/test/gateway/internal/processing"
)

const (
	// maxConsoleLines bounds the log of a simulated pod, as the rotation of a node does.
	maxConsoleLines = 1000
	// consoleTime is the format of the time with which a gateway begins each line.
	consoleTime = "20060102T150405.000Z"
	// followPause is the time after which a followed log gets its new lines.
	followPause = 100 * time.Millisecond
)

// console is the standard output of a gateway.
type console struct {
	mutex sync.Mutex
	lines []consoleLine
	// dropped counts the old lines that were removed.
	dropped int
	// stdout gets each new line too. It is nil in a fleet.
	stdout io.Writer
}

type consoleLine struct {
	at   time.Time
	text string
}

func (c *console) print(now time.Time, text string) {
	c.mutex.Lock()
	defer c.mutex.Unlock()
	for line := range strings.Lines(text) {
		stamped := now.UTC().Format(consoleTime) + " " + strings.TrimSuffix(line, "\n") + "\n"
		c.lines = append(c.lines, consoleLine{now, stamped})
		if c.stdout != nil {
			_, _ = io.WriteString(c.stdout, stamped)
		}
	}
	surplus := max(0, len(c.lines)-maxConsoleLines)
	c.lines = c.lines[surplus:]
	c.dropped += surplus
}

// after returns the lines that follow the first count lines, and the count for the next call.
func (c *console) after(count int) (lines []consoleLine, next int) {
	c.mutex.Lock()
	defer c.mutex.Unlock()
	return slices.Clone(c.lines[max(0, count-c.dropped):]), c.dropped + len(c.lines)
}

// logOf returns a function that prints the messages of a domain's transactions.
func (i *Instance) logOf(domain string) processing.Log {
	tag := "[" + domain + "]"
	if domain == config.DefaultDomain {
		tag = ""
	}
	return func(line processing.Line) { i.console.print(i.host.clock.Now(), tag+line.String()) }
}

// logEmptyConnection logs a connection that has ended before a request, as a public log in the issues of
// ibm-datapower/datapower-tutorials shows it. The line has no direction.
func (i *Instance) logEmptyConnection(handler service) {
	i.logOf(handler.domain)(processing.Line{
		ID: "0x80e00161", Category: "mpgw", Level: "error",
		Source:  "source-http(" + handler.name + "): tid(1)[127.0.0.1]",
		Message: "The connection has ended before the headers of a request",
	})
}

// serveLog responds as a kubelet does to a request for the log of a container. The API server has checked the request.
func (f *Fleet) serveLog(w http.ResponseWriter, r *http.Request) {
	running := func() *Instance { return f.Instance(r.PathValue("namespace"), r.PathValue("pod")) }
	instance := running()
	query := r.URL.Query()
	switch {
	case query.Get("previous") == "true":
		http.Error(w, "a simulated pod keeps no log of a previous container", http.StatusBadRequest)
		return
	case r.PathValue("container") != datapower.ContainerName:
		fmt.Fprintf(w, "The container %s does not run on a simulated node.\n", r.PathValue("container"))
		return
	case instance == nil:
		http.Error(w, "the simulated gateway is not running", http.StatusBadRequest)
		return
	}
	lines, next := instance.console.after(0)
	lines = selectLines(lines, query, f.host.clock.Now())
	for {
		for _, line := range lines {
			if query.Get("timestamps") == "true" {
				_, _ = io.WriteString(w, line.at.UTC().Format(time.RFC3339Nano)+" ")
			}
			_, _ = io.WriteString(w, line.text)
		}
		if query.Get("follow") != "true" || running() != instance {
			return
		}
		_ = http.NewResponseController(w).Flush()
		select {
		case <-r.Context().Done():
			return
		case <-time.After(followPause):
		}
		lines, next = instance.console.after(next)
	}
}

// selectLines applies the parameters tailLines, sinceSeconds and sinceTime.
func selectLines(lines []consoleLine, query url.Values, now time.Time) []consoleLine {
	if tail, err := strconv.Atoi(query.Get("tailLines")); err == nil {
		lines = lines[max(0, len(lines)-tail):]
	}
	since, _ := time.Parse(time.RFC3339, query.Get("sinceTime")) // The zero time selects all lines.
	if seconds, err := strconv.Atoi(query.Get("sinceSeconds")); err == nil {
		since = now.Add(-time.Duration(seconds) * time.Second)
	}
	return slices.DeleteFunc(lines, func(line consoleLine) bool { return line.at.Before(since) })
}
