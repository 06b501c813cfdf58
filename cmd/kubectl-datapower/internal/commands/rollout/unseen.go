// SPDX-License-Identifier: Apache-2.0

package rollout

import (
	"context"
	"fmt"
	"slices"
	"strings"

	apierrors "k8s.io/apimachinery/pkg/api/errors"

	"github.com/datapower-operator/datapower-operator/api/datapower"
	"github.com/datapower-operator/datapower-operator/cmd/kubectl-datapower/internal/cli"
	"github.com/datapower-operator/datapower-operator/cmd/kubectl-datapower/internal/cluster/revisions"
	"github.com/datapower-operator/datapower-operator/internal/config"
	"github.com/datapower-operator/datapower-operator/internal/service/observed"
	"github.com/datapower-operator/datapower-operator/internal/service/operating"
	"github.com/datapower-operator/datapower-operator/internal/util/text"
)

// maxUnchecked is how many unchecked inputs a message names.
const maxUnchecked = 3

// comparison is the result of comparing the inputs and the annotations of a service with its status.
type comparison struct {
	// unseen names a change that the operator has not applied yet. It is empty if there is none.
	unseen string
	// unchecked says what could not be compared, and why.
	unchecked []string
}

// liveVersion is the present resourceVersion of an input, unless the user may not read the input.
type liveVersion struct {
	version     string
	isForbidden bool
}

// compareWithStatus looks for the changes that do not raise the generation of the service.
func compareWithStatus(ctx context.Context, c cli.Clients, r revisions.Revisions) (comparison, error) {
	versions := observed.Versions(r.Service.Status.ObservedVersions)
	if !versions.Describes(r.Service.Status.DeployedRelease) {
		return compareConfigMaps(ctx, c, r, "Secrets and annotations, because the operator or its CRD is too old")
	}
	if key := versions.ChangedAnnotation(r.Service.Annotations); key != "" {
		return comparison{unseen: "annotation " + key}, nil
	}
	var result comparison
	var forbidden []string
	inputs := versions.Inputs()
	live, err := cli.ReadEach(inputs, func(input observed.Input) (liveVersion, error) {
		version, err := input.Version(ctx, c.Objects, c.Namespace)
		if apierrors.IsForbidden(err) {
			return liveVersion{isForbidden: true}, nil
		}
		return liveVersion{version: version}, err
	})
	if err != nil {
		return comparison{}, err
	}
	for i, input := range inputs {
		switch {
		case live[i].isForbidden:
			forbidden = append(forbidden, input.Kind+" "+input.Name)
		case live[i].version != versions[input.Key()]:
			return comparison{unseen: input.Kind + " " + input.Name}, nil
		}
	}
	if len(forbidden) > 0 {
		names := strings.Join(text.First(forbidden, maxUnchecked), ", ")
		result.unchecked = []string{names + ", because you lack the permission get"}
	}
	if len(inputs) < observed.MaxInputs {
		return result, nil
	}
	unlisted := fmt.Sprintf("the Secrets that are not among the first %d inputs", observed.MaxInputs)
	return compareConfigMaps(ctx, c, r, append(result.unchecked, unlisted)...)
}

// describesPresent reports whether the operator has deployed the present spec, annotations and inputs of a service.
func describesPresent(ctx context.Context, c cli.Clients, r revisions.Revisions) (bool, error) {
	isDeployed := r.Applied() || r.AwaitsKubernetes()
	if !isDeployed || r.Failure() != nil {
		return false, nil
	}
	found, err := compareWithStatus(ctx, c, r)
	return err == nil && found.unseen == "", err
}

// compareConfigMaps compares the content of the ConfigMaps with the deployed revision. It needs no status.
func compareConfigMaps(
	ctx context.Context, c cli.Clients, r revisions.Revisions, unchecked ...string,
) (comparison, error) {
	isEdited, err := r.Edited(ctx, c)
	if isEdited {
		return comparison{unseen: "a ConfigMap"}, err
	}
	return comparison{unchecked: unchecked}, err
}

// ignoredFields names the rules of the annotation ignore-drift, because they also hold back the user's own edits. The
// operator ignores an invalid annotation.
func ignoredFields(annotation string) []string {
	rules, err := config.ParseIgnoreRules(annotation)
	if err != nil || len(rules) == 0 {
		return nil
	}
	return []string{"the fields that keep their live values because of ignore-drift: " + annotation}
}

// withUnseenChanges corrects a final result that describes earlier inputs or annotations.
func withUnseenChanges(ctx context.Context, c cli.Clients, r revisions.Revisions, p progress) (progress, error) {
	asked := operating.Of(r.Service.Annotations)
	appliesNothing := asked.Hibernate || r.Failure() != nil
	if p.state == stateInProgress || appliesNothing {
		return p, nil
	}
	found, err := compareWithStatus(ctx, c, r)
	if err != nil {
		return progress{state: stateInProgress}, err
	}
	if found.unseen == "" {
		p.isSeen = true
		p.isCurrent = len(found.unchecked) == 0
		p.unchecked = slices.Concat(p.unchecked, found.unchecked, ignoredFields(asked.IgnoreDrift))
		return p, nil
	}
	reason := notApplied + " (" + found.unseen + ")"
	if asked.Pause.Active() {
		reason += ". " + pauseAdvice(r)
		return progress{state: statePaused, stopName: datapower.WarningReconciliationPaused, reason: reason}, nil
	}
	return progress{state: stateInProgress, reason: reason}, nil
}
