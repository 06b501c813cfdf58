// SPDX-License-Identifier: Apache-2.0

package gatewayconfig

import (
	"context"
	"crypto/x509"
	"encoding/pem"
	"fmt"
	"maps"
	"path"
	"slices"
	"strconv"
	"strings"

	"github.com/datapower-operator/datapower-operator/internal/gatewayconfig/archive"
	"github.com/datapower-operator/datapower-operator/internal/gatewayconfig/command"
	"github.com/datapower-operator/datapower-operator/internal/gatewayconfig/filetree"
	"github.com/datapower-operator/datapower-operator/internal/gatewayconfig/membership"
)

// ReadPeerings returns the settings that a revision gives to the members of spec.peering. It also reads the revisions
// of release 88d292a. parts has the data of all parts of the revision, and hash must be keyed.
func ReadPeerings(
	ctx context.Context, parts map[string][]byte, hash func(string) string,
) ([]membership.Settings, error) {
	var packed []byte
	for _, key := range slices.Sorted(maps.Keys(parts)) {
		if strings.HasPrefix(key, secretArchive+pieceInfix) {
			packed = append(packed, parts[key]...)
		}
	}
	content, err := archive.ReadContext(ctx, packed, archive.NewBudget())
	if err != nil {
		return nil, fmt.Errorf("read the peerings of the revision: %w", err)
	}
	r := peeringReader{files: map[string][]byte{}, hash: hash}
	for _, file := range content.Files {
		r.files[file.Path] = file.Data
	}
	var found []membership.Settings
	for _, file := range content.Files {
		if isFirst, _ := path.Match("startup/*/1-first.cfg", file.Path); isFirst {
			found = append(found, r.read(path.Base(path.Dir(file.Path)), string(file.Data))...)
		}
	}
	return found, nil
}

// peeringReader is the inverse of [assembler.addPeerings].
type peeringReader struct {
	files map[string][]byte
	hash  func(string) string
}

// read relies on the order of the commands: the password and the credentials come before their gateway-peering.
func (r peeringReader) read(domain, commands string) (found []membership.Settings) {
	var next membership.Settings
	var presented, trusted []string
	for c := range command.All(commands) {
		switch c.Word(0) {
		case "password":
			next.Password = membership.Password{Hash: r.hash("peering password " + c.Word(1)), Key: r.hash("peering")}
		case "idcred":
			for at := 3; at < len(c.Words); at += 2 {
				presented = append(presented, c.Word(at))
			}
		case "certificate":
			if isInValcred := len(c.Words) == 2; isInValcred {
				trusted = append(trusted, c.Word(1))
			}
		case "gateway-peering":
			next.Peering = domain + "/" + c.Word(1)
			if own := r.certificates(domain, presented); len(own) > 0 {
				next.Trust = membership.TrustOf(own[0], own[1:], r.certificates(domain, trusted))
			}
		case "local-port":
			next.Port, _ = strconv.Atoi(c.Word(1)) // The operator has written the number.
		case "monitor-port":
			next.MonitorPort, _ = strconv.Atoi(c.Word(1))
			found = append(found, next)
			next, presented, trusted = membership.Settings{}, nil, nil
		}
	}
	return found
}

func (r peeringReader) certificates(domain string, objects []string) (found []*x509.Certificate) {
	for _, object := range objects {
		if block, _ := pem.Decode(r.files[filetree.Certs.Path(domain, object+".crt")]); block != nil {
			if parsed, err := x509.ParseCertificate(block.Bytes); err == nil {
				found = append(found, parsed)
			}
		}
	}
	return found
}
