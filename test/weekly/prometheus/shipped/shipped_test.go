//go:build slow

// Package shipped_test tests the files that are shipped for Prometheus and Grafana. Each rule must fire and stay silent
// when it should. Each metric and each file that a rule, a dashboard or a document names must exist.
package shipped_test

import (
	"path/filepath"
	"testing"

	"github.com/datapower-operator/datapower-operator/test/lib/shipped"
)

// root is the repository's root.
const root = "../../../.."

type (
	rule     = shipped.Rule
	group    = shipped.Group
	ruleFile = shipped.File
)

var kinds = shipped.Kinds

func rulesOf(t *testing.T, kind string) ruleFile {
	t.Helper()
	return shipped.Rules(t, root, kind)
}

// alerts are all alerts.
func alerts(t *testing.T) []rule {
	t.Helper()
	var all []rule
	for _, kind := range kinds {
		all = append(all, alertsOf(t, kind)...)
	}
	return all
}

func alertsOf(t *testing.T, kind string) []rule {
	t.Helper()
	return rulesOf(t, kind).Alerts()
}

func dashboards(t *testing.T) map[string]shipped.Dashboard {
	t.Helper()
	return shipped.Dashboards(t, root)
}

// read reads a YAML file of the repository.
func read(t *testing.T, path string, into any) {
	t.Helper()
	shipped.Read(t, filepath.Join(root, path), into)
}
