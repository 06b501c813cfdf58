// SPDX-License-Identifier: Apache-2.0

// Package version reports the version of the operator's programs and of the kubectl plugin.
package version

import (
	"cmp"
	"fmt"
	"io"
	"runtime"
	"runtime/debug"
	"strings"

	"github.com/go-logr/logr"
	"github.com/spf13/pflag"
)

// linked is set through the linker by the Makefile, the Dockerfile, tools/image and hack/krew/package.sh.
var linked string

// Get returns the version of this build. After a plain go build, that is the version of the Go module.
func Get() string {
	module := ""
	if info, ok := debug.ReadBuildInfo(); ok {
		module = info.Main.Version
	}
	return choose(linked, module)
}

// choose prefers the linker's version. A module's version loses its "v", because images and charts have none.
func choose(fromLinker, module string) string {
	return cmp.Or(fromLinker, strings.TrimPrefix(module, "v"), "unknown")
}

// Flag adds --version to a program's flags.
func Flag(flags *pflag.FlagSet) *bool {
	return flags.Bool("version", false, "Print the version and exit.")
}

// Print writes the output of --version.
func Print(w io.Writer, program string) error {
	_, err := fmt.Fprintf(w, "%s %s (%s %s/%s)\n", program, Get(), runtime.Version(), runtime.GOOS, runtime.GOARCH)
	return err
}

// Log writes the first line of a program's log.
func Log(log logr.Logger) {
	log.Info("Starting", "version", Get(), "goVersion", runtime.Version())
}
