// SPDX-License-Identifier: Apache-2.0

package rollouts

import (
	"context"
	"encoding/json"
	"fmt"
	"path"
	"slices"
	"strings"

	appsv1 "k8s.io/api/apps/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"github.com/datapower-operator/datapower-operator/api/datapower"
	"github.com/datapower-operator/datapower-operator/api/datapower/v1beta3"
	"github.com/datapower-operator/datapower-operator/helm-operator/datapowerservice/podrules"
	"github.com/datapower-operator/datapower-operator/helm-operator/kind"
	"github.com/datapower-operator/datapower-operator/internal/rollout/rolloutrecord"
	"github.com/datapower-operator/datapower-operator/internal/rollout/rolloutstate"
)

// templateCheck is the last comparison of the live pod template with the record.
type templateCheck struct {
	// subject identifies the StatefulSet's spec and the rules that were compared.
	subject  string
	warnings []v1beta3.Warning
	// needsWrite is true if the template differs, although the user has removed the rule.
	needsWrite bool
	// needsOneTry is true instead if only the image's repository differs. An admission policy may cause that
	// difference again, so the operator writes only once. isTried is true after that write.
	needsOneTry, isTried bool
}

// HeldBack returns the warnings about files or an image that the StatefulSet lacks. It sends no request.
func (c *Cache) HeldBack(service *v1beta3.DataPowerService) []v1beta3.Warning {
	if check := c.templateCheck; check != nil {
		return check.warnings
	}
	return slices.DeleteFunc(slices.Clone(service.Status.Warnings), func(warning v1beta3.Warning) bool {
		return !isHeldBackKind(warning.Kind)
	})
}

func isHeldBackKind(kind string) bool {
	return kind == datapower.WarningFilesHeldBack || kind == datapower.WarningImageHeldBack
}

// warnsOfHeldBack reports whether the status of a service has a warning of [Cache.HeldBack].
func warnsOfHeldBack(cr *unstructured.Unstructured) bool {
	field, _, _ := unstructured.NestedFieldNoCopy(cr.Object, "status", "warnings")
	warnings, _ := field.([]any)
	return slices.ContainsFunc(warnings, func(warning any) bool {
		fields, _ := warning.(map[string]any)
		kind, _ := fields["kind"].(string)
		return isHeldBackKind(kind)
	})
}

// checkTemplate compares the live pod template with the record, once for each generation of the StatefulSet. It
// reports whether the StatefulSet must be written again, which the removal of a rule would not cause by itself.
func (s *Stager) checkTemplate(
	ctx context.Context, in kind.Staging, record rolloutrecord.Record, set *appsv1.StatefulSet,
) (needsWrite bool, err error) {
	stored := s.Cache
	rules := podrules.Of(in.Ignored)
	hasWarned := warnsOfHeldBack(in.Resource)
	if len(rules) == 0 && !hasWarned {
		stored.templateCheck = nil
		return false, nil
	}
	written := record.WithHash(rolloutstate.PlanOf(set).Hash)
	if written == nil {
		return false, nil
	}
	subject := datapower.ShortHash(fmt.Sprintln(set.UID, set.Generation, written.Hash, []string(rules)))
	if stored.templateCheck == nil || stored.templateCheck.subject != subject {
		live, err := s.liveTemplate(ctx, in.Resource)
		if live == nil {
			return false, err
		}
		next := compareTemplates(rules, live, written.Template, hasWarned)
		next.subject = subject
		next.isTried = next.needsOneTry && stored.templateCheck != nil && stored.templateCheck.isTried
		stored.templateCheck = next
	}
	check := stored.templateCheck
	awaitsTry := check.needsOneTry && !check.isTried
	return hasWarned && (check.needsWrite || awaitsTry), nil
}

// tryRelease is [Stager.checkTemplate] for a caller that then writes the StatefulSet.
func (s *Stager) tryRelease(
	ctx context.Context, in kind.Staging, record rolloutrecord.Record, set *appsv1.StatefulSet,
) (needsWrite bool, err error) {
	needsWrite, err = s.checkTemplate(ctx, in, record, set)
	if needsWrite {
		s.Cache.templateCheck.isTried = true
	}
	return needsWrite, err
}

// compareTemplates ignores a difference that no rule has caused, because an admission policy may rewrite the template.
func compareTemplates(rules podrules.Rules, live, recorded json.RawMessage, hasWarned bool) *templateCheck {
	check := &templateCheck{}
	warn := func(kind, format string, args ...any) {
		check.warnings = append(check.warnings, v1beta3.Warning{Kind: kind, Message: fmt.Sprintf(format, args...)})
	}
	files := podrules.Aspect(podrules.Files)
	if holding := rules.HoldingBack(files, live, recorded); len(holding) > 0 {
		warn(datapower.WarningFilesHeldBack, "ignore-drift keeps the deployed files from the gateways: "+
			"to roll the files out, remove the rule %s", holding)
	} else if hasWarned && files.In(live) != files.In(recorded) {
		warn(datapower.WarningFilesHeldBack, "the StatefulSet still lacks the files that ignore-drift has held back")
		check.needsWrite = true
	}
	image := podrules.Aspect(podrules.Image)
	if holding := rules.HoldingBack(image, live, recorded); len(holding) > 0 {
		warn(datapower.WarningImageHeldBack, "ignore-drift keeps the gateways on the image %s: "+
			"to roll out %s, remove the rule %s", image.In(live), image.In(recorded), holding)
	} else if hasWarned && haveOtherTags(image.In(live), image.In(recorded)) {
		warn(datapower.WarningImageHeldBack, "the StatefulSet still lacks the image that ignore-drift has held back")
		check.needsWrite = true
	} else {
		check.needsOneTry = hasWarned && image.In(live) != image.In(recorded)
	}
	others := podrules.OtherImages(recorded)
	if lacked := lackedImage(others.In(live), others.In(recorded)); lacked != "" {
		if holding := rules.HoldingBack(others, live, recorded); len(holding) > 0 {
			warn(datapower.WarningImageHeldBack, "ignore-drift keeps the image %s from the pods: "+
				"to roll the image out, remove the rule %s", lacked, holding)
		} else if hasWarned {
			warn(datapower.WarningImageHeldBack, "the StatefulSet still lacks the image %s", lacked)
			check.needsWrite = true
		}
	}
	return check
}

// lackedImage compares two results of [podrules.OtherImages]. It returns the first recorded image whose container is
// missing or has another tag, or "". A mirror of the same tag counts as the same image.
func lackedImage(live, recorded string) string {
	liveImages := strings.Split(live, ",")
	for i, image := range strings.Split(recorded, ",") {
		if i >= len(liveImages) || liveImages[i] == "" || haveOtherTags(liveImages[i], image) {
			return image
		}
	}
	return ""
}

// haveOtherTags reports whether two images both have a tag, and the tags differ.
func haveOtherTags(a, b string) bool {
	tagOf := func(image string) string {
		name, _, _ := strings.Cut(path.Base(image), "@")
		_, tag, _ := strings.Cut(name, ":")
		return tag
	}
	return tagOf(a) != "" && tagOf(b) != "" && tagOf(a) != tagOf(b)
}

// observeRuleRemoval notes in an observation that the user has removed a rule that held files or an image back.
func (s *Stager) observeRuleRemoval(
	ctx context.Context, in kind.Staging, record rolloutrecord.Record, set *appsv1.StatefulSet,
	o *rolloutrecord.Observation,
) error {
	if set == nil || !warnsOfHeldBack(in.Resource) {
		return nil
	}
	isReleased, err := s.checkTemplate(ctx, in, record, set)
	if err != nil || !isReleased {
		return err
	}
	o.Set.MaybeEdited = true
	o.RuleRemoval = &rolloutrecord.RuleRemoval{}
	if record.Stable == nil {
		return nil
	}
	history, err := s.controllerRevisions(ctx, in.Resource)
	others := podrules.OtherImages(record.Stable.Template)
	for _, ran := range history {
		if ran.Name != record.Stable.Name {
			continue
		}
		differsIn := func(aspect podrules.Aspect) bool {
			return aspect.In(ran.Template) != aspect.In(record.Stable.Template)
		}
		lacksImage := lackedImage(others.In(ran.Template), others.In(record.Stable.Template)) != ""
		if differsIn(podrules.Files) || differsIn(podrules.Image) || lacksImage {
			o.RuleRemoval.Stable = &ran
		}
	}
	return err
}
