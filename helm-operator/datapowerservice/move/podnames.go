// SPDX-License-Identifier: Apache-2.0

package move

import (
	"context"
	"fmt"
	"maps"
	"regexp"
	"slices"
	"strings"

	"github.com/datapower-operator/datapower-operator/api/datapower"
	"github.com/datapower-operator/datapower-operator/api/datapower/v1beta3"
	"github.com/datapower-operator/datapower-operator/helm-operator/datapowerservice/assembly"
	"github.com/datapower-operator/datapower-operator/internal/gatewayconfig/archive"
	"github.com/datapower-operator/datapower-operator/internal/gatewayconfig/textfile"
)

// maxNesting lets the search find an export that is packed into the archive of local:.
const maxNesting = 2

// endingSubdomain returns the subdomain of the old pods if the new pods have another one, and else "".
func (c comparison) endingSubdomain() string {
	samples := c.samples()
	if len(samples) == 0 || samples[0].Spec.Subdomain == c.Set.Spec.ServiceName {
		return ""
	}
	return samples[0].Spec.Subdomain
}

// podNames matches the DNS name of a pod, also where a script builds it, as in gw-$i.SUBDOMAIN or gw-0.$DOMAIN. The
// subdomain alone is the name of a Service, which stays. The service's name is common, so it counts only after a pod.
func podNames(service, subdomain string) *regexp.Regexp {
	const variable = `[$%][\w{}()]+`
	pod := `\b` + regexp.QuoteMeta(service) + `-(?:\d+|` + variable + `)`
	host := `\S`
	if subdomain == service {
		host = `(?:` + pod + `|` + variable + "|[})\"'`])"
	}
	named := host + `\.` + regexp.QuoteMeta(subdomain) + `(?:[^\w-]|$)`
	return regexp.MustCompile(`(?i)` + named + `|` + pod + `["']?\.["']?[$%]`)
}

// nameSearch finds the first use of a pod's DNS name in each text.
type nameSearch struct {
	pattern *regexp.Regexp
	budget  *archive.Budget
	// places has the line of each use, by the place of its text.
	places map[string]int
}

func (s nameSearch) inText(place, text string) {
	number := 0
	for line := range strings.Lines(text) {
		number++
		isComment := strings.HasPrefix(strings.TrimSpace(line), "#")
		if !isComment && s.pattern.MatchString(line) {
			s.places[place] = number
			return
		}
	}
}

func (s nameSearch) inFile(ctx context.Context, place string, data []byte, depth int) {
	if depth < maxNesting {
		if content, err := archive.ReadContext(ctx, data, s.budget); err == nil && len(content.Files) > 0 {
			for _, file := range content.Files {
				s.inFile(ctx, fmt.Sprintf("%s, file %q", place, file.Path), file.Data, depth+1)
			}
			return
		}
	}
	if text, err := textfile.Decode(data); err == nil {
		data = []byte(text)
	}
	s.inText(place, string(data))
}

// endingNames reports each text of the service that uses a DNS name which ends with the old pods.
func (c comparison) endingNames(ctx context.Context) (found []Obstacle, _ error) {
	subdomain := c.endingSubdomain()
	if subdomain == "" {
		return nil, nil
	}
	search := nameSearch{podNames(c.service.Name, subdomain), archive.NewBudget(), map[string]int{}}
	for at, command := range c.service.Spec.InitCmds {
		search.inText(fmt.Sprintf("spec.initCmds[%d]", at), command)
	}
	for at, variable := range c.service.Spec.Env {
		search.inText(fmt.Sprintf("spec.env[%d]", at), variable.Value)
	}
	for _, ref := range v1beta3.References(c.service) {
		data, err := c.readInput(ctx, ref)
		if err != nil {
			return nil, err
		}
		for _, key := range slices.Sorted(maps.Keys(data)) {
			search.inFile(ctx, fmt.Sprintf("%s %s, key %s", ref.Kind, ref.Name, key), data[key], 0)
		}
	}
	for _, place := range slices.Sorted(maps.Keys(search.places)) {
		found = append(found, Obstacle{
			Cause: fmt.Sprintf("%s, line %d: uses the DNS name of a pod, but the names POD.%s end with the old pods",
				place, search.places[place], subdomain),
			Remedy: `Replace these names with the start script of "Pods that name each other" in ` +
				"docs/guides/from-ibm-operator.md.",
			ID: datapower.ShortHash(place),
		})
	}
	return found, ctx.Err()
}

// readInput returns nil for an optional input that does not exist.
func (c comparison) readInput(ctx context.Context, ref v1beta3.Reference) (map[string][]byte, error) {
	input := assembly.Reference(ref.Kind, ref.Name)
	if content, err := c.Inputs.Content(ctx, input, c.service.Namespace); content == nil {
		return nil, err
	}
	return c.Inputs.Data(ctx, input, c.service.Namespace)
}
