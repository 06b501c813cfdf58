// SPDX-License-Identifier: Apache-2.0

package marker

import "bytes"

const wholeFile = "the whole file, "

// What a marker names if it stands for a whole file of local:. Users store these texts, so never reword one.
const (
	// Program is a script or a stylesheet.
	Program   = wholeFile + "which has a credential"
	DataFile  = wholeFile + "whose data has a credential"
	AAAFile   = wholeFile + "which has the passwords of logins"
	KeyFile   = wholeFile + "which has a private key"
	Archive   = wholeFile + "which is an archive with a credential or a private key"
	LargeFile = wholeFile + "which does not fit into a ConfigMap"
	Link      = wholeFile + "which is a link"
)

const copyFromSecret = "mount a Secret with extraVolumes, and copy its file to local: with initCmds"

// ValueRemedy says how to put back a single value, so that the value stays out of Git.
const ValueRemedy = "name a password alias of passwordMap if the object can have one, or else execute the object's " +
	"commands from a Secret (" + copyFromSecret + "); then delete the marker"

var fileRemedies = map[string]string{
	Program: "replace the marker with a copy of the original that gets the credential from elsewhere, " +
		"such as a user agent with a password alias",
	DataFile: "delete the marker, and supply the original from a Secret (" + copyFromSecret + "); " +
		"if the credential is only an example, replace the marker with the original",
	AAAFile:   "delete the marker, put the original into a Secret of certs, and use it as cert:///NAME",
	KeyFile:   "delete the marker, put the original into a Secret of certs, and use it as cert:///NAME",
	Archive:   "replace the marker with a copy of the archive that lacks the secrets, or delete the marker",
	LargeFile: "delete the marker, and put the original into your own image (spec.image) or on a volume",
	Link:      "replace the marker with the target of the link, or delete the marker",
}

// FileRemedy says how to put back a whole file. It is empty if the marker stands for less than a file.
func FileRemedy(what string) string { return fileRemedies[what] }

// File returns what replaces a whole file. It is neither JSON nor XML, so no reader takes it for an empty list.
func File(what string) []byte {
	return []byte(InXML(what) + "\nThis file is a marker of import or export. To put the file back, " +
		FileRemedy(what) + ".\nIn a project of import, then run: kubectl datapower import --repack\n" +
		"The guide docs/guides/secret-stores.md shows how a Secret supplies a file.\n")
}

// IsFile reports whether a file begins with the marker of a whole file.
func IsFile(data []byte) bool { return bytes.HasPrefix(data, []byte(xmlPrefix+wholeFile)) }
