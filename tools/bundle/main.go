// Command bundle makes the operator's OLM bundle of what config/ installs with kubectl: the ClusterServiceVersion with everything
// that a catalogue shows, the definitions, Services and roles beside it, its metadata, the configuration of the scorecard, and a
// file-based catalogue.
//
//	go run . --repository=../.. --version=0.1.0 --image=registry/datapower-operator@sha256:...
package main

import (
	"errors"
	"flag"
	"fmt"
	"os"
	"path/filepath"

	"sigs.k8s.io/kustomize/api/krusty"
	"sigs.k8s.io/kustomize/kyaml/filesys"
	"sigs.k8s.io/yaml"
)

const (
	packageName = "datapower-operator"
	channel     = "stable-v0"
	namespace   = "datapower-system" // suggested
)

// options are the program's flags.
type options struct {
	repository, output, catalogue, version, image, bundleImage string
}

func main() {
	if err := run(os.Args[1:]); err != nil && !errors.Is(err, flag.ErrHelp) {
		fmt.Fprintln(os.Stderr, "bundle:", err)
		os.Exit(1)
	}
}

func run(args []string) error {
	var o options
	flags := flag.NewFlagSet("bundle", flag.ContinueOnError)
	flags.StringVar(&o.repository, "repository", "../..", "root of the repository")
	flags.StringVar(&o.output, "output", "", "folder of the bundle; empty means bundle/ of the repository")
	flags.StringVar(&o.catalogue, "catalog", "", "folder of a catalogue with the bundle; empty means none")
	flags.StringVar(&o.version, "version", "", "version of the operator, for example 0.1.0")
	flags.StringVar(&o.image, "image", "", "image of the operator, best by digest; empty means that of config/")
	flags.StringVar(&o.bundleImage, "bundle-image", "", "image of the bundle, for the catalogue")
	if err := flags.Parse(args); err != nil {
		return err
	}
	if o.version == "" {
		return errors.New("--version is missing")
	}
	if o.output == "" {
		o.output = filepath.Join(o.repository, "bundle")
	}
	sources, err := read(o)
	if err != nil {
		return err
	}
	csv, err := csvOf(o, sources)
	if err != nil {
		return err
	}
	manifests := manifestsOf(o, sources, csv) // A mistake in the sources must leave the last bundle in place.
	for _, folder := range []string{"manifests", "metadata", "tests"} {
		if err := os.RemoveAll(filepath.Join(o.output, folder)); err != nil {
			return fmt.Errorf("removing the last bundle: %w", err)
		}
	}
	if err := os.CopyFS(o.output, os.DirFS(filepath.Join(o.repository, "config", "manifests", "bundle"))); err != nil {
		return fmt.Errorf("copying the metadata: %w", err)
	}
	for name, content := range manifests {
		if err := write(filepath.Join(o.output, "manifests", name), content); err != nil {
			return err
		}
	}
	if o.catalogue == "" {
		return nil
	}
	return writeCatalogue(filepath.Join(o.catalogue, packageName, "catalog.yaml"), o, sources, csv)
}

// write writes YAML documents.
func write[T any](path string, documents ...T) error {
	var text []byte
	for _, document := range documents {
		encoded, err := yaml.Marshal(document)
		if err != nil {
			return fmt.Errorf("writing %s: %w", path, err)
		}
		if len(documents) > 1 {
			text = append(text, "---\n"...)
		}
		text = append(text, encoded...)
	}
	if err := os.MkdirAll(filepath.Dir(path), 0o755); err != nil {
		return fmt.Errorf("making a folder of the bundle: %w", err)
	}
	if err := os.WriteFile(path, text, 0o644); err != nil {
		return fmt.Errorf("writing the bundle: %w", err)
	}
	return nil
}

// object is any Kubernetes object.
type object map[string]any

func (o object) kind() string { kind, _ := o["kind"].(string); return kind }

func (o object) meta() map[string]any { meta, _ := o["metadata"].(map[string]any); return meta }

func (o object) name() string { name, _ := o.meta()["name"].(string); return name }

// sources is what a bundle is made of.
type sources struct {
	installed   []object // of config/default
	definitions []object // of config/crd
	samples     []object
	csv, icon   []byte
}

func read(o options) (sources, error) {
	var s sources
	config := filepath.Join(o.repository, "config")
	for folder, into := range map[string]*[]object{"default": &s.installed, "crd": &s.definitions, "samples/olm": &s.samples} {
		made, err := krusty.MakeKustomizer(krusty.MakeDefaultOptions()).Run(filesys.MakeFsOnDisk(), filepath.Join(config, folder))
		if err != nil {
			return s, fmt.Errorf("building config/%s: %w", folder, err)
		}
		for _, resource := range made.Resources() {
			found, err := resource.Map()
			if err != nil {
				return s, fmt.Errorf("building config/%s: %w", folder, err)
			}
			*into = append(*into, found)
		}
	}
	for _, definition := range s.definitions {
		withholdOlderVersions(definition)
	}
	for name, into := range map[string]*[]byte{"clusterserviceversion.yaml": &s.csv, "icon.svg": &s.icon} {
		var err error
		if *into, err = os.ReadFile(filepath.Join(config, "manifests", name)); err != nil {
			return s, err
		}
	}
	return s, nil
}
