package webhooks

import (
	"errors"
	"fmt"
	"time"

	"github.com/spf13/pflag"

	"github.com/datapower-operator/datapower-operator/api/datapower"
	"github.com/datapower-operator/datapower-operator/internal/program/manager"
	"github.com/datapower-operator/datapower-operator/webhooks/install"
)

// Values of --conversion.
const (
	// conversionAuto is conversionDeployment in a pod, else conversionOff.
	conversionAuto = "auto"
	// conversionDeployment runs the conversion webhook as a separate Deployment.
	conversionDeployment = "deployment"
	// conversionProcess serves conversions in this process and registers it by URL.
	conversionProcess = "process"
	// conversionBoth is conversionProcess with the Deployment, which then receives no requests.
	conversionBoth = "both"
	// conversionOff does not manage conversion.
	conversionOff = "off"
)

// imageVariable overrides the image of the conversion webhook.
const imageVariable = "CONVERSION_WEBHOOK_IMAGE"

var (
	errConversionMode = errors.New("--conversion must be auto, deployment, process, both or off")
	errMigrationRate  = errors.New("--storage-migration-rate must be positive")
)

// Options are the sidecar's command line flags for webhooks.
type Options struct {
	admission   bool
	address     string
	service     string
	host        string
	external    bool
	drain       time.Duration
	conversion  string
	converter   string // address
	rate        float64
	lifetime    time.Duration // of certificates
	overlap     time.Duration
	watchesFile string
	getenv      func(string) string
}

func (o *Options) BindFlags(flags *pflag.FlagSet) {
	flags.BoolVar(&o.admission, "webhooks", true, "Serve and register the defaulting and validating webhooks.")
	flags.StringVar(&o.address, "webhook-bind-address", ":9443", "Address of the webhooks; port 0 takes a free one.")
	flags.StringVar(&o.service, "webhook-service", datapower.OperatorName,
		"Service in the operator's namespace through which the API server reaches the webhooks.")
	flags.StringVar(&o.host, "webhook-host", "",
		"Register the webhooks by URL under this host, for an operator outside the cluster, and not by Service.")
	flags.BoolVar(&o.external, "webhook-external-certificate", false,
		"The Secret datapower-operator with the webhooks' certificate (tls.crt, tls.key, ca.crt) is managed by another controller, for example cert-manager.")
	flags.DurationVar(&o.drain, "webhook-drain", 5*time.Second,
		"How long the webhooks accept new connections after SIGTERM, while the cluster still sends requests.")
	flags.StringVar(&o.conversion, "conversion", conversionAuto,
		"How the versions of DataPowerService are converted: deployment (a separate Deployment, managed by this program), "+
			"process (this program, registered by URL), both (process, with the Deployment as well), off, "+
			"or auto (deployment in a pod, else off).")
	flags.StringVar(&o.converter, "conversion-bind-address", "127.0.0.1:0",
		"Address at which this program serves conversions, with --conversion=process or both: an IP address that the API server reaches.")
	flags.Float64Var(&o.rate, "storage-migration-rate", install.DefaultMigrationRate,
		"Objects per second that are rewritten when they are stored in an old version.")
	flags.DurationVar(&o.lifetime, "certificate-lifetime", 0, "")
	flags.DurationVar(&o.overlap, "certificate-overlap", 0, "")
	for _, name := range []string{"certificate-lifetime", "certificate-overlap"} {
		_ = flags.MarkHidden(name) // for tests: rotations that take seconds. It fails only for an unknown flag
	}
}

// Complete validates the flags, reads the environment and resolves auto. watchesFile is the program's own, which the
// pods of the conversion webhook read too.
func (o *Options) Complete(watchesFile string, getenv func(string) string) error {
	o.watchesFile, o.getenv = watchesFile, getenv
	if o.rate <= 0 {
		return fmt.Errorf("%w: %v", errMigrationRate, o.rate)
	}
	switch o.conversion {
	case conversionAuto:
		o.conversion = conversionOff
		if o.inPod() {
			o.conversion = conversionDeployment
		}
	case conversionDeployment, conversionProcess, conversionBoth, conversionOff:
	default:
		return errConversionMode
	}
	return nil
}

func (o *Options) inPod() bool { return o.getenv(manager.PodNamespaceVariable) != "" }
