package chartvalues

import (
	"os"
	"path/filepath"
	"testing"
	"time"

	"github.com/go-logr/logr"
	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/fake"

	"github.com/datapower-operator/datapower-operator/internal/config"
)

const (
	watches = "../../../watches.yaml"
	house   = "catalogue: {channels: {house-lts: {version: 10.6.0.99}}}"
	typo    = "catalog: {}"
)

func file(name, values string) *corev1.ConfigMap {
	return &corev1.ConfigMap{
		ObjectMeta: metav1.ObjectMeta{Namespace: "system", Name: name}, Data: map[string]string{config.ServiceValuesKey: values},
	}
}

func newFollower(objects ...client.Object) *Follower {
	return &Follower{
		WatchesFile: watches, Getenv: func(string) string { return "" }, Validate: func(*config.Service) error { return nil },
		client: fake.NewClientBuilder().WithObjects(objects...).Build(), namespace: "system",
		CheckCharts: func(*config.Config) error { return nil },
	}
}

func observe(t *testing.T, f *Follower) *stored {
	t.Helper()
	found, err := read(t.Context(), f.client, f.namespace, config.ChartValuesConfigMap)
	require.NoError(t, err)
	return found
}

func TestTheValuesWithWhichAProgramStarts(t *testing.T) {
	const desired, accepted = config.ChartValuesConfigMap, config.AcceptedValuesConfigMap
	for name, c := range map[string]struct {
		objects         []client.Object
		inForce         string
		rejected, fails bool
	}{
		"none":                       {},
		"valid ones":                 {objects: []client.Object{file(desired, house)}, inForce: house},
		"a typo after valid ones":    {objects: []client.Object{file(desired, typo), file(accepted, house)}, inForce: house, rejected: true},
		"a typo after none":          {objects: []client.Object{file(desired, typo), file(accepted, "")}, rejected: true},
		"a typo at the installation": {objects: []client.Object{file(desired, typo)}, fails: true},
		"a copy of deleted values":   {objects: []client.Object{file(accepted, house)}},
		"valid for another version ": {objects: []client.Object{file(desired, typo), file(accepted, typo)}, inForce: typo, fails: true},
	} {
		t.Run(name, func(t *testing.T) {
			f := newFollower(c.objects...)
			rejected, err := f.adopt(t.Context(), observe(t, f))
			after := observe(t, f)
			assert.Equal(t, c.inForce, after.accepted.Data[config.ServiceValuesKey])
			if c.fails {
				assert.ErrorContains(t, err, "'catalog' not allowed")
				return
			}
			require.NoError(t, err)
			assert.Equal(t, c.rejected, rejected != nil)
			first := f.current.Load()
			_, known := first.Service.Catalogue.Resolve("house-lts")
			assert.Equal(t, c.inForce == house, known)

			_, err = f.adopt(t.Context(), observe(t, f))
			require.NoError(t, err)
			assert.Same(t, first, f.current.Load(), "no restart without a change")
			assert.Equal(t, after, observe(t, f), "and no write")
		})
	}
}

func TestValuesOutliveTheirConfigMapForAWhile(t *testing.T) {
	f, now := newFollower(), time.Now()
	assert.Zero(t, f.graceLeft(observe(t, f), now), "there were none")
	require.NoError(t, f.client.Create(t.Context(), file(config.ChartValuesConfigMap, house)))
	_, err := f.adopt(t.Context(), observe(t, f))
	require.NoError(t, err)
	require.NoError(t, f.client.DeleteAllOf(t.Context(), &corev1.ConfigMap{}, client.InNamespace(f.namespace)))
	assert.Equal(t, deletionGrace, f.graceLeft(observe(t, f), now))
	assert.Zero(t, f.graceLeft(observe(t, f), now.Add(deletionGrace)))

	require.NoError(t, f.client.Create(t.Context(), file(config.ChartValuesConfigMap, typo)))
	assert.Zero(t, f.graceLeft(observe(t, f), now))
	_, err = f.adopt(t.Context(), observe(t, f))
	require.NoError(t, err)
	assert.Equal(t, house, observe(t, f).accepted.Data[config.ServiceValuesKey], "recreated with a typo")
}

func TestTheConversionWebhookFollowsItsVolume(t *testing.T) {
	service, err := config.LoadService(watches, nil)
	require.NoError(t, err)
	folder := t.TempDir()
	path := filepath.Join(folder, config.ServiceValuesKey)
	latest := Mounted(folder, service, watches, nil, logr.Discard())
	assert.Same(t, service, latest())
	for _, values := range []string{house, typo} {
		require.NoError(t, os.WriteFile(path, []byte(values), 0o600))
		assert.Contains(t, latest().Catalogue.Channels(), "house-lts")
	}
	require.NoError(t, os.Remove(path))
	assert.NotContains(t, latest().Catalogue.Channels(), "house-lts")
}
