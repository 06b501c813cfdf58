// SPDX-License-Identifier: Apache-2.0

package versions

import (
	"cmp"
	"context"
	"fmt"
	"io"
	"slices"

	utilversion "k8s.io/apimachinery/pkg/util/version"
	"k8s.io/utils/ptr"

	"github.com/datapower-operator/datapower-operator/api/datapower/v1beta3"
	"github.com/datapower-operator/datapower-operator/cmd/kubectl-datapower/internal/cli"
	"github.com/datapower-operator/datapower-operator/cmd/kubectl-datapower/internal/cli/chart"
)

// listUpgrades prints the versions to which a service can upgrade. The catalogue includes the site's chart values.
func listUpgrades(ctx context.Context, o cli.Options, q query) error {
	c, err := o.Connect()
	if err != nil {
		return err
	}
	stored, err := c.ReadService(ctx, q.name)
	if err != nil {
		return err
	}
	site, err := readSite(ctx, c, q.operatorNamespace)
	if err != nil {
		fmt.Fprintf(o.ErrOut, "Warning: versions that the operator's chart values add are missing: %v\n", err)
	}
	loaded, err := chart.Load("", chart.Site{Values: site.Values})
	if err != nil {
		return err
	}
	service, err := loaded.Effective(stored)
	if err != nil {
		return err
	}
	requested, _ := loaded.Catalogue.Resolve(service.Spec.Version)
	running := cmp.Or(ptr.Deref(stored.Status.Versions, v1beta3.Versions{}).Reconciled, requested)
	newer := newerThan(running, versionsOf(loaded.Catalogue, string(service.Spec.License.Use)))
	if q.output == "json" {
		return cli.WriteJSON(o.Out, newer)
	}
	writeUpgrades(o.Out, service, running, newer)
	return nil
}

func readSite(ctx context.Context, c cli.Clients, namespace string) (chart.Site, error) {
	if namespace == "" {
		return chart.FindSite(ctx, c.Objects, c.Namespace)
	}
	return chart.ReadSite(ctx, c.Objects, namespace)
}

// newerThan returns the versions after the running version, which the catalogue may lack. all has the newest first.
func newerThan(running string, all []version) []version {
	if at := slices.IndexFunc(all, func(v version) bool { return v.Version == running }); at >= 0 {
		return all[:at]
	}
	present, err := utilversion.ParseGeneric(running)
	if err != nil {
		return all
	}
	return slices.DeleteFunc(all, func(v version) bool {
		other, err := utilversion.ParseGeneric(v.Version)
		return err == nil && !other.GreaterThan(present)
	})
}

func writeUpgrades(w io.Writer, service *v1beta3.DataPowerService, running string, newer []version) {
	license := service.Spec.License
	fmt.Fprintf(w, "Service   %s/%s\n", service.Namespace, service.Name)
	fmt.Fprintf(w, "Version   %s\n", cli.OneLine(running))
	fmt.Fprintf(w, "Licence   %s (%s)\n", cli.Dash(cli.OneLine(license.License)), cli.OneLine(string(license.Use)))
	if len(newer) == 0 {
		fmt.Fprintln(w, "\nThe catalogue has no newer version.")
		return
	}
	write(w, newer)
	fmt.Fprintln(w, "\nTo upgrade, set spec.version. If the licence differs, read that licence and set "+
		"spec.license.license in the same edit.")
	if service.Spec.Image != "" {
		fmt.Fprintln(w, "This service sets spec.image, so change the image too.")
	}
}
