package gitops_test

import (
	"flag"
	"fmt"
	"os"
	"strings"
	"testing"
	"text/tabwriter"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"k8s.io/apimachinery/pkg/api/meta"
)

var update = flag.Bool("update", false, "rewrite the golden file")

// TestPeopleUnderstandAService shows the columns of kubectl get dp for each situation, followed by the complete texts.
func TestPeopleUnderstandAService(t *testing.T) {
	var rows, details strings.Builder
	table := tabwriter.NewWriter(&rows, 6, 4, 3, ' ', 0) // These are the settings of kubectl.
	for _, s := range situations {
		status := s.reported(t).Status
		ready := meta.FindStatusCondition(status.Conditions, "Ready")
		fmt.Fprintf(table, "a-name-of-20-letters\t%s\t%s\t%s\t%s\t2d23h\t%s\n",
			status.Phase, ready.Status, status.Summary, status.Versions.Reconciled, status.RolloutState)
		fmt.Fprintf(&details, "# %s\n%s | %s | %s | %s\nReady: %s\n",
			s.name, status.Phase, ready.Status, status.Summary, status.RolloutState, ready.Message)
		for _, conditionType := range []string{"Stalled", "Reconciling"} {
			if c := meta.FindStatusCondition(status.Conditions, conditionType); c != nil {
				fmt.Fprintf(&details, "%s (%s): %s\n", c.Type, c.Reason, c.Message)
			}
		}
	}
	require.NoError(t, table.Flush())
	for row := range strings.Lines(rows.String()) {
		assert.LessOrEqual(t, len(strings.TrimSpace(row)), 160, row)
	}
	const golden = "testdata/situations.txt"
	if *update {
		require.NoError(t, os.WriteFile(golden, []byte(details.String()), 0o600))
	}
	expected, err := os.ReadFile(golden)
	require.NoError(t, err)
	assert.Equal(t, string(expected), details.String())
}
