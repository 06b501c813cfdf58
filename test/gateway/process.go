// SPDX-License-Identifier: Apache-2.0

package gateway

import (
	"io"
	"net/http"

	"github.com/datapower-operator/datapower-operator/test/gateway/config"
	"github.com/datapower-operator/datapower-operator/test/gateway/internal/processing"
)

// process passes a request to the service behind a handler. A service without a policy and a backend responds "ok".
func (i *Instance) process(w http.ResponseWriter, r *http.Request, running *config.Config, handler service) {
	log := i.logOf(handler.domain)
	gatewayService := running.Domain(handler.domain).ServiceBehind(handler.name)
	if gatewayService == nil {
		const message = "The simulator runs only services of the class mpgw, so it responds with ok"
		log(processing.Line{Category: processing.Simulator, Level: "warn", Message: message})
		_, _ = io.WriteString(w, "ok")
		return
	}
	t := processing.NewTransaction(running, handler.domain, gatewayService, r, log)
	backend, hasBackend := running.Backend(handler.domain, handler.name)
	if !t.HasPolicy() && !hasBackend {
		_, _ = io.WriteString(w, "ok")
		return
	}
	switch response, isFinal := t.ProcessRequest(r.Context(), r.Body); {
	case isFinal:
		response.Send(w)
	case hasBackend, t.RoutingURL != "":
		w.Header().Del("Content-Type")
		i.forward(w, r, t, backend)
	default:
		t.Fail(r.Context(), processing.ErrNoBackend).Send(w)
	}
}
