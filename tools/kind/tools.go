//go:build tools

// Package tools pins kind, in which make conformance runs the operator.
package tools

import _ "sigs.k8s.io/kind"
