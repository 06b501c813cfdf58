// SPDX-License-Identifier: Apache-2.0

package manager

import (
	"testing"

	"github.com/go-logr/logr/funcr"
	"github.com/stretchr/testify/assert"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/client-go/kubernetes/scheme"
	"k8s.io/client-go/tools/events"
)

func TestAnEventIsRecordedAndLogged(t *testing.T) {
	var logged string
	recorded := events.NewFakeRecorder(1)
	r := loggingRecorder{recorded, scheme.Scheme, funcr.New(func(_, line string) { logged += line }, funcr.Options{})}
	pod := &corev1.Pod{ObjectMeta: metav1.ObjectMeta{Namespace: "shop", Name: "gw-0"}}
	r.Eventf(pod, nil, corev1.EventTypeWarning, "Outage", "Report", "%s", "100% lost")
	assert.Contains(t, <-recorded.Events, "100% lost")
	assert.Contains(t, logged,
		`"kind"="Pod" "namespace"="shop" "name"="gw-0" "type"="Warning" "reason"="Outage" "note"="100% lost"`)
}
