package gateway

import (
	"crypto/tls"
	"net"

	"github.com/datapower-operator/datapower-operator/test/gateway/config"
	"github.com/datapower-operator/datapower-operator/test/gateway/proxy"
)

// Ports returns the ports on which the gateway listens now.
func (i *Instance) Ports() []int {
	var ports []int
	for _, l := range i.listeners() {
		ports = append(ports, l.object.Number(config.LocalPort))
	}
	return ports
}

// listeningObject is an object that has opened its port.
type listeningObject struct {
	domain string
	object *config.Object
}

// listeners returns the objects that listen now.
func (i *Instance) listeners() []listeningObject {
	running := i.Config()
	var found []listeningObject
	if rest := restMgmt(running); rest.Enabled() {
		found = append(found, listeningObject{config.DefaultDomain, rest})
	}
	for _, domain := range running.Domains {
		for _, handler := range domain.Handlers() {
			if i.serves(domain.Name, handler) {
				found = append(found, listeningObject{domain.Name, handler})
			}
		}
	}
	return found
}

// restMgmt is the REST management interface.
func restMgmt(running *config.Config) *config.Object {
	return running.Domain(config.DefaultDomain).Object(config.ClassRestMgmt, "RestMgmt-Settings")
}

// serves reports whether an HTTP handler accepts connections.
func (i *Instance) serves(domain string, handler *config.Object) bool {
	return i.Config().Up(domain, handler) && i.quiesceState(domain) == ""
}

// Route finds who answers on a port: a function that takes the connection over and closes it. Errors are those of package
// proxy: refused when nothing listens there, silence when the gateway is unreachable.
func (i *Instance) Route(port int) (func(net.Conn), error) {
	running := i.Config()
	i.mutex.Lock()
	unreachable, closed := i.faults.Unreachable, i.closed
	i.mutex.Unlock()
	rest := restMgmt(running)
	switch {
	case unreachable:
		return nil, proxy.ErrSilence
	case closed:
		return nil, proxy.ErrRefused
	case rest.Enabled() && rest.Number(config.LocalPort) == port:
		return i.acceptREST, nil
	}
	for _, domain := range running.Domains {
		if _, loading := i.loading.Load(domain.Name); loading {
			continue
		}
		for _, handler := range domain.Handlers() {
			if handler.Number(config.LocalPort) == port && i.serves(domain.Name, handler) {
				return func(conn net.Conn) { i.acceptHTTP(conn, domain.Name, handler) }, nil
			}
		}
	}
	return nil, proxy.ErrRefused
}

// acceptHTTP serves a connection to an HTTP or HTTPS handler.
func (i *Instance) acceptHTTP(conn net.Conn, domain string, handler *config.Object) {
	t := i.keep(conn, &service{domain, handler.Name})
	if t == nil {
		return
	}
	if handler.Class.Name != config.ClassHTTPSHandler {
		i.host.incoming.push(t)
		return
	}
	// The profile is read for each handshake, so a handler costs nothing until a client comes.
	i.host.incoming.push(tls.Server(t, &tls.Config{
		MinVersion:         tls.VersionTLS12,
		GetConfigForClient: func(*tls.ClientHelloInfo) (*tls.Config, error) { return i.Config().TLS(domain, handler) },
	}))
}

func (i *Instance) acceptREST(conn net.Conn) {
	certificate := i.certificate
	if i.Faults().WrongCertificate {
		certificate = selfSigned
	}
	t := i.keep(conn, nil)
	if t == nil {
		return
	}
	i.host.incoming.push(tls.Server(t, &tls.Config{
		MinVersion:             tls.VersionTLS12,
		SessionTicketsDisabled: true,
		GetCertificate: func(*tls.ClientHelloInfo) (*tls.Certificate, error) {
			made, err := certificate()
			return &made, err
		},
	}))
}

// keep notes a connection, so that Close breaks it. It returns nil when the instance is closed, and closes it.
func (i *Instance) keep(conn net.Conn, http *service) *target {
	t := &target{Conn: conn, instance: i, http: http}
	t.forget = func() {
		i.mutex.Lock()
		defer i.mutex.Unlock()
		delete(i.conns, t)
	}
	i.mutex.Lock()
	defer i.mutex.Unlock()
	if i.closed {
		_ = conn.Close()
		return nil
	}
	i.conns[t] = struct{}{}
	return t
}
