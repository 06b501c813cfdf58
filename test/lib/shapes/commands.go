// SPDX-License-Identifier: Apache-2.0

package shapes

import (
	"fmt"
	"math/rand/v2"
	"strings"
)

func commands(name string, small, largest int, text func(size int) string) Shape {
	return Shape{name, small, largest, func(size int) *Service { return newService().withCommands(text(size)) }}
}

const (
	settingsOfLongObjects = 200_000
	comment               = "# a comment with 32 characters.\n"
)

func handlers(count int) string {
	return numbered("source-http h%d\n  local-address a%[1]d\n  port %[1]d\nexit\n", count)
}

var commandShapes = []Shape{
	commands("ordinary-objects", 100, 45_000, func(size int) string {
		return numbered("mpgw \"service-%d\"\n"+strings.Repeat("  request-attachments \"strip\"\n", 20)+
			"  stylepolicy default\nexit\n", size)
	}),
	commands("long-objects", 500, 1_990_000, func(size int) string {
		object := func(settings int) string { return "mpgw shop\n" + strings.Repeat("a\n", settings) + "exit\n" }
		return strings.Repeat(object(settingsOfLongObjects), size/settingsOfLongObjects) +
			object(size%settingsOfLongObjects)
	}),
	commands("commands-on-one-line", 500, 1_990_000, func(size int) string {
		const perLine = 100_000
		return strings.Repeat(strings.Repeat("user a;top;", perLine/4)+"\n", size/(perLine/2)) +
			strings.Repeat("a;", size%(perLine/2))
	}),
	commands("long-commands", 500, 4_900_000, func(size int) string {
		const perLine = 100_000
		line := func(words int) string { return "a" + strings.Repeat(" 80", words) + "\n" }
		return strings.Repeat(line(perLine), size/perLine) + line(size%perLine)
	}),
	commands("urls", 100, 1_900_000, func(size int) string { return strings.Repeat("a local:///a/../b.js\n", size) }),
	commands("handlers", 100, 99_000, handlers),
	commands("handlers-that-clash-with-a-long-name", 100, 99_000, func(size int) string {
		const clash, perLine = "source-http h;local-address a;exit;", 25_000
		return "source-http " + strings.Repeat("n", 5*size) + "\nexit\n" +
			strings.Repeat(strings.Repeat(clash, perLine)+"\n", size/perLine) + strings.Repeat(clash, size%perLine)
	}),
	commands("open-conditions", 100, 99_000, func(size int) string {
		return numbered("%%if%% isfile config:///%d.cfg\n", size)
	}),
	commands("overridden-commands", 100, 600_000, func(size int) string {
		return strings.Repeat("exec config:///shop.cfg\nno domain-settings\ntop\n", size)
	}),
	commands("comments-of-the-operator", 100, 1_800_000, func(size int) string {
		return strings.Repeat("# BEGIN datapower-operator\n", size)
	}),
	commands("carriage-returns", 1000, 47<<20, func(size int) string {
		const perLine = 1 << 18
		line := func(length int) string { return strings.Repeat("\r", length) + "#\r\n" }
		return strings.Repeat(line(perLine), size/perLine) + line(size%perLine)
	}),
	{"one-file-in-many-keys", 100, 99_000, func(size int) *Service {
		s := newService()
		for first := 0; first < size; first += keysPerObject {
			data := map[string][]byte{}
			for i := first; i < min(size, first+keysPerObject); i++ {
				data[fmt.Sprintf("%06d", i)] = []byte("%endif%\n%if% available a\n")
			}
			app := s.Spec.Domains[0].DPApp
			app.Config = append(app.Config, s.addConfigMap(data))
		}
		return s
	}},
}

// keysPerObject keeps a ConfigMap with small values below the size that the API server accepts.
const keysPerObject = 20_000

// fragments are the pieces of the command language to which the package gatewayconfig reacts. # stands for a number.
var fragments = []string{
	"mpgw a#", "source-http h#", "source-https h", "gateway-peering p#", "include-config i", "domain shop",
	"user admin", "domain-settings", "password-alias a", "crypto", "apic-gw-service", "ssl-client c#",
	"exit", "top", "co", "reset", "no user admin", "admin-state disabled", "port 80", "local-address a#",
	"exec config:///shop.cfg", "config-url config:///#.cfg", "%if% isfile local:///#.js", "%else%", "%endif%",
	"rule r#", "action a#", "match m# r#", "port ${#}", "\u00a0", "<<<<<<<",
	"stylepolicy p#", "a local:///#.js", `"`, `"\"`, "# datapower-operator", "a",
}

var separators = []string{"\n", "\n  ", ";", " ", "\r\n", "\n\n"}

// Random returns a shape that repeats some random runs of commands, one run after the other.
func Random(seed uint64) Shape {
	return commands(fmt.Sprint("random-", seed), 150, 0, func(size int) string {
		random := rand.New(rand.NewPCG(seed, 0))
		run := func() (text string) {
			for range 1 + random.IntN(3) {
				text += fragments[random.IntN(len(fragments))] + separators[random.IntN(len(separators))]
			}
			return text
		}
		var text strings.Builder
		for range 1 + random.IntN(3) {
			text.WriteString(run())
			repeated := run()
			for i := range size {
				text.WriteString(strings.ReplaceAll(repeated, "#", fmt.Sprint(1_000_000+i)))
			}
		}
		return text.String()
	})
}
