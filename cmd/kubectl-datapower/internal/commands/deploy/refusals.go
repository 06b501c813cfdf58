// SPDX-License-Identifier: Apache-2.0

package deploy

import (
	"context"
	"encoding/json"
	"fmt"
	"os"
	"path/filepath"
	"strings"

	"github.com/datapower-operator/datapower-operator/cmd/kubectl-datapower/internal/cli"
	"github.com/datapower-operator/datapower-operator/cmd/kubectl-datapower/internal/cluster/releases"
	"github.com/datapower-operator/datapower-operator/cmd/kubectl-datapower/internal/project/manifest"
	"github.com/datapower-operator/datapower-operator/internal/rollout/rolloutstate"
)

// This file words the refusals. Each one ends with commands that can be pasted. The writer of the messages adds the
// connection flags to each command that begins with kubectl.

func (d *deployment) outageRefusal() error {
	intended := d.request
	intended.allowsOutage = true
	return fmt.Errorf("%w, because the plan has an outage. If the outage is intended, run:\n  %s",
		d.refused(), d.commandFor(intended))
}

// secretRefusal is for a missing Secret or key that another object of the folder may provide.
func (d *deployment) secretRefusal() error {
	if d.appliesOthersFirst {
		return fmt.Errorf("%w, because a Secret or key is still missing after %s. "+
			"Read the status of the object that should provide it, correct the cause, and deploy again",
			d.refused(), secretTimeout)
	}
	intended := d.request
	intended.appliesOthersFirst = true
	return fmt.Errorf("%w, because a Secret or key is missing. Correct its name in the service, or create it.\n"+
		"If another object of the folder provides it, apply those objects first, and wait for the Secret:\n  %s",
		ErrRefused, d.commandFor(intended))
}

func (d *deployment) overtakenError() error {
	return fmt.Errorf("%w of %s has begun: deploy again when it has ended", errOvertaken, d.target.key)
}

// blockedRefusal does not advise an apply if the cluster already has the change, as in a repeated job.
func (d *deployment) blockedRefusal(ctx context.Context) error {
	status := d.kubectl("datapower", "status", d.target.key.Name)
	plan, isApplied := d.planIfApplied(ctx)
	switch {
	case isApplied && plan.State == rolloutstate.Rejected && plan.Policy.Gate != nil:
		return fmt.Errorf("%w, because this change is already rejected. "+
			"Correct the change, or take it back.\n"+
			"If the cause was temporary, repeat the check, and wait for its result:\n  %s\n  %s",
			d.refused(), d.kubectl("datapower", "rollout", "retry", d.target.key.Name), d.commandFor(d.request))
	case isApplied:
		return fmt.Errorf("%w, because the service already has this change, which is stopped. "+
			"The status shows the next step:\n  %s", d.refused(), status)
	}
	apply := d.kubectl("apply", "--kustomize", d.folder)
	if d.isServerSide {
		apply += " --server-side --force-conflicts"
	}
	return fmt.Errorf("%w. Correct the cause that the plan names.\n"+
		"If the blocked change is intended, apply it by hand. The status then shows the next step:\n  %s\n  %s",
		d.refused(), apply, status)
}

func (d *deployment) methodRefusal() error {
	onServer := d.request
	onServer.isServerSide = true
	return fmt.Errorf("%w, because %s was applied on the server, so a plain apply would not remove any field. "+
		"Run:\n  %s", ErrRefused, d.target.key, d.commandFor(onServer))
}

func (d *deployment) olderRefusal(found order) error {
	relation := "is older than the commit " + d.record.newest().commit
	if found == olderThanSuccess {
		relation = "is older than the commit " + d.record.lastSuccess()
	}
	if found == replaced {
		relation = "was deployed before the commit " + d.record.newest().commit
	}
	intended := d.request
	intended.allowsOlder = true
	return fmt.Errorf("%w, because the commit %s %s, which was applied to %s.\n"+
		"Deploy a newer commit. If you intend to go back, run:\n  %s",
		ErrRefused, d.checkout.commit, relation, d.target.key, d.commandFor(intended))
}

// approvalRefusal is for a promotion of a folder that the cluster lacks. changed is [comparison.changed].
func (d *deployment) approvalRefusal(changed string) error {
	return fmt.Errorf("nothing is promoted, because %s differs from the folder. "+
		"The folder was not deployed, or another change has replaced it.\n"+
		"To see which commit %s has, run:\n  %s",
		changed, d.target.key, d.kubectl("datapower", "rollout", "history", d.target.key.Name))
}

func (d *deployment) laterRevisionRefusal() error {
	again := d.request
	again.promotes = false
	return fmt.Errorf("nothing is promoted, because the soaking revision is not the one that this commit's job has "+
		"deployed. The service has settings or files that the folder lacks, and someone may have edited them.\n"+
		"Read the cause of the soaking revision. "+
		"If you approve that revision too, deploy again, and repeat the approval:\n  %s\n  %s",
		d.kubectl("datapower", "rollout", "history", d.target.key.Name), d.commandFor(again))
}

func (d *deployment) replacedError(changed string) error {
	return fmt.Errorf("another change has replaced this deployment of %s, because %s differs from the folder: "+
		"deploy again if the folder %s should run there", d.target.key, changed, d.folder)
}

// withApproval adds the command that promotes the folder's change. That command applies nothing, so it needs none
// of the settings that allow an apply.
func (d *deployment) withApproval(soaking error) error {
	approval := d.request
	approval.promotes = true
	approval.allowsOutage = false
	approval.allowsOlder = false
	approval.appliesOthersFirst = false
	return fmt.Errorf("%w\nTo promote this change and finish the deployment, run this command in the same checkout:"+
		"\n  %s", soaking, d.commandFor(approval))
}

func (d *deployment) unrecordedRefusal() error {
	assign := d.kubectl("create", "configmap", d.target.recordName(), "--from-literal="+keyFolder+"="+d.project.folder)
	if d.record.version != "" {
		assign = d.assignment(otherFolder)
	}
	return fmt.Errorf("%s exists, but has no record of its folder\n%s", d.target.key, d.assignmentAdvice(assign))
}

func (d *deployment) conflictRefusal(ctx context.Context, found conflict) error {
	folder := cli.OneLine(d.record.data[keyFolder])
	var problem, otherWay string
	switch found {
	case otherRepository:
		problem = fmt.Sprintf("the repository %s, not the repository %s",
			d.record.repository(), d.checkout.repository)
		otherWay = otherCluster
		if d.checkout.firstCommit == "" {
			otherWay += " If this is a shallow clone of that repository, run git fetch --unshallow, and deploy again."
		}
	case otherProject:
		script := d.record.data[keyScript]
		problem = fmt.Sprintf("the folder %s of the project with the script %s, not %s",
			folder, cli.OneLine(script), d.project.scriptInGit)
		root, _ := git(ctx, d.project.home(), "rev-parse", "--show-toplevel") // The script is in Git.
		otherWay = d.recordedAdvice(filepath.Join(relativePath(".", root), script))
	default:
		problem = fmt.Sprintf("the folder %s, not %s", folder, d.project.folder)
		otherWay = d.recordedAdvice(d.project.script)
	}
	return fmt.Errorf("%s takes %s\n%s\n%s", d.target.key, problem, otherWay, d.assignmentAdvice(d.assignment(found)))
}

func (r repository) String() string {
	if r.origin != "" {
		return cli.OneLine(r.origin)
	}
	return "with the first commit " + cli.OneLine(r.firstCommit)
}

const otherCluster = "For another cluster or namespace, pass --context or --namespace."

// recordedAdvice says how to deploy the recorded folder, which is relative to a script.
func (d *deployment) recordedAdvice(script string) string {
	recorded := d.request
	recorded.allowsOutage = false // The user has allowed these for another folder.
	recorded.allowsOlder = false
	recorded.appliesOthersFirst = false
	home := manifest.RealPath(filepath.Dir(script))
	recorded.folder = relativePath(".", filepath.Join(home, d.record.data[keyFolder]))
	if !isFolder(recorded.folder) {
		return "That folder is not in this checkout. " + otherCluster
	}
	recorded.script = ""
	if _, err := os.Stat(script); err == nil {
		recorded.script = script
	}
	return "To deploy that folder, run:\n  " + d.commandFor(recorded)
}

func (d *deployment) assignmentAdvice(command string) string {
	return fmt.Sprintf("To assign %s to the service, run this command and deploy again. "+
		"That deployment replaces the settings and files that the service has now:\n  %s", d.folder, command)
}

// assignment returns the command that gives the service to this deployment. A null removes its key.
func (d *deployment) assignment(found conflict) string {
	values := map[string]string{keyFolder: d.project.folder}
	if found >= otherProject {
		values[keyScript] = d.project.scriptInGit
	}
	if found == otherRepository { // The commits of the former repository say nothing about this one.
		values[keyFirstCommit] = d.checkout.firstCommit
		values[keyOrigin] = d.checkout.origin
		values[keyCommit] = ""
		values[keyAppliedCommit] = ""
		values[keyStableAtNextApply] = ""
		values[releases.Key] = ""
	}
	data := map[string]any{}
	for key, value := range values {
		data[key] = value
		if value == "" {
			data[key] = nil
		}
	}
	patch, _ := json.Marshal(map[string]any{"data": data}) // Strings can always be encoded.
	return d.kubectl("patch", "configmap", d.target.recordName(), "--patch", string(patch))
}

// kubectl returns a command for the service's namespace.
func (d *deployment) kubectl(arguments ...string) string {
	return "kubectl " + cli.ShellWords(arguments...) + " --namespace " + d.target.Namespace
}

// commandFor returns the command line of a request, with the script if the request has one.
func (d *deployment) commandFor(r request) string {
	var variables string
	if r.allowsOutage {
		variables += allowOutageVariable + "=true "
	}
	if r.allowsOlder {
		variables += allowOlderVariable + "=true "
	}
	arguments := []string{r.folder}
	if r.promotes {
		arguments = append(arguments, "--promote")
	}
	if r.isServerSide {
		arguments = append(arguments, "--server-side")
	}
	if r.appliesOthersFirst {
		arguments = append(arguments, "--others-first")
	}
	if r.operatorNamespace != "" {
		arguments = append(arguments, "--operator-namespace="+r.operatorNamespace)
	}
	if !r.isStrict {
		arguments = append(arguments, "--strict=false")
	}
	if r.timeout != defaultTimeout {
		arguments = append(arguments, "--timeout="+r.timeout.String())
	}
	if r.script == "" {
		return variables + d.kubectl(append([]string{"datapower", "deploy"}, arguments...)...)
	}
	call := cli.ShellWords(append(callOf(r.script), arguments...)...)
	return variables + call + d.Target.Arguments() + " --namespace " + d.target.Namespace
}

// callOf returns the words that run a script.
func callOf(script string) []string {
	if !strings.ContainsAny(script, `/\`) {
		script = "./" + script
	}
	if info, err := os.Stat(script); err == nil && info.Mode()&0o100 == 0 {
		return []string{"sh", script}
	}
	return []string{script}
}
