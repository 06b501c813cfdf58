// Package manager creates the controller manager of a program from flags and environment. All programs of the operator
// share it: logging, watched namespaces, metrics, health probes, leader election and shutdown. It contains no
// reconcilers.
//
// Example:
//
//	opts := manager.NewOptions("sidecar", manager.Ports{Metrics: ":8444", Health: ":8082"})
//	flags := pflag.NewFlagSet("sidecar", pflag.ContinueOnError)
//	opts.BindFlags(flags)
//	... flags.Parse(args), opts.ReadEnvironment(os.Getenv)
//	opts.SetLogger(os.Stderr)
//	ctx := ctrl.SetupSignalHandler()
//	access, err := manager.CheckAccess(ctx, "sidecar", opts, cachedKinds)
//	mgr, err := manager.NewManager("sidecar", scheme, opts)
//	... add controllers for access.Readable() to mgr
//	err = access.Run(ctx, mgr.Start)
package manager
