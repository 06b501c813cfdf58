// SPDX-License-Identifier: Apache-2.0

package gatewayconfig

import (
	"github.com/datapower-operator/datapower-operator/internal/gatewayconfig/archive"
	"github.com/datapower-operator/datapower-operator/internal/gatewayconfig/finding"
	"github.com/datapower-operator/datapower-operator/internal/gatewayconfig/textfile"
)

// These names remain until the plugin's commands import the new packages.

type File = archive.File

const (
	Error           = finding.Error
	RuleInvalidFile = finding.InvalidFile
)

var (
	DecodeText   = textfile.Decode
	WriteArchive = archive.Write
)
