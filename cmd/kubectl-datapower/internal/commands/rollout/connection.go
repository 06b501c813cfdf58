// SPDX-License-Identifier: Apache-2.0

package rollout

import (
	"fmt"
	"io"
	"time"

	apierrors "k8s.io/apimachinery/pkg/api/errors"

	"github.com/datapower-operator/datapower-operator/cmd/kubectl-datapower/internal/cli"
)

const (
	// maxOutage is how long the readings of a watch may fail in a row.
	maxOutage = 5 * time.Minute
	// readingTimeout ends a reading whose connection hangs.
	readingTimeout = time.Minute
	// startOfServer is how long an API server that has just started may lack its roles and its CRDs.
	startOfServer = 30 * time.Second
)

// outage has the failed readings since the last successful one. The zero value means that the last reading succeeded.
type outage struct {
	since time.Time
	// lostAt is the time of the last failure that was no refusal.
	lostAt time.Time
	last   error
}

// endure notes a failed reading. It returns nil if the watch goes on, and otherwise the error that ends the watch.
func (o *outage) endure(err error, now time.Time, notices io.Writer) error {
	isRefusal := apierrors.IsNotFound(err) || apierrors.IsForbidden(err)
	if !isRefusal {
		o.lostAt = now
	}
	if now.Sub(o.lostAt) > startOfServer {
		return err
	}
	if o.last == nil {
		o.since = now
		fmt.Fprintf(notices, "Trying again for up to %s: %s\n", maxOutage, cli.OneLine(err.Error()))
	}
	o.last = err
	if now.Sub(o.since) >= maxOutage {
		return fmt.Errorf("the cluster has not responded for %s, and the rollout may still go on: %w", maxOutage, err)
	}
	return nil
}
