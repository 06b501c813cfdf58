// SPDX-License-Identifier: Apache-2.0

//go:build slow

package fleet_test

import (
	"fmt"
	"io"
	"maps"
	"net/http"
	"path"
	"slices"
	"strconv"
	"strings"

	"github.com/stretchr/testify/require"
)

// usage is what a container has needed since its start. requests are those to the API server.
type usage struct{ cpuSeconds, requests, peakMiB float64 }

// usage returns the usage of each container.
func (f *fleet) usage() map[string]usage {
	all := map[string]usage{}
	for name, url := range f.metrics {
		metrics := f.scrape(url)
		all[name] = usage{
			cpuSeconds: f.sum(metrics, "process_cpu_seconds_total"),
			requests:   f.sum(metrics, "rest_client_requests_total"),
			peakMiB:    float64(f.Program(name).PeakMiB()),
		}
	}
	return all
}

// requests counts the requests of both containers to the API server.
func (f *fleet) requests() (count float64) {
	for _, one := range f.usage() {
		count += one.requests
	}
	return count
}

// listRequests prints how many requests of each verb and kind a service has needed since a mark of the audit log.
func (f *fleet) listRequests(since int64) {
	counts := map[string]int{}
	for name := range f.metrics {
		for _, r := range f.Requests(name, since) {
			line := fmt.Sprintf("%s %s %s", name, r.Verb, path.Join(r.ObjectRef.Resource, r.ObjectRef.Subresource))
			if strings.Contains(r.RequestURI, "dryRun=") {
				line += " (dry run)"
			}
			if r.ResponseStatus.Code >= http.StatusBadRequest {
				line += fmt.Sprintf(" (status %d)", r.ResponseStatus.Code)
			}
			counts[line]++
		}
	}
	for _, line := range slices.Sorted(maps.Keys(counts)) {
		fmt.Printf("%6.1f  %s\n", float64(counts[line])/float64(*services), line)
	}
}

func (f *fleet) scrape(url string) string {
	request, err := http.NewRequestWithContext(f.Context(), http.MethodGet, url, nil)
	require.NoError(f, err)
	response, err := http.DefaultClient.Do(request)
	require.NoError(f, err)
	defer func() { _ = response.Body.Close() }()
	text, err := io.ReadAll(response.Body)
	require.NoError(f, err)
	return string(text)
}

// sum adds up the series of a metric, which must not be zero.
func (f *fleet) sum(metrics, name string) (sum float64) {
	for line := range strings.Lines(metrics) {
		if strings.HasPrefix(line, name) {
			fields := strings.Fields(line)
			value, err := strconv.ParseFloat(fields[len(fields)-1], 64)
			require.NoError(f, err, line)
			sum += value
		}
	}
	require.Positive(f, sum, name)
	return sum
}
