// Package crd has the operator's CustomResourceDefinitions.
package crd

import "embed"

// Bases are the definitions of datapower.ibm.com, "bases/<group>_<plural>.yaml".
//
//go:embed bases/*.yaml
var Bases embed.FS

// ODA has the CRD of ExposedAPI, "oda/bases/<group>_<plural>.yaml".
//
//go:embed oda/bases/*.yaml
var ODA embed.FS
