// SPDX-License-Identifier: Apache-2.0

package plugin

import (
	"context"
	"errors"
	"fmt"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	appsv1 "k8s.io/api/apps/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/datapower-operator/datapower-operator/api/datapower/v1beta3"
	. "github.com/datapower-operator/datapower-operator/test/lib/plugintest"
)

// refusing is the client of a user who may not read one kind.
type refusing struct {
	client.Client
	kind string
}

func (r refusing) check(object runtime.Object) error {
	kind, err := r.GroupVersionKindFor(object)
	if strings.TrimSuffix(kind.Kind, "List") == r.kind {
		return apierrors.NewForbidden(schema.GroupResource{Resource: r.kind}, "", errors.New("no role"))
	}
	return err
}

func (r refusing) Get(ctx context.Context, key client.ObjectKey, into client.Object, _ ...client.GetOption) error {
	if err := r.check(into); err != nil {
		return err
	}
	return r.Client.Get(ctx, key, into)
}

func (r refusing) List(ctx context.Context, into client.ObjectList, options ...client.ListOption) error {
	if err := r.check(into); err != nil {
		return err
	}
	return r.Client.List(ctx, into, options...)
}

// A refusal may leave the result of a command as it is. If the result changes for the worse, the error says why.
func TestARefusalIsNeverReportedAsAnAbsence(t *testing.T) {
	clusters := map[string]func() *Terminal{
		"rejected": func() *Terminal { return rejectedService(t, "gw-2") },
		"recorded": func() *Terminal { return NewShop(t).Deploy().Promote().Terminal(newTerminal) },
		"numbered": func() *Terminal { return TwoRevisions(t, newTerminal, 2) },
		"with a user": func() *Terminal {
			objects := Fleet()
			service := Service()
			service.Spec.Users = []v1beta3.User{{Name: "admin", PasswordSecret: "gw-admin", AccessLevel: "privileged"}}
			set := StatefulSet("gw-1", "")
			setKind := appsv1.SchemeGroupVersion.WithKind("StatefulSet")
			for _, pod := range objects[3:5] {
				pod.SetOwnerReferences([]metav1.OwnerReference{*metav1.NewControllerRef(set, setKind)})
			}
			return newTerminal(t, append(objects[1:], service, set)...)
		},
	}
	kinds := "DataPowerService DataPowerMonitor DataPowerRollout StatefulSet ControllerRevision Pod ConfigMap Secret"
	for line := range strings.SplitSeq("status|status gw|peering gw|logs gw -c none|logs gw-1 --rejected|top gw|"+
		"rollout history gw|rollout pause gw|reset-peering gw", "|") {
		for name, cluster := range clusters {
			u := cluster()
			all := u.Objects
			allowed := fmt.Sprint(u.Run(strings.Fields(line)...))
			for kind := range strings.FieldsSeq(kinds) {
				u.Objects = refusing{all, kind}
				if err := u.Run(strings.Fields(line)...); err != nil && err.Error() != allowed {
					assert.Regexp(t, "forbidden", err, "%s, %s, %s", line, name, kind)
				}
			}
		}
	}
}
