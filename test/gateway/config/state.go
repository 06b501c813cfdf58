package config

import (
	"slices"
	"strings"
)

// Fault is why an object is down, as ObjectStatus reports it. The zero value means that it is up.
type Fault struct{ Code, Text string }

// The first two are from croz-ltd/dpcmder, repo/dp/testdata/object_class_status_list.json, the next two from a container's published
// boot log. No record shows the code for a missing file or setting, or that of a handler without a service.
var (
	faultDisabled  = Fault{"0x0034000d", "Object is disabled"}
	faultPort      = Fault{"0x00b30002", "Failed to install on port"}
	faultReference = Fault{"0x00330061", "A dependent object could not be found"}
	faultStart     = Fault{"0x00330019", "Operation state transition to up failed"}
	faultUnused    = Fault{Code: "0x00000000"}
)

type objectKey struct{ domain, class, name string }

// Fault returns why an object is down.
func (c *Config) Fault(domain string, object *Object) Fault {
	return c.faults[objectKey{domain, object.Class.Name, object.Name}]
}

// Up reports whether an object works. A handler that is up listens.
func (c *Config) Up(domain string, object *Object) bool { return c.Fault(domain, object) == Fault{} }

func (c *Config) fail(domain *Domain, object *Object, fault Fault) {
	if fault != (Fault{}) && c.Up(domain.Name, object) {
		c.faults[objectKey{domain.Name, object.Class.Name, object.Name}] = fault
	}
}

// started decides which objects are up. One pass is enough, because objects are in the order of [Classes].
func (c *Config) started() *Config {
	c.faults = map[objectKey]Fault{}
	ports := listeners{}
	for _, domain := range c.Domains {
		for _, object := range domain.Objects {
			c.fail(domain, object, c.validate(domain, object))
			c.fail(domain, object, c.variant.fault(object))
			if c.Up(domain.Name, object) && !ports.bind(domain.listenersOf(object)) {
				c.fail(domain, object, faultPort)
			}
		}
		for _, object := range domain.Objects {
			switch {
			case !isHandler(object) || !c.Up(domain.Name, object) || slices.Contains(ports[object.Number(LocalPort)], object):
			case !slices.Contains(domain.usedByForeign, object.Name):
				c.fail(domain, object, faultUnused)
			case !ports.bind([]*Object{object}):
				c.fail(domain, object, faultPort)
			}
		}
	}
	return c
}

func (c *Config) validate(domain *Domain, object *Object) Fault {
	if !object.Enabled() {
		return faultDisabled
	}
	for _, attribute := range object.Class.Attributes {
		values := object.Values[attribute.Name]
		if len(values) == 0 && attribute.Required != nil && attribute.Required(object) {
			return Fault{faultStart.Code, "Required property " + attribute.Command + " is missing"}
		}
		for _, value := range values {
			if attribute.Kind == File && c.lacks(domain.Name, value) {
				return Fault{faultStart.Code, "Cannot read the file " + value}
			}
			for _, to := range attribute.targets(value) {
				switch other := domain.find(to); {
				case other == nil && !domain.presumed(to):
					return faultReference
				case other != nil && !c.Up(domain.Name, other):
					return faultStart
				}
			}
		}
	}
	return Fault{}
}

// lacks reports whether a file that users have to supply is missing.
func (c *Config) lacks(domain, url string) bool {
	_, exists := c.File(domain, url)
	return !exists && FileAt(domain, url) != ""
}

func isHandler(object *Object) bool { return strings.HasSuffix(object.Class.Name, anyHandler) }

func (d *Domain) find(to target) *Object {
	if to.class != anyHandler {
		return d.Object(to.class, to.name)
	}
	if handler := d.Object(ClassHTTPHandler, to.name); handler != nil {
		return handler
	}
	return d.Object(ClassHTTPSHandler, to.name)
}

// presumed reports whether an object exists although the simulator does not model it: the firmware's own, and other handlers.
func (d *Domain) presumed(to target) bool {
	return to == target{ClassPolicy, "default"} || strings.HasPrefix(to.name, "__") ||
		to.class == anyHandler && slices.Contains(d.foreignHandlers, to.name)
}

// listenersOf returns the objects whose ports a service opens.
func (d *Domain) listenersOf(service *Object) []*Object {
	if takesAddressAndPort(service.Class) {
		return []*Object{service}
	}
	var handlers []*Object
	for _, name := range service.Values[FrontProtocol] {
		if handler := d.find(target{anyHandler, name}); handler != nil {
			handlers = append(handlers, handler)
		}
	}
	return handlers
}

// listeners are the objects that listen, by port.
type listeners map[int][]*Object

// bind opens the ports of all objects, or of none.
func (l listeners) bind(objects []*Object) bool {
	for i, object := range objects {
		for _, other := range slices.Concat(l[object.Number(LocalPort)], objects[:i]) {
			a, b := object.Text(LocalAddress), other.Text(LocalAddress)
			if object.Number(LocalPort) == other.Number(LocalPort) && (a == b || a == address.Default || b == address.Default) {
				return false
			}
		}
	}
	for _, object := range objects {
		l[object.Number(LocalPort)] = append(l[object.Number(LocalPort)], object)
	}
	return true
}
