// SPDX-License-Identifier: Apache-2.0

// Command exported fails if a public package exports a Go name that is not in names.txt. A released name is permanent,
// so each new one needs a decision. With -update, the command rewrites the list.
package main

import (
	"flag"
	"fmt"
	"os"
	"slices"
	"strings"
)

const advice = `Other modules can import these names, so they can never change after a release.
Begin each name with a lower-case letter, or move it into an internal/ folder.
If other modules need the name, run 'make update-exported' and commit the list`

func main() {
	update := flag.Bool("update", false, "write the current names to the list")
	flag.Parse()
	if err := run(".", "hack/internal/exported/names.txt", *update); err != nil {
		fmt.Fprintln(os.Stderr, err)
		os.Exit(1)
	}
	fmt.Println("all exported Go names are listed")
}

func run(root, list string, update bool) error {
	names, err := exportedNames(root)
	if err != nil {
		return err
	}
	if update {
		return os.WriteFile(list, []byte(strings.Join(names, "\n")+"\n"), 0o644)
	}
	text, err := os.ReadFile(list)
	if err != nil {
		return err
	}
	listed := strings.Split(string(text), "\n")
	added := slices.DeleteFunc(names, func(name string) bool { return slices.Contains(listed, name) })
	if len(added) > 0 {
		return fmt.Errorf("these exported Go names are not in %s:\n  %s\n%s", list, strings.Join(added, "\n  "), advice)
	}
	return nil
}
