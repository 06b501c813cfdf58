package assembly

import (
	"crypto/sha256"
	"fmt"

	"github.com/datapower-operator/datapower-operator/internal/gatewayconfig/finding"
	"github.com/datapower-operator/datapower-operator/internal/rollout/rolloutrecord"
)

// mistakesOf returns the certain findings with which a gateway starts.
func mistakesOf(findings finding.List) []rolloutrecord.Mistake {
	var mistakes []rolloutrecord.Mistake
	quotes := map[finding.Subject]int{}
	for _, f := range findings {
		if !f.Certain {
			continue
		}
		identity := fmt.Sprintf("%q %q %q %q", f.Rule, f.Subject.Domain, f.Subject.Class, f.Subject.Name)
		if f.Rule == finding.UnclosedQuote { // Equal commands in different objects are different mistakes.
			quotes[f.Subject]++
			identity += fmt.Sprint(" ", quotes[f.Subject])
		}
		traits := finding.TraitsOf(f.Rule)
		mistake := rolloutrecord.Mistake{
			ID: fmt.Sprintf("%.8x", sha256.Sum256([]byte(identity))), Place: f.Place.String(), Message: f.Text(),
			Since: traits.Since, Hidden: traits.Effect >= finding.Blocked, Refused: traits.Effect == finding.Refused,
			MistakeScope: finding.ScopeOf(f),
		}
		mistake.LegacyID, mistake.LegacyText = legacyIdentity(f)
		mistakes = append(mistakes, mistake)
	}
	return mistakes
}
