// Command bench measures the helm-operator beside the reconciler of helm-operator-plugins. See the README.
package main

import (
	"context"
	"errors"
	"fmt"
	"os"
	"os/signal"
	"slices"
	"syscall"

	"github.com/go-logr/logr"
	"github.com/spf13/pflag"
	ctrl "sigs.k8s.io/controller-runtime"
)

// The programs that are compared.
const (
	ours    = "ours"
	stock   = "stock"
	bare    = "bare"
	product = "product"
)

var allPrograms = []string{ours, stock, bare, product}

func main() {
	ctx, stop := signal.NotifyContext(context.Background(), syscall.SIGINT, syscall.SIGTERM)
	err := run(ctx, os.Args[1:])
	stop()
	if err != nil && !errors.Is(err, pflag.ErrHelp) {
		fmt.Fprintln(os.Stderr, "bench:", err)
		os.Exit(1)
	}
}

func run(ctx context.Context, args []string) error {
	ctrl.SetLogger(logr.Discard())
	if len(args) == 2 && args[0] == stock { // started by this program
		return runStock(ctx, args[1])
	}
	if len(args) == 2 && args[0] == bare {
		return runBare(ctx, args[1])
	}
	o, err := parseOptions(args)
	if err != nil {
		return err
	}
	folder, err := os.MkdirTemp("", "datapower-bench-")
	if err != nil {
		return err
	}
	defer func() { _ = os.RemoveAll(folder) }()
	subjects, err := prepareSubjects(ctx, folder, o)
	if err != nil {
		return err
	}
	for _, n := range o.numbers {
		var columns []column
		for _, s := range subjects {
			fmt.Fprintf(os.Stderr, "measuring %s with %d\n", s, n)
			figures, err := measure(ctx, s, n, o)
			if err != nil {
				return fmt.Errorf("%s with %d: %w", s, n, err)
			}
			columns = append(columns, column{s, figures})
		}
		if err := printTable(os.Stdout, n, columns); err != nil {
			return err
		}
	}
	return nil
}

// options are the flags of the benchmark.
type options struct {
	numbers           []int
	programs, against []string
	phases            []phase
	profileFolder     string
	allVersions       bool
	listRequests      bool
}

func parseOptions(args []string) (o options, _ error) {
	flags := pflag.NewFlagSet("bench", pflag.ContinueOnError)
	flags.IntSliceVarP(&o.numbers, "n", "n", []int{10, 100}, "numbers of custom resources")
	flags.StringSliceVar(&o.programs, "programs", allPrograms, "what to measure")
	flags.StringSliceVar(&o.against, "against", nil, "earlier commits whose ours and product are measured too")
	flags.StringVar(&o.profileFolder, "profiles", "", "folder for CPU and heap profiles of the phases with work")
	flags.BoolVar(&o.allVersions, "all-versions", false, "list the whole catalogue in the status of each service")
	flags.BoolVar(&o.listRequests, "requests", false, "also count the requests by verb, resource and response")
	skip := flags.StringSlice("skip", nil, "phases after the install to leave out")
	if err := flags.Parse(args); err != nil {
		return o, err
	}
	if slices.ContainsFunc(o.numbers, func(n int) bool { return n < 1 }) {
		return o, fmt.Errorf("-n is %v: each number must be at least 1", o.numbers)
	}
	for _, program := range o.programs {
		if !slices.Contains(allPrograms, program) {
			return o, fmt.Errorf("--programs: %q is not one of %v", program, allPrograms)
		}
	}
	skipped := func(p phase) bool { return p.name != "install" && slices.Contains(*skip, p.name) }
	o.phases = slices.DeleteFunc(slices.Clone(phases), skipped)
	if len(o.phases)+len(*skip) != len(phases) {
		return o, fmt.Errorf("--skip is %v: name some of idle, no-op, upgrade, restart and edit", *skip)
	}
	return o, nil
}
