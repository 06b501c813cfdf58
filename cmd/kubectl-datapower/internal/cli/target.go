// SPDX-License-Identifier: Apache-2.0

package cli

import (
	"io"
	"regexp"
	"slices"
	"strings"

	"k8s.io/cli-runtime/pkg/genericclioptions"
	"k8s.io/utils/ptr"
)

// Target keeps a printed command on the cluster for which the command was printed. The zero value changes nothing.
type Target struct {
	// Flags are read only when a command is printed, because the command line is parsed after the commands are made.
	Flags *genericclioptions.ConfigFlags
}

// commandStart matches the beginning of each kubectl command that the plugin or the operator may advise.
var commandStart = regexp.MustCompile(
	`\bkubectl (datapower|annotate|apply|create|delete|describe|edit|events|get|label|logs|patch|rollout|scale|-n)\b`)

// hasScope matches the arguments of a command that names its namespace before its sentence ends.
var hasScope = regexp.MustCompile(`^[^;\n]*? (-n|--namespace|-A)\b`)

// Qualify adds the flags that choose the cluster and the user to each kubectl command in a text. The flags come first,
// because a sentence does not show where its command ends.
func (t Target) Qualify(text string) string {
	if t.Flags == nil {
		return text
	}
	end := len(text)
	for _, match := range slices.Backward(commandStart.FindAllStringSubmatchIndex(text, -1)) {
		verb := text[match[2]:match[3]]
		at := match[0] + len("kubectl")
		flags := t.Arguments()
		switch {
		case verb == "datapower": // kubectl refuses flags in front of a plugin's name.
			at = match[1]
		case verb == "apply": // The files name their namespaces.
		case !hasScope.MatchString(text[at:end]): // The operator's messages often leave out the namespace.
			flags += flag("-n", t.Flags.Namespace)
		}
		text = text[:at] + flags + text[at:]
		end = match[0]
	}
	return text
}

// userInfo matches the user and the password in a URL.
var userInfo = regexp.MustCompile(`[^/]*@`)

// Arguments returns the flags that choose the cluster and the user, each after a blank. It repeats no credential.
func (t Target) Arguments() string {
	server := userInfo.ReplaceAllString(ptr.Deref(t.Flags.APIServer, ""), "")
	all := flag("--kubeconfig", t.Flags.KubeConfig) + flag("--context", t.Flags.Context) +
		flag("--cluster", t.Flags.ClusterName) + flag("--server", &server) +
		flag("--user", t.Flags.AuthInfoName) + flag("--as", t.Flags.Impersonate) +
		flag("--as-uid", t.Flags.ImpersonateUID) + flag("--tls-server-name", t.Flags.TLSServerName) +
		flag("--certificate-authority", t.Flags.CAFile) +
		flag("--client-certificate", t.Flags.CertFile) + flag("--client-key", t.Flags.KeyFile)
	if ptr.Deref(t.Flags.Insecure, false) {
		all += " --insecure-skip-tls-verify"
	}
	for _, group := range ptr.Deref(t.Flags.ImpersonateGroup, nil) {
		all += flag("--as-group", &group)
	}
	if ptr.Deref(t.Flags.BearerToken, "") != "" { // Without this flag, the command would use other credentials.
		all += " --token TOKEN"
	}
	return all
}

// flag returns a blank and a flag with its value. It is empty for a flag that is not set.
func flag(name string, value *string) string {
	if ptr.Deref(value, "") == "" {
		return ""
	}
	return " " + name + " " + shellWord(*value)
}

var plainWord = regexp.MustCompile(`^[\w@%+=:,./-]+$`)

// ShellWords returns the words as a command line for a POSIX shell.
func ShellWords(words ...string) string {
	quoted := make([]string, len(words))
	for i, word := range words {
		quoted[i] = shellWord(word)
	}
	return strings.Join(quoted, " ")
}

// shellWord quotes a value for a POSIX shell, if necessary.
func shellWord(value string) string {
	if plainWord.MatchString(value) {
		return value
	}
	return "'" + strings.ReplaceAll(value, "'", `'"'"'`) + "'"
}

// Writer returns a writer for messages, which qualifies the commands in each write.
func (t Target) Writer(w io.Writer) io.Writer { return messageWriter{w, t} }

type messageWriter struct {
	out    io.Writer
	target Target
}

// Write implements [io.Writer].
func (m messageWriter) Write(data []byte) (int, error) {
	message := m.target.Qualify(string(data))
	if _, err := io.WriteString(m.out, message); err != nil {
		return 0, err
	}
	return len(data), nil
}

// qualifyFor qualifies a text if the writer is one for messages.
func qualifyFor(w io.Writer, text string) string {
	if messages, isWrapped := w.(messageWriter); isWrapped {
		return messages.target.Qualify(text)
	}
	return text
}

// Verbatim undoes [Target.Writer]. Use it for data among messages, such as JSON or the content of a user's file.
func Verbatim(w io.Writer) io.Writer {
	if messages, isWrapped := w.(messageWriter); isWrapped {
		return messages.out
	}
	return w
}
