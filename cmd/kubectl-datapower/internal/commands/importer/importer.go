// SPDX-License-Identifier: Apache-2.0

// Package importer writes the kustomize folder of a service: import makes the folder from a backup, and init from
// templates. The same input always gives the same bytes, and no secret value.
package importer

import (
	"context"
	"fmt"
	"io"
	"maps"
	"os"
	"path"
	"path/filepath"
	"slices"
	"strings"

	"sigs.k8s.io/kustomize/api/types"

	"github.com/datapower-operator/datapower-operator/api/datapower/v1beta3"
	"github.com/datapower-operator/datapower-operator/cmd/kubectl-datapower/internal/cli/interrupt"
	"github.com/datapower-operator/datapower-operator/cmd/kubectl-datapower/internal/project/backup"
	"github.com/datapower-operator/datapower-operator/cmd/kubectl-datapower/internal/project/export"
	"github.com/datapower-operator/datapower-operator/cmd/kubectl-datapower/internal/project/script"
	"github.com/datapower-operator/datapower-operator/internal/config"
	"github.com/datapower-operator/datapower-operator/internal/gatewayconfig/listener"
	"github.com/datapower-operator/datapower-operator/internal/gatewayconfig/marker"
)

// clientSideLimit is the size from which a ConfigMap may not fit into the annotation of kubectl apply, which has 256 KiB.
const clientSideLimit = 180 << 10

// Options describe an import or a new project.
type Options struct {
	// Name is that of the DataPowerService.
	Name string
	// Namespace is that of all objects. Without one, kubectl chooses it.
	Namespace string
	// Folder is written. It must be absent or empty.
	Folder string
	// Domains chooses domains; none means all.
	Domains []string
	// Policies chooses among the deployment policies of exports, and among their variables.
	Policies []string
	// Version and Use are spec.version and spec.license.use. Without a version, one is chosen that can read the backup.
	Version, Use string
	Catalogue    *config.Catalogue
	// AppendHash gives the ConfigMaps names with a hash of their content. Each edit then changes the service's
	// generation, so that Flux and Argo CD wait for the rollout.
	AppendHash bool
	// Progress gets a line for each domain, and the number of files that a person must read.
	Progress io.Writer
}

// importer holds what the files at the top of the folder need. The files of a domain are in memory only while it is written.
type importer struct {
	Options
	root       *os.Root
	guard      *interrupt.Guard
	spec       v1beta3.DataPowerServiceSpec
	generators []types.ConfigMapArgs
	names      export.Names
	// shared are the files of sharedcert: that an earlier domain has a Secret for.
	shared    map[string]bool
	listeners listener.Listeners
	pollers   pollers
	// applied are the deployment policies and variables that packages use.
	applied []string
	// created are the files and folders that this command has made, in that order.
	created []string
	report  report
}

// Import writes the folder completely or not at all. Inputs have the form PATH or DOMAIN=PATH.
func Import(ctx context.Context, inputs []string, o Options) error {
	from, err := backup.Open(inputs, o.Domains)
	if err != nil {
		return err
	}
	if o.Domains, err = from.Domains(); err != nil {
		return err
	}
	return writeFolder(ctx, o, func(im *importer) error { return im.run(ctx, from) })
}

// folderName names the output folder in a sentence.
func (o Options) folderName() string {
	if filepath.Clean(o.Folder) == "." {
		return "the current folder"
	}
	return o.Folder
}

func (im *importer) run(ctx context.Context, from *backup.Backup) error {
	im.addUser(v1beta3.User{Name: administrator, AccessLevel: v1beta3.AccessLevelPrivileged})
	im.report.Guesses, im.report.Skipped = from.Guesses, from.Skipped
	for _, guess := range from.Guesses {
		fmt.Fprintf(im.Progress, "Guessed: %s\n", guess)
	}
	for _, skipped := range from.Skipped {
		fmt.Fprintf(im.Progress, "Not imported: %s (to import it, name it as an argument)\n", skipped)
	}
	im.pollers = pollers{}
	folders := export.Names{"": true}
	defaultFolder := folders.New(backup.Default)
	for i, name := range im.Domains {
		if err := ctx.Err(); err != nil {
			return err
		}
		fmt.Fprintf(im.Progress, "[%d/%d] domain %s\n", i+1, len(im.Domains), name)
		folder := defaultFolder
		if name != backup.Default {
			folder = folders.New(name)
		}
		domain, err := from.Read(name)
		if err == nil {
			err = im.addDomain(name, folder, domain)
		}
		if err != nil {
			return fmt.Errorf("domain %s: %w", name, err)
		}
	}
	if err := im.checkPolicies(); err != nil {
		return err
	}
	im.noteListeners()
	im.addGate()
	if err := im.addManagement(defaultFolder); err != nil {
		return err
	}
	if err := im.writeTop(); err != nil {
		return err
	}
	var notes []export.Notes
	for _, domain := range im.report.Domains {
		notes = append(notes, domain.Notes)
	}
	fmt.Fprint(im.Progress, export.FilesToRead(notes...))
	return nil
}

func (im *importer) addUser(user v1beta3.User) {
	if slices.ContainsFunc(im.spec.Users, func(u v1beta3.User) bool { return u.Name == user.Name }) {
		return
	}
	user.PasswordSecret = im.names.New(im.Name, "user", user.Name)
	im.spec.Users = append(im.spec.Users, user)
	im.report.Secrets = append(im.report.Secrets,
		export.Secret{Name: user.PasswordSecret, Keys: []string{"password"}, Purpose: "user " + user.Name})
}

// convert returns the ConfigMaps of a domain, and records its users and listeners.
func (im *importer) convert(name, folder string, domain backup.Domain) (export.Result, error) {
	adapted := adapt(name, domain, im.Domains)
	commands := adapted.String()
	for _, text := range export.WithExecuted(commands, domain.Files) {
		im.listeners.AddCommands(name, text)
		im.pollers.addCommands(name, text)
	}
	packages, err := im.addPackages(adapted, domain)
	if err != nil {
		return export.Result{}, err
	}
	if len(adapted.Commands)+len(packages) == 0 && name != backup.Default {
		adapted.notes.Add(noteEmpty, name)
	}
	for _, user := range adapted.users {
		im.addUser(user)
	}
	var imports strings.Builder
	for _, p := range packages {
		imports.WriteString(p.Commands())
	}
	result, err := export.Make(export.Source{
		Domain: name, Prefix: im.Name + "-" + folder, Config: []byte(script.Join(commands, imports.String())),
		Files: domain.Files, Origins: domain.Origins, Others: domain.Unused, Links: domain.Links,
	})
	if err != nil {
		return export.Result{}, err
	}
	for _, p := range packages {
		if marker.IsFile(result.Files[p.Path]) {
			return export.Result{}, leftOutError(p)
		}
	}
	maps.Copy(result.Notes, adapted.notes)
	return result, nil
}

func (im *importer) addDomain(name, folder string, domain backup.Domain) error {
	result, err := im.convert(name, folder, domain)
	if err != nil {
		return err
	}
	entry := v1beta3.Domain{Name: name}
	for _, secret := range result.Complete(&entry, im.shared, im.names) {
		secret.Purpose = "domain " + name + ": " + secret.Purpose
		im.report.Secrets = append(im.report.Secrets, secret)
	}
	for _, url := range result.Certificates {
		im.shared[url] = strings.HasPrefix(url, "sharedcert:")
	}
	im.spec.Domains = append(im.spec.Domains, entry)

	notes := result.Notes
	notes[noteUnsaved], notes[noteChanged] = domain.Unsaved, domain.Changed
	notes[noteReplaced] = append(notes[noteReplaced], domain.Replaced...)
	for _, firmware := range domain.Firmware {
		im.report.Firmware = later(im.report.Firmware, firmware)
	}
	im.report.Domains = append(im.report.Domains, domainReport{Name: name, Folder: folder, Files: len(result.Files), Notes: notes})
	return im.writeDomain(path.Join(domainsFolder, folder), result)
}

func (im *importer) writeDomain(folder string, result export.Result) error {
	files := map[string][]byte{}
	generate := func(configMap, source string, data []byte) {
		im.addGenerator(configMap, source)
		if len(data) > clientSideLimit {
			result.Notes.Add(noteServer, configMap)
		}
	}
	for _, object := range result.Configs() {
		for key, text := range object.Data {
			files[key] = []byte(text)
			generate(object.Name, path.Join(folder, key), files[key])
		}
		for key, data := range object.BinaryData {
			files[key] = data
			generate(object.Name, path.Join(folder, key), data)
		}
	}
	for name, data := range result.Files {
		files[path.Join(localFolder, name)] = data
	}
	for _, name := range slices.Sorted(maps.Keys(files)) {
		if err := im.write(path.Join(folder, name), files[name], 0o644); err != nil {
			return err
		}
	}
	for i, object := range result.Local {
		packed, data := archiveAt(folder, i), object.BinaryData[export.LocalKey]
		generate(object.Name, filepath.Base(packed.tarGz())+"="+filepath.ToSlash(packed.applied()), data)
		if err := im.write(packed.applied(), data, 0o644); err != nil {
			return err
		}
	}
	return nil
}

// addGenerator lets the kustomization make a ConfigMap from files.
func (im *importer) addGenerator(configMap string, sources ...string) {
	im.generators = append(im.generators, types.ConfigMapArgs{GeneratorArgs: types.GeneratorArgs{
		Name: configMap, KvPairSources: types.KvPairSources{FileSources: sources},
	}})
}
