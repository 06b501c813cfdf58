package validation

import (
	"k8s.io/apimachinery/pkg/util/validation/field"

	"github.com/datapower-operator/datapower-operator/api/datapower/v1beta3"
)

// gateway validates settings of DataPower itself.
func (f *findings) gateway(spec *v1beta3.DataPowerServiceSpec) {
	if spec.RBM != nil && spec.RBM.PasswordHashAlgorithm == "md5" && spec.CryptoMode == v1beta3.CryptoModeFIPS {
		f.warn(specPath.Child("rbm",
			"passwordHashAlgorithm"), "may lock users out: cryptoMode "+v1beta3.CryptoModeFIPS+" does not support md5")
	}
	f.snmp(spec.SNMP, specPath.Child("snmp"))
	if spec.CreateServiceBinding != "" {
		f.warn(specPath.Child("createServiceBinding"), "is ignored: this operator creates no DataPowerServiceBinding")
	}
}

func lacksFIPSImage(spec *v1beta3.DataPowerServiceSpec) bool {
	return spec.CryptoMode == v1beta3.CryptoModeFIPS && spec.Image == ""
}

// storedCryptoMode warns of what [CryptoMode] refuses.
func (f *findings) storedCryptoMode(spec *v1beta3.DataPowerServiceSpec) {
	if lacksFIPSImage(spec) {
		f.warn(specPath.Child("cryptoMode"),
			"probably has no effect: the service is not Ready while a gateway reports another mode")
	}
}

// CryptoMode refuses a request that newly brings FIPS mode without an image. Both fields can come from the chart
// values, so svc and old must have their effective specs. old is nil for a creation.
func CryptoMode(svc, old *v1beta3.DataPowerService) field.ErrorList {
	isStored := old != nil && lacksFIPSImage(&old.Spec)
	if svc.DeletionTimestamp != nil || isStored || !lacksFIPSImage(&svc.Spec) {
		return nil
	}
	f := &findings{}
	f.forbidden(specPath.Child("cryptoMode"), "DataPower sets FIPS mode only for its next boot, so IBM's image "+
		"would run without that mode: set spec.image to an image that starts in FIPS mode, or use the mode permissive")
	return f.errors
}

// readOnlyRoot refuses a request that newly asks for a read-only root file system. old is nil for a creation.
func (f *findings) readOnlyRoot(svc, old *v1beta3.DataPowerService) {
	const cause = "this operator cannot make the root file system read-only, because IBM does not document which " +
		"folders a gateway writes: set the field to false, or remove it"
	path := specPath.Child("readOnlyRootFilesystem")
	switch {
	case !isTrue(svc.Spec.ReadOnlyRootFilesystem):
	case old != nil && isTrue(old.Spec.ReadOnlyRootFilesystem):
		f.warn(path, "has no effect: "+cause)
	default:
		f.forbidden(path, cause)
	}
}

func (f *findings) snmp(snmp *v1beta3.SNMP, path *field.Path) {
	if snmp == nil {
		return
	}
	if snmp.Config == nil && snmp.Exporter == nil && snmp.Generator == nil {
		f.warn(path, "has no effect: it is empty")
	}
	exports := snmp.Exporter != nil && snmp.Exporter.Enabled
	if snmp.Exporter != nil && !exports && snmp.Exporter.Port != nil {
		f.warn(path.Child("exporter", "port"), "has no effect: the exporter is not enabled")
	}
	if snmp.Generator != nil {
		f.object(path.Child("generator", "config"), snmp.Generator.Config, "ConfigMap")
		if !exports {
			f.warn(path.Child("generator"), "has no effect: the exporter is not enabled")
		}
	}
}

// tracing warns about deprecated fields without effect.
func (f *findings) tracing(spec *v1beta3.DataPowerServiceSpec) {
	const ignored = "is deprecated and ignored: DataPower no longer has this feature"
	if spec.ODTracing != nil {
		f.warn(specPath.Child("odTracing"), ignored)
	}
	if spec.JaegerTracing != nil {
		f.warn(specPath.Child("jaegerTracing"), ignored)
	}
}
