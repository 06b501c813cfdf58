// SPDX-License-Identifier: Apache-2.0

package undo

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"

	"github.com/datapower-operator/datapower-operator/internal/rollout/traffic"
	"github.com/datapower-operator/datapower-operator/internal/service/expose"
	. "github.com/datapower-operator/datapower-operator/test/lib/plugintest"
)

func TestAnUndoNamesEachPortThatCloses(t *testing.T) {
	const web, secure = "{name: web, port: 80, targetPort: 8080}", "{name: secure, port: 443, targetPort: 8443}"
	with := func(ports string) string { return "expose: {ports: [" + ports + "]}" }
	entries := func(ports string) []expose.Entry { return expose.Entries(SpecWith(t, with(ports)).Expose) }
	for name, c := range map[string]struct {
		live, arranged string
		open           []int32
		want           string
	}{
		"an added port":       {web + "," + secure, web + "," + secure, []int32{8080, 8443}, "443"},
		"a held back port":    {web + "," + secure, web, []int32{8080}, ""},
		"an unexposed port":   {web, web, []int32{8080, 9000, 9001}, "9000, 9001"},
		"only another target": {"{name: web, port: 80}", "{name: web, port: 80}", []int32{80}, ""},
	} {
		t.Run(name, func(t *testing.T) {
			shop := NewShop(t, with(web))
			shop.Record.Stable.Support = &traffic.Needs{
				Listeners: expose.Listeners{Entries: entries(web), Open: []int32{8080}, IsComplete: true},
			}
			shop.Deploy(with(c.live)).Promote()
			shop.Record.Stable.Support = &traffic.Needs{Listeners: expose.Listeners{Open: c.open}}
			shop.Record.Arranged = &traffic.Arrangement{Entries: entries(c.arranged)}
			u := shop.Terminal(newTerminal)
			assertUndone(t, u, with(web))
			_, rest, _ := strings.Cut(u.Problem.String(), "These ports will close: ")
			closing, _, _ := strings.Cut(rest, ".")
			assert.Equal(t, c.want, closing)
		})
	}
}

func TestAnUndoDoesNotAnnounceThatAPortOfTheChartValuesCloses(t *testing.T) {
	entries := expose.Entries(SpecWith(t, "expose: {ports: [{name: web, port: 80, targetPort: 8080}]}").Expose)
	for listener, closes := range map[int32]bool{8080: false, 8081: true} {
		shop := NewShop(t)
		listeners := expose.Listeners{Open: []int32{listener}, IsComplete: true}
		shop.Record.Stable.Support = &traffic.Needs{Listeners: listeners}
		shop.Deploy().Promote()
		shop.Record.Arranged = &traffic.Arrangement{Entries: entries}
		u := shop.Terminal(newTerminal)
		assertUndone(t, u)
		assert.Equal(t, closes, strings.Contains(u.Problem.String(), "These ports will close: 80."), listener)
	}
}
