package manager

import (
	"context"
	"runtime"
	"slices"
	"sync/atomic"

	"github.com/prometheus/client_golang/prometheus"
	"go.uber.org/zap"
	"go.uber.org/zap/zapcore"
	"sigs.k8s.io/controller-runtime/pkg/manager"

	"github.com/datapower-operator/datapower-operator/internal/program/version"
)

// RoleLabel is the name of a metrics label and of a key in log lines. The values are those of [Role].
const RoleLabel = "replica_role"

// Role is the current role of a replica.
type Role string

const (
	// Leader holds the Lease and reconciles.
	Leader Role = "leader"
	// Follower serves requests and waits for the Lease.
	Follower Role = "follower"
	// Standalone reconciles without leader election.
	Standalone Role = "standalone"
)

// Replica holds the current role of a replica. It is safe for concurrent use.
type Replica struct{ role atomic.Value }

// NewReplica returns a Replica with the role Follower.
func NewReplica() *Replica {
	r := &Replica{}
	r.set(Follower)
	return r
}

// Role returns the current role.
func (r *Replica) Role() Role {
	role, _ := r.role.Load().(Role)
	return role
}

// Acts reports whether this replica reconciles. Metrics that only one replica may report use it.
func (r *Replica) Acts() bool { return r.Role() != Follower }

func (r *Replica) set(role Role) { r.role.Store(role) }

// follow updates the role while the manager runs.
func (r *Replica) follow(mgr manager.Manager, elects bool) error {
	if !elects {
		r.set(Standalone)
		return nil
	}
	r.set(Follower)
	return mgr.Add(manager.RunnableFunc(func(ctx context.Context) error { // runs on the leader only
		r.set(Leader)
		<-ctx.Done()
		r.set(Follower)
		return nil
	}))
}

// replicaMetrics are metrics of the process itself.
type replicaMetrics struct {
	program     string
	replica     *Replica
	role, build *prometheus.Desc
}

// NewReplicaMetrics returns metrics with the role and the build of a program's replica. They are separate from all
// counters, so that a change of the role ends no series of a counter.
func NewReplicaMetrics(program string, replica *Replica) prometheus.Collector {
	return &replicaMetrics{
		program: program, replica: replica,
		role: prometheus.NewDesc("datapower_operator_replica_role",
			"1 for the present role of the replica: leader, follower, or standalone without leader election. Join it to other series by namespace, pod and container.",
			[]string{RoleLabel}, nil),
		build: prometheus.NewDesc("datapower_operator_build_info",
			"1, with the program, the version of the module it was built from and the Go version.", []string{"program", "version", "goversion"}, nil),
	}
}

// Describe implements [prometheus.Collector].
func (m *replicaMetrics) Describe(descriptions chan<- *prometheus.Desc) {
	descriptions <- m.role
	descriptions <- m.build
}

// Collect implements [prometheus.Collector].
func (m *replicaMetrics) Collect(metrics chan<- prometheus.Metric) {
	metrics <- prometheus.MustNewConstMetric(m.role, prometheus.GaugeValue, 1, string(m.replica.Role()))
	metrics <- prometheus.MustNewConstMetric(m.build, prometheus.GaugeValue, 1,
		m.program, version.Get(), runtime.Version())
}

// Replace registers a collector and unregisters an equal one first, because tests run a program several times in one
// process.
func Replace(registry prometheus.Registerer, collector prometheus.Collector) error {
	registry.Unregister(collector)
	return registry.Register(collector)
}

// roleCore adds the role of the replica to each line of the log.
type roleCore struct {
	zapcore.Core
	replica *Replica
}

// With implements [zapcore.Core].
func (c roleCore) With(fields []zapcore.Field) zapcore.Core {
	return roleCore{c.Core.With(fields), c.replica}
}

// eachSource is controller-runtime's message for each watch of each controller. It is logged at level debug, because it
// helps only to find errors.
const eachSource = "Starting EventSource"

// Check implements [zapcore.Core].
func (c roleCore) Check(entry zapcore.Entry, checked *zapcore.CheckedEntry) *zapcore.CheckedEntry {
	if entry.Message == eachSource {
		entry.Level = min(entry.Level, zapcore.DebugLevel)
	}
	if c.Enabled(entry.Level) {
		return checked.AddCore(entry, c)
	}
	return checked
}

// Write implements [zapcore.Core].
func (c roleCore) Write(entry zapcore.Entry, fields []zapcore.Field) error {
	entry, fields = withoutStopError(entry, fields)
	if entry.Level == zapcore.ErrorLevel && slices.ContainsFunc(fields, isAboutDeletedNamespace) {
		entry.Level = zapcore.DebugLevel
		entry.Stack = ""
	}
	if !c.Enabled(entry.Level) {
		return nil
	}
	all := make([]zapcore.Field, 0, len(fields)+1)
	return c.Core.Write(entry, append(append(all, fields...), zap.String(RoleLabel, string(c.replica.Role()))))
}
