package objectstatus

import (
	"context"
	"fmt"
	"maps"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/datapower-operator/datapower-operator/api/datapower/v1beta3"
	"github.com/datapower-operator/datapower-operator/sidecar/gateway"
)

// domains is a gateway. Rows are separated by ";", their columns by ",".
type domains map[string]string

func (d domains) Domains(context.Context) ([]string, error) {
	if len(d) == 0 {
		return nil, gateway.ErrRefused
	}
	return slices.Collect(maps.Keys(d)), nil
}

func (d domains) Status(_ context.Context, domain, _ string) (rows []gateway.Row, _ error) {
	columns := []string{"Class", "Name", "AdminState", "OpState", "EventCode", "ErrorCode"}
	for line := range strings.SplitSeq(d[domain], ";") {
		row := gateway.Row{}
		for at, value := range strings.Split(line, ",") {
			row[columns[at]] = fmt.Appendf(nil, "%q", value)
		}
		rows = append(rows, row)
	}
	return rows, nil
}

// The codes are those of croz-ltd/dpcmder, repo/dp/testdata/object_class_status_list.json.
const (
	up           = "enabled,up,0x00000000;"
	silent       = "enabled,down,0x00000000;"
	failed       = "enabled,down,0x00b30002,Failed to install on port;"
	unconfigured = "enabled,down,0x00350022,The object has not processed any configuration;"
	disabled     = "disabled,down,0x0034000d,Object is disabled;"

	web, handler = "MultiProtocolGateway,web,", "HTTPSourceProtocolHandler,web,"
	webFailed    = "Failed to install on port (MultiProtocolGateway shop/web is down)"
)

func TestOnlyWhatTheChangeTookDownIsFound(t *testing.T) {
	for name, c := range map[string]struct{ old, updated, file, want string }{
		"nothing changes":     {old: web + up, updated: web + up},
		"an object goes down": {old: web + up, updated: web + failed, want: webFailed},
		"without an error": {
			old: web + up, updated: web + silent, want: "MultiProtocolGateway shop/web is down",
		},
		"the operator's health service is down": {
			updated: "MultiProtocolGateway,datapower-operator-health-check," + failed +
				"StylePolicyAction,datapower-operator-health-check-answer," + failed,
		},
		"it is down on all gateways": {old: web + failed, updated: web + failed},
		"a new object is down":       {updated: web + failed, want: webFailed},
		"it is enabled and fails":    {old: web + disabled, updated: web + failed, want: webFailed},
		"defaults of a new domain":   {updated: "CRLFetch,crl," + silent + "B2BPersistence,default," + unconfigured},
		"it is disabled on purpose": {
			old: web + up + handler + up, updated: web + disabled + handler + silent, file: "mpgw web",
		},
		"it is removed on purpose": {
			old: web + up + handler + up, updated: handler + silent, file: "source-http web\n# mpgw web",
		},
		"a later command removes it": {old: web + up, file: "mpgw web; exit; no mpgw web"},
		"API Connect published it":   {old: "APIDefinition,orders," + up},
		"a service loses its handler": {
			old: handler + up, updated: handler + silent, want: "HTTPSourceProtocolHandler shop/web is down",
		},
		"also while something else is removed": {
			old: "APIDefinition,orders," + up + handler + up, updated: handler + silent,
			want: "HTTPSourceProtocolHandler shop/web is down",
		},
		"its command is refused": {
			old: web + up, file: "mpgw \"web\"\r\n",
			want: "MultiProtocolGateway shop/web is missing, although the configuration declares it",
		},
		"causes come first": {
			old: web + up + handler + up, updated: web + failed + handler + silent,
			want: webFailed + "; 1 more object is down",
		},
	} {
		declared := Declared([]v1beta3.Domain{{Name: "default"}, {Name: "shop", DPApp: &v1beta3.DPApp{Config: []string{"files"}}}},
			map[string]map[string][]byte{"files": {"a.cfg": []byte(c.file)}})
		check := Check{Old: domains{"shop": c.old}, Updated: domains{"shop": c.updated}, Declared: func(k Key) bool { return declared[k] }}
		assert.Equal(t, c.want, run(t, check), name)
	}
}

func run(t *testing.T, check Check) string {
	t.Helper()
	found, err := check.Run(t.Context())
	require.NoError(t, err)
	return Describe(found)
}

func TestADomainMustExistOnlyWhileTheSpecHasIt(t *testing.T) {
	check := Check{Old: domains{"default": "", "shop": web + up}, Updated: domains{"default": ""}}
	assert.Empty(t, run(t, check))
	check.Domains = []string{"shop"}
	assert.Equal(t, "Domain shop/shop is missing", run(t, check))
}

func TestOnlyTheStarIsSpecialInAnIgnoreRule(t *testing.T) {
	for rule, want := range map[v1beta3.IgnoredObject]string{
		{Domain: "shop"}: "", {Class: "Multi*", Name: "*e*"}: "",
		{Domain: "shop", Name: "we"}: webFailed, {Name: "we?"}: webFailed, {Name: "[w]eb"}: webFailed,
	} {
		assert.Equal(t, want, run(t, Check{Updated: domains{"shop": web + failed}, Ignore: []v1beta3.IgnoredObject{rule}}), rule)
	}
}

func TestALaterReadingFollowsOnlyTheEarlierFindings(t *testing.T) {
	only := []Finding{{Key{"shop", "MultiProtocolGateway", "web"}, "Failed to install on port"}}
	assert.Equal(t, webFailed, run(t, Check{Updated: domains{"shop": web + failed + handler + failed}, Only: only}))
	assert.Empty(t, run(t, Check{Updated: domains{"shop": web + up + handler + failed}, Only: only}))
}

func TestAnErrorSaysWhichGatewayFailed(t *testing.T) {
	_, err := Check{Updated: domains{"shop": ""}, Old: domains{}}.Run(t.Context())
	require.ErrorIs(t, err, ErrOldGateway)
	_, err = Check{Updated: domains{}, Old: domains{"shop": ""}}.Run(t.Context())
	require.ErrorIs(t, err, gateway.ErrRefused)
	assert.NotErrorIs(t, err, ErrOldGateway)
}
