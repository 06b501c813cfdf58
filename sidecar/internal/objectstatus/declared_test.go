package objectstatus

import (
	"fmt"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/datapower-operator/datapower-operator/api/datapower/v1beta3"
	"github.com/datapower-operator/datapower-operator/internal/gatewayconfig/archive"
	"github.com/datapower-operator/datapower-operator/internal/gatewayconfig/importpackage"
)

func TestOneFileInManyDomainsDoesNotFillTheMemory(t *testing.T) {
	const objects = 50_000
	var file strings.Builder
	for i := range objects {
		fmt.Fprintf(&file, "key k%d\n", i)
	}
	var domains []v1beta3.Domain
	for i := range 500 {
		app := &v1beta3.DPApp{Config: []string{"c"}}
		domains = append(domains, v1beta3.Domain{Name: fmt.Sprint("d", i), DPApp: app})
	}
	declared := Declared(domains, map[string]map[string][]byte{"c": {"a.cfg": []byte(file.String())}})
	assert.True(t, declared[Key{"d0", "CryptoKey", "k0"}])
	assert.LessOrEqual(t, len(declared), maxDeclared+objects)
}

func TestListenersAndTheObjectsOfPackagesAreDeclared(t *testing.T) {
	p := importpackage.Package{Name: "a", Path: importpackage.Folder + "/a.xml"}
	packed, err := archive.Write([]archive.File{{Path: p.Path, Data: []byte(
		`<datapower-configuration><configuration><WSGateway name="w"/><AS2SourceProtocolHandler name="h"/>` +
			`</configuration></datapower-configuration>`)}})
	require.NoError(t, err)
	domains := []v1beta3.Domain{{Name: "d", DPApp: &v1beta3.DPApp{Config: []string{"c"}, Local: []string{"l"}}}}
	declared := func() map[Key]bool {
		commands := "source-ftp-server f\nexit\n" + p.Commands()
		return Declared(domains, map[string]map[string][]byte{"c": {"a": []byte(commands)}, "l": {"a.tgz": packed}})
	}
	ftp := Key{"d", "FTPServerSourceProtocolHandler", "f"}
	assert.Equal(t,
		map[Key]bool{ftp: true, {"d", "WSGateway", "w"}: true, {"d", "AS2SourceProtocolHandler", "h"}: true},
		declared())
	p.Policy = "filter"
	assert.Equal(t, map[Key]bool{ftp: true}, declared(), "a policy may drop objects on purpose")
}
