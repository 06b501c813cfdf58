// Package load sends HTTP requests to gateways at a steady rate, adds entries to peerings, and counts what fails or is lost.
package load

import (
	"context"
	"errors"
	"fmt"
	"io"
	"net"
	"net/http"
	"slices"
	"strings"
	"sync"
	"time"
)

const (
	// requestTimeout bounds a request.
	requestTimeout = 10 * time.Second
	// idleTimeout is shorter than the time after which a quiescing simulator closes an idle connection. Otherwise a
	// request could cross that close, which is a race of HTTP that no operator can prevent.
	idleTimeout = time.Second
	// maxErrors bounds the different errors that are reported.
	maxErrors = 20
)

// Options describe the load.
type Options struct {
	// URL gets the requests, Rate of them per second. Every other one reuses a connection.
	URL  string
	Rate int
	// Body makes the requests POSTs. A proxy such as Traefik repeats a GET that breaks on a kept connection to the
	// gateway, which hides the failure. It does not repeat a POST.
	Body string
	// Entries are the URLs of the entries of peerings. They get Writes new ones per second, one after the other and in turn.
	Entries []string
	Writes  int
	// Transport sends everything; nil means directly.
	Transport *http.Transport
	// Patience is how long entries may take to be on the member that is read last, because replicas lag behind the primary.
	Patience time.Duration
}

// Report counts what happened.
type Report struct {
	// New are the requests over a connection of their own, Kept those over reused connections.
	New  Count `json:"new"`
	Kept Count `json:"kept"`
	// Writes are the entries. Failed ones were refused, or had no answer. Lost ones were acknowledged and are gone.
	Writes Count    `json:"writes"`
	Lost   []string `json:"lost"`
	// Errors counts the reasons of failures.
	Errors map[string]int `json:"errors,omitempty"`
}

// Count has how many were sent and failed.
type Count struct {
	Sent   int `json:"sent"`
	Failed int `json:"failed"`
}

type run struct {
	options     Options
	fresh, kept *http.Client
	mutex       sync.Mutex
	report      Report
	// acknowledged are the entries that were accepted, by the URL of their peering.
	acknowledged map[string][]string
}

// Run sends the load until the context ends. Then it waits for open requests, and reads the entries back. The error says that
// they could not be read.
func Run(ctx context.Context, options Options) (Report, error) {
	if options.Transport == nil {
		options.Transport = &http.Transport{Protocols: &http.Protocols{}}
		options.Transport.Protocols.SetHTTP1(true) // Otherwise its clones offer HTTP/2, which they cannot speak.
	}
	keeping := options.Transport.Clone()
	keeping.MaxIdleConnsPerHost = options.Rate
	keeping.IdleConnTimeout = idleTimeout
	defer keeping.CloseIdleConnections()
	closing := options.Transport.Clone()
	closing.DisableKeepAlives = true
	r := &run{
		options: options, acknowledged: map[string][]string{}, report: Report{Errors: map[string]int{}, Lost: []string{}},
		fresh: &http.Client{Transport: closing, Timeout: requestTimeout}, kept: &http.Client{Transport: keeping, Timeout: requestTimeout},
	}
	var sending sync.WaitGroup
	sending.Go(func() {
		every(ctx, options.Rate, func(i int) {
			sending.Go(func() { r.request(i) })
		})
	})
	if len(options.Entries) > 0 {
		sending.Go(func() { every(ctx, options.Writes, r.write) })
	}
	sending.Wait()
	err := r.findLost()
	return r.report, err
}

// every calls a function so many times per second until the context ends.
func every(ctx context.Context, rate int, do func(int)) {
	if rate <= 0 {
		return
	}
	ticker := time.NewTicker(time.Second / time.Duration(rate))
	defer ticker.Stop()
	for i := 0; ; i++ {
		select {
		case <-ctx.Done():
			return
		case <-ticker.C:
			do(i)
		}
	}
}

// request sends one request, with or without a reused connection.
func (r *run) request(i int) {
	client, count := r.fresh, &r.report.New
	if i%2 == 1 {
		client, count = r.kept, &r.report.Kept
	}
	method := http.MethodGet
	if r.options.Body != "" {
		method = http.MethodPost
	}
	_, err := send(client, method, r.options.URL, r.options.Body)
	r.note(count, err)
}

// write adds the next entry. Its name has the time, so that another run does not hide what is lost of this one.
func (r *run) write(i int) {
	entry, peering := fmt.Sprintf("%d-%d", time.Now().Unix(), i), r.options.Entries[i%len(r.options.Entries)]
	_, err := send(r.fresh, http.MethodPost, peering, entry)
	r.note(&r.report.Writes, err)
	if err == nil {
		r.acknowledged[peering] = append(r.acknowledged[peering], entry)
	}
}

func (r *run) note(count *Count, err error) {
	r.mutex.Lock()
	defer r.mutex.Unlock()
	count.Sent++
	if err == nil {
		return
	}
	count.Failed++
	reason := err.Error()
	if network := (&net.OpError{}); errors.As(err, &network) {
		reason = network.Err.Error() // without addresses, which differ each time
	}
	if len(r.report.Errors) < maxErrors || r.report.Errors[reason] > 0 {
		r.report.Errors[reason]++
	}
}

// findLost reads the entries back until all acknowledged ones are there, or patience ends.
func (r *run) findLost() error {
	deadline := time.Now().Add(r.options.Patience)
	for peering, acknowledged := range r.acknowledged {
		lost, err := r.missing(peering, acknowledged)
		for (err != nil || len(lost) > 0) && time.Now().Before(deadline) {
			time.Sleep(100 * time.Millisecond)
			lost, err = r.missing(peering, acknowledged)
		}
		if err != nil {
			return err
		}
		r.report.Lost = append(r.report.Lost, lost...)
	}
	return nil
}

// missing returns the entries that a member of a peering does not have.
func (r *run) missing(peering string, entries []string) ([]string, error) {
	text, err := send(r.fresh, http.MethodGet, peering, "")
	found := map[string]bool{}
	for entry := range strings.SplitSeq(text, "\n") {
		found[entry] = true
	}
	return slices.DeleteFunc(slices.Clone(entries), func(entry string) bool { return found[entry] }), err
}

// errStatus is an answer other than 200.
var errStatus = errors.New("the gateway answers")

// send sends a request exactly once. Go's transport silently repeats a GET that breaks on a kept connection, unless it
// cannot rewind the request's body. NopCloser hides that the body can be rewound.
func send(client *http.Client, method, url, body string) (string, error) {
	once := io.NopCloser(strings.NewReader(body))
	request, err := http.NewRequest(method, url, once) //nolint:noctx // the client has a timeout
	if err != nil {
		return "", fmt.Errorf("making a request: %w", err)
	}
	request.ContentLength = int64(len(body))
	response, err := client.Do(request)
	if err != nil {
		return "", err
	}
	defer func() { _ = response.Body.Close() }()
	text, err := io.ReadAll(response.Body)
	if err == nil && response.StatusCode != http.StatusOK {
		err = fmt.Errorf("%w %d: %s", errStatus, response.StatusCode, strings.TrimSpace(string(text)))
	}
	return string(text), err
}
