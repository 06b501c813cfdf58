package validation

import (
	"k8s.io/apimachinery/pkg/api/equality"
	"k8s.io/apimachinery/pkg/util/validation/field"
	"k8s.io/utils/ptr"

	"github.com/datapower-operator/datapower-operator/api/datapower"
	"github.com/datapower-operator/datapower-operator/api/datapower/v1beta2"
)

// minimumInterval is the minimum of the monitor's intervals, in milliseconds.
const minimumInterval = 1000

// Monitor validates a DataPowerMonitor. old is nil for a creation. serviceExists says that the DataPowerService of the
// same name already exists; it only matters for a creation. Monitor ignores objects that are being deleted, and specs
// that the update does not change.
func Monitor(monitor, old *v1beta2.DataPowerMonitor, serviceExists bool) (field.ErrorList, []string) {
	if monitor.DeletionTimestamp != nil || old != nil && equality.Semantic.DeepEqual(old.Spec, monitor.Spec) {
		return nil, nil
	}
	f := &findings{}
	spec := monitor.Spec
	interval := spec.PeeringRecoveryCheckIntervalMs
	hasOwnInterval := interval != nil && *interval != v1beta2.DefaultPeeringRecoveryCheckIntervalMs
	isMonitored := ptr.Deref(spec.MonitorGatewayPeering, v1beta2.DefaultMonitorGatewayPeering)
	if !isMonitored && hasOwnInterval {
		f.warn(specPath.Child("peeringRecoveryCheckIntervalMs"),
			"has no effect without monitorGatewayPeering or spec.peering")
	}
	f.restManagement(spec.RestManagement)
	if old == nil {
		f.monitorName(monitor.Name, serviceExists)
	}
	return f.errors, f.warnings
}

// restManagement validates how the operator connects to gateways. It always does, at least for their firmware.
func (f *findings) restManagement(settings *v1beta2.RestManagement) {
	if settings == nil || settings.TLS == nil {
		return
	}
	path := specPath.Child("restManagement", "tls")
	insecure := isTrue(settings.TLS.InsecureSkipVerify)
	f.object(path.Child("secretName"), settings.TLS.SecretName, "Secret")
	if insecure && settings.TLS.ServerName != "" {
		f.warn(path.Child("serverName"), "has no effect: insecureSkipVerify is true")
	}
	if insecure {
		f.warn(path.Child("insecureSkipVerify"),
			"lets an attacker who can redirect the operator's connections read the administrator's password: "+
				"remove tls for trust on first use, or set secretName to a Secret with ca.crt or tls.crt")
	}
}

// monitorName warns if no service can have the name, which links the two, or if the service already exists.
func (f *findings) monitorName(name string, serviceExists bool) {
	path := field.NewPath("metadata", "name")
	if len(name) > datapower.MaxServiceNameLength || name != "" && !serviceName.MatchString(name) {
		f.warn(path, "is not a valid name for a DataPowerService: give the monitor the name of its service")
	}
	if serviceExists {
		f.warn(path, "names an existing DataPowerService: the operator creates its monitor, unless yours is first")
	}
}
