// Package selftest checks an installation as a client of the API server. It stores nothing.
package selftest

import (
	"context"
	"errors"
	"fmt"
	"time"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/util/wait"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/log"

	"github.com/datapower-operator/datapower-operator/api/datapower/v1beta1"
)

var errNotCalled = errors.New("the API server calls no webhook; does the operator run, and watch this namespace?")

// AwaitWebhooks waits until the API server converts, defaults and validates a DataPowerService. That takes a while after
// the operator is ready, because the operator starts the pods of the conversion webhook itself.
func AwaitWebhooks(ctx context.Context, c client.Writer, namespace string, timeout time.Duration) error {
	var problem error
	err := wait.PollUntilContextTimeout(ctx, time.Second, timeout, true, func(ctx context.Context) (bool, error) {
		err := dryRun(ctx, c, namespace)
		if problem == nil || ctx.Err() == nil {
			problem = err
		}
		return err == nil, nil
	})
	if err != nil {
		return fmt.Errorf("the webhooks do not work in namespace %s after %s: %w", namespace, timeout, problem)
	}
	log.FromContext(ctx).Info("the webhooks convert, default and validate", "namespace", namespace)
	return nil
}

// dryRun creates a service of the oldest version, which needs all three webhooks.
func dryRun(ctx context.Context, c client.Writer, namespace string) error {
	service := &unstructured.Unstructured{Object: map[string]any{"spec": map[string]any{
		"license": map[string]any{"accept": true, "use": "nonproduction"}, "version": "10.6.0.11", "replicas": int64(0),
	}}}
	service.SetGroupVersionKind(v1beta1.GroupVersion.WithKind("DataPowerService"))
	service.SetNamespace(namespace)
	service.SetGenerateName("self-test-")
	// Without the API server's warning about the old version.
	if err := c.Create(log.IntoContext(ctx, log.FromContext(ctx).V(1)), service, client.DryRunAll); err != nil {
		return err
	}
	if _, defaulted, _ := unstructured.NestedMap(service.Object, "spec", "resources"); !defaulted {
		return errNotCalled
	}
	return nil
}
