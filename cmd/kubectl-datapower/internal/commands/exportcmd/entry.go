// SPDX-License-Identifier: Apache-2.0

package exportcmd

import (
	"context"
	"fmt"
	"io"
	"maps"
	"path"
	"reflect"
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/yaml"

	"github.com/datapower-operator/datapower-operator/api/datapower/v1beta3"
	"github.com/datapower-operator/datapower-operator/cmd/kubectl-datapower/internal/cli"
	"github.com/datapower-operator/datapower-operator/cmd/kubectl-datapower/internal/project/export"
)

// domainEntry returns the entry of spec.domains for an exported domain: the one that the service has, with the new
// ConfigMaps, and with Secrets for what the configuration needs and the entry does not have yet. It is nil when nothing
// changes.
func domainEntry(
	ctx context.Context, c cli.Clients, service *v1beta3.DataPowerService, domain string, result export.Result,
) (entry *v1beta3.Domain, secrets []export.Secret, err error) {
	entry = &v1beta3.Domain{Name: domain}
	if at := slices.IndexFunc(service.Spec.Domains, func(d v1beta3.Domain) bool { return d.Name == domain }); at >= 0 {
		entry = &service.Spec.Domains[at]
	}
	before := entry.DeepCopy()
	present, err := certificateFiles(ctx, c, service, domain)
	if err != nil {
		return nil, nil, err
	}
	secrets = result.Complete(entry, present, export.Names{})
	if reflect.DeepEqual(entry, before) {
		entry = nil
	}
	return entry, secrets, nil
}

// certificateFiles returns the files of cert: and sharedcert: that the service gives to a domain.
func certificateFiles(
	ctx context.Context, c cli.Clients, service *v1beta3.DataPowerService, domain string,
) (map[string]bool, error) {
	files := map[string]bool{}
	for _, d := range service.Spec.Domains {
		for _, cert := range d.Certs {
			place := "sharedcert:///"
			if cert.CertType == v1beta3.CertTypeUsrCerts {
				place = "cert:///"
			}
			if place == "cert:///" && d.Name != domain {
				continue
			}
			secret := &corev1.Secret{}
			name := client.ObjectKey{Namespace: service.Namespace, Name: cert.Secret}
			if err := c.Objects.Get(ctx, name, secret); err != nil {
				return nil, fmt.Errorf("read Secret %s, which has certificates of domain %s: %w",
					cert.Secret, d.Name, err)
			}
			for key := range secret.Data {
				files[place+path.Join(cert.SubPath, key)] = true
			}
		}
	}
	return files, nil
}

// writeRemaining says what the user has to do with the ConfigMaps.
func writeRemaining(w io.Writer, entry *v1beta3.Domain, secrets []export.Secret, notes export.Notes) error {
	if len(secrets) > 0 {
		fmt.Fprint(w,
			"\nCreate these Secrets from files with your passwords and keys. Gateways do not return them:\n\n")
	}
	for _, secret := range secrets {
		if secret.Used {
			fmt.Fprintf(w, "  add to the Secret %s: %s\n", secret.Name, strings.Join(secret.Keys, ", "))
			continue
		}
		fmt.Fprintf(w, "  kubectl create secret generic %s --from-file=%s\n",
			secret.Name, strings.Join(secret.Keys, " --from-file="))
	}
	if entry != nil {
		text, err := yaml.Marshal(map[string]any{"domains": []*v1beta3.Domain{entry}})
		if err != nil {
			return fmt.Errorf("write the entry of spec.domains: %w", err)
		}
		fmt.Fprintf(w, "\nMake this the entry of the domain in the spec of the DataPowerService:\n\n%s", text)
	}
	for _, remedy := range slices.Sorted(maps.Keys(notes)) {
		fmt.Fprintf(w, "\n%s:\n\n", remedy)
		for _, what := range notes[remedy] {
			fmt.Fprintln(w, "  "+cli.OneLine(what))
		}
	}
	if line := export.FilesToRead(notes); line != "" {
		fmt.Fprint(w, "\n"+line)
	}
	return nil
}
