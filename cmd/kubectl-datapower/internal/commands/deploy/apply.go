// SPDX-License-Identifier: Apache-2.0

package deploy

import (
	"errors"
	"fmt"
	"slices"
	"strconv"
	"strings"

	"github.com/spf13/cobra"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/cli-runtime/pkg/genericiooptions"
	"k8s.io/cli-runtime/pkg/resource"
	"k8s.io/client-go/dynamic"
	"k8s.io/client-go/rest"
	"k8s.io/kubectl/pkg/cmd/apply"
	cmdutil "k8s.io/kubectl/pkg/cmd/util"

	"github.com/datapower-operator/datapower-operator/cmd/kubectl-datapower/internal/cluster/dryrun"
	"github.com/datapower-operator/datapower-operator/cmd/kubectl-datapower/internal/commands/preview"
)

// This file applies objects with kubectl's own code, so that kubectl apply and this command can take turns.

// stages divides the objects that precede the service. The inputs come last, because an input with a fixed name starts
// a rollout. titles is [preview.FolderPlan.Others]. Each stage has the order of the build.
func (t target) stages(titles []string) (namespaces, others, inputs []object) {
	for _, o := range t.objects {
		switch {
		case o == t.service:
		case o.GetAPIVersion() == "v1" && o.GetKind() == "Namespace":
			namespaces = append(namespaces, o)
		case slices.Contains(titles, preview.Title(o.Unstructured)):
			others = append(others, o)
		default:
			inputs = append(inputs, o)
		}
	}
	return namespaces, others, inputs
}

// apply stops at the first failure, so a service never gets the name of a ConfigMap that the API server has refused.
// live may be nil.
func (t target) apply(live configMaps, objects []object) error {
	kubectl, err := t.kubectlApply(t.options.IOStreams, "none")
	if err != nil {
		return err
	}
	for _, o := range objects {
		if live.hasContentOf(o) && wasAppliedAs(live[o.GetName()], o, kubectl) {
			fmt.Fprintf(t.options.Out, "configmap/%s unchanged\n", o.GetName())
			continue
		}
		if _, err := t.send(kubectl, o); err != nil {
			return err
		}
	}
	return nil
}

// kubectlApply returns kubectl's apply with its defaults, which include the field managers and strict validation.
func (t target) kubectlApply(streams genericiooptions.IOStreams, dryRun string) (*apply.ApplyOptions, error) {
	command := &cobra.Command{}
	flags := apply.NewApplyFlags(streams)
	flags.AddFlags(command)
	isServerSide := strconv.FormatBool(t.isServerSide)
	err := command.ParseFlags([]string{
		"--filename=-", // kubectl needs a source, but each call of send replaces it.
		"--dry-run=" + dryRun,
		"--server-side=" + isServerSide,
		"--force-conflicts=" + isServerSide, // The files win over an edit by hand.
		"--openapi-patch=false",             // kubectl would parse the cluster's schema again for each ConfigMap.
	})
	if err != nil {
		return nil, err
	}
	return flags.ToOptions(cmdutil.NewFactory(t.options.Target.Flags), command, "kubectl", nil)
}

// source stands for the file in kubectl's errors.
const source = "built by deploy"

// send applies one object, and returns the object as the API server has stored it.
func (t target) send(kubectl *apply.ApplyOptions, o object) (*unstructured.Unstructured, error) {
	config := rest.CopyConfig(t.Config)
	config.ContentConfig = resource.UnstructuredPlusDefaultContentConfig()
	config.GroupVersion = new(o.GroupVersionKind().GroupVersion())
	config.APIPath = dynamic.LegacyAPIPathResolverFunc(o.GroupVersionKind())
	connection, err := rest.RESTClientFor(config)
	if err != nil {
		return nil, fmt.Errorf("create a Kubernetes client: %w", err)
	}
	info := &resource.Info{
		Client: connection, Mapping: o.mapping, Source: source,
		Namespace: o.GetNamespace(), Name: o.GetName(), Object: o.DeepCopy(),
	}
	kubectl.SetObjects([]*resource.Info{info})
	err = kubectl.Run()
	stored, _ := info.Object.(*unstructured.Unstructured) // After a failed patch, this is the live object.
	if err != nil {
		return nil, dryrun.Refusal(causeIn(err), o.Unstructured, stored)
	}
	return stored, nil
}

// causeIn returns the end of an error of kubectl. The beginning quotes the patch or the object, which may be a Secret.
func causeIn(err error) error {
	message := err.Error()
	for _, separator := range []string{strconv.Quote(source) + ": ", "\nfor: "} {
		if _, cause, found := strings.CutLast(message, separator); found {
			message = cause
		}
	}
	return errors.New(message)
}
