package objectstatus

import (
	"iter"
	"maps"
	"slices"
	"strings"
	"sync"

	"k8s.io/utils/ptr"

	"github.com/datapower-operator/datapower-operator/api/datapower/v1beta3"
	"github.com/datapower-operator/datapower-operator/internal/gatewayconfig/archive"
	"github.com/datapower-operator/datapower-operator/internal/gatewayconfig/command"
	"github.com/datapower-operator/datapower-operator/internal/gatewayconfig/importpackage"
	"github.com/datapower-operator/datapower-operator/internal/gatewayconfig/listener"
	"github.com/datapower-operator/datapower-operator/internal/gatewayconfig/textfile"
)

// classes maps commands to the classes that they create: services and what no other object has to refer to.
// [listener.Listeners] adds the objects with a port. The loss of any other object shows in the one that uses it.
var classes = map[string]string{
	"mpgw": "MultiProtocolGateway", "wsgw": "WSGateway", "xmlfirewall": "XMLFirewallService", "apigw": "APIGateway",
	"b2bgw": "B2BGateway", "httpserv": "HTTPService", "tcpproxy": "TCPProxyService", "gateway-peering": "GatewayPeering",
	"source-http": "HTTPSourceProtocolHandler", "source-https": "HTTPSSourceProtocolHandler",
	"certificate": "CryptoCertificate", "key": "CryptoKey", "loadbalancer-group": "LoadBalancerGroup",
}

// The spec may be newer than the files, and helm-operator may have refused it. So Declared has limits of its own. They
// are above those of a revision.
const (
	maxDeclared = 200_000
	maxBytes    = 64 << 20
	// minBytes is what a short or empty file counts.
	minBytes = 100
)

// Declared returns the objects that the configuration files of domains name, and those of the packages that the files
// import. configMaps has the files by ConfigMap and key. Files beyond the limits declare nothing.
func Declared(domains []v1beta3.Domain, configMaps map[string]map[string][]byte) map[Key]bool {
	d := declarations{
		objects: map[Key]bool{}, configMaps: configMaps,
		archives: archive.Budget{Bytes: maxBytes, Files: maxDeclared},
	}
	for _, domain := range domains {
		d.addDomain(domain.Name, ptr.Deref(domain.DPApp, v1beta3.DPApp{}))
	}
	for _, l := range d.listeners.All() {
		if l.Name != "" && l.Use != listener.Outgoing {
			d.objects[Key{l.Domain, l.Class, l.Name}] = true
		}
	}
	return d.objects
}

type declarations struct {
	objects    map[Key]bool
	listeners  listener.Listeners
	configMaps map[string]map[string][]byte
	// bytes and packageBytes count what was read. archives is what may still be unpacked.
	bytes, packageBytes int
	archives            archive.Budget
}

// files yields the values of ConfigMaps until a limit is reached.
func (d *declarations) files(configMaps []string) iter.Seq[[]byte] {
	return func(yield func([]byte) bool) {
		for _, name := range configMaps {
			if d.full() {
				return
			}
			for _, key := range slices.Sorted(maps.Keys(d.configMaps[name])) {
				file := d.configMaps[name][key]
				if d.bytes += max(len(file), minBytes); d.full() || !yield(file) {
					return
				}
			}
		}
	}
}

func (d *declarations) full() bool { return d.bytes > maxBytes || len(d.objects) > maxDeclared }

func (d *declarations) addDomain(domain string, app v1beta3.DPApp) {
	var packages importpackage.Packages
	exports := sync.OnceValue(func() map[string][]byte { return d.exports(app.Local) })
	for file := range d.files(app.Config) {
		text, _ := textfile.Decode(file) // what is not text declares nothing
		d.listeners.AddCommands(domain, text)
		for c := range command.All(text) {
			if class, creates := classes[c.Word(0)]; creates {
				d.objects[Key{domain, class, strings.Clone(c.Word(1))}] = true
			} else if c.Word(0) == "no" {
				delete(d.objects, Key{domain, classes[c.Word(1)], c.Word(2)})
			}
			// A deployment policy may drop objects on purpose.
			if p, executed := packages.Read(c); executed && p.Prepared() && p.Policy == "" {
				d.addPackage(domain, exports()[p.Path])
			}
		}
	}
}

// exports returns the prepared packages in the archives of dpApp.local, by path.
func (d *declarations) exports(configMaps []string) map[string][]byte {
	found := map[string][]byte{}
	for data := range d.files(configMaps) {
		files, _, _ := archive.Read(data, &d.archives) // Another kind of file has no package.
		for _, file := range files {
			if (importpackage.Package{Path: file.Path}).Prepared() {
				found[file.Path] = file.Data
			}
		}
	}
	return found
}

func (d *declarations) addPackage(domain string, data []byte) {
	if d.packageBytes <= importpackage.MaxBytes { // Measuring a package also takes time.
		d.packageBytes += importpackage.Bytes(data)
	}
	if d.packageBytes > importpackage.MaxBytes {
		return
	}
	export, err := importpackage.ParseExport(data)
	if err != nil {
		return // The linter reports a damaged package.
	}
	known := slices.Collect(maps.Values(classes))
	for _, object := range export.Objects() {
		if slices.Contains(known, object.Tag) {
			d.objects[Key{domain, object.Tag, object.Name()}] = true
		} else {
			d.listeners.AddObject(domain, object)
		}
	}
}
