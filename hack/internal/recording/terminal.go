// SPDX-License-Identifier: Apache-2.0

//go:build linux

package main

import (
	"bufio"
	"context"
	"errors"
	"fmt"
	"os"
	"os/exec"
	"slices"
	"strings"
	"sync"
	"time"

	"golang.org/x/sys/unix"
)

// The size of the terminal of the live view.
const columns, rows = 100, 30

// The live view ends each screen with endOfScreen. The sequences of cursorMoves draw nothing.
const endOfScreen = "\x1b[J"

var cursorMoves = strings.NewReplacer("\x1b[H", "", "\x1b[K", "", "\r", "", endOfScreen, "")

// watch runs a command in a pseudo-terminal until stop is called, and passes the lines of each screen to show.
func watch(ctx context.Context, command string, show func([]string)) (stop func(), err error) {
	reader, terminal, err := openTerminal()
	if err != nil {
		return nil, fmt.Errorf("open a pseudo-terminal: %w", err)
	}
	defer func() { _ = terminal.Close() }() // The command has its own copy.
	ctx, cancel := context.WithCancel(ctx)
	cmd := exec.CommandContext(ctx, "bash", "-c", "exec "+command)
	cmd.Env = append(os.Environ(), "TERM=xterm", "NO_COLOR=")
	cmd.Stdout, cmd.Stderr = terminal, os.Stderr
	go readScreens(reader, show)
	return func() { cancel(); _ = cmd.Wait() }, cmd.Start() // Wait reports only that the command was killed.
}

func readScreens(reader *os.File, show func([]string)) {
	defer func() { _ = reader.Close() }()
	buffered, screen := bufio.NewReader(reader), ""
	for {
		part, err := buffered.ReadString(endOfScreen[len(endOfScreen)-1])
		if err != nil {
			return // The command has exited.
		}
		screen += part
		if strings.HasSuffix(screen, endOfScreen) {
			show(strings.Split(strings.TrimSpace(cursorMoves.Replace(screen)), "\n"))
			screen = ""
		}
	}
}

// openTerminal returns both ends of a new pseudo-terminal.
func openTerminal() (reader, terminal *os.File, err error) {
	reader, err = os.OpenFile("/dev/ptmx", os.O_RDWR|unix.O_NOCTTY, 0)
	if err != nil {
		return nil, nil, err
	}
	descriptor := int(reader.Fd())
	number, err := unix.IoctlGetInt(descriptor, unix.TIOCGPTN)
	err = errors.Join(err, unix.IoctlSetPointerInt(descriptor, unix.TIOCSPTLCK, 0),
		unix.IoctlSetWinsize(descriptor, unix.TIOCSWINSZ, &unix.Winsize{Col: columns, Row: rows}))
	if err == nil {
		terminal, err = os.OpenFile(fmt.Sprint("/dev/pts/", number), os.O_RDWR|unix.O_NOCTTY, 0)
	}
	if err != nil {
		return nil, nil, errors.Join(err, reader.Close())
	}
	return reader, terminal, nil
}

// recorder adds a frame for each change of the shell or of the live view.
type recorder struct {
	mutex   sync.Mutex
	current frame
	frames  []frame
}

// show replaces the live view.
func (r *recorder) show(lines []string) {
	r.mutex.Lock()
	defer r.mutex.Unlock()
	r.current.view = lines
	r.frames = append(r.frames, r.current)
}

// print adds a text to the shell.
func (r *recorder) print(text string) {
	if text == "" {
		return
	}
	r.mutex.Lock()
	defer r.mutex.Unlock()
	r.current.shell = slices.Concat(r.current.shell, strings.Split(text, "\n"))
	r.frames = append(r.frames, r.current)
}

func (r *recorder) recorded() []frame {
	r.mutex.Lock()
	defer r.mutex.Unlock()
	return slices.Clone(r.frames)
}

// await waits until the live view shows a state of the rollout, and no extra pod.
func (r *recorder) await(ctx context.Context, state string) error {
	for view := ""; ; time.Sleep(time.Second) {
		frames := r.recorded()
		if len(frames) > 0 {
			view = strings.Join(frames[len(frames)-1].view, "\n")
		}
		if strings.Contains(view, "Rollout   "+state) && !strings.Contains(view, "Gateway   shop-1") {
			return nil
		}
		if ctx.Err() != nil {
			return fmt.Errorf("the live view does not show the state %s: %w\n%s", state, ctx.Err(), view)
		}
	}
}
