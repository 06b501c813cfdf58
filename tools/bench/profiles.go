package main

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"io"
	"net/http"
	"os"
	"os/exec"
	"path/filepath"
	"sync/atomic"

	"github.com/google/pprof/profile"
	"golang.org/x/sync/errgroup"
	"k8s.io/apimachinery/pkg/util/wait"

	"github.com/datapower-operator/datapower-operator/test/cluster/ports"
)

// cpuSlice asks for a part of a CPU profile. A request must name its length, and the length of a phase is not known.
const cpuSlice = "profile?seconds=5"

// profiles reads Go's profiles of programs. It saves them if it has a folder.
type profiles struct {
	folder, prefix string
	addresses      map[string]string // by program
}

// enable makes a program serve its profiles on loopback. The program keeps its address after a restart.
func (p *profiles) enable(cmd *exec.Cmd) error {
	if p.addresses == nil {
		p.addresses = map[string]string{}
	}
	program := filepath.Base(cmd.Path)
	if p.addresses[program] == "" {
		port, err := ports.Free()
		if err != nil {
			return err
		}
		p.addresses[program] = fmt.Sprintf("127.0.0.1:%d", port)
	}
	cmd.Args = append(cmd.Args, "--pprof-bind-address="+p.addresses[program])
	return nil
}

// record runs a phase, and saves the CPU profile of the whole phase and the heap profile at its end.
func (p *profiles) record(ctx context.Context, phase string, run func() error) error {
	if p.folder == "" {
		return run()
	}
	if err := os.MkdirAll(p.folder, 0o750); err != nil {
		return err
	}
	var group errgroup.Group
	var hasEnded atomic.Bool
	for program, address := range p.addresses {
		path := filepath.Join(p.folder, fmt.Sprintf("%s-%s-%s", p.prefix, phase, program))
		group.Go(func() error {
			if err := awaitProfiles(ctx, address); err != nil {
				return fmt.Errorf("wait for the profiles of %s: %w", program, err)
			}
			var parts []*profile.Profile
			for len(parts) == 0 || !hasEnded.Load() {
				part, err := fetchProfile(ctx, address, cpuSlice)
				if err != nil {
					return fmt.Errorf("profile the CPU of %s: %w", program, err)
				}
				parts = append(parts, part)
			}
			heap, err := fetchProfile(ctx, address, "heap?gc=1")
			if err != nil {
				return fmt.Errorf("profile the heap of %s: %w", program, err)
			}
			return errors.Join(saveProfile(path+".cpu.pprof", parts...), saveProfile(path+".heap.pprof", heap))
		})
	}
	err := run()
	hasEnded.Store(true)
	return errors.Join(err, group.Wait())
}

// awaitProfiles waits until a starting program serves its profiles.
func awaitProfiles(ctx context.Context, address string) error {
	return wait.PollUntilContextTimeout(ctx, sampleTime, stallTime, true, func(ctx context.Context) (bool, error) {
		_, err := fetch(ctx, address, "")
		return err == nil, nil
	})
}

func fetchProfile(ctx context.Context, address, path string) (*profile.Profile, error) {
	data, err := fetch(ctx, address, path)
	if err != nil {
		return nil, err
	}
	return profile.ParseData(data)
}

func fetch(ctx context.Context, address, path string) ([]byte, error) {
	request, err := http.NewRequestWithContext(ctx, http.MethodGet, "http://"+address+"/debug/pprof/"+path, nil)
	if err != nil {
		return nil, err
	}
	response, err := http.DefaultClient.Do(request)
	if err != nil {
		return nil, err
	}
	defer response.Body.Close()
	if response.StatusCode != http.StatusOK {
		return nil, errors.New(response.Status)
	}
	return io.ReadAll(response.Body)
}

func saveProfile(path string, parts ...*profile.Profile) error {
	merged, err := profile.Merge(parts)
	if err != nil {
		return fmt.Errorf("merge the parts of %s: %w", path, err)
	}
	var data bytes.Buffer
	if err := merged.Write(&data); err != nil {
		return err
	}
	return os.WriteFile(path, data.Bytes(), 0o600)
}
