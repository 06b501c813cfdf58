// SPDX-License-Identifier: Apache-2.0

package manager

import (
	"context"
	"errors"
	"fmt"
	"maps"
	"slices"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"github.com/go-logr/logr"
	"github.com/prometheus/client_golang/prometheus/testutil"
	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/runtime"
	toolscache "k8s.io/client-go/tools/cache"
)

var errForbidden = apierrors.NewForbidden(corev1.Resource("secrets"), "", errors.New("no role"))

// permissions answers the probes of an [Access], and counts them.
type permissions struct {
	errs   sync.Map // by namespace
	probes atomic.Int32
}

func (p *permissions) probe(_ context.Context, namespace string) error {
	p.probes.Add(1)
	stored, _ := p.errs.Load(namespace)
	err, _ := stored.(error)
	return err
}

// follow starts an Access for the namespaces a and b. The second result reports whether the program would restart.
func (p *permissions) follow(t *testing.T) (*Access, *atomic.Bool) {
	t.Helper()
	access, restarts := newAccess(t.Context(), []string{"a", "b"}, p.probe, logr.Discard()), &atomic.Bool{}
	go func() { restarts.Store(errors.Is(access.awaitChange(t.Context()), errAccessChanged)) }()
	p.probes.Store(0)
	return access, restarts
}

func failWatch(t *testing.T, access *Access, err error) {
	t.Helper()
	access.noteWatchError(t.Context(), &toolscache.Reflector{}, fmt.Errorf("failed to list: %w", err))
	synctest.Wait()
}

func TestTheCacheHasTheReadableNamespacesAndNeverAllInsteadOfNone(t *testing.T) {
	listed := []string{"a", "b", "c"}
	for forbidden := range 1 << len(listed) {
		var p permissions
		readable := []string{}
		for i, namespace := range listed {
			if forbidden&(1<<i) != 0 {
				p.errs.Store(namespace, errForbidden)
			} else {
				readable = append(readable, namespace)
			}
		}
		opts := parsed(t, map[string]string{WatchNamespaceVariable: strings.Join(listed, ",")})
		opts.access = newAccess(t.Context(), opts.Namespaces, p.probe, logr.Discard())

		namespaces, hasAny := opts.access.Readable()
		assert.Equal(t, readable, namespaces)
		assert.Equal(t, len(readable) > 0, hasAny)
		assert.Equal(t, listed, opts.Namespaces, "the webhooks keep the configured list")
		cached := opts.managerOptions("tester", runtime.NewScheme(), false).Cache
		require.NotEmpty(t, cached.DefaultNamespaces, "the cache would watch all namespaces")
		assert.Equal(t, !hasAny, cached.ReaderFailOnMissingInformer)
		if hasAny {
			assert.Equal(t, readable, slices.Sorted(maps.Keys(cached.DefaultNamespaces)))
		}
		for _, namespace := range listed {
			isReported := testutil.ToFloat64(opts.access.gauge().WithLabelValues(namespace)) == 1
			assert.Equal(t, !slices.Contains(readable, namespace), isReported, namespace)
		}
	}
}

func TestAnOperatorForAllNamespacesSendsNoProbe(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		var p permissions
		access := newAccess(t.Context(), nil, p.probe, logr.Discard())
		go func() { _ = access.awaitChange(t.Context()) }()
		failWatch(t, access, errForbidden)
		time.Sleep(time.Hour)

		namespaces, hasAny := access.Readable()
		assert.Nil(t, namespaces)
		assert.True(t, hasAny)
		assert.Zero(t, p.probes.Load())
	})
}

func TestALostNamespaceIsFoundWithoutPolling(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		var p permissions
		access, restarts := p.follow(t)
		failWatch(t, access, assert.AnError)
		time.Sleep(time.Hour)
		assert.Zero(t, p.probes.Load(), "an idle operator sends no request")

		for range 5 {
			failWatch(t, access, errForbidden)
		}
		assert.EqualValues(t, 2, p.probes.Load(), "denials in a row cause one check of each namespace")
		time.Sleep(time.Hour)
		assert.False(t, restarts.Load(), "the denied kind has no namespace")

		p.errs.Store("b", errForbidden)
		failWatch(t, access, errForbidden)
		assert.True(t, restarts.Load())
	})
}

func TestANamespaceIsTakenUpWhenItsPermissionsReturn(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		var p permissions
		p.errs.Store("b", errForbidden)
		_, restarts := p.follow(t)
		time.Sleep(time.Hour)
		p.errs.Store("b", assert.AnError)
		time.Sleep(time.Hour)
		assert.False(t, restarts.Load(), "a failure of the API server says nothing about the permissions")

		p.errs.Delete("b")
		time.Sleep(2 * accessInterval)
		assert.True(t, restarts.Load())
	})
}
