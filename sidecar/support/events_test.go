// SPDX-License-Identifier: Apache-2.0

package support

import (
	"bytes"
	"context"
	"slices"
	"strconv"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/fields"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/datapower-operator/datapower-operator/api/datapower/v1beta3"
)

// eventPages lists one event for each name of an object, with the API server's pages and field selectors.
type eventPages struct {
	client.Reader
	about []string
}

func (e eventPages) List(_ context.Context, into client.ObjectList, options ...client.ListOption) error {
	list, asked := into.(*unstructured.UnstructuredList), (&client.ListOptions{}).ApplyOptions(options)
	start, _ := strconv.Atoi(asked.Continue)
	for at := start; at < len(e.about); at++ {
		if len(list.Items) == int(asked.Limit) {
			list.SetContinue(strconv.Itoa(at))
			break
		}
		if asked.FieldSelector == nil || asked.FieldSelector.Matches(fields.Set{"involvedObject.name": e.about[at]}) {
			event := map[string]any{"kind": "Event", "involvedObject": map[string]any{"name": e.about[at]}}
			list.Items = append(list.Items, unstructured.Unstructured{Object: event})
		}
	}
	return nil
}

func TestOtherEventsDoNotCrowdOutThoseOfTheService(t *testing.T) {
	shop := &v1beta3.DataPowerService{ObjectMeta: metav1.ObjectMeta{Name: "shop"}}
	pods := []corev1.Pod{{ObjectMeta: metav1.ObjectMeta{Name: "shop-0"}}}
	for job, want := range map[string]struct {
		events     int
		incomplete bool
	}{"cleanup": {3, false}, "shop-cleanup": {maxObjects, true}} {
		about := append(slices.Repeat([]string{job}, maxObjects+20), "shop-0", "shop-headless", "shop")
		c := &Collector{Objects: eventPages{about: about}, Redactor: &Redactor{}}
		var out bytes.Buffer
		archive := NewArchive(&out, time.Now())
		c.events(t.Context(), archive, shop, pods)
		require.NoError(t, archive.Close(c.Redactor))
		events := unpack(t, &out)["datapower-must-gather/events.yaml"]
		assert.Equal(t, 1, strings.Count(events, "name: shop\n"), job)
		assert.Equal(t, 1, strings.Count(events, "name: shop-0\n"), job)
		assert.Equal(t, want.events, strings.Count(events, "involvedObject"), job)
		assert.Equal(t, want.incomplete, archive.Incomplete(), job)
	}
}
