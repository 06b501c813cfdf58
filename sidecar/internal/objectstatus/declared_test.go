package objectstatus

import (
	"fmt"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"

	"github.com/datapower-operator/datapower-operator/api/datapower/v1beta3"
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
