// SPDX-License-Identifier: Apache-2.0

//go:build linux

// Recording lets the rollout gate reject a wrong script, and writes the commands and the live view as an animated SVG
// file. Run it with make recording, which starts the cluster.
package main

import (
	"context"
	"errors"
	"fmt"
	"log"
	"os"
	"os/exec"
	"slices"
	"strings"
	"time"
)

const (
	setUp = `kubectl datapower init shop --accept-license L-PYHE-KX6R8F
shop/create-secrets.sh
shop/deploy.sh`
	tearDown = `kubectl delete dp/shop secret/shop-user-admin configmap/shop-deploy-record
kubectl delete configmap --selector datapower.ibm.com/import=shop`
	liveView = "kubectl datapower status shop --watch"

	timeout = 5 * time.Minute
	// maxSize keeps the README quick to load.
	maxSize = 500_000
)

// scenes are the commands of the picture. A scene ends when the live view shows the state and has no extra pod.
var scenes = []struct{ command, state string }{
	{`echo 'session.output.write({"error": "oops"});' > shop/domains/shop/scripts/hello.js`, "Stable"},
	{"shop/deploy.sh 2>&1 | grep ^Error:", "Rejected"},
	{"kubectl datapower test shop", "Rejected"},
}

func main() {
	if len(os.Args) != 2 {
		log.Fatal("usage: recording FILE.svg")
	}
	if err := writePicture(os.Args[1]); err != nil {
		log.Fatal(err)
	}
}

func writePicture(file string) error {
	ctx, cancel := context.WithTimeout(context.Background(), timeout)
	defer cancel()
	folder, err := os.MkdirTemp("", "recording")
	if err != nil {
		return err
	}
	frames, err := record(ctx, folder)
	_, failure := run(context.Background(), folder, tearDown)
	if err := errors.Join(err, failure, os.RemoveAll(folder)); err != nil {
		return err
	}
	picture := draw(frames)
	if len(picture) > maxSize {
		return fmt.Errorf("the picture has %d bytes, but the limit is %d", len(picture), maxSize)
	}
	fmt.Printf("Writing %s: %d frames, %d KB\n", file, len(frames), len(picture)/1000)
	return os.WriteFile(file, []byte(picture), 0o600)
}

// record plays the scenes in a folder.
func record(ctx context.Context, folder string) ([]frame, error) {
	if _, err := run(ctx, folder, setUp); err != nil {
		return nil, err
	}
	var screen recorder
	stop, err := watch(ctx, liveView, screen.show)
	if err != nil {
		return nil, err
	}
	defer stop()
	if err := screen.await(ctx, "Stable"); err != nil {
		return nil, err
	}
	for _, scene := range scenes {
		screen.print(cyan + "$ " + scene.command)
		output, err := run(ctx, folder, scene.command)
		if err != nil {
			return nil, err
		}
		screen.print(output)
		if err := screen.await(ctx, scene.state); err != nil {
			return nil, err
		}
	}
	isBeforeFirstCommand := func(f frame) bool { return len(f.shell) == 0 }
	return slices.DeleteFunc(screen.recorded(), isBeforeFirstCommand), nil
}

// run omits the option pipefail, because one scene shows a deployment that must fail. Its grep fails after a success.
func run(ctx context.Context, folder, script string) (string, error) {
	cmd := exec.CommandContext(ctx, "bash", "-e", "-c", script)
	cmd.Dir = folder
	output, err := cmd.CombinedOutput()
	if err != nil {
		return "", fmt.Errorf("%s: %w\n%s", script, err, output)
	}
	return strings.TrimSpace(string(output)), nil
}
