package gateway

import "github.com/datapower-operator/datapower-operator/test/gateway/config"

// tcpTable has a row for each listener of the whole gateway. A real gateway also has a row for each connection. The
// public clients read this status only in the default domain, so the simulator has none in other domains.
func (c *call) tcpTable(domain string) []fields {
	if domain != config.DefaultDomain {
		return nil
	}
	var rows []fields
	for _, l := range c.listeners() {
		rows = append(rows, fields{
			{"localIP", l.object.Text(config.LocalAddress)}, {"localPort", l.object.Number(config.LocalPort)},
			{"remoteIP", "0.0.0.0"}, {"remotePort", 0}, {"state", "listen"},
			{"serviceDomain", l.domain}, {"serviceClass", l.object.Class.Name}, {"serviceName", l.object.Name},
		})
	}
	return rows
}
