package config

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

func inShop(commands string, unavailable ...string) *Config {
	return Load(Files{
		startupFile: []byte("domain shop\nexit\nrest-mgmt 0.0.0.0 5554\n"), startupOf("shop"): []byte(commands),
		FolderUserCerts + "/shop/a.pem": []byte("PEM"), FolderLocal + "/shop/hello.js": []byte(`session.output.write("hello");`),
	}, unavailable...)
}

func TestWrongCommandsAreRefused(t *testing.T) {
	for commands, want := range map[string]string{
		`logging category "a" "Health check"`:                                     ":1: logging category takes a name and opens a mode",
		"logging category a\n  urlmatch *\nexit":                                  ":2: urlmatch does not exist in the mode of logging category",
		"logging event default-log all loud":                                      "argument 3 must be one of",
		"domain-settings\n  passphrase hush\nexit":                                "must have 8 to 24 characters",
		"domain-settings\n  passphrase hush" + strings.Repeat("x", 21) + "\nexit": "must have 8 to 24 characters",
		"password-alias a\n  password " + strings.Repeat("hush", 32) + "\nexit":   "must have 0 to 127 characters",
		"password-alias a\n  password \"hush\nexit":                               "quote that is not closed",
		"source-http a\n  local-address 0.0.0.0 8080\nexit":                       "takes 1 argument, not 2",
		"source-http a\n  port 65536\nexit":                                       "from 1 to 65535",
		"source-http a\n  allowed-features GET+FETCH\nexit":                       "must be one of",
		"source-http a\n  port 80\nmpgw a\nexit":                                  "mpgw does not exist in the mode of source-http",
		"source-http a\n  port 80":                                                "has no exit",
		"statistics\n  admin-state enabled\nexit\nstatistics":                     ":4: statistics is outside of the configuration mode",
		"certificate a cert:///a.pem":                                             "does not exist in this mode",
		"rest-mgmt\n  admin-state enabled\nexit":                                  "in the default domain only",
		"exec config:///other.cfg":                                                "does not exist",
		"stylepolicy a\n  match a\nexit":                                          "takes 2 arguments, not 1",
		"mpgw m\n  stylepolicy a\nexit\nstylepolicy a\nexit":                      "a, which is defined later",
	} {
		loaded := inShop(commands)
		assert.Len(t, loaded.Errors, 1, commands)
		assert.Contains(t, loaded.Log(), "[shop][cli][error]", commands)
		assert.Contains(t, loaded.Log(), want, commands)
		assert.NotContains(t, loaded.Log(), "hush", commands)
	}
}

func TestUnknownClassesAreAccepted(t *testing.T) {
	loaded := inShop(`xmlmgr "default"
crypto
  sskey "a" "cert:///a.pem"
exit
source-http "api"
  port 9443
  http2-max-streams 100
exit
apigw "api"
  front-protocol api
  password-alias none
exit
urlmap "empty"
exit
statistics
`)
	assert.Empty(t, loaded.Errors)
	assert.Len(t, loaded.Unchecked, 5)
	assert.True(t, loaded.Up("shop", loaded.Domain("shop").Object(ClassHTTPHandler, "api")))
	assert.True(t, loaded.Domain("shop").Object(ClassStatistics, "default").Enabled())
}

func TestConditionsFollowTheFirmwareAndTheFiles(t *testing.T) {
	for condition, holds := range map[string]bool{
		`available "mpgw"`: true, `available "gitops"`: false, `unavailable "gitops"`: true,
		"isfile local:///hello.js": true, "isfile local:///none": false,
	} {
		domain := inShop("%if% "+condition+"\nstatistics\n%else%\nmatching a\nexit\n%endif%", "gitops").Domain("shop")
		assert.Equal(t, holds, domain.Object(ClassStatistics, "default").Enabled(), condition)
		assert.Equal(t, holds, domain.Object(ClassMatching, "a") == nil, condition)
	}
}

func TestObjectsThatAreDown(t *testing.T) {
	const credentials = "crypto\n  key a cert:///a.pem\n  certificate a cert:///none.pem\n  idcred a a a\nexit\n"
	for name, test := range map[string]struct {
		commands, class string
		want            Fault
	}{
		"a file that exists":           {credentials, ClassKey, Fault{}},
		"a missing file":               {credentials, ClassCertificate, Fault{faultStart.Code, "Cannot read the file cert:///none.pem"}},
		"a reference to what is down":  {credentials, ClassIdcred, faultStart},
		"a dangling reference":         {WebService("a", 80) + "mpgw a\n  stylepolicy none\nexit", ClassGateway, faultReference},
		"the handler of that service":  {WebService("a", 80) + "mpgw a\n  stylepolicy none\nexit", ClassHTTPHandler, faultUnused},
		"a handler alone":              {"source-http a\nexit", ClassHTTPHandler, faultUnused},
		"a handler in use":             {WebService("a", 80), ClassHTTPHandler, Fault{}},
		"the port of another service":  {WebService("0", 80) + WebService("a", 80), ClassGateway, faultPort},
		"a port of the default domain": {WebService("a", 5554), ClassGateway, faultPort},
		"a required setting":           {"gateway-peering a\nexit", ClassPeering, Fault{faultStart.Code, "Required property local-address is missing"}},
	} {
		loaded := inShop(test.commands)
		require.Empty(t, loaded.Errors, name)
		assert.Equal(t, test.want, loaded.Fault("shop", loaded.Domain("shop").Object(test.class, "a")), name)
	}
}

func TestCredentialsOfAPeering(t *testing.T) {
	loaded := inShop(`password-alias a; password hush; exit
crypto; key a cert:///a.pem; certificate a cert:///a.pem; idcred a a a; valcred a; certificate a; exit; exit
gateway-peering a; local-address eth0_ipv4_1; password-alias a; idcred a; valcred a; exit`)
	require.Empty(t, loaded.Errors)
	assert.Empty(t, loaded.Down())
	file := []byte("PEM\n")
	assert.Equal(t, Credentials{"hush", file, file, file}, loaded.Credentials("shop", loaded.Domain("shop").Object(ClassPeering, "a")))
}
