// SPDX-License-Identifier: Apache-2.0

//go:build slow

package releases_test

import (
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/datapower-operator/datapower-operator/test/gateway/config"
	"github.com/datapower-operator/datapower-operator/test/lib/env"
	"github.com/datapower-operator/datapower-operator/test/lib/guide"
)

// This file writes the team's project, and keeps the project in Git.

const (
	service       = "dp/shop"
	kustomization = "kustomization.yaml"
	// These are the names of the optional parts of a release.
	variableName   = "TRACE"
	annotationName = "example.com/team"
	helperName     = "helper.js"
)

// release is what the commits of a history vary: a script, two fields of the spec, and a key of a ConfigMap.
type release struct {
	script                                string
	hasVariable, hasAnnotation, hasHelper bool
}

// The rollout gate of the project expects the word hello.
func goodScript(number int) string { return config.Script(fmt.Sprint("hello ", number)) }
func badScript(number int) string  { return config.Script(fmt.Sprint("oops ", number)) }

func (r release) isBad() bool { return !strings.Contains(r.script, "hello") }

func (r release) String() string {
	_, response, _ := strings.Cut(r.script, `"`)
	response, _, _ = strings.Cut(response, `"`)
	parts := textIf(r.hasVariable, " +variable") + textIf(r.hasAnnotation, " +annotation")
	return "[" + response + parts + textIf(r.hasHelper, " +helper") + "]"
}

func textIf(condition bool, text string) string {
	if condition {
		return text
	}
	return ""
}

// commit is a commit of the only branch.
type commit struct {
	// number is the index in [history.commits].
	number  int
	id      string
	release release
	// checkout is the clone of the commit's first job. That clone lacks all later commits.
	checkout string
	// objects is what the commit's folder builds.
	objects objects
}

// createProject runs init, and adapts the project to the mode of the history.
func (h *history) createProject() {
	h.repository = h.TempDir()
	h.project = guide.NewProject(h.Env, h.repository)
	h.project.CreateSecrets()
	h.addToSpec("terminationGracePeriodSeconds: 3", "lifecycle: {preStop: {sleep: {seconds: 1}}}")
	if !h.mode.hasHashedNames {
		h.project.Edit(kustomization, "generatorOptions:\n", "generatorOptions:\n  disableNameSuffixHash: true\n")
	}
	if h.mode.isServerSide {
		h.project.Edit("deploy.sh", "server_side=false", "server_side=true")
	}
	if h.mode.needsApproval {
		h.project.Edit(guide.ServiceFile, "  rolloutGate:\n", "  rolloutGate:\n    autoPromote: false\n")
	}
	h.templates = map[string]string{}
	for _, file := range []string{guide.ServiceFile, kustomization} {
		h.templates[file] = env.ReadFile(h, filepath.Join(h.repository, file))
	}
	h.git("init --quiet --initial-branch=main")
}

func (h *history) addToSpec(fields ...string) {
	for _, field := range fields {
		h.project.Edit(guide.ServiceFile, "\nspec:\n", "\nspec:\n  "+field+"\n")
	}
}

// writeRelease gives only a bad release a short timeout, because a busy machine must not fail a good release.
func (h *history) writeRelease(r release) {
	for file, text := range h.templates {
		h.writeFile(file, text)
	}
	h.writeFile(guide.ScriptFile, r.script)
	timeout := longTimeout
	if r.isBad() {
		timeout = shortTimeout
	}
	h.project.Edit(guide.ServiceFile, "timeoutSeconds: 30", fmt.Sprint("timeoutSeconds: ", timeout))
	if r.hasVariable {
		h.addToSpec("env: [{name: " + variableName + ", value: all}]")
	}
	if r.hasAnnotation {
		h.addToSpec("annotations: {" + annotationName + ": shop}")
	}
	helper := filepath.Join(filepath.Dir(guide.ScriptFile), helperName)
	require.NoError(h, os.RemoveAll(filepath.Join(h.repository, helper)))
	if r.hasHelper {
		h.writeFile(helper, "var helps = true;\n")
		h.project.Edit(kustomization, guide.ScriptFile, guide.ScriptFile+"\n  - "+helper)
	}
}

// These are timeouts of the rollout gate, in seconds.
const (
	shortTimeout = 2
	longTimeout  = 120
)

func (h *history) writeFile(name, text string) {
	require.NoError(h, os.WriteFile(filepath.Join(h.repository, name), []byte(text), 0o600))
}

func (h *history) commitRelease(r release) commit {
	h.writeRelease(r)
	h.git("add --all")
	h.git("commit --quiet --message=Release")
	return h.addCommit(r)
}

// addCommit adds the head of the repository to the history.
func (h *history) addCommit(r release) commit {
	c := commit{number: len(h.commits), id: h.git("rev-parse HEAD"), release: r}
	c.checkout = h.clone(c)
	c.objects = h.build()
	h.commits = append(h.commits, c)
	h.note("   commit %d has %s", c.number, r)
	return c
}

func (h *history) newestCommit() commit { return h.commits[len(h.commits)-1] }

// numberOf returns the number of a commit, or -1 if the history has no commit with this ID.
func (h *history) numberOf(id string) int {
	for _, c := range h.commits {
		if c.id == id {
			return c.number
		}
	}
	return -1
}

// clone returns a new checkout of a commit, in a clone that has all present commits.
func (h *history) clone(c commit) string {
	folder := h.TempDir()
	h.git("clone --quiet --no-checkout . '" + folder + "'")
	h.git("-C '" + folder + "' checkout --quiet " + c.id)
	return folder
}

// git runs a command in the repository. The commits are an hour apart, so the clock agrees with their ancestry.
func (h *history) git(arguments string) string {
	date := time.Date(2026, time.March, 1, len(h.commits), 0, 0, 0, time.UTC).Format(time.RFC3339)
	const git = "git -c user.name=team -c user.email=team@example.com "
	done := h.start(h.repository, git+arguments, "GIT_COMMITTER_DATE="+date).wait()
	require.Zero(h, done.code, done.output)
	return strings.TrimSpace(done.output)
}
