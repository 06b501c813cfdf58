// SPDX-License-Identifier: Apache-2.0

//go:build e2e

package sdk_test

import (
	"fmt"
	"os/exec"
	"path/filepath"
	"runtime"
	"strings"
	"syscall"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/datapower-operator/datapower-operator/test/cluster/process"
	"github.com/datapower-operator/datapower-operator/test/e2e/internal/byolm"
	"github.com/datapower-operator/datapower-operator/test/e2e/internal/smallrequests"
)

// builders are those of Docker. Each has its value of DOCKER_BUILDKIT, and a text that only its output contains.
var builders = []struct{ name, buildKit, prints string }{
	{"classic", "0", "Step 1/"},
	{"buildkit", "1", "load build definition"},
}

func TestTheInstallPageWithBothBuildersOfDebiansDocker(t *testing.T) {
	w := byolm.New(t)
	smallrequests.Install(w.Env)
	c := newClone(w)
	simulator := w.Load(filepath.Join(w.Repository, "dist/olm/simulator.tar"), "localhost/simulator:")
	c.useDocker()
	w.Phase("a base image with Go", func() { c.shell("test/e2e/weekly/sdk/docker-base.sh ~/docker/base") })
	for _, builder := range builders {
		w.Phase("the builder "+builder.name+" leads to a gateway", func() {
			// Each builder has its own repository, because the node does not pull a name that it already has.
			repository := registry + "/" + builder.name
			c.environment = append(c.environment, "DOCKER_BUILDKIT="+builder.buildKit, "REGISTRY="+repository)
			assert.Contains(w, c.shell("make bundle-build"), builder.prints)
			removal := c.install()
			w.Kubectl("create", "namespace", byolm.Gateways)
			w.Until("the webhooks respond", func() error {
				_, err := c.tryShell("kubectl apply --dry-run=server -f config/samples/service-minimal.yaml")
				return err
			})
			w.Serve(simulator)
			system := w.At(byolm.Everywhere)
			image := system.Field("deployment/"+byolm.Operator, ".spec.template.spec.containers[0].image")
			assert.Equal(w, repository+"/datapower-operator:"+w.Version, image)
			assert.Contains(w, c.shell("docker run --rm --network=none "+image+" --version"), w.Version+" (go")

			w.Kubectl("delete", "namespace", byolm.Gateways)
			c.shell("make uninstall CLUSTER=existing")
			c.remove(removal)
		})
	}
	w.Phase("docker load takes the archive of make image", func() {
		c.shell("make image IMAGE_ARCH=" + runtime.GOARCH + "\ndocker load --input dist/datapower-operator.tar")
		printed := c.shell("docker run --rm --network=none --pull=never datapower-operator:" + w.Version + " --version")
		assert.Contains(w, printed, "helm-operator "+w.Version+" (go")
	})
	smallrequests.Remove(w.Env)
}

// startDocker starts the engine in the folder $0. The engine's own /run hides any Docker or containerd of the machine.
const startDocker = `mount -t tmpfs none /run
	exec dockerd --config-file="$0/daemon.json" --host="unix://$0/socket" --data-root="$0/data" \
		--bridge=none --iptables=false --ip-forward=false --cgroup-parent=` + dockerCgroup

const dockerCgroup = "datapower-docker-test"

// useDocker starts the Docker that hack/e2e.sh has unpacked. It runs in the node's network, to reach the registry.
func (c *clone) useDocker() {
	c.Helper()
	programs, state := filepath.Join(c.Repository, "bin/debian-docker/usr"), filepath.Join(c.Scratch, "docker")
	path := strings.TrimSpace(c.shell(`mkdir ~/docker; echo "$PATH"`))
	c.environment = append(c.environment,
		fmt.Sprintf("PATH=%s/bin:%[1]s/sbin:%s", programs, path), "DOCKER_HOST=unix://"+state+"/socket",
		"CONTAINER_BUILD_FLAGS=--network=none --build-arg GO_IMAGE=localhost/go")
	// Without this setting, the engine writes its key to /etc/docker.
	c.write("../docker/daemon.json", fmt.Sprintf(`{"deprecated-key-path": %q}`, state+"/key.json"))

	// The processes and mounts of the engine end with their namespaces.
	cmd := exec.Command("nsenter", c.network, "unshare", "--mount", "--pid", "--mount-proc", "--kill-child",
		"sh", "-ec", startDocker, state)
	cmd.Env = c.environment
	engine, err := process.Start("dockerd", cmd, filepath.Join(state, "log"))
	require.NoError(c, err)
	c.Cleanup(func() {
		engine.Stop(syscall.SIGKILL, time.Minute)
		remove := exec.Command("find", "/sys/fs/cgroup", "-type", "d", "-path", "*/"+dockerCgroup+"*", "-delete")
		output, err := remove.CombinedOutput()
		assert.NoError(c, err, "%s", output)
	})
	c.Until("Docker responds", func() error {
		if _, err := c.tryShell("docker info"); err != nil {
			return fmt.Errorf("%w; the engine's log ends with:\n%s", err, engine.Log(10))
		}
		return nil
	})
	c.Log(c.shell("docker version --format 'Docker {{.Client.Version}} with the engine {{.Server.Version}}'"))
}
