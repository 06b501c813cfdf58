// SPDX-License-Identifier: Apache-2.0

//go:build slow

package largeinputs_test

import (
	"fmt"
	"net/http"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/datapower-operator/datapower-operator/test/lib/env"
	"github.com/datapower-operator/datapower-operator/test/lib/guide"
	"github.com/datapower-operator/datapower-operator/test/lib/wholeoperator"
)

// This file compares the CPU time of lint and deploy.sh with that of kubectl. The times include child processes.

// projectShape describes the domains that are added to a project of init. Each domain has two ConfigMaps.
type projectShape struct {
	name                          string
	domains, scripts, scriptBytes int
	// isOverlay selects an overlay that changes nothing, and isServerSide the setting server_side of deploy.sh.
	isOverlay, isServerSide bool
}

func BenchmarkLint(b *testing.B) {
	for _, shape := range []projectShape{
		{name: "24-MiB", domains: 50, scripts: 10, scriptBytes: 50 << 10},
		{name: "few-large-files", domains: 12, scripts: 1, scriptBytes: 1000 << 10},
		{name: "many-small-files", domains: 50, scripts: 100, scriptBytes: 300},
		{name: "overlay-of-1250-keys", domains: 1, scripts: 1250, scriptBytes: 200, isOverlay: true},
		{name: "overlay-of-2500-keys", domains: 1, scripts: 2500, scriptBytes: 200, isOverlay: true},
		{name: "new-project"},
	} {
		b.Run(shape.name, func(b *testing.B) {
			path := "PATH=" + env.NeedPrograms(b) + ":" + env.NeedCluster(b) + ":" + os.Getenv("PATH")
			p := newProject(b, shape, path)
			var own, peer time.Duration
			for b.Loop() {
				own += p.cpuTime("kubectl-datapower lint " + p.target)
				peer += p.cpuTime("kubectl kustomize " + p.target)
			}
			report(b, own, peer)
		})
	}
}

// BenchmarkDeploy times the whole deployment of one edited script. Its peer is kubectl diff with kubectl apply.
func BenchmarkDeploy(b *testing.B) {
	site := wholeoperator.Start(b)
	for _, shape := range []projectShape{
		{name: "new-project"},
		{name: "24-configmaps", domains: 10, scripts: 10, scriptBytes: 2 << 10},
		{name: "100-configmaps", domains: 48, scripts: 10, scriptBytes: 2 << 10},
		{name: "many-small-files", domains: 10, scripts: 200, scriptBytes: 300},
		{name: "few-large-files", domains: 4, scripts: 1, scriptBytes: 900 << 10, isServerSide: true},
	} {
		b.Run(shape.name, func(b *testing.B) {
			e := site.In(b, shape.name)
			p := newProject(b, shape, guide.PathVariable(e), "KUBECONFIG="+e.Kubeconfig, "KUBECACHEDIR="+b.TempDir())
			namespace := " -n " + e.Namespace
			flags := fmt.Sprintf(" -k shop%s --server-side=%t", namespace, shape.isServerSide)
			const edit = "echo '// An edit.' >>shop/domains/shop/scripts/hello.js; "
			p.cpuTime("shop/create-secrets.sh" + namespace + " && shop/deploy.sh" + namespace +
				" && kubectl diff" + flags) // kubectl fills its cache.
			ownSteps := edit + "shop/deploy.sh" + namespace
			peerSteps := edit + "kubectl diff" + flags + "; kubectl apply" + flags
			var own, peer time.Duration
			for b.Loop() {
				own += p.cpuTime(ownSteps)
			}
			b.ReportMetric(p.roundTrips(e, ownSteps), "round-trips")
			for range b.N { // These rounds come last, because they leave ConfigMaps that deploy.sh would delete.
				peer += p.cpuTime(peerSteps)
			}
			b.ReportMetric(p.roundTrips(e, peerSteps), "kubectl-round-trips")
			report(b, own, peer)
		})
	}
}

// roundTrips counts the sequential round trips of a command, including its polls.
func (p project) roundTrips(e *env.Env, command string) float64 {
	network := &env.SlowNetwork{Delay: 200 * time.Millisecond}
	kubeconfig := e.InterceptAs(e.Config, func(w http.ResponseWriter, r *http.Request, apiServer http.Handler) {
		network.Before(apiServer).ServeHTTP(w, r)
	})
	p.cpuTime("export KUBECONFIG=" + kubeconfig + "; " + command)
	_, roundTrips := network.Counts()
	return float64(roundTrips)
}

func report(b *testing.B, own, peer time.Duration) {
	b.ReportMetric(0, "ns/op")
	b.ReportMetric(own.Seconds()/float64(b.N), "cpu-s")
	b.ReportMetric(peer.Seconds()/float64(b.N), "kubectl-cpu-s")
	b.ReportMetric(own.Seconds()/peer.Seconds(), "ratio")
}

// project is a folder with the project shop and its overlay prod. target is one of the two.
type project struct {
	*testing.B
	folder, target string
	variables      []string
}

func newProject(b *testing.B, shape projectShape, variables ...string) project {
	p := project{B: b, folder: b.TempDir(), target: "shop", variables: variables}
	if shape.isOverlay {
		p.target = "prod"
	}
	p.cpuTime("kubectl-datapower init shop --accept-license L-PYHE-KX6R8F")
	p.write("prod/kustomization.yaml", "resources: [../shop]")
	var generators, domains strings.Builder
	for d := range shape.domains {
		name := fmt.Sprint("d", d)
		commands := "domains/" + name + "/" + name + ".cfg"
		p.write("shop/"+commands, "statistics\n")
		fmt.Fprintf(&domains, "    - {name: %s, dpApp: {config: [%[1]s-config], local: [%[1]s-scripts]}}\n", name)
		fmt.Fprintf(&generators, "- {name: %s-config, files: [%s]}\n- name: %[1]s-scripts\n  files:\n", name, commands)
		for s := range shape.scripts {
			file := fmt.Sprintf("domains/%s/scripts/s%d.js", name, s)
			p.write("shop/"+file, scriptOf(file, shape.scriptBytes))
			fmt.Fprintln(&generators, "  -", file)
		}
	}
	p.edit("kustomization.yaml", "configMapGenerator:\n", "configMapGenerator:\n"+generators.String())
	p.edit("datapowerservice.yaml", "  domains:\n", "  domains:\n"+domains.String())
	p.edit("datapowerservice.yaml", "replicas: 1", "replicas: 0")
	p.edit("deploy.sh", "server_side=false", fmt.Sprint("server_side=", shape.isServerSide))
	return p
}

// scriptOf returns a valid script of about that size. No two scripts are equal.
func scriptOf(name string, size int) string {
	const function = "exports.step%d = function (input) {\n  // Adds the origin to a request.\n" +
		"  return {origin: '%s', count: input.count + %[1]d};\n};\n"
	var script strings.Builder
	for i := 0; script.Len() < size; i++ {
		fmt.Fprintf(&script, function, i, name)
	}
	return script.String()
}

func (p project) write(name, content string) {
	path := filepath.Join(p.folder, name)
	require.NoError(p, os.MkdirAll(filepath.Dir(path), 0o700))
	require.NoError(p, os.WriteFile(path, []byte(content), 0o600))
}

func (p project) edit(name, from, to string) {
	env.EditFile(p, filepath.Join(p.folder, "shop", name), from, to)
}

// cpuTime runs a command that must succeed.
func (p project) cpuTime(command string) time.Duration {
	cmd := exec.CommandContext(p.Context(), "sh", "-c", command)
	cmd.Dir = p.folder
	cmd.Env = append(os.Environ(), p.variables...)
	output, err := cmd.CombinedOutput()
	require.NoError(p, err, "%s: %.2000s", command, output)
	return cmd.ProcessState.UserTime() + cmd.ProcessState.SystemTime()
}
