package main

import (
	"context"
	"errors"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"strings"

	"github.com/datapower-operator/datapower-operator/test/cluster/binaries"
)

// subject is a program in one version.
type subject struct {
	program string
	// commit is empty for the working tree.
	commit string
	// bin has the executables. config has the charts and the watches files.
	bin, config string
	crds        []string
}

func (s subject) String() string { return strings.TrimSuffix(s.program+"@"+s.commit, "@") }

func isOurs(program string) bool { return program == ours || program == product }

// commands returns the processes of the program.
func (s subject) commands() []*exec.Cmd {
	own := func(name, watches string, flags ...string) *exec.Cmd {
		flags = append(flags, "--watches-file="+filepath.Join(s.config, watches), "--leader-elect=false",
			"--metrics-bind-address=0", "--health-probe-bind-address=0")
		return exec.Command(filepath.Join(s.bin, name), flags...)
	}
	switch s.program {
	case ours:
		return []*exec.Cmd{own("helm-operator", "bench-watches.yaml")}
	case product:
		return []*exec.Cmd{own("helm-operator", "watches.yaml"), own("sidecar", "watches.yaml", "--webhooks=false")}
	}
	chart := filepath.Join(s.config, "helm-charts", "datapowerservice")
	return []*exec.Cmd{exec.Command("/proc/self/exe", s.program, chart)}
}

// prepareSubjects returns the programs of the working tree, and our programs of each earlier commit. It keeps their
// files in folder.
func prepareSubjects(ctx context.Context, folder string, o options) (subjects []subject, _ error) {
	root, err := binaries.RepositoryRoot(".")
	if err != nil {
		return nil, err
	}
	for i, commit := range append([]string{""}, o.against...) {
		source, config := root, filepath.Join(folder, fmt.Sprint("config-", i))
		if commit != "" {
			source = filepath.Join(folder, fmt.Sprint("source-", i))
			if err := buildCommit(ctx, root, commit, source); err != nil {
				return nil, fmt.Errorf("--against %s: %w", commit, err)
			}
		}
		if err := copyConfig(source, config, o.allVersions); err != nil {
			return nil, err
		}
		crds := []string{filepath.Join(source, "config/crd/bases"), filepath.Join(root, "tools/bench/workload.yaml")}
		for _, program := range o.programs {
			if commit == "" || isOurs(program) {
				subjects = append(subjects, subject{program, commit, filepath.Join(source, "bin"), config, crds})
			}
		}
	}
	return subjects, nil
}

// buildCommit unpacks a commit into the new folder source, and builds its programs there.
func buildCommit(ctx context.Context, root, commit, source string) error {
	fmt.Fprintln(os.Stderr, "building", commit)
	if err := os.Mkdir(source, 0o750); err != nil {
		return err
	}
	for _, args := range [][]string{
		{"git", "-C", root, "archive", "--output=" + source + ".tar", commit},
		{"tar", "-xf", source + ".tar"},
		{"go", "build", "-ldflags=-s -w", "-o", "bin/", "./cmd/helm-operator", "./cmd/sidecar"},
	} {
		cmd := exec.CommandContext(ctx, args[0], args[1:]...)
		cmd.Dir = source
		if output, err := cmd.CombinedOutput(); err != nil {
			return fmt.Errorf("%s: %w: %s", args[0], err, output)
		}
	}
	return nil
}

// copyConfig copies the charts and watches.yaml, and adds a watches file for the benchmark's own kind. A chart from
// before the value listOlderVersions always lists all versions.
func copyConfig(source, config string, allVersions bool) error {
	const charts, values = "helm-charts", "helm-charts/datapowerservice/values.yaml"
	copyFile := func(from, to string, replacements ...string) error {
		data, err := os.ReadFile(filepath.Join(source, from))
		if err != nil {
			return err
		}
		text := strings.NewReplacer(replacements...).Replace(string(data))
		return os.WriteFile(filepath.Join(config, to), []byte(text), 0o600)
	}
	return errors.Join(
		os.CopyFS(filepath.Join(config, charts), os.DirFS(filepath.Join(source, charts))),
		copyFile(values, values, "listOlderVersions: true", fmt.Sprint("listOlderVersions: ", allVersions)),
		copyFile("watches.yaml", "watches.yaml"),
		copyFile("watches.yaml", "bench-watches.yaml",
			"group: datapower.ibm.com\n  version: v1beta3\n  kind: DataPowerService",
			"group: bench.example\n  version: v1\n  kind: Gateway"),
	)
}
