// SPDX-License-Identifier: Apache-2.0

//go:build e2e

package sdk_test

import (
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strings"
	"syscall"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/datapower-operator/datapower-operator/test/cluster/node"
	"github.com/datapower-operator/datapower-operator/test/cluster/process"
	"github.com/datapower-operator/datapower-operator/test/e2e/internal/byolm"
	"github.com/datapower-operator/datapower-operator/test/lib/env"
	"github.com/datapower-operator/datapower-operator/test/lib/guide"
)

// registry is the address of tools/image/registry, on the loopback interface of the node's own network.
const registry = "127.0.0.1:5000"

// clone is a new user's copy of the repository, and that user's shell. The cluster is in ~/.kube/config.
type clone struct {
	*byolm.Site
	folder      string
	environment []string
	// network is the flag with which nsenter joins the node's network, where the registry listens.
	network string
	// modules and cache are this machine's GOMODCACHE and GOCACHE.
	modules, cache string
}

func newClone(w *byolm.Site) *clone {
	w.Helper()
	c := &clone{Site: w, folder: filepath.Join(w.Scratch, "clone")}
	// The copies of the tools are newer than their sources, so make does not build the tools again.
	w.Run("", "bash", "-euo", "pipefail", "-c", `mkdir -p "$0/clone/bin/olm" "$0/.kube"
		git ls-files -z --cached --others --exclude-standard | tar --null -T - -cf - | tar -C "$0/clone" -xf -
		cp bin/olm/opm "$0/clone/bin/olm/"
		cp bin/controller-gen bin/crd-ref-docs "$0/clone/bin/"
		cp "$KUBECONFIG" "$0/.kube/config"`, w.Scratch)

	pid, err := node.Process(filepath.Join(filepath.Dir(w.Kubeconfig), "run", "node"))
	require.NoError(w, err)
	c.network = fmt.Sprintf("--net=/proc/%d/ns/net", pid)
	bin := filepath.Join(w.Repository, "bin")
	serve := exec.Command("nsenter", c.network, filepath.Join(bin, "registry"))
	server, err := process.Start("registry", serve, filepath.Join(w.Scratch, "registry.log"))
	require.NoError(w, err)
	w.Cleanup(func() { server.Stop(syscall.SIGTERM, time.Second) })

	c.modules, c.cache = w.Run("", "go", "env", "GOMODCACHE"), w.Run("", "go", "env", "GOCACHE")
	c.environment = []string{
		"HOME=" + w.Scratch, "PATH=" + filepath.Dir(w.KubectlPath()) + ":" + bin + ":" + os.Getenv("PATH"),
		"GOMODCACHE=" + c.modules, "GOCACHE=" + c.cache, "GOFLAGS=" + os.Getenv("GOFLAGS"), "CGO_ENABLED=0",
		"GOPROXY=off", "REGISTRY=" + registry,
	}
	return c
}

// useBuildah selects buildah, and makes a base image from the installed Go, so that the test pulls nothing from the
// internet.
func (c *clone) useBuildah() {
	c.Helper()
	c.write("../registries.conf", fmt.Sprintf("[[registry]]\nlocation = %q\ninsecure = true\n", registry))
	c.environment = append(c.environment,
		"CONTAINERS_REGISTRIES_CONF="+filepath.Join(c.Scratch, "registries.conf"),
		"BUILDAH_ISOLATION=chroot", "BUILDAH_LAYERS=true",
		// With its own mount namespace, buildah leaves no mount in the temporary folder.
		fmt.Sprintf("CONTAINER_TOOL=nsenter %s unshare --mount buildah --root %s/images --runroot %[2]s/run",
			c.network, c.Scratch),
		"CONTAINER_BUILD_FLAGS=--pull-never --build-arg GO_IMAGE=localhost/go "+
			fmt.Sprintf("--volume %s:/go/pkg/mod --volume %s:/go/cache", c.modules, c.cache),
	)
	c.shell(`mkdir -p ~/base/bin ~/base/tmp
		for name in sh chmod; do cp "$(command -v busybox)" ~/base/bin/$name; done
		$CONTAINER_TOOL from --name go scratch
		$CONTAINER_TOOL copy go ~/base /
		$CONTAINER_TOOL copy go "$(go env GOROOT)" /usr/local/go
		$CONTAINER_TOOL config --env PATH=/usr/local/go/bin:/bin --env GOPATH=/go --env GOCACHE=/go/cache \
			--env GOPROXY=off go
		$CONTAINER_TOOL commit --rm go localhost/go`)
}

// install runs the first commands of the install page, and returns the printed command that removes the operator.
func (c *clone) install() (removal string) {
	c.Helper()
	_, commands, _ := strings.Cut(c.blocks("docs/install.md", "sh")[0], "\n") // The first line sets REGISTRY.
	return c.commandAfter("To remove the operator, run: ", c.shell(commands))
}

// remove runs the printed removal, which keeps the namespace, and then the printed command that deletes the namespace.
func (c *clone) remove(removal string) {
	c.Helper()
	deletion := c.commandAfter("To delete all of that too, run: ", c.shell(removal))
	system := c.At(byolm.Everywhere)
	system.Gone("deployment/" + byolm.Operator)
	require.Equal(c, "Active", c.Field("namespace/"+byolm.Everywhere, ".status.phase"))
	c.shell(deletion)
	c.Gone("namespace/" + byolm.Everywhere)
}

// commandAfter returns the rest of the line in which an output has a given text.
func (c *clone) commandAfter(text, output string) string {
	c.Helper()
	require.Contains(c, output, text)
	_, rest, _ := strings.Cut(output, text)
	command, _, _ := strings.Cut(rest, "\n")
	return command
}

func (c *clone) tryShell(script string) (string, error) {
	cmd := exec.CommandContext(c.Context(), "bash", "-euo", "pipefail", "-c", script)
	cmd.Dir, cmd.Env = c.folder, c.environment
	output, err := cmd.CombinedOutput()
	return string(output), err
}

func (c *clone) shell(script string) string {
	c.Helper()
	output, err := c.tryShell(script)
	require.NoError(c, err, "%s\n%s", script, output)
	return output
}

func (c *clone) write(file, text string) {
	c.Helper()
	require.NoError(c, os.WriteFile(filepath.Join(c.folder, file), []byte(text), 0o600))
}

// blocks returns the code blocks of a document that have a language, without the indentation of a list.
func (c *clone) blocks(document, language string) (blocks []string) {
	c.Helper()
	text, err := os.ReadFile(filepath.Join(c.folder, document))
	require.NoError(c, err)
	block := regexp.MustCompile("(?s)(\n *)```" + language + "(\n.*?)```")
	for _, match := range block.FindAllStringSubmatch(string(text), -1) {
		blocks = append(blocks, strings.ReplaceAll(match[2], match[1], "\n")[1:])
	}
	require.NotEmpty(c, blocks, "%s has no block of %s", document, language)
	return blocks
}

// edit makes the edits that a document shows. Each diff begins with a comment that names its file.
func (c *clone) edit(document string) {
	c.Helper()
	for _, block := range c.blocks(document, "diff") {
		file, diff, _ := strings.Cut(strings.TrimPrefix(block, "# "), "\n")
		for _, hunk := range guide.Hunks(diff) {
			if hunk.Before == "" {
				c.write(file, hunk.After)
			} else {
				env.EditFile(c, filepath.Join(c.folder, file), hunk.Before, hunk.After)
			}
		}
	}
}
