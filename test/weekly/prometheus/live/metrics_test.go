//go:build slow

package live_test

import (
	"fmt"
	"net/http"
	"os"
	"strings"
	"syscall"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/datapower-operator/datapower-operator/test/lib/env"
	"github.com/datapower-operator/datapower-operator/test/lib/shipped"
)

func TestThreeReplicasTellTheTruthOnceAndTheAlertsFire(t *testing.T) {
	w := install(t)
	w.apply(gateways, env.Service("one")+"---\n"+env.Service("two")+"---\n"+env.Service("three"))
	w.apply(peers, w.peered())
	w.startAll()
	w.Eventually("the Secret of the certificates", w.trust)
	reader, stranger := w.token("reader", true), w.token("stranger", false)
	conversion := w.startConversion()

	t.Run("every replica and container serves who may read, and nobody else", func(t *testing.T) { servesReaders(t, w.at(t), reader, stranger) })
	t.Run("a resource that is gone has no series", func(t *testing.T) { forgets(w.at(t), reader) })
	t.Run("the leader alone tells of resources", func(t *testing.T) { tellsOnce(t, w.at(t), reader) })
	t.Run("every metric of ours is in the documentation", func(t *testing.T) { areDocumented(t, w.at(t), reader) })
	p := startPrometheus(w, reader, conversion.metrics)
	t.Run("Prometheus finds every target up and every rule right", func(t *testing.T) { p.at(t).findsAllUp() })
	t.Run("nothing alarms while all is well", func(t *testing.T) { p.at(t).alarmsNobody() })
	t.Run("the sidecar's leader is killed: another one is marked and tells the same", func(t *testing.T) {
		p.at(t).failsOver(reader, "sidecar", "leader", syscall.SIGKILL)
	})
	t.Run("the helm-operator's leader ends: another one is marked and tells the same", func(t *testing.T) {
		p.at(t).failsOver(reader, "helm-operator", "helm-operator-leader", syscall.SIGTERM)
	})
	t.Run("nothing was ever told twice", func(t *testing.T) { p.at(t).sawNothingTwice() })
	t.Run("nothing alarms after a failover", func(t *testing.T) { p.at(t).alarmsNobody() })
	t.Run("each alert fires when its condition is made", func(t *testing.T) { p.at(t).alarms(reader, conversion) })
	t.Run("every metric that a rule or a panel names was there", func(t *testing.T) { p.at(t).sawAllThatIsNamed() })
}

func servesReaders(t *testing.T, w *installation, reader, stranger string) {
	for _, r := range w.all {
		for token, want := range map[string]int{reader: http.StatusOK, "": http.StatusUnauthorized, stranger: http.StatusForbidden} {
			w.Eventually(fmt.Sprintf("%s %s answers %d", r.pod, r.container, want), func() bool {
				w.revive()
				code, _ := w.read(r, token)
				return code == want
			})
		}
	}
}

// wanted is what must be told, and by one replica.
var wanted = map[string]map[string]float64{
	"datapower_operator_release_revision": {
		"kind=DataPowerService,name=one,namespace=gateways": 1, "kind=DataPowerService,name=two,namespace=gateways": 1,
		"kind=DataPowerService,name=gw,namespace=peers": 1},
	"datapower_operator_release_state": {
		"kind=DataPowerService,name=one,namespace=gateways,state=Deployed": 1, "kind=DataPowerService,name=two,namespace=gateways,state=Deployed": 1,
		"kind=DataPowerService,name=gw,namespace=peers,state=Deployed": 1},
	"datapower_operator_resources": {
		"kind=DataPowerService,phase=Failed": 0, "kind=DataPowerService,phase=Pending": 0, "kind=DataPowerService,phase=Running": 3,
		"kind=DataPowerService,phase=Unknown": 0, "kind=DataPowerMonitor,phase=Failed": 0, "kind=DataPowerMonitor,phase=Pending": 0,
		"kind=DataPowerMonitor,phase=Running": 3, "kind=DataPowerMonitor,phase=Unknown": 0},
	"datapower_operator_monitor_debounce_seconds": {"name=one,namespace=gateways": 10, "name=two,namespace=gateways": 10, "name=gw,namespace=peers": 1},
	"datapower_operator_namespace_quota": { // not of namespaces without services
		"namespace=gateways,resource=pods,resourcequota=limits,type=hard": 10, "namespace=gateways,resource=pods,resourcequota=limits,type=used": 2,
		"namespace=gateways,resource=requests.storage,resourcequota=limits,type=hard": 1500 << 20, "namespace=gateways,resource=requests.storage,resourcequota=limits,type=used": 0},
}

// tellsOnce waits until all that is wanted is told, each by one replica.
func tellsOnce(t testing.TB, w *installation, reader string) {
	for name, want := range wanted {
		var got series
		w.Until(name, func() error {
			w.revive()
			if got = w.gather(reader, name); !assert.ObjectsAreEqual(want, got.values) {
				return fmt.Errorf("%w: want %v, got %v", errNoAnswer, want, got.values)
			}
			return nil
		})
		for labels, tellers := range got.tellers {
			assert.Equal(t, 1, tellers, "%s{%s} is told by", name, labels)
		}
	}
	for container, label := range map[string]string{"sidecar": "leader", "helm-operator": "helm-operator-leader"} {
		marked(w, reader, container, label)
	}
}

// marked waits until the leader's pod and no other wears a label.
func marked(w *installation, reader, container, label string) {
	w.Eventually("the leader's pod has the label "+label, func() bool {
		return w.awaitLeader(reader, container).pod == w.wearing(label)
	})
}

// failsOver ends a leader, and starts it again when another one leads.
func (p *prometheus) failsOver(reader, container, label string, signal syscall.Signal) {
	before := p.awaitLeader(reader, container)
	before.stop(signal)
	var after *replica
	p.Eventually("another replica leads", func() bool {
		wearing := p.wearing(label)
		require.NotContains(p, wearing, " ", "two pods wear the label at once")
		after = p.leader(reader, container)
		return after != nil && wearing == after.pod
	})
	assert.NotEqual(p, before.pod, after.pod)
	tellsOnce(p.TB, p.installation, reader)
	told := map[string]string{"sidecar": "datapower_operator_resources", "helm-operator": "datapower_operator_release_state"}[container]
	p.says(fmt.Sprintf(`sum(%s{kind="DataPowerService", pod=%q})`, told, after.pod), "3")
	p.says(fmt.Sprintf(`count(count by (pod) (%s))`, told), "1")
	p.run(before)
	p.says(`count(up == 1)`, fmt.Sprint(len(p.scraped)+1))
}

func forgets(w *installation, reader string) {
	told := []string{"release_state", "release_revision", "service_condition", "monitor_debounce_seconds"}
	tells := func(name string) bool {
		for labels := range w.gather(reader, "datapower_operator_"+name).values {
			if strings.Contains(labels, "name=three,") {
				return true
			}
		}
		return false
	}
	for _, name := range told {
		w.Eventually(name+" tells of it", func() bool { return tells(name) })
	}
	w.At(gateways).Delete("dp/three")
	for _, name := range told {
		w.Eventually(name+" does not tell of it", func() bool { return !tells(name) })
	}
}

func areDocumented(t *testing.T, w *installation, reader string) {
	text, err := os.ReadFile(env.File(t, "docs/reference/metrics.md"))
	require.NoError(t, err)
	for _, r := range w.all {
		_, families := w.read(r, reader)
		for name := range families {
			if strings.HasPrefix(name, "datapower_operator_") {
				assert.Contains(t, string(text), "`"+name+"`", "%s tells of it", r.container)
			}
		}
	}
}

// at is the same installation for a part of the test.
func (w *installation) at(t *testing.T) *installation {
	view := *w
	view.Env = w.With(t)
	return &view
}

func (p *prometheus) at(t *testing.T) *prometheus {
	view := *p
	view.installation = p.installation.at(t)
	return &view
}

func (p *prometheus) findsAllUp() {
	p.says("count(up == 1)", fmt.Sprint(len(p.scraped)+1))
	p.says("count(up == 0)")
	// As an alert about it is written: a Lease of the helm-operator, and two of the sidecar.
	p.says(`sum by (name) (leader_election_master_status)`, "1", "1", "1")
	p.says(`sum(datapower_operator_resources{kind="DataPowerService"} * on (namespace, pod, container) group_left (replica_role) datapower_operator_replica_role{replica_role="leader"})`, "3")
	p.Eventually("all rules are evaluated", func() bool { return len(p.judged()) == 0 })
}

// judged are the shipped rules that Prometheus has not evaluated yet, or not without an error.
func (p *prometheus) judged() []string {
	var data struct {
		Groups []struct {
			Rules []struct{ Name, Health, LastError string }
		}
	}
	require.NoError(p, p.get("rules", nil, &data))
	health := map[string]string{}
	for _, g := range data.Groups {
		for _, r := range g.Rules {
			health[r.Name] = r.Health + " " + r.LastError
		}
	}
	var wrong []string
	for _, g := range shippedRules(p).Groups {
		for _, r := range g.Rules {
			if name := r.Alert + r.Record; strings.TrimSpace(health[name]) != "ok" {
				wrong = append(wrong, name+": "+health[name])
			}
		}
	}
	return wrong
}

// healthy is how long nothing may fire: six evaluations of every rule.
const healthy = 6 * time.Second

// alarmsNobody waits until the start, or what was done on purpose, is forgotten, and then for an alert that should not fire.
func (p *prometheus) alarmsNobody() {
	p.says("count(ALERTS)")
	since := time.Now()
	time.Sleep(healthy)
	fired, err := p.query(fmt.Sprintf(`count_over_time(ALERTS{alertstate="firing"}[%s])`, over(since)))
	require.NoError(p, err)
	assert.Empty(p, fired)
}

func (p *prometheus) sawNothingTwice() {
	for _, told := range []string{"datapower_operator_resources", "datapower_operator_release_state"} {
		p.says(fmt.Sprintf(`max_over_time(sum(%s{kind="DataPowerService"})[30m:1s])`, told), "3")
	}
}

// unseen are metrics that a rule or panel names and that are not in any scrape of this test, with the reason.
var unseen = map[string]string{
	"datapower_operator_site_change_place": "no service has a site change here",
	"datapower_operator_series_omitted":    "there only while there are more than 2000 resources of a kind",
	"datapower_gateway_series_omitted":     "there only while a gateway has more series than are served",
	"probe_success":                        "the package clients runs the blackbox exporter",
}

func (p *prometheus) sawAllThatIsNamed() {
	names := p.names()
	named := map[string]string{}
	for _, g := range shippedRules(p).Groups {
		for _, r := range g.Rules {
			for _, metric := range shipped.MetricsOf(r.Expr) {
				named[metric] = r.Alert + r.Record
			}
		}
	}
	for file, d := range shipped.Dashboards(p, repository) {
		for _, panel := range d.Panels {
			for _, target := range panel.Targets {
				for _, metric := range shipped.MetricsOf(target.Expr) {
					named[metric] = file + ": " + panel.Title
				}
			}
		}
	}
	for metric, by := range named {
		if unseen[metric] == "" {
			assert.True(p, names[metric], "%s names %s, which was in no scrape", by, metric)
		}
	}
}
