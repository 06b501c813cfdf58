// SPDX-License-Identifier: Apache-2.0

package rolloutrecord

import (
	"fmt"
	"testing"

	"github.com/stretchr/testify/assert"
)

func TestOnlyAKnownEditOfTheSpecOrOfAnInputIsTheUsersChange(t *testing.T) {
	template := func(snapshot string) []byte {
		return fmt.Appendf(nil,
			`{"spec":{"volumes":[{"name":"revision-inputs","projected":{"sources":[{"configMap":{"name":%q}}]}}]}}`,
			snapshot)
	}
	type change func(before, after *Revision)
	spec := func(text string) change { return func(_, after *Revision) { after.Spec = []byte(text) } }
	for name, c := range map[string]struct {
		change  change
		isUsers bool
	}{
		"nothing":        {spec(`{}`), false},
		"scaling":        {spec(`{"replicas":3,"podAutoScaling":{"method":"HPA"}}`), false},
		"a variable":     {spec(`{"env":[{"name":"TZ"}]}`), true},
		"a pull field":   {spec(`{"imagePullSecrets":["mirror"]}`), true},
		"a VPA":          {spec(`{"podAutoScaling":{"method":"VPA"}}`), true},
		"the front door": {spec(`{"expose":{"ports":[{"name":"web","port":80}]},"env":[]}`), false},
		"the own gate":   {spec(`{"rolloutGate":{}}`), true},
		"the settings of the gate": {func(before, after *Revision) {
			before.Spec, after.Spec = []byte(`{"rolloutGate":{}}`), []byte(`{"rolloutGate":{"timeoutSeconds":9}}`)
		}, false},
		"another name of the firmware": {func(before, after *Revision) {
			before.Template = []byte(`{"metadata":{"labels":{"app.kubernetes.io/version":"10.6.0.11"}}}`)
			after.Template, after.Spec = before.Template, []byte(`{"version":"10.6-lts"}`)
		}, false},
		"another spelling": {func(before, after *Revision) {
			before.Spec = []byte(`{"resources":{"requests":{"cpu":"0.5"}}}`)
			after.Spec = []byte(`{"resources":{"requests":{"cpu":"500m"}}}`)
		}, false},
		"a renewal": {func(_, after *Revision) { after.Secrets["tls"] = "2" }, true},
		"a file":    {func(_, after *Revision) { after.ConfigMaps["shop"] = "2" }, true},
		"a lost spec": {func(before, after *Revision) {
			before.Spec, after.Secrets["tls"] = nil, "2"
		}, false},
		"an input of a chart value": {func(_, after *Revision) {
			after.Secrets["site"], after.Template = "1", template("other")
		}, false},
		"an upgrade from 8df96ac": {func(before, _ *Revision) { before.ConfigMaps = nil }, false},
		"a file during that upgrade": {func(before, after *Revision) {
			before.ConfigMaps, after.Template = nil, template("other")
		}, true},
	} {
		revision := func(hash string) Revision {
			return Revision{
				Hash: hash, Template: template("snapshot"), Spec: []byte(`{}`),
				Secrets: map[string]string{"tls": "1"}, ConfigMaps: map[string]string{"shop": "1"},
			}
		}
		before, after := revision("a"), revision("b")
		c.change(&before, &after)
		assert.Equal(t, c.isUsers, isUsersChange(before, after), name)
	}
}
