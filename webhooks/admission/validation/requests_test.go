// SPDX-License-Identifier: Apache-2.0

package validation_test

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"

	"github.com/datapower-operator/datapower-operator/webhooks/admission/validation"
)

func TestTheRequestsOfTheGateAreValidatedWithoutQuotingThem(t *testing.T) {
	t.Parallel()
	const first = `^spec\.rolloutGate\.requests\[0\]\.`
	for name, c := range map[string]struct{ request, others, err, warning string }{
		"a plain request": {request: "headers: [{name: Accept, value: text/xml}]", err: "^$", warning: "^$"},
		"a credential from a Secret": {
			request: "headers: [{name: Authorization, valueFrom: {secretKeyRef: {name: a, key: b}}}]",
			err:     "^$", warning: "^$",
		},
		"a credential in the spec": {
			request: "headers: [{name: X-Api-Key, value: hush}]",
			err:     "^$", warning: first + `headers\[0\]\.value .*use valueFrom$`,
		},
		"a broken path": {request: "path: /hush%", err: first + "path: .*%25$", warning: "^$"},
		"two sources of a header": {
			request: "headers: [{name: A, value: hush, valueFrom: {secretKeyRef: {name: a, key: b}}}]",
			err:     first + `headers\[0\]\.valueFrom: `, warning: "^$",
		},
		"manual updates": {
			others: "updateStrategy: {mode: manual, partition: 1}",
			err:    "^$", warning: `^spec\.rolloutGate\.requests are not sent`,
		},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			svc := service(t, "rolloutGate: {requests: [{name: a, port: 8080, "+c.request+"}]}\n"+c.others)
			errors, warnings := validation.Service(svc, nil, smallCatalogue{})
			assert.Regexp(t, c.err, strings.Join(texts(errors), "\n"))
			assert.Regexp(t, c.warning, strings.Join(warnings, "\n"))
			assert.NotContains(t, strings.Join(append(texts(errors), warnings...), "\n"), "hush")
			beforeRendering, _ := validation.Stored(svc, smallCatalogue{})
			assert.Equal(t, texts(errors), texts(beforeRendering))
		})
	}
}
