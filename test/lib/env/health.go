// SPDX-License-Identifier: Apache-2.0

package env

import (
	"bytes"
	"fmt"
	"io"
	"os"
	"regexp"
	"strings"
	"sync"
	"testing"
)

var (
	// crashes are the texts by which a log reports a panic, a fatal error of Go's runtime or a data race.
	// controller-runtime, net/http and the conversion webhook recover from a panic, and only log it.
	crashes = []string{"panic: ", "panic serving", "Observed a panic", `"panic"`, "fatal error: ", "WARNING: DATA RACE"}
	// denial matches the API server's response to a request that RBAC does not allow, also inside of a JSON string.
	denial = regexp.MustCompile(`forbidden: User \S+ cannot `)
)

// supervised has the *Program of each test that has not ended, as a key.
var supervised sync.Map

// health is what is known about the faults of a program.
type health struct {
	sync.Mutex
	// mayExit is true if the test expects the program to exit.
	mayExit bool
	// hasShippedRole is true if a denied request is a fault.
	hasShippedRole bool
	// scanned is the length of the log's part that has been checked.
	scanned int64
	fault   error
}

// AllowExit declares that the program may exit from now on. A panic still fails the test. [Program.Stop] implies it.
func (p *Program) AllowExit() {
	p.health.Lock()
	defer p.health.Unlock()
	p.health.mayExit = true
}

// fault returns the program's first panic, data race, denied request or unexpected exit.
func (p *Program) fault() error {
	p.health.Lock()
	defer p.health.Unlock()
	if p.health.fault == nil {
		p.health.fault = p.scanLog()
	}
	if p.health.fault == nil && !p.health.mayExit {
		select {
		case <-p.Ended():
			p.health.fault = fmt.Errorf("unexpected exit: %w\n%s", p.Err(), p.Log(logLines))
		default:
		}
	}
	return p.health.fault
}

// scanLog checks the complete lines that the program has logged since the last call.
func (p *Program) scanLog() error {
	log, err := os.Open(p.LogPath())
	if err != nil {
		return err
	}
	defer log.Close()
	if _, err := log.Seek(p.health.scanned, io.SeekStart); err != nil {
		return err
	}
	added, err := io.ReadAll(log)
	if err != nil {
		return err
	}
	lines := string(added[:bytes.LastIndexByte(added, '\n')+1])
	p.health.scanned += int64(len(lines))
	if err := crashIn(p.Name(), lines); err != nil {
		return err
	}
	if at := denial.FindStringIndex(lines); at != nil && p.health.hasShippedRole {
		return fmt.Errorf("%s needs a permission that config/rbac lacks:\n%s", p.Name(), excerpt(lines, at[0], 1))
	}
	return nil
}

// crashIn returns an error if the output of a program reports a panic or a data race.
func crashIn(program, output string) error {
	for _, text := range crashes {
		if at := strings.Index(output, text); at >= 0 {
			return fmt.Errorf("%s reported a panic or a data race:\n%s", program, excerpt(output, at, logLines))
		}
	}
	return nil
}

// excerpt returns up to count lines of a text, beginning with the line that contains the offset.
func excerpt(text string, offset, count int) string {
	lines := strings.Split(text[strings.LastIndexByte(text[:offset], '\n')+1:], "\n")
	return strings.Join(lines[:min(count, len(lines))], "\n")
}

// faultFor returns a fault of the programs that a test depends on. These are the programs of the test itself, of its
// parents and of the shared cluster.
func faultFor(t testing.TB) error {
	for key := range supervised.Range {
		p := key.(*Program)
		if owner := p.t.Name(); owner != setupName && !strings.HasPrefix(t.Name()+"/", owner+"/") {
			continue
		}
		if err := p.fault(); err != nil {
			return err
		}
	}
	return nil
}

// RequireHealthy ends the test if one of its programs has a fault. Every wait of this package calls it, so only a test
// with a loop of its own needs to.
func RequireHealthy(t testing.TB) {
	t.Helper()
	if err := faultFor(t); err != nil {
		t.Fatal(err)
	}
}
