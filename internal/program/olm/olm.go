// Package olm reports to the Operator Lifecycle Manager whether the operator may be upgraded now.
package olm

import (
	"context"
	"errors"
	"fmt"
	"sync"

	apiv2 "github.com/operator-framework/api/pkg/operators/v2"
	"github.com/operator-framework/operator-lib/conditions"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/util/sets"
	"k8s.io/client-go/rest"
	"sigs.k8s.io/controller-runtime/pkg/client"
)

// Upgradeable holds one reason to wait with an upgrade. All reasons share the condition Upgradeable of the operator's
// OperatorCondition, also those of other replicas, and none ends another's. A nil Upgradeable does nothing.
type Upgradeable struct {
	condition       conditions.Condition
	reason, message string

	mu sync.Mutex
	// busy are the names of the objects with work in progress.
	busy sets.Set[string]
	// idle is true once the API server knows that there is none.
	idle bool
}

// NewUpgradeable returns nil when the operator was not installed by the Operator Lifecycle Manager. reason is in
// CamelCase, and unique.
func NewUpgradeable(cfg *rest.Config, reason, message string) (*Upgradeable, error) {
	if _, err := (conditions.InClusterFactory{}).GetNamespacedName(); err != nil {
		return nil, nil //nolint:nilerr // the environment names no OperatorCondition
	}
	scheme := runtime.NewScheme()
	if err := apiv2.AddToScheme(scheme); err != nil {
		return nil, fmt.Errorf("register OperatorCondition: %w", err)
	}
	c, err := client.New(cfg, client.Options{Scheme: scheme})
	if err != nil {
		return nil, fmt.Errorf("create client for OperatorCondition: %w", err)
	}
	condition, err := conditions.InClusterFactory{Client: c}.NewCondition(apiv2.ConditionType(apiv2.Upgradeable))
	if err != nil {
		return nil, fmt.Errorf("find OperatorCondition: %w", err)
	}
	return &Upgradeable{condition: condition, reason: reason, message: message, busy: sets.New[string]()}, nil
}

// Report makes the Operator Lifecycle Manager wait while any object is busy. Call it in each reconcile of a busy object,
// because another reason may have held the condition until now. For an object that stays idle it sends no request.
func (u *Upgradeable) Report(ctx context.Context, name string, busy bool) error {
	if u == nil {
		return nil
	}
	u.mu.Lock()
	defer u.mu.Unlock()
	if busy {
		u.busy.Insert(name)
	} else {
		u.busy.Delete(name)
	}
	busy = len(u.busy) > 0
	if !busy && u.idle {
		return nil
	}
	if err := u.write(ctx, busy); err != nil {
		return fmt.Errorf("set condition Upgradeable: %w", err)
	}
	u.idle = !busy
	return nil
}

func (u *Upgradeable) write(ctx context.Context, busy bool) error {
	current, err := u.condition.Get(ctx)
	if status := apierrors.APIStatus(nil); errors.As(err, &status) {
		return err
	}
	blocked := err == nil && current.Status == metav1.ConditionFalse // any other error says that there is no condition yet
	switch {
	case blocked && (busy || current.Reason != u.reason):
		return nil
	case busy:
		return u.condition.Set(ctx, metav1.ConditionFalse, conditions.WithReason(u.reason), conditions.WithMessage(u.message))
	}
	return u.condition.Set(ctx, metav1.ConditionTrue, conditions.WithReason("Idle"), conditions.WithMessage("nothing has to be finished first"))
}
