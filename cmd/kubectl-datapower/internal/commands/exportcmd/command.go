// SPDX-License-Identifier: Apache-2.0

// Package exportcmd implements the command export, which reads a domain from the running gateways. The package export
// turns the domain into ConfigMaps.
package exportcmd

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"reflect"
	"slices"
	"strings"

	"github.com/spf13/cobra"
	corev1 "k8s.io/api/core/v1"
	"sigs.k8s.io/yaml"

	"github.com/datapower-operator/datapower-operator/cmd/kubectl-datapower/internal/cli"
	"github.com/datapower-operator/datapower-operator/cmd/kubectl-datapower/internal/commands/gateways"
	"github.com/datapower-operator/datapower-operator/cmd/kubectl-datapower/internal/project/export"
	"github.com/datapower-operator/datapower-operator/sidecar/gateway"
)

// ErrNotExported is returned when the user has to decide something before a domain can be exported.
var ErrNotExported = errors.New("nothing was exported")

// exportOptions are the flags of export.
type exportOptions struct {
	domain, gateway string
	save            bool
}

func NewCommand(o cli.Options) *cobra.Command {
	var options exportOptions
	const short = "Print a domain of the running gateways as ConfigMaps, without credentials"
	cmd := o.Command("export NAME --domain DOMAIN", short,
		func(ctx context.Context, c cli.Clients, name string) error {
			if options.domain == "" || options.domain == gateway.DefaultDomain {
				return fmt.Errorf("%w: set --domain to an application domain; the default domain cannot be exported",
					cli.ErrUsage)
			}
			found, err := gateways.Find(ctx, c, name)
			if err != nil {
				return err
			}
			result, err := exportDomain(ctx, o.ErrOut, found, options)
			if err != nil {
				return err
			}
			entry, secrets, err := domainEntry(ctx, c, found.Service, options.domain, result)
			if err != nil {
				return err
			}
			for _, object := range append(result.Configs(), result.Local...) {
				text, err := yaml.Marshal(object)
				if err != nil {
					return fmt.Errorf("write ConfigMap %s: %w", object.Name, err)
				}
				fmt.Fprintf(o.Out, "---\n%s", text)
			}
			return writeRemaining(o.ErrOut, entry, secrets, result.Notes)
		})
	cmd.Flags().StringVar(&options.domain, "domain", "", "the application domain")
	cmd.Flags().StringVar(&options.gateway,
		"gateway", "", "pod to export from; required if the gateways differ, or if one cannot be read")
	cmd.Flags().BoolVar(&options.save, "save", false,
		"first save the changes of the domain, like Save changes in the web interface")
	return cmd
}

// exportDomain returns the domain as the gateways have it. All must be read, and all that have the domain must
// agree.
func exportDomain(
	ctx context.Context, w io.Writer, from *gateways.Gateways, options exportOptions,
) (export.Result, error) {
	if options.gateway != "" {
		from.Pods = slices.DeleteFunc(from.Pods, func(pod *corev1.Pod) bool { return pod.Name != options.gateway })
		if len(from.Pods) == 0 {
			return export.Result{}, fmt.Errorf("%w: %s has no gateway %s",
				ErrNotExported, from.Service.Name, options.gateway)
		}
	}
	replies := gateways.AskAll(ctx, from, func(ctx context.Context, connection *gateway.Client) (foundDomain, error) {
		return readDomain(ctx, connection, options)
	})
	var results []export.Result
	var have, unread, unsaved, domains []string
	for _, r := range replies {
		if r.Problem != nil {
			gateways.WriteProblem(w, r.Gateway, r.Problem)
			unread = append(unread, r.Gateway)
		}
		domains = append(domains, r.Answer.domains...)
		if r.Answer.unsaved {
			unsaved = append(unsaved, r.Gateway)
		}
		if r.Answer.source != nil {
			result, err := export.Make(*r.Answer.source)
			if err != nil {
				return export.Result{}, err
			}
			results, have = append(results, result), append(have, r.Gateway)
		}
	}
	slices.Sort(domains)
	switch {
	case len(unread) == len(replies):
		return export.Result{}, fmt.Errorf("%w: %w", ErrNotExported, gateways.ErrNoResponse)
	case len(unread) > 0:
		return export.Result{}, fmt.Errorf("%w: %s could not be read, and may have your changes: "+
			"try again, or name the gateway that you changed with --gateway", ErrNotExported,
			strings.Join(unread, ", "))
	case len(unsaved) > 0:
		return export.Result{}, fmt.Errorf("%w: domain %s has unsaved changes in %s: "+
			"save them in the web interface, or add --save",
			ErrNotExported, options.domain, strings.Join(unsaved, ", "))
	case len(results) == 0:
		return export.Result{}, fmt.Errorf("%w: there is no domain %q; the gateways have %s",
			ErrNotExported, options.domain, strings.Join(slices.Compact(domains), ", "))
	case slices.ContainsFunc(results, func(r export.Result) bool { return !reflect.DeepEqual(r, results[0]) }):
		return export.Result{}, fmt.Errorf("%w: domain %s is not the same in %s: "+
			"name the gateway that you changed with --gateway",
			ErrNotExported, options.domain, strings.Join(have, ", "))
	}
	return results[0], nil
}

// foundDomain is what one gateway has of a domain.
type foundDomain struct {
	domains []string       // all that the gateway has
	source  *export.Source // nil when the domain is missing or unsaved
	unsaved bool
}

// readDomain reads a domain of one gateway.
func readDomain(ctx context.Context, from *gateway.Client, options exportOptions) (foundDomain, error) {
	domains, err := from.Domains(ctx)
	if err != nil {
		return foundDomain{}, err
	}
	found := foundDomain{domains: domains}
	if !slices.Contains(domains, options.domain) {
		return found, nil
	}
	states, err := gateways.Rows(ctx, from, gateway.DefaultDomain, "DomainStatus")
	if err != nil {
		return foundDomain{}, err
	}
	isUnsaved := func(r gateway.Row) bool { return r.Text("Domain") == options.domain && r.Text("SaveNeeded") == "on" }
	if slices.ContainsFunc(states, isUnsaved) {
		if !options.save {
			found.unsaved = true
			return found, nil
		}
		if _, err := from.Action(ctx, options.domain, json.RawMessage(`{"SaveConfig":0}`)); err != nil {
			return foundDomain{}, err
		}
	}
	found.source, err = readFiles(ctx, from, options.domain)
	return found, err
}
