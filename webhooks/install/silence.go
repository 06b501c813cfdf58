// SPDX-License-Identifier: Apache-2.0

package install

import (
	"context"
	"time"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/log"

	"github.com/datapower-operator/datapower-operator/api/datapower"
	"github.com/datapower-operator/datapower-operator/internal/program/certs"
)

// silenceLimit is how long the conversion webhook may fail to respond before an event reports that.
const silenceLimit = 5 * time.Minute

// mustWait reports whether the webhook fails to respond with a trusted certificate. An idle operator makes no calls, so
// it calls the webhook only before an update of the CRD, and while the webhook has no ready pod.
func (c *Conversion) mustWait(ctx context.Context, beforeUpdate bool, trusted []byte) bool {
	deployment := &appsv1.Deployment{ObjectMeta: metav1.ObjectMeta{Namespace: c.Namespace, Name: ConversionName}}
	_ = c.client.Get(ctx, client.ObjectKeyFromObject(deployment), deployment) // An absent Deployment has no ready pod.
	lacksPods := c.Deployment && deployment.Status.ReadyReplicas == 0
	var err error
	if beforeUpdate || lacksPods {
		err = certs.Handshake(ctx, c.address(), c.Certificates.Names.DNS[0], trusted)
	}
	c.reportSilence(ctx, deployment, err)
	return err != nil
}

// reportSilence takes the result of a call. It logs the first of a series of errors, and records an event for each
// error after silenceLimit. The recorder merges these events.
func (c *Conversion) reportSilence(ctx context.Context, deployment *appsv1.Deployment, err error) {
	now := c.Certificates.Clock.Now()
	switch {
	case err == nil:
		c.silentSince = time.Time{}
	case c.silentSince.IsZero():
		c.silentSince = now
		log.FromContext(ctx).Info("waiting for the conversion webhook", "reason", err.Error())
	case now.Sub(c.silentSince) >= silenceLimit:
		c.Recorder.Eventf(deployment, nil, corev1.EventTypeWarning, datapower.ReasonClusterError, "Connect",
			"The conversion webhook has not responded for %.0f minutes, so the older API versions of DataPowerService "+
				"do not work (%v). To see why its pods do not run: kubectl describe replicasets,pods -l %s=%s -n %s",
			silenceLimit.Minutes(), err, datapower.NameLabel, ConversionName, c.Namespace)
	}
}
