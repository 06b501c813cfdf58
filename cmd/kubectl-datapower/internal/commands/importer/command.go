// SPDX-License-Identifier: Apache-2.0

package importer

import (
	"cmp"
	"context"
	"fmt"
	"path/filepath"
	"slices"
	"strings"

	"github.com/spf13/cobra"
	"k8s.io/apimachinery/pkg/util/validation"

	"github.com/datapower-operator/datapower-operator/api/datapower"
	"github.com/datapower-operator/datapower-operator/cmd/kubectl-datapower/internal/cli"
	"github.com/datapower-operator/datapower-operator/cmd/kubectl-datapower/internal/cli/chart"
	"github.com/datapower-operator/datapower-operator/cmd/kubectl-datapower/internal/cli/interrupt"
	"github.com/datapower-operator/datapower-operator/cmd/kubectl-datapower/internal/project/domainfiles"
	"github.com/datapower-operator/datapower-operator/cmd/kubectl-datapower/internal/project/manifest"
)

var licenseUses = []string{"production", "nonproduction", "developers", "developers-limited"}

func NewCommand(o cli.Options) *cobra.Command {
	options := Options{Progress: o.ErrOut}
	var repack bool
	cmd := &cobra.Command{
		Use:   "import [DOMAIN=]PATH...",
		Short: "Turn backups and exports of a gateway into a kustomize folder, without a cluster",
		Long: `Turn backups and exports of a gateway into a kustomize folder, without a cluster.

Each PATH is a backup, an export of objects, a .cfg file, or a folder with these. All inputs become one service.
Write DOMAIN=PATH to state the domain of an export or of .cfg files.

The folder has a DataPowerService, the files of its domains, a script that creates the Secrets, and a report of what
you have to check. Passwords and private keys are left out, and a file with a credential is replaced by a marker.
A password that is a plain word stays in its file, so read the files that the report lists before you commit.`,
		Example: "  kubectl datapower import backup.zip --name shop\n" +
			"  kubectl datapower import backup.zip shop=orders.xml default=web-mgmt.cfg",
		Args: cobra.MinimumNArgs(1),
		RunE: func(cmd *cobra.Command, args []string) error {
			options.Namespace, _ = cmd.Flags().GetString("namespace") // the caller of New may not have added it
			invalid := options.check("--name")
			switch earlier := slices.IndexFunc(args, IsImport); {
			case repack && len(args) > 1:
				return fmt.Errorf("%w: --repack takes one folder", cli.ErrUsage)
			case repack:
				return runRepack(cmd.Context(), o, args[0])
			case invalid != nil:
				return invalid
			case earlier >= 0:
				return fmt.Errorf("%w: %s is the result of an import: add --repack to update its archives",
					cli.ErrUsage, args[earlier])
			}
			options.Folder = cmp.Or(options.Folder, options.Name)
			if err := runImport(cmd.Context(), args, options); err != nil {
				return fmt.Errorf("import: %w", err)
			}
			fmt.Fprintf(o.Out, "Wrote %s. The next steps are in %s.\n", options.folderName(),
				filepath.Join(options.Folder, ReportFile))
			return nil
		},
	}
	cmd.Flags().StringVar(&options.Name, "name", "gateway", "name of the DataPowerService")
	cmd.Flags().StringVarP(&options.Folder, "output-dir", "o", "",
		"folder to write, absent or empty; the default is the name")
	cmd.Flags().StringSliceVar(&options.Domains, "domain", nil, "import only these domains")
	cmd.Flags().StringSliceVar(&options.Policies, "deployment-policy", nil,
		"deployment policy and variables to apply to exports of objects, or none; the default is the only one")
	cmd.Flags().StringVar(&options.Version, "version", "",
		"spec.version; the default is 10.6-lts, or the newest channel for later firmware")
	cmd.Flags().StringVar(&options.Use, "use", "nonproduction", "spec.license.use")
	cmd.Flags().BoolVar(&options.AppendHash, "append-hash", true,
		"let Kustomize append a hash of the content to the names of the ConfigMaps")
	cmd.Flags().BoolVar(&repack, "repack", false, "PATH is a project of import or init: pack domains/*/local again")
	return cmd
}

// check validates the options that import and init share. Errors call the service's name nameArgument.
func (o Options) check(nameArgument string) error {
	switch {
	case len(o.Name) > datapower.MaxServiceNameLength:
		return fmt.Errorf("%w: %s may have at most %d characters", cli.ErrUsage, nameArgument,
			datapower.MaxServiceNameLength)
	case len(validation.IsDNS1035Label(o.Name)) > 0:
		return fmt.Errorf("%w: %s must begin with a letter, end with a letter or digit, "+
			"and have only lower-case letters, digits and '-'", cli.ErrUsage, nameArgument)
	case o.Namespace != "" && len(validation.IsDNS1123Label(o.Namespace)) > 0:
		return fmt.Errorf("%w: --namespace may have only lower-case letters, digits and '-'", cli.ErrUsage)
	case !slices.Contains(licenseUses, o.Use):
		return fmt.Errorf("%w: --use must be one of %s", cli.ErrUsage, strings.Join(licenseUses, ", "))
	}
	return nil
}

func runImport(ctx context.Context, inputs []string, options Options) error {
	loaded, err := chart.Load("", chart.Site{})
	if err != nil {
		return err
	}
	options.Catalogue = loaded.Catalogue
	return Import(ctx, inputs, options)
}

func runRepack(ctx context.Context, o cli.Options, folder string) error {
	isOverlay := manifest.IsKustomization(folder) && exists(filepath.Join(folder, domainsFolder))
	if !IsImport(folder) && !isOverlay {
		return fmt.Errorf("%w: --repack needs a folder of import or init, with datapowerservice.yaml and domains",
			cli.ErrUsage)
	}
	outdated, err := Outdated(folder)
	if err != nil {
		return err
	}
	for _, local := range outdated {
		var added []string
		err := interrupt.GuardOf(ctx).Step(func() (err error) { // The archives of one domain belong together.
			added, err = Repack(local)
			return err
		})
		if err != nil {
			return err
		}
		fmt.Fprintf(o.Out, "Packed %s.\n", local)
		for _, name := range added {
			fmt.Fprintf(o.Out, "%s is new: %s.\n", name, howToApply(folder, name))
		}
	}
	if len(outdated) == 0 {
		fmt.Fprintln(o.Out, "The archives are up to date.")
	}
	return nil
}

// howToApply says how to apply a new archive of a project.
func howToApply(folder, archive string) string {
	for _, file := range domainfiles.Of(folder) {
		if file.Path() == archive {
			return file.HowToList()
		}
	}
	return "make a ConfigMap from the archive, and add that ConfigMap to dpApp.local of the domain"
}
