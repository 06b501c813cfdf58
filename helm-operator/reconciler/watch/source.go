package watch

import (
	"context"
	"sync/atomic"
	"time"

	"github.com/go-logr/logr"
	"k8s.io/apimachinery/pkg/runtime/schema"
	toolscache "k8s.io/client-go/tools/cache"
	"sigs.k8s.io/controller-runtime/pkg/cache"
	"sigs.k8s.io/controller-runtime/pkg/handler"
	"sigs.k8s.io/controller-runtime/pkg/predicate"
	"sigs.k8s.io/controller-runtime/pkg/source"
)

// syncTimeout is how long a controller waits at its start until the objects of a kind are listed.
const syncTimeout = 20 * time.Second

// kindSource is a source of the events of one kind. It blocks its controller only until syncTimeout: other kinds must
// still work when the operator may not list this one, or when its conversion webhook is down. source.Kind waits for all
// kinds in the cache, and ends the program when one of them does not sync.
type kindSource struct {
	source.Informer
	handlers *trackedInformer
	kind     schema.GroupVersionKind
	log      logr.Logger
}

var _ source.SyncingSource = (*kindSource)(nil)

func newKindSource(i cache.Informer, kind schema.GroupVersionKind, log logr.Logger, h handler.EventHandler, predicates ...predicate.Predicate) *kindSource {
	handlers := &trackedInformer{Informer: i}
	return &kindSource{Informer: source.Informer{Informer: handlers, Handler: h, Predicates: predicates}, handlers: handlers, kind: kind, log: log}
}

// WaitForSync implements [source.SyncingSource]. It returns when the handler has received all existing objects, or
// after syncTimeout.
func (s *kindSource) WaitForSync(ctx context.Context) error {
	limited, cancel := context.WithTimeout(ctx, syncTimeout)
	defer cancel()
	if !toolscache.WaitForCacheSync(limited.Done(), s.handlers.listed) && ctx.Err() == nil {
		s.log.Info("the API server does not list the objects of a kind; going on without them. "+
			"Check the operator's list and watch permissions, and the CRD's conversion webhook",
			"kind", s.kind.GroupKind().String(), "version", s.kind.Version)
	}
	return nil
}

// trackedInformer is an informer that reports whether its handler has synced.
type trackedInformer struct {
	cache.Informer
	synced atomic.Pointer[func() bool] // nil until there is a handler
}

// AddEventHandlerWithOptions implements [cache.Informer].
func (r *trackedInformer) AddEventHandlerWithOptions(
	h toolscache.ResourceEventHandler, o toolscache.HandlerOptions,
) (toolscache.ResourceEventHandlerRegistration, error) {
	registration, err := r.Informer.AddEventHandlerWithOptions(h, o)
	if err == nil {
		r.synced.Store(new(registration.HasSynced))
	}
	return registration, err
}

// listed reports whether the handler has received all objects that existed when it was added.
func (r *trackedInformer) listed() bool {
	synced := r.synced.Load()
	return synced != nil && (*synced)()
}
