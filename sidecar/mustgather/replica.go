package mustgather

import (
	"context"
	"fmt"
	"net/http"
	"time"

	"github.com/go-logr/logr"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/apimachinery/pkg/util/wait"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/datapower-operator/datapower-operator/api/datapower/v1beta1"
)

// sweepInterval is how late an expired archive is deleted at most.
const sweepInterval = time.Minute

// Replica is what each replica does with the archives of its volume: it deletes expired ones, and serves the others to those who
// may forward ports of the operator's pods. It listens on the loopback address only, and has no other access control.
type Replica struct {
	Store *Store
	// Address to serve at.
	Address string
	// Live lists the objects in Namespaces, empty for all. It reads from the API server: a cache may lag behind, and a replica that is
	// cut off must delete no archive of the others.
	Live       client.Reader
	Namespaces []string
	Log        logr.Logger
}

// NeedLeaderElection makes all replicas run it.
func (r *Replica) NeedLeaderElection() bool { return false }

// Start runs until the context ends. Its errors are logged, because the operator has more important duties.
func (r *Replica) Start(ctx context.Context) error {
	routes := http.NewServeMux()
	routes.Handle("GET /{uid}/{file}", r.Store)
	server := &http.Server{Addr: r.Address, Handler: routes, ReadHeaderTimeout: 10 * time.Second}
	var serving wait.Group
	serving.Start(func() {
		if err := server.ListenAndServe(); ctx.Err() == nil {
			r.Log.Error(err, "Archives cannot be downloaded from this pod")
		}
	})
	wait.UntilWithContext(ctx, r.sweep, sweepInterval)
	_ = server.Close()
	serving.Wait()
	return nil
}

func (r *Replica) sweep(ctx context.Context) {
	err := r.Store.Sweep(func() (map[types.UID]bool, error) { return r.existing(ctx) })
	if err != nil && ctx.Err() == nil {
		r.Log.Error(err, "Failed to delete unused archives")
	}
}

func (r *Replica) existing(ctx context.Context) (map[types.UID]bool, error) {
	namespaces := r.Namespaces
	if len(namespaces) == 0 {
		namespaces = []string{metav1.NamespaceAll}
	}
	found := map[types.UID]bool{}
	for _, namespace := range namespaces {
		list := &metav1.PartialObjectMetadataList{}
		list.SetGroupVersionKind(v1beta1.GroupVersion.WithKind("DataPowerMustGatherList"))
		if err := r.Live.List(ctx, list, client.InNamespace(namespace)); err != nil {
			return nil, fmt.Errorf("list DataPowerMustGathers: %w", err)
		}
		for i := range list.Items {
			found[list.Items[i].UID] = true
		}
	}
	return found, nil
}
