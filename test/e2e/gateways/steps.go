// Package gateways holds the operator's assumptions about a gateway, as steps in real pods. `make e2e-full` runs them with the simulator,
// `make conformance` with any image. So a step uses only what a real gateway has.
package gateways

import (
	"context"
	"crypto/rand"
	"io"
	"slices"
	"strings"
	"sync"
	"testing"

	"github.com/stretchr/testify/assert"

	"github.com/datapower-operator/datapower-operator/test/gateway/recording"
	"github.com/datapower-operator/datapower-operator/test/lib/env"
)

type step struct {
	name, assumption string
	run              func(*Run)
}

// steps do not depend on each other.
var steps = []step{
	{recording.Step, "one gateway starts, responds, and takes a wrong and a good change through the gate", short},
	{"image", "the image has the layout and the programs that a pod needs", image},
	{"readme", "the README's gateway starts", readme},
	{"questions", "a gateway starts whatever the image answers to the open questions", questions},
	{"chain", "a gateway starts with a certificate and its intermediate CA in one file", chain},
	{"mistakes", "a bad change is named and fails no request", mistakes},
	{"peering", "spec.peering forms a group that heals", peering},
	{"renewals", "renewed certificates keep the group of a peering", renewals},
	{"revisions", "a restarted container has the files that it had", revisions},
	{"update", "an update fails no request, and the gateways report their load", update},
	{"ports", "a listener moves to another port, and no request fails", ports},
	{"responses", "the requests of the rollout gate keep wrong responses from clients", responses},
	{"errors", "the log shows the failed transactions that a soak counts", loggedErrors},
	{"surge", "one gateway with an extra pod takes good and bad changes, and no request fails", surge},
	{"proxy", "the project of init --backend forwards, and a wrong backend fails no request", proxy},
	{"founder", "a peering that is added together with replicas has one group", founder},
	{"users", "the spec decides who can log in", users},
	{"domains", "the domain of the hand-written service serves", domains},
	{"persistence", "what is uploaded and saved survives the pod", persistence},
	{"packages", "an export of objects in local: is imported at the start", packages},
}

// simulatorSteps need the simulator or the plugin, so make conformance does not run them.
var simulatorSteps = []step{
	{"rotation", "a new password of a peering waits for the user, and then gives one group", rotation},
}

// fullOnly names the steps that make e2e leaves to make e2e-full.
var fullOnly = []string{
	"image", "questions", "chain", "mistakes", "renewals", "persistence", "packages", "rotation", "proxy", "errors",
}

// Options say what is tested.
type Options struct {
	// Image is the gateway's image.
	Image string
	// License is the ID that the user accepted. With it, Image, Version and Use replace those of all services. Without it they run
	// as written, which needs the simulator under the names of IBM's images. Then the simulator's steps run, too.
	License, Version, Use string
	// PullSecret is the path of a Docker config.json, for an image that needs a login.
	PullSecret string
	// Memory is that of each gateway.
	Memory string
	// Spec is YAML with further fields for the spec of all services.
	Spec string
	// Progress, unless nil, gets each line of the report, and the state of the pods while a step waits.
	Progress io.Writer
	// IsOwnCluster is true if the cluster was created for this run. The report then has the operator's whole log.
	IsOwnCluster bool
	// Report is the folder for results, responses and logs.
	Report string
	// Parallel is how many steps run at once.
	Parallel int
	// Short leaves out the steps of fullOnly, and all but the first case of a step that has several.
	Short bool
	// Only, unless empty, names the only step that runs.
	Only string
}

func (o Options) selects(s step) bool {
	if o.Only != "" {
		return s.name == o.Only
	}
	return !o.Short || !slices.Contains(fullOnly, s.name)
}

func (o Options) simulated() bool { return o.License == "" }

// Test runs all steps, each in a new namespace. A step that fails does not stop the others. The run stops when the
// context ends, or when its first gateway cannot start.
func Test(ctx context.Context, t *testing.T, cluster *env.Env, options Options) {
	t.Helper()
	ctx, stop := context.WithCancelCause(ctx)
	defer stop(nil)
	stopped := func() error { return context.Cause(ctx) }
	report := &report{options: options, versions: versions(cluster), stopped: stopped}
	watch := &watcher{report: report, stop: stop}
	prefix := "conformance-" + strings.ToLower(rand.Text()[:5]) + "-"
	selected := steps
	if options.simulated() {
		selected = slices.Concat(steps, simulatorSteps)
	}
	var running sync.WaitGroup
	slots := make(chan struct{}, max(1, options.Parallel))
	for _, s := range selected {
		if !options.selects(s) {
			continue
		}
		slots <- struct{}{}
		if ctx.Err() != nil {
			break
		}
		running.Go(func() {
			defer func() { <-slots }()
			t.Run(s.name, func(t *testing.T) {
				r := newRun(t, cluster.At(prefix+s.name), report, s)
				t.Cleanup(r.finish)
				if !options.simulated() {
					r.awaitEarlierSteps(prefix)
				}
				defer watch.start(r)()
				r.prepare()
				s.run(r)
			})
		})
	}
	running.Wait()
	assert.NoError(t, report.close())
}
