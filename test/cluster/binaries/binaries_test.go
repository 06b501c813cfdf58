package binaries

import (
	"context"
	"os"
	"path/filepath"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"go.uber.org/goleak"
)

func TestMain(m *testing.M) { goleak.VerifyTestMain(m) }

func write(t *testing.T, content string, mode os.FileMode, path ...string) {
	t.Helper()
	file := filepath.Join(path...)
	require.NoError(t, os.MkdirAll(filepath.Dir(file), 0o755))
	require.NoError(t, os.WriteFile(file, []byte(content), mode))
}

// fakeGo stands for the go command: `go build` appends a line to the file "builds" of the repository, fails if there is a file "fail",
// waits while there is a file "gate", and writes programs that name the flags they were built with.
const fakeGo = `#!/bin/sh
root=${0%/*}/..
case "$1" in
env) echo "$FAKE_GO_VERSION";;
list) printf '\nk8s.io/kubernetes@v1.36.3\n';;
build)
	echo started >> $root/builds
	if [ -e $root/fail ]; then echo "x.go:1: no such thing" >&2; exit 1; fi
	while [ -e $root/gate ]; do sleep 0.01; done
	for package in "$@"; do
		case "$package" in
		*/server/v3) program=server;;
		*/cmd/*|./*) program=$(basename "$package");;
		*) continue;;
		esac
		printf '#!/bin/sh\n# %s CGO_ENABLED=%s\n' "$*" "$CGO_ENABLED" > "$4/$program"; chmod 755 "$4/$program"
	done;;
esac
`

// repository is a folder that looks like this repository as far as this package cares, with fakeGo in the PATH.
func repository(t *testing.T) string {
	t.Helper()
	root := t.TempDir()
	for _, set := range RealNode() {
		for _, name := range set.files {
			write(t, name, 0o600, root, set.dir, name)
		}
	}
	write(t, fakeGo, 0o755, root, "path", "go")
	t.Setenv("PATH", filepath.Join(root, "path")+":"+os.Getenv("PATH"))
	t.Setenv("FAKE_GO_VERSION", "go1.26.8")
	t.Setenv(EnvDir, "")
	t.Setenv(EnvVersion, "")
	t.Setenv("XDG_CACHE_HOME", filepath.Join(root, "cache"))
	return root
}

func builds(t *testing.T, root string) int {
	t.Helper()
	data, err := os.ReadFile(filepath.Join(root, "builds"))
	if !os.IsNotExist(err) {
		require.NoError(t, err)
	}
	return strings.Count(string(data), "\n")
}

func quiet(string) {}

func TestProgramsAreBuiltOnceAndFoundFromInsideTheRepository(t *testing.T) {
	root := repository(t)
	t.Chdir(filepath.Join(root, "tools"))
	_, err := Find(ControlPlane)
	require.ErrorIs(t, err, ErrMissing)
	assert.ErrorContains(t, err, "etcd, kwok, kube-apiserver, kube-controller-manager, kube-scheduler, kubectl")
	for range 2 {
		dir, err := Build(context.Background(), root, quiet, ControlPlane)
		require.NoError(t, err)
		assert.Equal(t, filepath.Join(root, ".cluster", "bin"), dir)
		found, err := Find(ControlPlane)
		require.NoError(t, err)
		assert.Equal(t, dir, found)
		assert.Equal(t, 1, builds(t, root))
	}
	program, err := os.ReadFile(filepath.Join(BinDir(root), "kubectl"))
	require.NoError(t, err)
	for _, want := range []string{"version.gitVersion=v1.36.3", "version.gitMinor=36", "CGO_ENABLED=0"} {
		assert.Contains(t, string(program), want)
	}
	_, err = Build(context.Background(), root, quiet, RealNode()...)
	require.NoError(t, err)
	assert.Equal(t, 3, builds(t, root), "the sets of a real node come beside the first")
}

func TestWhatIsOutOfDateIsBuiltAgain(t *testing.T) {
	root := repository(t)
	_, err := Build(context.Background(), root, quiet, ControlPlane)
	require.NoError(t, err)
	for i, change := range []func(){
		func() { write(t, "another version", 0o600, root, "tools", "kubernetes", "go.mod") },
		func() { t.Setenv("FAKE_GO_VERSION", "go1.26.9") },
		func() { require.NoError(t, os.Remove(target(t, BinDir(root), "etcd"))) },
	} {
		change()
		_, err := Build(context.Background(), root, quiet, ControlPlane)
		require.NoError(t, err)
		assert.Equal(t, i+2, builds(t, root))
	}
}

func TestProgramsOfTheEnvironmentWinAndAreNotBuilt(t *testing.T) {
	root := repository(t)
	ready, err := Build(context.Background(), root, quiet, ControlPlane)
	require.NoError(t, err)
	other := repository(t)
	t.Chdir(other)
	t.Setenv(EnvDir, ready)
	found, err := Build(context.Background(), other, quiet, ControlPlane)
	require.NoError(t, err)
	assert.Equal(t, ready, found)
	assert.Zero(t, builds(t, other))
	t.Setenv(EnvDir, t.TempDir())
	_, err = Build(context.Background(), other, quiet, ControlPlane)
	require.ErrorIs(t, err, ErrMissing, "an incomplete directory is not silently replaced")
}

func TestAFailedBuildShowsTheCompilersWordsAndIsRepeated(t *testing.T) {
	root := repository(t)
	write(t, "", 0o600, root, "fail")
	for i := range 2 {
		_, err := Build(context.Background(), root, quiet, ControlPlane)
		require.ErrorContains(t, err, "go build ended: exit status 1\nx.go:1: no such thing")
		assert.Equal(t, i+1, builds(t, root))
	}
}

func TestBuildsOfOneRepositoryWaitForEachOtherAndCanBeStopped(t *testing.T) {
	root := repository(t)
	write(t, "", 0o600, root, "gate")
	ctx, cancel := context.WithCancel(context.Background())
	waiting := make(chan string, 10)
	var both sync.WaitGroup
	for range 2 {
		both.Go(func() {
			_, err := Build(ctx, root, func(line string) { waiting <- line }, ControlPlane)
			assert.ErrorIs(t, err, context.Canceled)
		})
	}
	for line := ""; !strings.HasPrefix(line, "another build"); {
		line = <-waiting
	}
	require.Eventually(t, func() bool { return builds(t, root) == 1 }, 30*time.Second, 10*time.Millisecond)
	cancel()
	both.Wait()
	assert.Equal(t, 1, builds(t, root))
}

func TestProgressSaysHowFarAndHowLong(t *testing.T) {
	assert.Equal(t, " 25% compiled, at most 3m30s left", progressLine(250, 1000, 71*time.Second))
	assert.Equal(t, "linking: 10s so far", progressLine(0, 1000, 10*time.Second))
}
