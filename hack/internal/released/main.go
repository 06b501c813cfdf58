// Command released keeps the names that users rely on, such as flags, fields and metrics. It fails if a name in
// names.txt is gone, or if the checkout has a name that is not listed. With -add, it lists the checkout's names.
//
// The list is complete in each commit, so any commit can become a release without a further step.
package main

import (
	"errors"
	"flag"
	"fmt"
	"os"
	"strings"

	"k8s.io/apimachinery/pkg/util/sets"
)

const adviceForLostNames = `Keep each name that a release has, as a deprecated alias if need be.
If a name has only moved, extend the patterns in hack/internal/released/files.go.
If no release in test/releases.txt has the name, delete its line from the list`

const adviceForNewNames = `Users can rely on these names, so they can never change after a release.
If the names are final, run 'go run ./hack/internal/released -add' and commit the list`

func main() {
	root := flag.String("root", ".", "the checkout, with its programs in bin/")
	list := flag.String("list", "hack/internal/released/names.txt", "the names that must stay")
	add := flag.Bool("add", false, "add the checkout's names to the list")
	flag.Parse()
	if err := run(*root, *list, *add); err != nil {
		fmt.Fprintln(os.Stderr, err)
		os.Exit(1)
	}
}

func run(root, list string, add bool) error {
	text, err := os.ReadFile(list)
	if err != nil {
		return err
	}
	released := sets.New(strings.Split(string(text), "\n")...).Delete("")
	current, err := namesInFiles(os.DirFS(root))
	if err != nil {
		return err
	}
	flags, err := flagsOfPrograms(root)
	if err != nil {
		return err
	}
	current.Insert(flags...)
	current.Insert(hiddenFlags(root, sets.List(released.Difference(current)))...)
	if add {
		return os.WriteFile(list, []byte(strings.Join(sets.List(released.Union(current)), "\n")+"\n"), 0o644)
	}
	if err := compare(released, current); err != nil {
		return fmt.Errorf("%s: %w", list, err)
	}
	fmt.Printf("all %d listed names exist, and the list is complete\n", released.Len())
	return nil
}

func compare(released, current sets.Set[string]) error {
	if released.Len() == 0 {
		return fmt.Errorf("the list is empty: restore it from Git")
	}
	var lost, unlisted error
	if gone := sets.List(released.Difference(current)); len(gone) > 0 {
		lost = fmt.Errorf("these names are gone:\n  %s\n%s", strings.Join(gone, "\n  "), adviceForLostNames)
	}
	if added := sets.List(current.Difference(released)); len(added) > 0 {
		unlisted = fmt.Errorf("these names are not listed:\n  %s\n%s", strings.Join(added, "\n  "), adviceForNewNames)
	}
	return errors.Join(lost, unlisted)
}
