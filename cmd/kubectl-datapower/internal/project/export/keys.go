// SPDX-License-Identifier: Apache-2.0

package export

import (
	"slices"
	"strings"

	"github.com/datapower-operator/datapower-operator/internal/gatewayconfig/command"
	"github.com/datapower-operator/datapower-operator/internal/gatewayconfig/credentials"
)

// keyMover points objects from keys in local: to cert:, because a Secret can supply only the files of cert:.
type keyMover struct {
	files map[string][]byte
	// moved has the new URL of each key, by its path in local:.
	moved map[string]string
}

// move returns the URL that a command or an object of a class has to use in place of a value.
func (k *keyMover) move(class, value string) string {
	name := command.LocalPath(value)
	if name == "" {
		return value
	}
	// One PEM file may hold a certificate and its key.
	readsPEM := slices.Contains([]string{"certificate", "CryptoCertificate", "file-name"}, class)
	isKey := command.IsKeyClass(class) || command.HasKeyExtension(name)
	if !isKey && (!readsPEM || !credentials.IsPrivateKey(name, k.files[name])) {
		return value
	}
	k.moved[name] = "cert:///local/" + name // The folder keeps the key apart from the files that cert: had before.
	return k.moved[name]
}

// inCommands returns the commands with the new URLs.
func (k *keyMover) inCommands(text string) string {
	if !strings.Contains(text, "local:") {
		return text
	}
	var out strings.Builder
	done, object := 0, ""
	for c := range command.All(text) {
		class := c.Word(0)
		switch {
		case class == "summary", class == "copy", class == "move", class == "delete":
			continue
		case class == "exit":
			object = ""
		case len(c.Words) == 2 && command.IsKeyClass(class):
			object = class
		case object != "" && (class == "file-name" || class == "filename"):
			class = object
		}
		for _, word := range c.Words[1:] {
			if url := k.move(class, word.Text); url != word.Text {
				out.WriteString(text[done:word.Start] + command.Quote(url))
				done = word.End
			}
		}
	}
	return out.String() + text[done:]
}
