//go:build e2e

package bymanifests

import (
	"fmt"
	"io"
	"net/http"
	"strings"

	"github.com/stretchr/testify/assert"

	"github.com/datapower-operator/datapower-operator/test/gateway"
)

const pairNamespace, pairEntry = "pair", "order-17"

// startPair lets the previous version start a peering of two gateways, which cannot elect a primary by themselves. It
// returns the site in the namespace of that peering.
func (w *Site) startPair(shown Certificate) *Site {
	pair := *w
	pair.Journey = new(*w.Journey)
	pair.Env = w.In(w.TB, pairNamespace)
	pair.applyServing(shown)
	pair.Apply(w.Sample(w.Previous, "service-peering.yaml", w.fields(serving+twoPeerings+"\nreplicas: 2")))
	pair.Peered(shown)
	pair.Until("the peering takes an entry", func() error {
		_, err := pair.sessions("peers-0", http.MethodPost, pairEntry)
		return err
	})
	return &pair
}

// endPair checks that the upgrade has replaced both gateways once, and that both have the entry. It removes the pair.
func (w *Site) endPair(pair *Site, shown Certificate) {
	pair.Env = w.In(w.TB, pairNamespace) // The test of the earlier phase has ended.
	pair.Becomes("dp/peers", ".status.rolloutState", "Stable")
	pair.Peered(shown)
	starts := 2
	if w.Previous.hasPresentPeers() {
		starts = 1
	}
	assert.Equal(w, map[string]int{"peers-0": starts, "peers-1": starts}, pair.podStarts())
	for _, pod := range []string{"peers-0", "peers-1"} {
		entries, err := pair.sessions(pod, http.MethodGet, "")
		assert.NoError(w, err, pod)
		assert.Contains(w, entries, pairEntry, pod)
	}
	w.Kubectl("delete", "namespace/"+pairNamespace)
}

// sessions sends a request for the entries of the peering sessions to a gateway.
func (w *Site) sessions(pod, method, body string) (string, error) {
	stop := make(chan struct{})
	defer close(stop)
	address, err := w.ForwardPort(pod, 8080, stop)
	if err != nil {
		return "", err
	}
	url := "http://" + address + gateway.EntriesPath + "sessions"
	request, err := http.NewRequestWithContext(w.Context(), method, url, strings.NewReader(body))
	if err != nil {
		return "", err
	}
	response, err := http.DefaultClient.Do(request)
	if err != nil {
		return "", err
	}
	defer func() { _ = response.Body.Close() }()
	content, err := io.ReadAll(response.Body)
	if err == nil && response.StatusCode != http.StatusOK {
		err = fmt.Errorf("%s responds with %d: %s", pod, response.StatusCode, content)
	}
	return string(content), err
}
