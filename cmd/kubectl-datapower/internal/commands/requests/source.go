// SPDX-License-Identifier: Apache-2.0

package requests

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/util/validation/field"

	"github.com/datapower-operator/datapower-operator/api/datapower/v1beta3"
	"github.com/datapower-operator/datapower-operator/cmd/kubectl-datapower/internal/cli"
	"github.com/datapower-operator/datapower-operator/cmd/kubectl-datapower/internal/cli/chart"
	"github.com/datapower-operator/datapower-operator/cmd/kubectl-datapower/internal/commands/lint"
	"github.com/datapower-operator/datapower-operator/cmd/kubectl-datapower/internal/project/manifest"
	"github.com/datapower-operator/datapower-operator/internal/gatewayconfig/finding"
	"github.com/datapower-operator/datapower-operator/internal/rollout/gaterequest"
)

// source has the flags that say where the requests come from.
type source struct {
	cli.FileFlags
	operatorNamespace string
}

// suite has the requests of a service's effective spec, and what is needed to send them.
type suite struct {
	stored  *v1beta3.DataPowerService
	specs   []v1beta3.GateRequest
	secrets manifest.Secrets
	chart   *chart.Chart
	// isFromFiles is true if the user has named the requests with -f.
	isFromFiles bool
}

var requestsPath = field.NewPath("spec", "rolloutGate", "requests")

func (s *source) read(ctx context.Context, o cli.Options, c cli.Clients, name string) (suite, error) {
	stored, err := c.ReadService(ctx, name)
	if err != nil {
		return suite{}, err
	}
	files, err := manifest.Read(manifest.Sources{Files: s.Files, Stdin: o.In})
	if err != nil {
		return suite{}, err
	}
	site, siteErr := chart.ReadSite(ctx, c.Objects, s.operatorNamespace)
	loaded, err := s.LoadChart(chart.Site{Values: site.Values}) // The settings concern only APIs.
	if err != nil {
		return suite{}, err
	}
	service, err := s.effective(loaded, stored, files)
	if err != nil {
		return suite{}, err
	}
	specs, err := requestsOf(service)
	if errors.Is(err, ErrNoRequests) && siteErr != nil && len(s.Values) == 0 {
		fmt.Fprintf(o.ErrOut, "Warning: if your installation's chart values have requests, "+
			"name these values with --values: %v\n", siteErr)
	}
	if err != nil {
		return suite{}, err
	}
	secrets := manifest.Secrets{
		Files: files, Namespace: c.Namespace, Otherwise: gaterequest.SecretsIn(c.Objects, c.Namespace),
	}
	return suite{stored: stored, specs: specs, secrets: secrets, chart: loaded, isFromFiles: len(s.Files) > 0}, nil
}

// effective returns the service with its effective spec. If the user has named files, the spec comes from the files.
func (s *source) effective(
	loaded *chart.Chart, stored *v1beta3.DataPowerService, files []manifest.Object,
) (*v1beta3.DataPowerService, error) {
	if len(s.Files) == 0 {
		return loaded.Effective(stored)
	}
	for _, object := range slices.Backward(files) { // As with kubectl apply, the last manifest wins.
		isInNamespace := object.GetNamespace() == "" || object.GetNamespace() == stored.Namespace
		if !chart.IsService(object.Unstructured) || object.GetName() != stored.Name || !isInNamespace {
			continue
		}
		admitted, err := admit(loaded, object)
		if err != nil {
			return nil, err
		}
		return loaded.Decode(admitted)
	}
	return nil, fmt.Errorf("%w %s for namespace %s in %s: correct the name, or set -n", cli.ErrNoService,
		stored.Name, stored.Namespace, strings.Join(s.Files, ", "))
}

// admit returns a service of a file as the API server would store it, or the errors that lint finds in its spec.
func admit(loaded *chart.Chart, object manifest.Object) (*unstructured.Unstructured, error) {
	linter, err := lint.New(loaded)
	if err != nil {
		return nil, err
	}
	admitted := linter.Spec(object)
	for _, f := range linter.Findings() {
		if f.Severity == finding.Error {
			err = errors.Join(err, errors.New(f.String()))
		}
	}
	return admitted, err
}

// requestsOf returns the requests of a service, or an error if there are none or if one is invalid.
func requestsOf(service *v1beta3.DataPowerService) ([]v1beta3.GateRequest, error) {
	gate := service.Spec.RolloutGate
	switch {
	case gate == nil:
		return nil, fmt.Errorf("%w, because %s has no rollout gate: add spec.rolloutGate.requests to its manifest, "+
			"and try the manifest with -f", ErrNoRequests, service.Name)
	case len(gate.Requests) == 0:
		return nil, fmt.Errorf("%w: add spec.rolloutGate.requests to the manifest of %s, and try the manifest with -f",
			ErrNoRequests, service.Name)
	}
	return gate.Requests, gaterequest.Validate(gate.Requests, requestsPath).ToAggregate()
}
