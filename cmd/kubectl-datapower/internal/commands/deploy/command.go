// SPDX-License-Identifier: Apache-2.0

// Package deploy implements the command deploy, which is the whole pipeline of a project: lint, plan, apply, wait,
// record and prune. The folder is built once, so the applied objects are the checked ones.
//
// The ConfigMap SERVICE-deploy-record says from where a service was deployed. Two pure guards read that record:
// [record.conflictWith] refuses another folder, project or repository, and [record.orderOf] refuses an older commit.
// The record also has the revisions of the last commits, which the package releases reads.
//
// Each step can be repeated, so the same command completes a deployment that was interrupted.
package deploy

import (
	"cmp"
	"fmt"
	"os"
	"path/filepath"
	"time"

	"github.com/spf13/cobra"

	"github.com/datapower-operator/datapower-operator/cmd/kubectl-datapower/internal/cli"
	"github.com/datapower-operator/datapower-operator/cmd/kubectl-datapower/internal/commands/preview"
)

const (
	defaultTimeout = 30 * time.Minute

	allowOutageVariable = "ALLOW_OUTAGE"
	allowOlderVariable  = "ALLOW_OLDER"
)

// request is what the command line and the environment ask for.
type request struct {
	folder string
	// script is the deploy.sh that has called the command, or empty.
	script                 string
	isServerSide, isStrict bool
	timeout                time.Duration
	// operatorNamespace may be empty.
	operatorNamespace string
	// appliesOthersFirst is true if the objects that the plan does not check may be applied before the plan has passed.
	appliesOthersFirst bool
	// promotes is true if the command approves a change that an earlier run has applied.
	promotes bool

	allowsOutage, allowsOlder bool
}

// NewCommand returns the command deploy.
func NewCommand(o cli.Options) *cobra.Command {
	var r request
	cmd := &cobra.Command{
		Use: "deploy [FOLDER]", Short: "Check a project or an overlay, apply it, and wait for the rollout",
		Long: `Check a project or an overlay, apply it, and wait for the rollout.

The steps are lint, plan, apply, wait, record and prune. The command stops at the first step that fails.
FOLDER is a kustomization with one DataPowerService. The default is the folder of --script, or the current folder.

A service takes only the folder and the repository from which it was deployed, so that dev cannot replace production.
The command also refuses an outage, such as a closed port, and a commit that is older than the deployed one.
To deploy these on purpose, set ALLOW_OUTAGE=true or ALLOW_OLDER=true for one run.

The exit code is 3 if a person must approve the change. The same command with --promote is that approval. It applies
nothing, and fails unless the service and its ConfigMaps still match the folder. It then ends the soak, waits, records
and prunes.`,
		Example: `  kubectl datapower deploy shop
  kubectl datapower deploy overlays/prod --context prod
  kubectl datapower deploy overlays/prod --context prod --promote`,
		Args: cobra.MaximumNArgs(1),
		RunE: func(cmd *cobra.Command, args []string) error {
			if err := r.complete(args); err != nil {
				return err
			}
			d := &deployment{Options: o, request: r}
			return d.run(cmd.Context())
		},
	}
	cmd.Flags().StringVar(&r.script, "script", "", "path of the deploy.sh that calls this command")
	cmd.Flags().BoolVar(&r.isServerSide, "server-side", false,
		"apply on the server, for ConfigMaps that are too large for a plain apply")
	cmd.Flags().BoolVar(&r.promotes, "promote", false, "apply nothing, and promote the folder's change when it soaks")
	cmd.Flags().BoolVar(&r.appliesOthersFirst, "others-first", false,
		"if a Secret or key is missing, first apply the objects that plan does not check, such as an ExternalSecret")
	preview.BindOperatorNamespace(cmd, &r.operatorNamespace)
	cmd.Flags().BoolVar(&r.isStrict, "strict", true, "fail on the warnings of lint too")
	cmd.Flags().DurationVar(&r.timeout, "timeout", defaultTimeout,
		"fail if the rollout takes longer, without the time of a soak; 0 means no limit")
	return cmd
}

// complete adds the arguments and the environment to the flags, and checks them.
func (r *request) complete(args []string) error {
	r.folder = filepath.Dir(r.script)
	if len(args) > 0 {
		r.folder = args[0]
	}
	if !isFolder(r.folder) {
		return fmt.Errorf("%w: %q is not a folder: name the folder of the project or of an overlay",
			cli.ErrUsage, r.folder)
	}
	if _, err := os.Stat(r.script); r.script != "" && err != nil {
		return fmt.Errorf("%w: --script: %w: name the project's deploy.sh, or leave the flag out", cli.ErrUsage, err)
	}
	if r.timeout < 0 {
		return fmt.Errorf("%w: --timeout must not be negative", cli.ErrUsage)
	}
	var outageErr, olderErr error
	r.allowsOutage, outageErr = readSwitch(allowOutageVariable)
	r.allowsOlder, olderErr = readSwitch(allowOlderVariable)
	return cmp.Or(outageErr, olderErr)
}

func readSwitch(variable string) (bool, error) {
	switch value := os.Getenv(variable); value {
	case "", "false":
		return false, nil
	case "true":
		return true, nil
	default:
		return false, fmt.Errorf("%w: %s is %q: set it to true or false", cli.ErrUsage, variable, value)
	}
}

func isFolder(path string) bool {
	info, err := os.Stat(path)
	return err == nil && info.IsDir()
}
