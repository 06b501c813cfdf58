// SPDX-License-Identifier: Apache-2.0

package plugin

import (
	"archive/tar"
	"bytes"
	"compress/gzip"
	"errors"
	"flag"
	"io"
	"net/http"
	"net/http/httptest"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/version"
	"k8s.io/cli-runtime/pkg/genericiooptions"
	discoveryfake "k8s.io/client-go/discovery/fake"
	kubefake "k8s.io/client-go/kubernetes/fake"
	clocktesting "k8s.io/utils/clock/testing"
	"k8s.io/utils/ptr"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/fake"

	"github.com/datapower-operator/datapower-operator/api/datapower"
	"github.com/datapower-operator/datapower-operator/api/datapower/v1beta1"
	"github.com/datapower-operator/datapower-operator/api/datapower/v1beta2"
	"github.com/datapower-operator/datapower-operator/api/datapower/v1beta3"
	"github.com/datapower-operator/datapower-operator/internal/gatewayconfig"
	"github.com/datapower-operator/datapower-operator/internal/revision"
)

var update = flag.Bool("update", false, "update the golden files")

var now = time.Date(2026, 1, 2, 12, 0, 0, 0, time.UTC)

func before(d time.Duration) metav1.Time { return metav1.NewTime(now.Add(-d)) }

const chartFolder = "../../../../helm-charts/datapowerservice"

// terminal is a user with a cluster.
type terminal struct {
	t       *testing.T
	objects client.Client
	input   string
	out     bytes.Buffer
	problem bytes.Buffer
	// gateways are the addresses of gateways, by pod.
	gateways map[string]string
	// operator is the address where the pod operator-1 serves archives.
	operator string
	// tunnels replaces the direct connections to gateways, if it is set.
	tunnels Forward
}

func newTerminal(t *testing.T, objects ...client.Object) *terminal {
	s, err := Scheme()
	require.NoError(t, err)
	c := fake.NewClientBuilder().WithScheme(s).WithObjects(objects...).Build()
	return &terminal{t: t, objects: c}
}

func (u *terminal) run(args ...string) error {
	u.out.Reset()
	u.problem.Reset()
	core := kubefake.NewClientset()
	apis := &discoveryfake.FakeDiscovery{Fake: &core.Fake, FakedServerVersion: &version.Info{GitVersion: "v1.37.0"}}
	cmd := New(Options{
		IOStreams: genericiooptions.IOStreams{In: strings.NewReader(u.input), Out: &u.out, ErrOut: &u.problem},
		Clock:     clocktesting.NewFakePassiveClock(now.Add(1)), Version: "v1.2.3",
		Connect: func() (Clients, error) {
			require.NotNil(u.t, u.objects, "this command must not need a cluster")
			return Clients{Objects: u.objects, Logs: core, Discovery: apis, Forward: u.forward, Namespace: "prod"}, nil
		},
	})
	cmd.SetArgs(args)
	return cmd.ExecuteContext(u.t.Context())
}

func golden(t *testing.T, name, got string) {
	t.Helper()
	file := filepath.Join("testdata", name)
	if *update {
		require.NoError(t, os.WriteFile(file, []byte(got), 0o600))
	}
	want, err := os.ReadFile(file)
	require.NoError(t, err)
	assert.Equal(t, string(want), got)
}

func service() *v1beta3.DataPowerService {
	return &v1beta3.DataPowerService{
		ObjectMeta: metav1.ObjectMeta{Namespace: "prod", Name: "gw", UID: "u1", CreationTimestamp: before(48 * time.Hour)},
		Spec: v1beta3.DataPowerServiceSpec{
			Version: "10.6-lts", Replicas: ptr.To[int32](2),
			Env: []corev1.EnvVar{{Name: "HARMLESS", Value: "hush-env"}}, InitCmds: []string{"login hush-init"},
		},
		Status: v1beta3.DataPowerServiceStatus{
			Phase:           datapower.PhaseRunning,
			RolloutState:    "Stable",
			Versions:        &v1beta3.Versions{Reconciled: "10.6.0.1"},
			DeployedRelease: &v1beta3.DeployedRelease{Name: "gw", Revision: 3, Chart: "datapowerservice-0.1.0", Manifest: "hush-manifest"},
			Conditions: []metav1.Condition{{
				Type: "Ready", Status: "True", Reason: "StatefulSetReady", Message: "StatefulSet replicas ready: 1/2",
			}},
		},
	}
}

func monitor(monitoring bool) *v1beta2.DataPowerMonitor {
	return &v1beta2.DataPowerMonitor{
		ObjectMeta: metav1.ObjectMeta{Namespace: "prod", Name: "gw", UID: "u2"},
		Spec:       v1beta2.DataPowerMonitorSpec{MonitorGatewayPeering: &monitoring},
		Status: v1beta2.DataPowerMonitorStatus{
			Phase: datapower.PhaseRunning,
			Conditions: []metav1.Condition{{
				Type: "PeeringHealthy", Status: "False", Reason: "ResetFailed",
				Message: "inspected 3 of 4 gateways",
			}},
			LastWork: &v1beta2.MonitorWork{Completed: before(5 * time.Minute), Result: "Failed", StalePeersFound: 1, ResetsDone: 1},
			Gateways: []v1beta2.MonitoredGateway{
				{Name: "gw-0", Address: "10.0.0.1", Peerings: []v1beta2.MonitoredPeering{
					{Domain: "default", Name: "sessions", Primary: true},
					{Domain: "shop", Name: "tokens", DisconnectedPeers: []string{"10.0.0.2"}, Reason: "LinkDown"},
				}},
				{Name: "gw-1", Address: "10.0.0.2", Peerings: []v1beta2.MonitoredPeering{{
					Domain: "default", Name: "sessions", StalePeers: []string{"10.0.0.8", "10.0.0.9"}, Reason: "ResetFailed", Message: "Restart\nthe pod.",
				}}},
				{Name: "gw-2", Address: "10.0.0.3"},
				{Name: "gw-3", Reason: "PodNotReady", Message: "The pod has no address."},
			},
		},
	}
}

func pod(name, ip string, ready corev1.ConditionStatus) *corev1.Pod {
	p := &corev1.Pod{
		ObjectMeta: metav1.ObjectMeta{
			Namespace: "prod", Name: name, Labels: map[string]string{datapower.ServiceLabel: "gw"}, CreationTimestamp: before(time.Hour),
			Annotations: map[string]string{"kubectl.kubernetes.io/last-applied-configuration": "hush-applied"},
		},
		Spec: corev1.PodSpec{NodeName: "node-a", Containers: []corev1.Container{{
			Name: datapower.ContainerName, Args: []string{"hush-args"}, Env: []corev1.EnvVar{{Name: "A", Value: "hush-pod-env"}},
		}}},
		Status: corev1.PodStatus{
			Phase: corev1.PodRunning, PodIP: ip, Conditions: []corev1.PodCondition{{Type: corev1.PodReady, Status: ready}},
			ContainerStatuses: []corev1.ContainerStatus{{Name: datapower.ContainerName, RestartCount: 2}},
		},
	}
	if ready == corev1.ConditionFalse {
		p.Status.ContainerStatuses[0].State.Waiting = &corev1.ContainerStateWaiting{Reason: "CrashLoopBackOff"}
	}
	return p
}

func event(name, kind, object, message string, ago time.Duration) *corev1.Event {
	return &corev1.Event{
		ObjectMeta: metav1.ObjectMeta{Namespace: "prod", Name: name}, Type: "Warning", Reason: "Because", Message: message,
		InvolvedObject: corev1.ObjectReference{Kind: kind, Namespace: "prod", Name: object}, LastTimestamp: before(ago),
	}
}

func fleet() []client.Object {
	return []client.Object{
		service(), monitor(true), rollout(1, true), pod("gw-1", "10.0.0.2", corev1.ConditionFalse), pod("gw-0", "10.0.0.1", corev1.ConditionTrue),
		event("e1", "Pod", "gw-1", "older\x1b[31m with password=hush-event", 3*time.Minute),
		event("e2", "DataPowerMonitor", "gw", "newer", time.Minute),
		event("e3", "Pod", "other-0", "of another service", time.Second),
		&corev1.ConfigMap{
			ObjectMeta: metav1.ObjectMeta{Namespace: "prod", Name: "gw-init", Labels: map[string]string{datapower.ServiceLabel: "gw"}},
			Data:       map[string]string{"init": "hush-config"},
		},
		&corev1.Secret{
			ObjectMeta: metav1.ObjectMeta{Namespace: "prod", Name: "gw-admin", Labels: map[string]string{datapower.ServiceLabel: "gw"}},
			Data:       map[string][]byte{"password": []byte("hush-secret")},
		},
	}
}

func TestEachScreenReadsAsItShould(t *testing.T) {
	for file, args := range map[string][]string{
		"status.txt":   {"status", "gw"},
		"status.json":  {"status", "gw", "-o", "json"},
		"peering.txt":  {"peering", "gw"},
		"peering.json": {"peering", "gw", "-o", "json"},
		"logs.txt":     {"logs", "gw"},
		"help.txt":     {"--help"},
		"rollout.txt":  {"rollout", "--help"},
	} {
		t.Run(file, func(t *testing.T) {
			u := newTerminal(t, fleet()...)
			require.NoError(t, u.run(args...))
			golden(t, file, u.out.String())
		})
	}
}

func TestAServiceThatHasNothingYetHasAScreenToo(t *testing.T) {
	u := newTerminal(t, &v1beta3.DataPowerService{ObjectMeta: metav1.ObjectMeta{Namespace: "prod", Name: "gw"}})
	require.NoError(t, u.run("status", "gw"))
	golden(t, "status-new.txt", u.out.String())
}

func TestControlSequencesOfMessagesDoNotReachTheTerminal(t *testing.T) {
	u := newTerminal(t, fleet()...)
	require.NoError(t, u.run("status", "gw"))
	assert.NotContains(t, u.out.String(), "\x1b")
}

func TestErrorsSayWhatToDo(t *testing.T) {
	for name, c := range map[string]struct {
		args []string
		want string
	}{
		"no name":               {[]string{"status"}, "specify the name of one DataPowerService"},
		"two names":             {[]string{"peering", "a", "b"}, "specify the name of one DataPowerService"},
		"no such service":       {[]string{"status", "lost"}, `no DataPowerService "lost" in namespace "prod"`},
		"another output":        {[]string{"status", "gw", "-o", "xml"}, "the only supported format is json"},
		"no pods":               {[]string{"logs", "lost"}, "the service has no pods: prod/lost"},
		"no file":               {[]string{"render"}, "specify a file with -f"},
		"diff without cluster":  {[]string{"render", "-f", "x", "--local", "--diff"}, "--diff compares with the cluster"},
		"no chart":              {[]string{"render", "-f", "testdata/service.yaml", "--local", "--chart", "nowhere"}, "--chart"},
		"a file without one":    {[]string{"render", "-f", "testdata/none.yaml", "--local"}, "no DataPowerService to render"},
		"no such command":       {[]string{"rollout", "statsu", "gw"}, `unknown command "statsu"`},
		"no monitor":            {[]string{"reset-peering", "lost"}, `no DataPowerMonitor "lost"`},
		"values that are wrong": {[]string{"render", "-f", "testdata/wrong.yaml", "--local"}, "replicas"},
	} {
		t.Run(name, func(t *testing.T) {
			assert.ErrorContains(t, newTerminal(t, fleet()...).run(c.args...), c.want)
		})
	}
}

func TestAWrongCommandLineIsAUsageError(t *testing.T) {
	for _, line := range []string{"statsu", "status gw --nothing", "rollout statsu", "render x", "import", "status pod/gw-0", "status dp/"} {
		assert.ErrorIs(t, (&terminal{t: t}).run(strings.Fields(line)...), ErrUsage, line)
	}
}

func TestANameMayHaveItsKind(t *testing.T) {
	for _, name := range []string{"dp/gw", "DataPowerService/gw", "datapowerservice.datapower.ibm.com/gw"} {
		assert.NoError(t, newTerminal(t, service()).run("status", name))
	}
}

func TestTheVersionNeedsNoCluster(t *testing.T) {
	u := &terminal{t: t}
	for _, arg := range []string{"version", "--version"} {
		require.NoError(t, u.run(arg))
		assert.Contains(t, u.out.String(), " v1.2.3\n")
	}
}

func inspectionOf(t *testing.T, u *terminal) string {
	m := &v1beta2.DataPowerMonitor{}
	require.NoError(t, u.objects.Get(t.Context(), client.ObjectKey{Namespace: "prod", Name: "gw"}, m))
	return m.Annotations[datapower.InspectAnnotation]
}

func TestAResetIsAskedForOnlyAfterYes(t *testing.T) {
	const requested = "2026-01-02T12:00:00.000000001Z"
	for answer, want := range map[string]string{"": "", "n\n": "", "yesterday\n": "", "y\n": requested, "YES\n": requested, "y": requested} {
		t.Run(answer, func(t *testing.T) {
			u := newTerminal(t, fleet()...)
			u.input = answer
			err := u.run("reset-peering", "gw")
			assert.Equal(t, want, inspectionOf(t, u))
			assert.Equal(t, want == "", errors.Is(err, ErrNotConfirmed))
			assert.Contains(t, u.problem.String(), "Continue? [y/N]")
		})
	}
}

func TestAMonitorThatDoesNotLookAfterPeeringIsNotAsked(t *testing.T) {
	u := newTerminal(t, service(), monitor(false))
	assert.ErrorIs(t, u.run("reset-peering", "gw", "--yes"), ErrNotMonitored)
	assert.Empty(t, inspectionOf(t, u))
}

func TestTheArchiveHoldsNoSecrets(t *testing.T) {
	// The first value is in a Secret of the spec. The others are only in the revision that a pod still runs.
	objects := append(fleet(), event("e4", "Pod", "gw-0", "login with hush-secret, hush-variable, hush-alias and hush-key", 0))
	const copied = "gw-rev-0123456789abcdef"
	part, err := gatewayconfig.WriteArchive([]gatewayconfig.File{
		{Path: "startup/shop/2-spec.cfg", Data: []byte("password-alias db\n  password \"hush-alias\"\nexit\n")},
		{Path: "usrcerts/shop/session", Data: []byte("hush-key")},
	})
	require.NoError(t, err)
	objects[0].(*v1beta3.DataPowerService).Spec.Users = []v1beta3.User{{Name: "admin", PasswordSecret: "gw-admin"}}
	objects[3].(*corev1.Pod).Spec.Volumes = []corev1.Volume{{VolumeSource: corev1.VolumeSource{Secret: &corev1.SecretVolumeSource{SecretName: copied}}}}
	u := newTerminal(t, append(objects, &corev1.Secret{
		ObjectMeta: metav1.ObjectMeta{Namespace: "prod", Name: copied, Labels: map[string]string{revision.Label: "true", datapower.ServiceLabel: "gw"}},
		Data:       map[string][]byte{"secret.tgz.000": part, "S": []byte("hush-variable")},
	})...)
	require.NoError(t, u.run("must-gather", "gw", "--file", "-"))
	zip, err := gzip.NewReader(&u.out)
	require.NoError(t, err)
	archive := tar.NewReader(zip)
	var names []string
	for {
		header, err := archive.Next()
		if errors.Is(err, io.EOF) {
			break
		}
		require.NoError(t, err)
		names = append(names, strings.TrimPrefix(header.Name, "datapower-must-gather/"))
		data, err := io.ReadAll(archive)
		require.NoError(t, err)
		assert.NotContains(t, string(data), "hush", header.Name)
	}
	assert.ElementsMatch(t, []string{
		"errors.txt", "events.yaml", "logs/gw-0/datapower-previous.log", "logs/gw-0/datapower.log", "logs/gw-1/datapower-previous.log",
		"logs/gw-1/datapower.log", "objects/configmap/gw-init.yaml", "objects/datapowermonitor/gw.yaml", "objects/datapowerrollout/gw-1.yaml",
		"objects/datapowerservice/gw.yaml", "objects/pod/gw-0.yaml", "objects/pod/gw-1.yaml", "status.txt",
	}, names)
}

func TestAnArchiveOfTheOperatorIsDownloadedAndChecked(t *testing.T) {
	t.Chdir(t.TempDir())
	operator := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		assert.Equal(t, "/u1/gw-1.tar.gz", r.URL.Path)
		_, _ = io.WriteString(w, "hello")
	}))
	defer operator.Close()
	for checksum, want := range map[string]string{
		"2cf24dba5fb0a30e26e83b2ac5b9e29e1b161e5c1fa7425e73043362938b9824": "", "another": "checksum",
	} {
		u := newTerminal(t, &v1beta1.DataPowerMustGather{
			ObjectMeta: metav1.ObjectMeta{Namespace: "prod", Name: "gw", UID: "u1"},
			Status:     v1beta1.DataPowerMustGatherStatus{Available: []v1beta1.AvailableArchive{{FileName: "gw-1.tar.gz", Pod: "operator-1", SHA256: checksum}}},
		})
		u.operator = operator.Listener.Addr().String()
		err := u.run("must-gather", "download", "gw")
		content, _ := os.ReadFile("gw-1.tar.gz")
		if want != "" {
			require.ErrorContains(t, err, want)
			assert.Empty(t, content)
			continue
		}
		require.NoError(t, err)
		assert.Equal(t, "hello", string(content))
		require.NoError(t, os.Remove("gw-1.tar.gz"))
	}
	u := newTerminal(t, &v1beta1.DataPowerMustGather{ObjectMeta: metav1.ObjectMeta{Namespace: "prod", Name: "gw"}})
	assert.ErrorIs(t, u.run("must-gather", "download", "gw"), ErrNoArchive)
}

func TestADownloadSaysThatNoOperatorRuns(t *testing.T) {
	u := newTerminal(t, &v1beta1.DataPowerMustGather{
		ObjectMeta: metav1.ObjectMeta{Namespace: "prod", Name: "gw"},
		Status:     v1beta1.DataPowerMustGatherStatus{Available: []v1beta1.AvailableArchive{{FileName: "gw-1.tar.gz"}}},
	})
	err := u.run("must-gather", "download", "gw", "--operator-namespace", "elsewhere")
	assert.ErrorContains(t, err, `no pod of the operator runs in namespace "elsewhere"`)
}

func TestNamesAreCompleted(t *testing.T) {
	u := newTerminal(t, fleet()...)
	for _, command := range [][]string{{"status"}, {"rollout", "undo"}} {
		require.NoError(t, u.run(slices.Concat([]string{"__complete"}, command, []string{""})...))
		assert.Equal(t, "gw\n:4\n", u.out.String())
	}
	require.NoError(t, u.run("completion", "bash"))
	assert.Contains(t, u.out.String(), "bash completion")
}
