package main

import (
	"fmt"

	"github.com/spf13/pflag"
	"k8s.io/client-go/kubernetes"
	"k8s.io/utils/clock"
	ctrl "sigs.k8s.io/controller-runtime"

	"github.com/datapower-operator/datapower-operator/internal/config"
	"github.com/datapower-operator/datapower-operator/internal/program/manager"
	"github.com/datapower-operator/datapower-operator/sidecar/gateway"
	"github.com/datapower-operator/datapower-operator/sidecar/mustgather"
	"github.com/datapower-operator/datapower-operator/sidecar/support"
)

// archives are the settings for archives of DataPowerMustGathers.
type archives struct {
	folder  string
	address string
	size    int64 // in MiB
	shared  bool
}

func (a *archives) bindFlags(flags *pflag.FlagSet) {
	flags.StringVar(&a.folder, "must-gather-folder", "/opt/ibm/datapower/operator", "Folder for archives of DataPowerMustGathers.")
	flags.StringVar(&a.address, "must-gather-bind-address", fmt.Sprintf("127.0.0.1:%d", support.DownloadPort),
		"Address where kubectl datapower downloads archives through a forwarded port. It has no access control: keep it a loopback address.")
	flags.Int64Var(&a.size, "must-gather-size", 160, "Maximum size of all archives in MiB. Keep it below the size of the volume.")
	flags.BoolVar(&a.shared, "must-gather-shared", false, "The folder is on a persistent volume, which all replicas have.")
}

func (a *archives) store() *mustgather.Store {
	return &mustgather.Store{Folder: a.folder, Size: a.size << 20, Shared: a.shared, Clock: clock.RealClock{}}
}

// addArchiveServer adds the server that offers the stored archives, and deletes those that are no longer needed.
//
// The server gets all configured namespaces, and not only the readable ones. Otherwise the server would delete the
// archives of an unreadable namespace, as if their resources were gone.
func addArchiveServer(mgr ctrl.Manager, a archives, shared *manager.Options) error {
	store := a.store()
	if !store.Ready() {
		return nil
	}
	err := mgr.Add(&mustgather.Replica{
		Store: store, Address: a.address, Live: mgr.GetAPIReader(), Namespaces: shared.Namespaces,
		Log: mgr.GetLogger().WithName("must-gather"),
	})
	if err != nil {
		return fmt.Errorf("add the server of archives: %w", err)
	}
	return nil
}

// addMustGather adds the controllers of DataPowerMustGathers and their managers.
func addMustGather(
	mgr ctrl.Manager, a archives, shared *manager.Options, gateways *gatewayAccess, service *config.Service,
) error {
	core, err := kubernetes.NewForConfigAndClient(mgr.GetConfig(), mgr.GetHTTPClient())
	if err != nil {
		return fmt.Errorf("create a client for logs: %w", err)
	}
	log, clock := mgr.GetLogger().WithName("must-gather"), clock.RealClock{}
	store := a.store()
	_, pod := shared.Pod()
	err = (&mustgather.Reconciler{
		Client: mgr.GetClient(), Live: mgr.GetAPIReader(), Logs: core, Recorder: mgr.GetEventRecorder("datapower-" + name),
		Store: store, Clock: clock, Namespace: shared.OwnNamespace(), Pod: pod, Config: service,
		Inspector: gateways.inspector(mgr, gateway.Options{Log: log.WithName("gateway")}),
		Upload:    mustgather.Uploader{Guard: mustgather.Guard}.Upload,
	}).SetupWithManager(mgr)
	if err != nil {
		return err
	}
	return (&mustgather.Watcher{Client: mgr.GetClient(), Live: mgr.GetAPIReader(), Clock: clock}).SetupWithManager(mgr)
}
