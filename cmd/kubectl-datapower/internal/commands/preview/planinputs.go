// SPDX-License-Identifier: Apache-2.0

package preview

import (
	"context"
	"errors"
	"fmt"
	"reflect"
	"slices"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/datapower-operator/datapower-operator/cmd/kubectl-datapower/internal/cli"
	"github.com/datapower-operator/datapower-operator/cmd/kubectl-datapower/internal/cluster/dryrun"
	"github.com/datapower-operator/datapower-operator/cmd/kubectl-datapower/internal/project/manifest"
	"github.com/datapower-operator/datapower-operator/helm-operator/datapowerservice"
	"github.com/datapower-operator/datapower-operator/helm-operator/datapowerservice/forecast"
	"github.com/datapower-operator/datapower-operator/helm-operator/kind"
)

// errEncrypted is returned for an input that exists only in an encrypted file.
var errEncrypted = errors.New("is new, and SOPS has encrypted it: apply it first, or plan the decrypted file")

// input is a ConfigMap, a Secret or a monitor of the files, as the API server would store it.
type input struct {
	stored *unstructured.Unstructured
	// isUnchanged is true if the live object is known to have the same content.
	isUnchanged bool
}

// filesUsedBy returns the monitor, the Secrets and the ConfigMaps of a service that the files have.
func (p planner) filesUsedBy(service *unstructured.Unstructured) (files []*unstructured.Unstructured) {
	if len(p.objects.files) == 0 {
		return nil
	}
	refs, _ := datapowerservice.References(p.Chart.Service, service) // The forecast reports this error.
	refs = append(refs, kind.Reference{GroupVersionKind: datapowerservice.MonitorKind, Name: service.GetName()})
	for _, ref := range refs {
		file := p.filesByKey[fileKey{ref.Kind, service.GetNamespace(), ref.Name}]
		if file != nil && !slices.Contains(files, file) {
			files = append(files, file)
		}
	}
	return files
}

// mayUseFiles is also true if the inputs of a service are unknown, so that its row reports the error.
func (p planner) mayUseFiles(service *unstructured.Unstructured) bool {
	_, err := datapowerservice.References(p.Chart.Service, service)
	return err != nil || len(p.filesUsedBy(service)) > 0
}

// inputsOf applies the inputs of a service as dry runs, and returns all refusals. The inputs of the live spec count
// too, because the operator may see them before the new spec.
func (p planner) inputsOf(ctx context.Context, c Change) (inputs []input, _ error) {
	files := p.filesUsedBy(c.resource)
	if c.live != nil {
		isListed := func(file *unstructured.Unstructured) bool { return slices.Contains(files, file) }
		files = append(files, slices.DeleteFunc(p.filesUsedBy(c.live), isListed)...)
	}
	// The loop below finds the results of these dry runs, and reports their errors in the order of the files.
	_, _ = cli.ReadEach(slices.DeleteFunc(slices.Clone(files), isEncrypted),
		func(file *unstructured.Unstructured) (input, error) { return p.sharedInput(ctx, file, c.method) })
	var failures, unreadable []error
	for _, file := range files {
		p.remarks.cover(file)
		if isEncrypted(file) {
			unreadable = append(unreadable, p.requireLive(ctx, file))
			continue
		}
		in, err := p.sharedInput(ctx, file, c.method)
		inputs = append(inputs, in)
		failures = append(failures, err)
	}
	if err := errors.Join(failures...); err != nil {
		return nil, err
	}
	return inputs, errors.Join(unreadable...)
}

// requireLive returns [errEncrypted] unless a live object can stand for an encrypted file.
func (p planner) requireLive(ctx context.Context, file *unstructured.Unstructured) error {
	err := p.Client.Get(ctx, client.ObjectKeyFromObject(file), file.DeepCopy())
	if apierrors.IsNotFound(err) {
		return fmt.Errorf("%s %w", keyOf(file), errEncrypted)
	}
	return err
}

// sharedInput makes the dry run of a file once for all services that have the same method.
func (p planner) sharedInput(ctx context.Context, file *unstructured.Unstructured, m dryrun.Method) (input, error) {
	return once(p.inputs, fmt.Sprint(keyOf(file), m), func() (input, error) { return p.applyInput(ctx, file, m) })
}

func (p planner) applyInput(ctx context.Context, file *unstructured.Unstructured, m dryrun.Method) (input, error) {
	if _, err := manifest.Data(file); err != nil { // The API server's message would not name the key.
		return input{}, refused(err)
	}
	if p.newNamespaces.Has(file.GetNamespace()) {
		return input{stored: file}, p.checkInputLocally(file, m)
	}
	applied, err := p.applier().Apply(ctx, file, &m)
	if apierrors.IsForbidden(err) && forecastOf(ctx, err).Effect == forecast.Unknown {
		p.remarks.skip("whether the API server accepts %s, because you may not write it", keyOf(file))
		return input{stored: file}, p.checkInputLocally(file, m)
	}
	if err != nil {
		return input{}, err
	}
	p.remarks.assume(applied.Assumption)
	return input{applied.Stored, applied.Live != nil && hasSameContent(applied.Live, applied.Stored)}, nil
}

func hasSameContent(a, b *unstructured.Unstructured) bool {
	differs := func(field string) bool { return !reflect.DeepEqual(a.Object[field], b.Object[field]) }
	return !slices.ContainsFunc([]string{"spec", "data", "binaryData"}, differs)
}

// with returns the objects after some inputs were stored.
func (o overlay) with(inputs ...input) overlay {
	o.files = slices.Clone(o.files)
	for _, in := range inputs {
		o.files = append(o.files, in.stored)
	}
	return o
}
