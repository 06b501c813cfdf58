// SPDX-License-Identifier: Apache-2.0

package importer

import (
	"fmt"
	"slices"
	"strings"

	"github.com/datapower-operator/datapower-operator/cmd/kubectl-datapower/internal/project/backup"
	"github.com/datapower-operator/datapower-operator/internal/gatewayconfig/importpackage"
	"github.com/datapower-operator/datapower-operator/internal/gatewayconfig/objectexport"
)

const (
	classPolicy    = "ConfigDeploymentPolicy"
	classVariables = "DeploymentPolicyParametersBinding"
	// noPolicy is the value of [Options.Policies] that applies only the policies which are also named.
	noPolicy = "none"
)

func isPolicy(o *objectexport.Element) bool { return o.Tag == classPolicy || o.Tag == classVariables }

// choosePolicy returns the deployment policy and its variables for the exports of a domain.
func (im *importer) choosePolicy(exports []backup.Export) (settings importpackage.Package, err error) {
	names, hasOthers := map[string][]string{}, false
	for _, e := range exports {
		for _, o := range e.Objects() {
			hasOthers = hasOthers || !isPolicy(o)
			if !o.Disabled() && !e.Running {
				names[o.Tag] = append(names[o.Tag], o.Name())
			}
		}
	}
	if !hasOthers {
		return settings, nil
	}
	// Each pattern has a policy of its own name, which is only for deploying the pattern.
	policies := slices.DeleteFunc(names[classPolicy],
		func(n string) bool { return slices.Contains(names["Pattern"], n) })
	if settings.Policy, err = im.choose("deployment policies", policies); settings.Policy != "" {
		settings.Variables, err = im.choose("sets of deployment policy variables", names[classVariables])
	}
	return settings, err
}

// choose returns the name that the user has chosen, or the only name.
func (im *importer) choose(what string, names []string) (string, error) {
	names = slices.Compact(slices.Sorted(slices.Values(names)))
	chosen := slices.DeleteFunc(slices.Clone(names),
		func(name string) bool { return !slices.Contains(im.Policies, name) })
	if len(chosen) == 0 && !slices.Contains(im.Policies, noPolicy) {
		chosen = names
	}
	switch len(chosen) {
	case 0:
		return "", nil
	case 1:
		im.applied = append(im.applied, chosen[0])
		return chosen[0], nil
	}
	return "", fmt.Errorf("the exports have several %s (%s): choose one with --deployment-policy NAME, or use "+
		"--deployment-policy %s", what, strings.Join(names, ", "), noPolicy)
}

// checkPolicies refuses a name that had no effect.
func (im *importer) checkPolicies() error {
	for _, name := range im.Policies {
		if name != noPolicy && !slices.Contains(im.applied, name) {
			return fmt.Errorf("the deployment policy %q applies to no export: correct the name, or assign its export "+
				"to the domain of the objects with DOMAIN=PATH", name)
		}
	}
	return nil
}
