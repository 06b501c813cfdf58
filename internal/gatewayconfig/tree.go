// SPDX-License-Identifier: Apache-2.0

package gatewayconfig

import (
	"bytes"
	"maps"
	"path"
	"slices"
	"strings"

	"github.com/datapower-operator/datapower-operator/api/datapower/v1beta3"
)

// area is a top folder of the tree that init.sh copies into the container.
type area struct{ folder, scheme, parent string }

var (
	configArea = area{"config", "config", "/opt/ibm/datapower/drouter"}
	localArea  = area{"local", "local", "/opt/ibm/datapower/drouter"}
	certArea   = area{"usrcerts", "cert", "/opt/ibm/datapower/root/secure"}
	sharedArea = area{"sharedcerts", "sharedcert", "/opt/ibm/datapower/root/secure"}
	areas      = []area{configArea, localArea, certArea, sharedArea}
)

// path returns the path in the tree of a domain's file. Application domains have a subfolder of the default domain's.
func (a area) path(domain, name string) string {
	if domain == defaultDomain || a == sharedArea {
		domain = ""
	}
	return path.Join(a.folder, domain, name)
}

// inventoryName is the file that lists what a revision installed on a volume, for the next one to remove.
const inventoryName = ".datapower-operator.files"

// entry is a file of the tree, or a folder if its path ends in a slash.
type entry struct {
	File
	from   origin
	domain string
	secret bool
}

// tree holds the files of a revision.
type tree struct {
	*work
	entries map[string]entry
	// folders has the first input that needs each folder.
	folders map[string]origin
}

// put adds an entry. Of two files with one path the later one wins.
func (t *tree) put(e entry) {
	if err := checkPath(e.Path); err != nil {
		t.refuse(e.from, err)
		return
	}
	if !t.charge(e.from, pathBytesLimit, len(e.Path)) {
		return
	}
	const conflict = "%q is both a file and a folder, here and in %s: rename one"
	if other, found := t.folders[e.Path]; found {
		t.errorf(e.from, RulePathConflict, conflict, e.Path, other)
	}
	for folder := e.Path; strings.Contains(folder, "/"); {
		folder = folder[:strings.LastIndex(folder, "/")]
		if _, known := t.folders[folder]; known {
			break
		}
		if len(t.folders) >= maxFiles {
			t.errorf(e.from, RuleLimit, "exceeds the limit of %d folders for one service: remove some", maxFiles)
			return
		}
		if other, found := t.entries[folder]; found {
			t.errorf(e.from, RulePathConflict, conflict, folder, other.from)
		}
		t.folders[folder] = e.from
	}
	if other, found := t.entries[e.Path]; found && other.from != e.from && !bytes.Equal(other.Data, e.Data) {
		remedy := "rename one"
		if strings.HasPrefix(e.Path, certArea.folder) {
			remedy = "give each Secret its own subPath"
		}
		t.warnf(e.from, RuleDuplicatePath, "replaces %q of %s: to keep both, %s", e.Path, other.from, remedy)
	}
	t.entries[e.Path] = e
}

func (t *tree) has(name string) bool {
	_, isFile := t.entries[name]
	_, isFolder := t.folders[name]
	return isFile || isFolder
}

// persistentFolders returns the folders of the tree that are on persistent volumes.
func persistentFolders(storage []v1beta3.Storage) []string {
	var folders []string
	for _, volume := range storage {
		if volume.Type != v1beta3.StorageTypePersistent {
			continue
		}
		mount := path.Clean(volume.Path)
		for _, a := range areas {
			if root := a.parent + "/" + a.folder; within(root, mount) {
				folders = append(folders, a.folder)
			} else if within(mount, root) {
				folders = append(folders, strings.TrimPrefix(mount, a.parent+"/"))
			}
		}
	}
	return folders
}

func within(name, folder string) bool { return name == folder || strings.HasPrefix(name, folder+"/") }

// addInventories lists the files below each of the folders.
func (t *tree) addInventories(folders []string, from origin) {
	names := slices.Sorted(maps.Keys(t.entries))
	for _, folder := range folders {
		var list []byte
		prefix := folder + "/"
		for _, name := range names {
			if below, found := strings.CutPrefix(name, prefix); found && !strings.HasSuffix(name, "/") {
				list = append(list, below+"\n"...)
			}
		}
		if !t.chargeFile(from, len(list)) {
			return
		}
		t.put(entry{File: File{Path: prefix + inventoryName, Data: list}, from: from})
	}
}
