// SPDX-License-Identifier: Apache-2.0

package shapes

import (
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/datapower-operator/datapower-operator/api/datapower/v1beta3"
)

// costlyFile is a kind of file for which a parser needs much memory.
type costlyFile struct {
	// path is a format for the number of the file, and command is a format for the path.
	path, command string
	// text returns the content. At 1000 permille, the file is just within the limits of its parser.
	text func(permille int) string
}

const transform = "transform local:///%s\n"

var (
	costlyAttributes = costlyFile{"%d.xsl", transform, func(permille int) string {
		return "<a>" + strings.Repeat("<a "+numbered(`a%x=""`, 99*permille)+"/>", 4) + "</a>"
	}}
	costlyNamespaces = costlyFile{"%d.xsl", transform, func(permille int) string {
		const levels = 3
		var text strings.Builder
		for _, level := range "abc" {
			text.WriteString("<a " + numbered("xmlns:"+string(level)+`%x=""`, 95*permille) + ">")
		}
		return text.String() + strings.Repeat("</a>", levels)
	}}
	costlyImports = costlyFile{"%d.xsl", transform, func(permille int) string {
		return stylesheet + strings.Repeat(`<import href="a"/>`, 233*permille) + "</stylesheet>"
	}}
	costlyScript = costlyFile{"%d.js", transform, func(permille int) string {
		return strings.Repeat("{}", 262*permille)
	}}
	costlyJSON = costlyFile{"%d.json", transform, func(permille int) string {
		return "[" + strings.Repeat("{},", 1398*permille) + "{}]"
	}}
	costlyPackage = costlyFile{
		"imported-objects/%d.xml", "import-package p\n  source-url local:///%s\nexit\nimport-execute p\n",
		func(permille int) string {
			objects := strings.Repeat("<a>"+strings.Repeat("b", 57)+"</a>", 262*permille)
			return "<datapower-configuration><configuration>" + objects + "</configuration></datapower-configuration>"
		},
	}
)

// addTo adds copies of the file to the domain shop, and the commands that reach them.
func (f costlyFile) addTo(s *Service, copies, permille int) *Service {
	const filesPerArchive = 10
	text, paths := []byte(f.text(permille)), strings.Fields(numbered(f.path+" ", copies))
	var commands strings.Builder
	for _, path := range paths {
		fmt.Fprintf(&commands, f.command, path)
	}
	fitting := objectBytes / len(archiveOf(paths[:1], text))
	for names := range slices.Chunk(paths, max(1, min(fitting, filesPerArchive))) {
		s.withLocal("a.tgz", archiveOf(names, text))
	}
	return s.withCommands(commands.String())
}

// shape returns a service with copies of the file. They should just fit the limit of unpacked bytes.
func (f costlyFile) shape(name string, copies int) Shape {
	return Shape{name, 1, 1000, func(permille int) *Service { return f.addTo(newService(), copies, permille) }}
}

// parserShapes keep the parsers busy up to their limits.
var parserShapes = []Shape{
	costlyAttributes.shape("costly-attributes", 31), costlyNamespaces.shape("costly-namespaces", 28),
	costlyImports.shape("costly-imports", 31), costlyScript.shape("costly-scripts", 248),
	costlyJSON.shape("costly-json", 31), costlyPackage.shape("costly-packages", 7),
	{"long-chains-in-many-domains", 1, 1000, func(permille int) *Service {
		return withChains(newService(), 120, permille)
	}},
	{"all-limits-and-parsers", 1, 1000, func(permille int) *Service {
		return withCostlyFiles(withChains(nearAllLimits(permille, 100), 1, permille), permille)
	}},
	// Distinct commands are in memory as input and as text, and all other files are unpacked.
	{"most-memory-while-parsing", 1, 1000, func(permille int) *Service {
		s := newService().withCommands(handlers(99*permille) +
			numbered("# a comment, number %011d\n", 680*permille) + strings.Repeat(comment, 640*permille))
		files := strings.Fields(numbered(strings.Repeat("n", 150)+"%d ", 90*permille))
		for names := range slices.Chunk(files, keysPerObject) {
			s.withLocal("a.tgz", archiveOf(names, make([]byte, 480)))
		}
		return withCostlyFiles(s, permille)
	}},
}

func withCostlyFiles(s *Service, permille int) *Service {
	for _, file := range []costlyFile{costlyPackage, costlyNamespaces, costlyScript, costlyJSON} {
		file.addTo(s, 1, permille)
	}
	return s
}

// withChains adds domains whose credentials have a share of the longest chain that fits a Secret.
func withChains(s *Service, domains, permille int) *Service {
	certificate, key := KeyPair(time.Unix(0, 0), time.Date(2100, time.January, 1, 0, 0, 0, 0, time.UTC))
	chain := strings.Repeat(certificate, objectBytes/len(certificate)*permille/1000)
	s.Secrets["tls"] = map[string][]byte{"tls.crt": []byte(chain), "tls.key": []byte(key)}
	commands := s.addConfigMap(map[string][]byte{"tls.cfg": []byte(Credentials)})
	for i := range domains {
		s.Spec.Domains = append(s.Spec.Domains, v1beta3.Domain{
			Name: fmt.Sprint("d", i), DPApp: &v1beta3.DPApp{Config: []string{commands}},
			Certs: []v1beta3.Cert{{CertType: v1beta3.CertTypeUsrCerts, Secret: "tls"}},
		})
	}
	return s
}
