// Command gateway runs stand-ins for DataPower Gateways. It is a test program and not part of the product.
//
// As one gateway in a container it reads the gateway's files and opens its real ports; the chart's init script starts it
// like the real one. As a fleet it stands in for the gateways of all pods of a cluster with simulated nodes and prints the
// address of the proxy that reaches them, for DATAPOWER_GATEWAY_PROXY. With load it sends requests to gateways until it is stopped, and
// prints what failed:
//
//	gateway --root=/opt/ibm/datapower
//	gateway --fleet --kubeconfig=...
//	gateway load --url=http://gw:8080/ --entries=http://gw:8080/gateway-peering/sessions
package main

import (
	"cmp"
	"context"
	"crypto/tls"
	"encoding/json"
	"errors"
	"fmt"
	"net"
	"os"
	"os/signal"
	"syscall"
	"time"

	"github.com/spf13/pflag"
	"k8s.io/client-go/kubernetes"
	"k8s.io/client-go/tools/clientcmd"

	"github.com/datapower-operator/datapower-operator/test/gateway"
	"github.com/datapower-operator/datapower-operator/test/gateway/config"
	"github.com/datapower-operator/datapower-operator/test/gateway/load"
	"github.com/datapower-operator/datapower-operator/test/gateway/peering"
)

// redis runs the peerings of a single gateway. It is nil without the build tag sentinel, which a fleet does not need.
var redis peering.Backend

// options are the program's flags.
type options struct {
	fleet                        bool
	kubeconfig, egressSocket     string
	root, address, name          string
	settings                     gateway.Settings
	tlsCert, tlsKey              string
	bootTime, loadTime, stopTime time.Duration
}

func main() {
	if err := run(); err != nil && !errors.Is(err, pflag.ErrHelp) {
		fmt.Fprintln(os.Stderr, "gateway:", err)
		os.Exit(1)
	}
}

func run() error {
	ctx, stop := signal.NotifyContext(context.Background(), os.Interrupt, syscall.SIGTERM)
	defer stop()
	if len(os.Args) > 1 && os.Args[1] == "load" {
		return runLoad(ctx, os.Args[2:])
	}
	if len(os.Args) > 1 && os.Args[1] == "health-check" {
		return runHealthCheck(ctx, os.Args[2:])
	}
	if len(os.Args) > 2 && os.Args[1] == "echo" {
		return runEcho(ctx, os.Args[2])
	}
	o, err := parse(os.Args[1:])
	switch {
	case err != nil:
		return err
	case o.fleet:
		return runFleet(ctx, o)
	}
	return runOne(ctx, o)
}

func parse(arguments []string) (options, error) {
	var o options
	flags := pflag.NewFlagSet("gateway", pflag.ContinueOnError)
	flags.BoolVar(&o.fleet, "fleet", false, "stand in for the gateways of all pods of a cluster")
	flags.StringVar(&o.kubeconfig, "kubeconfig", os.Getenv("KUBECONFIG"), "kubeconfig of the fleet's cluster; empty means the pod's service account")
	flags.StringVar(&o.egressSocket, "egress-socket", "",
		"the egress socket of a local cluster without a real node; the fleet serves kubectl port-forward there")
	flags.StringVar(&o.root, "root", "/opt/ibm/datapower", "folder with the gateway's files")
	flags.StringVar(&o.address, "address", os.Getenv("POD_IP"), "the gateway's own address; empty means the first of this machine that is no loopback address")
	flags.StringVar(&o.name, "name", cmp.Or(os.Getenv("HOSTNAME"), "gateway"), "the gateway's name in the request log")
	variant := flags.String("peering", os.Getenv("GATEWAY_PEERING"), "behaviour of peerings, such as own=always,switch=pause")
	start := flags.String("start", os.Getenv("GATEWAY_START"), "behaviour at the start, such as mkdir=refused")
	flags.StringVar(&o.settings.Firmware, "firmware", os.Getenv("GATEWAY_FIRMWARE"),
		"firmware that the gateways report, such as IDG.10.6.0.1; in a fleet, empty means that of the image's tag")
	flags.DurationVar(&o.loadTime, "load-time", 0, "time that the gateway takes to load its application domains")
	flags.StringVar(&o.tlsCert, "tls-cert", "", "file with the one gateway's certificate; empty means one that it signs itself")
	flags.StringVar(&o.tlsKey, "tls-key", "", "file with the key of --tls-cert")
	flags.DurationVar(&o.bootTime, "boot-time", 0, "time from the start of a gateway until it opens its ports")
	flags.DurationVar(&o.stopTime, "stop-time", 0, "time that a gateway goes on serving after it was told to end")
	err := flags.Parse(arguments)
	if err == nil {
		o.settings.Variant, err = peering.ParseVariant(*variant)
	}
	if err == nil {
		o.settings.Start, err = config.ParseVariant(*start)
	}
	return o, err
}

func runFleet(ctx context.Context, o options) (err error) {
	restConfig, err := clientcmd.BuildConfigFromFlags("", o.kubeconfig)
	if err != nil {
		return fmt.Errorf("reading the kubeconfig: %w", err)
	}
	restConfig.QPS = -1
	client, err := kubernetes.NewForConfig(restConfig)
	if err != nil {
		return fmt.Errorf("making a client of the cluster: %w", err)
	}
	fleet, err := gateway.StartFleet(ctx, gateway.FleetOptions{
		Client: client, BootTime: o.bootTime, StopTime: o.stopTime, Settings: o.settings,
	})
	if err != nil {
		return err
	}
	if o.egressSocket != "" {
		egress, err := net.Listen("unix", o.egressSocket)
		if err != nil {
			return errors.Join(fmt.Errorf("opening the egress socket: %w", err), fleet.Stop())
		}
		fleet.ServeKubelet(egress)
	}
	fmt.Println("DATAPOWER_GATEWAY_PROXY=" + fleet.ProxyURL().String())
	<-ctx.Done()
	return fleet.Stop()
}

func runOne(ctx context.Context, o options) (err error) {
	if redis == nil {
		return errors.New("a single gateway needs Redis: build this program with -tags=sentinel, or use --fleet")
	}
	select {
	case <-time.After(o.bootTime):
	case <-ctx.Done():
		return nil
	}
	address, err := ownAddress(o.address)
	if err != nil {
		return err
	}
	files, err := config.ReadDir(o.root)
	if err != nil {
		return err
	}
	host, err := gateway.NewHost()
	if err != nil {
		return err
	}
	defer func() { err = errors.Join(err, host.Close()) }()
	instance := host.NewInstance(gateway.InstanceOptions{
		Name: o.name, Address: address, Files: files, Certificate: o.ownCertificate(),
		Peering: redis, Settings: o.settings, Dial: new(net.Dialer).DialContext,
	})
	loadDomains := instance.Boot(instance.Config(), o.root, os.Stdout)
	listeners, err := gateway.Listen(instance, "")
	if err != nil {
		instance.Close()
		return err
	}
	defer func() { err = errors.Join(err, listeners.Close()) }()
	defer instance.Close()
	fmt.Println("gateway", o.name, "at", address, "listens on", instance.Ports())
	go loadDomains(ctx, o.loadTime)
	hang := make(chan os.Signal, 1)
	signal.Notify(hang, syscall.SIGUSR1)
	select {
	case <-hang:
		instance.SetFaults(gateway.Faults{Unreachable: true})
		<-ctx.Done()
	case <-ctx.Done():
	}
	time.Sleep(o.stopTime)
	return nil
}

func runLoad(ctx context.Context, arguments []string) error {
	var o load.Options
	var duration time.Duration
	flags := pflag.NewFlagSet("gateway load", pflag.ContinueOnError)
	flags.StringVar(&o.URL, "url", "", "URL that gets the requests")
	flags.StringVar(&o.Body, "body", "", "body of the requests, which are then POSTs")
	flags.IntVar(&o.Rate, "rate", 200, "requests per second")
	flags.StringSliceVar(&o.Entries, "entries", nil, "URLs of the entries of peerings, which get writes in turn")
	flags.IntVar(&o.Writes, "writes", 50, "writes per second")
	flags.DurationVar(&o.Patience, "patience", 10*time.Second, "time that entries may take to be on all members")
	flags.DurationVar(&duration, "duration", time.Hour, "time until it ends by itself")
	if err := flags.Parse(arguments); err != nil {
		return err
	}
	ctx, cancel := context.WithTimeout(ctx, duration)
	defer cancel()
	report, err := load.Run(ctx, o)
	if err != nil {
		return err
	}
	return json.NewEncoder(os.Stdout).Encode(report)
}

// ownCertificate reads the gateway's certificate when it is first needed; nil means that it has none of its own.
func (o options) ownCertificate() func() (tls.Certificate, error) {
	if o.tlsCert == "" {
		return nil
	}
	return func() (tls.Certificate, error) { return tls.LoadX509KeyPair(o.tlsCert, o.tlsKey) }
}

// ownAddress returns the given address, or the first of this machine that others could reach.
func ownAddress(given string) (string, error) {
	if given != "" {
		return given, nil
	}
	addresses, err := net.InterfaceAddrs()
	if err != nil {
		return "", fmt.Errorf("finding the own address: %w", err)
	}
	for _, candidate := range addresses {
		if network, is := candidate.(*net.IPNet); is && network.IP.IsGlobalUnicast() {
			return network.IP.String(), nil
		}
	}
	return "", errors.New("this machine has no address that others could reach; give --address")
}
