// SPDX-License-Identifier: Apache-2.0

package importer

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"path"
	"path/filepath"
	"slices"

	"github.com/spf13/cobra"

	"github.com/datapower-operator/datapower-operator/api/datapower/v1beta3"
	"github.com/datapower-operator/datapower-operator/cmd/kubectl-datapower/internal/cli"
	"github.com/datapower-operator/datapower-operator/cmd/kubectl-datapower/internal/cli/chart"
	"github.com/datapower-operator/datapower-operator/cmd/kubectl-datapower/internal/project/backup"
)

// reservedDomains are the valid service names that IBM forbids for a domain, because the gateway has files or
// folders of these names. IBM's technote 1639172 lists them for firmware up to 6.0.
var reservedDomains = []string{
	"audit", "b2bdocs", "backtraces", "documentcache", "export", "extended-backtrace", "ffdc-cache-usage",
	"ffdc-logcapture", "ffdc-nbleakreport-first", "ffdc-nbleakreport-last", "ffdc-packetcapture",
	"ffdc-services-memory", "ftp-response", "image", "jrte", "log", "policyframework", "probe", "pubcert",
	"sharedcert", "tmp", "unpack", "webgui",
}

// project is the data of the templates in templates/init.
type project struct {
	Options
	// License is the ID of the licence that the user has accepted.
	License string
	// Backend is nil for a project whose script responds.
	Backend *backend
}

// IsProduction reports whether the project gets three gateways and an exact version.
func (p project) IsProduction() bool { return p.Use == string(v1beta3.LicenseUseProduction) }

// IsFree reports whether the edition's image can be pulled without an entitlement key.
func (p project) IsFree() bool { return p.Use == string(v1beta3.LicenseUseDevelopersLimited) }

// NewInit returns the command init. It needs no cluster.
func NewInit(o cli.Options) *cobra.Command {
	p := project{Options: Options{AppendHash: true}}
	var proxy backendFlags
	cmd := &cobra.Command{
		Use: "init NAME --accept-license ID", Args: cobra.ExactArgs(1),
		Short: "Write a kustomize folder with a protected service that responds, without a cluster",
		Long: `Write a kustomize folder with a protected service that responds, without a cluster.

The service NAME has a domain of the same name, whose script responds on port 8080. The rollout gate tries each change
before clients reach it. The folder has scripts that create the Secrets and deploy the service, and a README.

With --backend, the domain has no script, and forwards each request to that URL.

Without --accept-license, the command prints the ID of the licence and the address of its text, and writes nothing.`,
		Example: "  kubectl datapower init shop --accept-license L-PYHE-KX6R8F\n" +
			"  kubectl datapower init shop --accept-license L-PYHE-KX6R8F --backend http://orders:8080\n" +
			"  kubectl datapower init shop --accept-license L-EYGU-PVGRBC --use production --namespace shop",
	}
	cmd.RunE = func(cmd *cobra.Command, args []string) error {
		p.Name, p.Folder = args[0], cmp.Or(p.Folder, args[0])
		p.Namespace, _ = cmd.Flags().GetString("namespace") // The caller of NewInit may not have added the flag.
		var err error
		p.Backend, err = proxy.read(cmd, p.Options)
		if err != nil {
			return fmt.Errorf("%w: %w", cli.ErrUsage, err)
		}
		if err := runInit(cmd.Context(), p); err != nil {
			return err
		}
		fmt.Fprintf(o.Out, "Wrote %s. Create its Secrets with %s. The next steps are in %s.\n", p.folderName(),
			filepath.Join(p.Folder, secretsFile), filepath.Join(p.Folder, readmeFile))
		return nil
	}
	cmd.Flags().StringVar(&p.License, "accept-license", "", "ID of IBM's licence, which you have read and accept")
	cmd.Flags().StringVar(&p.Use, "use", string(v1beta3.LicenseUseDevelopersLimited),
		"edition: developers-limited (free), developers, nonproduction, or production with three gateways")
	cmd.Flags().StringVar(&p.Version, "version", defaultChannel,
		"channel or exact version; for production, a channel is replaced by its exact version")
	cmd.Flags().StringVarP(&p.Folder, "output-dir", "o", "", "folder to write, absent or empty; the default is NAME")
	proxy.bind(cmd)
	return cmd
}

func runInit(ctx context.Context, p project) error {
	loaded, err := chart.Load("", chart.Site{})
	if err != nil {
		return err
	}
	p.Catalogue = loaded.Catalogue
	if err := p.check(); err != nil {
		return err
	}
	if p.IsProduction() {
		p.Version, _ = p.Catalogue.Resolve(p.Version)
	}
	return writeFolder(ctx, p.Options, p.write)
}

func (p project) check() error {
	invalid := p.Options.check("NAME")
	licenses := p.Catalogue.LicensesFor(p.Version, p.Use)
	switch {
	case invalid != nil:
		return invalid
	case p.Name == backup.Default:
		return fmt.Errorf("%w: NAME also names the new domain, and every gateway already has the domain default: "+
			"choose another name", cli.ErrUsage)
	case slices.Contains(reservedDomains, p.Name):
		return fmt.Errorf("%w: NAME also names the new domain, and DataPower reserves the name %s: "+
			"choose another name", cli.ErrUsage, p.Name)
	case len(licenses) == 0:
		return fmt.Errorf("%w: --version %q has no known licence for this edition: "+
			"choose a version from kubectl datapower versions --use %s", cli.ErrUsage, p.Version, p.Use)
	case !slices.Contains(licenses, p.License):
		license, _ := p.Catalogue.License(licenses[0])
		return fmt.Errorf("%w: the edition %s of version %s needs the licence %s: read %s, and if you accept "+
			"the licence, pass --accept-license %[4]s", cli.ErrUsage, p.Use, p.Version, license.ID, license.Link)
	}
	return nil
}

func (p project) write(im *importer) error {
	add := func(domain, file, template, kind string) error {
		name := path.Join(domainsFolder, domain, file)
		im.addGenerator(p.Name+"-"+domain+"-"+kind, name)
		return im.writeTemplate(name, "init/"+template, p)
	}
	err := add(backup.Default, "default.cfg", "default.cfg", "config")
	commands := "domain.cfg"
	if p.Backend != nil {
		commands = "proxy.cfg"
	}
	err = errors.Join(err, add(p.Name, p.Name+".cfg", commands, "config"))
	// In a subfolder, the file cannot collide with NAME.cfg, and lint advises no other file for its ConfigMap.
	err = errors.Join(err, add(p.Name, "environment/environment.cfg", "environment.cfg", "environment"))
	if p.Backend != nil {
		err = errors.Join(err, p.writeCAs(im))
	} else {
		// A folder named local would have to be packed.
		err = errors.Join(err, add(p.Name, "scripts/hello.js", "hello.js", "scripts"))
	}
	for _, name := range []string{readmeFile, secretsFile, deployFile, serviceFile} {
		err = errors.Join(err, im.writeTemplate(name, "init/"+name, p))
	}
	return errors.Join(err, im.writeKustomization())
}

// writeCAs puts the backend's CAs into a ConfigMap. They are public, and rollout undo restores no Secret.
func (p project) writeCAs(im *importer) (err error) {
	var names []string
	for _, ca := range p.Backend.CAs {
		name := path.Join(domainsFolder, p.Name, "ca", ca.Name+".crt")
		names = append(names, name)
		err = errors.Join(err, im.write(name, ca.pem, 0o644))
	}
	if len(names) > 0 {
		im.addGenerator(p.Name+"-"+p.Name+"-ca", names...)
	}
	return err
}
