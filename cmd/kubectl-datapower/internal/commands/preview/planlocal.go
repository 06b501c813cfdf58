// SPDX-License-Identifier: Apache-2.0

package preview

import (
	"context"
	"errors"
	"slices"

	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/util/sets"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/datapower-operator/datapower-operator/api/datapower"
	"github.com/datapower-operator/datapower-operator/cmd/kubectl-datapower/internal/cluster/dryrun"
	"github.com/datapower-operator/datapower-operator/cmd/kubectl-datapower/internal/commands/lint"
	"github.com/datapower-operator/datapower-operator/cmd/kubectl-datapower/internal/project/manifest"
	"github.com/datapower-operator/datapower-operator/helm-operator/datapowerservice"
	"github.com/datapower-operator/datapower-operator/helm-operator/kind"
	"github.com/datapower-operator/datapower-operator/internal/gatewayconfig/finding"
)

// findNewNamespaces returns the namespaces that the files create. The API server refuses each dry run in them.
func (p planner) findNewNamespaces(ctx context.Context) sets.Set[string] {
	names := sets.New[string]()
	for _, file := range p.Files {
		if file.GetKind() != "Namespace" {
			continue
		}
		err := p.Client.Get(ctx, client.ObjectKey{Name: file.GetName()}, &corev1.Namespace{})
		if apierrors.IsNotFound(err) {
			names.Insert(file.GetName())
			p.remarks.cover(file.Unstructured)
			p.remarks.skip("the quotas and policies of the new namespace %s, whose objects were checked locally",
				file.GetName())
		}
	}
	return names
}

// admitLocally checks a service or a monitor of the files as lint does. It returns a service with its defaults.
func (p planner) admitLocally(file *unstructured.Unstructured) (*unstructured.Unstructured, error) {
	p.linting.Lock()
	defer p.linting.Unlock()
	linter, err := lint.New(p.Chart)
	if err != nil {
		return nil, err
	}
	at := slices.IndexFunc(p.Files, func(object manifest.Object) bool { return object.Unstructured == file })
	stored := linter.Spec(p.Files[at])
	var problems []error
	for _, f := range linter.Findings() {
		if f.Severity == finding.Error || f.Rule == lint.RuleLicense {
			problems = append(problems, errors.New(keyOf(file).String()+": "+f.Message))
		}
	}
	return stored, refused(errors.Join(problems...))
}

func (p planner) checkInputLocally(file *unstructured.Unstructured, ofService dryrun.Method) error {
	if file.GetKind() == datapowerservice.MonitorKind.Kind {
		_, err := p.admitLocally(file)
		return err
	}
	return refused(p.applier().CheckLocally(file, ofService))
}

// refused gives the error of a local check the effect refused. err may be nil.
func refused(err error) error {
	if err == nil {
		return nil
	}
	return &kind.BlockedError{Reason: datapower.ReasonInvalid, Message: err.Error()}
}
