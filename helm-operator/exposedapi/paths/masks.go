// SPDX-License-Identifier: Apache-2.0

package paths

import (
	"maps"
	"regexp"
	"slices"
	"strings"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
)

// The route for "/" cannot refuse a shared path (see shared.go), so its own rule gets a mask instead: a rewrite of each
// spelling to [MaskedPath]. The rule's match stays the same, so a mask takes no request from another route.

// MaskedPath is the path that a Service gets in place of a masked path.
const MaskedPath = "/.not-published"

// The expression of a mask has one alternative for each path. It has the patterns of spellings.go with shorter groups,
// because Istio limits its length. Envoy replaces only the text that matches, so the expression covers the whole path.
const (
	maskSlash     = `((;[^/]*)?(/|%2f))`
	maskStart     = `(?i)^/` + maskSlash + `*((`
	maskSeparator = `)|(`
	maskEnd       = `))(([/;]|%2f).*)?$`
)

// withMasks replaces the refusals of shared paths in the route for "/" with a mask. If the mask cannot be written, it
// closes the route instead, and returns the reason. The caller holds the lock.
func (d *Directory) withMasks(rules []rule, root outerRoute) ([]rule, *Obstacle) {
	if root.Path != "/" {
		return rules, nil
	}
	rules = slices.DeleteFunc(rules, rule.isBarrier)
	shared := d.sharedPaths(rules, root)
	isReplaced := func(r rule) bool {
		refuses := func(p privatePath) bool { return r.spellingsOf == p.path || (r.path() == p.path && r.isShield()) }
		return slices.ContainsFunc(shared, refuses)
	}
	masked := slices.DeleteFunc(slices.Clone(rules), isReplaced)
	for i, r := range masked {
		if len(shared) == 0 || !d.needsMask(r, root) {
			continue
		}
		withMask, obstacle := r.masking(shared)
		if obstacle != nil {
			at := slices.IndexFunc(rules, func(r rule) bool { return isReplaced(r) || d.needsMask(r, root) })
			return slices.Insert(rules, at, barrier), obstacle
		}
		withMask.spellings = slices.DeleteFunc(slices.Clone(r.spellings), isReplaced)
		masked[i] = withMask
	}
	return masked, nil
}

// needsMask reports whether a rule of the route for "/" would publish a shared path without a mask. Other rules are
// protected by their refusals of spellings, which take only their own requests. The caller holds the lock.
func (d *Directory) needsMask(r rule, root outerRoute) bool {
	isLast := func(m match) bool { return m.isCatchAll() && !m.conditional }
	hasRegex := func(m match) bool { return m.uri.regex != "" }
	if slices.ContainsFunc(r.matches, isLast) {
		return r.target != ""
	}
	return slices.ContainsFunc(r.matches, hasRegex) && len(d.privatePathsBelow(r, root)) > 0
}

// masking returns a rule that also masks some paths. The rule keeps the paths that it masks already.
func (r rule) masking(shared []privatePath) (rule, *Obstacle) {
	alternatives, hasOtherRewrite := r.mask()
	var regex string
	for _, s := range shared {
		if alternative := s.alternative(); !slices.Contains(alternatives, alternative) {
			alternatives = append(alternatives, alternative)
		}
		regex = maskStart + strings.Join(alternatives, maskSeparator) + maskEnd
		if hasOtherRewrite || len(regex) > maxRegex {
			return r, &Obstacle{Path: s.path, Rival: s.rival, IsRewritten: hasOtherRewrite}
		}
	}
	rewrite := r.rewrite()
	rewrite["uriRegexRewrite"] = map[string]any{"match": regex, "rewrite": MaskedPath}
	return r.with("rewrite", rewrite), nil
}

// alternative returns the part of a mask's expression that belongs to the path.
func (p privatePath) alternative() string {
	pattern := strings.ReplaceAll(regexp.QuoteMeta(spelledRest("/", p.path)), "/", maskSlash+"+")
	if p.isOpenEnded {
		return pattern + ".*"
	}
	return pattern
}

// mask returns the alternatives of a rule's mask. hasOtherRewrite is true if the user rewrites the path instead.
func (r rule) mask() (alternatives []string, hasOtherRewrite bool) {
	rewrite := r.rewrite()
	fields, _, _ := unstructured.NestedStringMap(rewrite, "uriRegexRewrite")
	inner, hasStart := strings.CutPrefix(fields["match"], maskStart)
	inner, hasEnd := strings.CutSuffix(inner, maskEnd)
	if hasStart && hasEnd && fields["rewrite"] == MaskedPath {
		return strings.Split(inner, maskSeparator), false
	}
	uri, _ := rewrite["uri"].(string)
	return nil, uri != "" || rewrite["uriRegexRewrite"] != nil
}

// masks reports whether a rule masks a private path, and does not refuse it. A paused route keeps a former mask.
func (r rule) masks(path string) bool {
	alternatives, _ := r.mask()
	isOfPath := func(a string) bool { return strings.TrimSuffix(a, ".*") == privatePath{path: path}.alternative() }
	refuses := func(refusal rule) bool { return refusal.spellingsOf == path }
	return slices.ContainsFunc(alternatives, isOfPath) && !slices.ContainsFunc(r.spellings, refuses)
}

// unmasked returns a rule without its mask and its refusals of spellings.
func (r rule) unmasked() rule {
	r.spellings = nil
	if alternatives, _ := r.mask(); alternatives == nil {
		return r
	}
	rewrite := r.rewrite()
	delete(rewrite, "uriRegexRewrite")
	if len(rewrite) > 0 {
		return r.with("rewrite", rewrite)
	}
	fields := maps.Clone(r.fields)
	delete(fields, "rewrite")
	return readRule(fields)
}
