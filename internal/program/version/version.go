// SPDX-License-Identifier: Apache-2.0

// Package version reports the version of the operator's programs and of the kubectl plugin.
package version

import (
	"fmt"
	"io"
	"runtime"
	"runtime/debug"
	"strings"

	"github.com/go-logr/logr"
	"github.com/spf13/pflag"
)

// declared is the VERSION of the Makefile, for builds without make.
const declared = "0.9.0"

// linked is set through the linker by the Makefile, the Dockerfile, tools/image and hack/krew/package.sh.
var linked string

// Get returns the version of this build.
func Get() string {
	module := ""
	if info, ok := debug.ReadBuildInfo(); ok {
		module = info.Main.Version
	}
	return choose(linked, module)
}

// choose prefers the linker's version. Otherwise it returns the declared version, with the suffix of a tag such as
// v1.2.0-rc.1.
func choose(fromLinker, module string) string {
	if fromLinker != "" {
		return fromLinker
	}
	if suffix, isTagged := strings.CutPrefix(module, "v"+declared); isTagged {
		return declared + suffix
	}
	return declared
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
