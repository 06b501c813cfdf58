//go:build slow

package ci_test

import (
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

// readOnlyKubectl plays the cluster that environment variables describe. It creates the file $WROTE for any command
// that could change a cluster.
const readOnlyKubectl = `case "$*" in
"get --raw /readyz"*) [ -z "$DOWN" ] ;;
"config current-context") [ -z "$NO_CONTEXT" ] && echo "${CONTEXT:-kind-kind}" ;;
config*) ;;
"get namespaces"*) printf 'namespace/%s\n' default kube-system local-path-storage $NAMESPACES ;;
"get customresourcedefinitions"*) printf 'customresourcedefinition.apiextensions.k8s.io/%s\n' a.example.com $CRDS ;;
api-resources*) echo "${KINDS:-mutatingadmissionpolicies.admissionregistration.k8s.io}" ;;
"get storageclasses") echo "${CLASSES:-standard (default)}" ;;
*) : >"$WROTE"; exit 1 ;;
esac
`

func TestEndToEndTestsRefuseAnUnfitClusterBeforeTheyChangeIt(t *testing.T) {
	for variable, message := range map[string]string{
		"NAMESPACES=shop":                             "is in use.*namespace/shop",
		"NAMESPACES=default-apps":                     "is in use.*namespace/default-apps",
		"CRDS=datapowerservices.datapower.ibm.com":    "is in use.*datapowerservices",
		"CRDS=subscriptions.operators.coreos.com":     "is in use.*subscriptions",
		"CRDS=routes.route.openshift.io":              "is in use.*routes",
		"E2E_FULL=1 CRDS=a.gateway.networking.k8s.io": "is in use.*a.gateway",
		"CONTEXT=production":                          "production. Set LOAD_IMAGE",
		"NO_CONTEXT=true":                             "does not exist or has no current context",
		"DOWN=true":                                   "does not respond",
		"KINDS=validatingadmissionpolicies":           "does not serve MutatingAdmissionPolicy",
		"CLASSES=standard":                            "no default StorageClass",
		"E2E_UPGRADE_FROM=oldr":                       "Set it to a version in test/releases.txt",
		"E2E_ONLY=helm":                               "Set it to ci, manifests, olm, sdk, extra-containers",
	} {
		t.Run(variable, func(t *testing.T) {
			stubs, wrote := folderWith(t, "kubectl", readOnlyKubectl), filepath.Join(t.TempDir(), "wrote")
			// A copy of the scripts has no programs, so a missed refusal cannot start a test.
			clone := t.TempDir()
			require.NoError(t, os.CopyFS(filepath.Join(clone, "hack"), os.DirFS(root+"/hack")))
			cmd := exec.Command(filepath.Join(clone, "hack/e2e.sh"), "existing")
			cmd.Env = append(strings.Fields(variable), "PATH="+stubs+":"+os.Getenv("PATH"), "WROTE="+wrote)
			output, err := cmd.CombinedOutput()
			require.Error(t, err)
			assert.Regexp(t, "(?s)"+message, string(output))
			assert.NotRegexp(t, "kube-system|example.com|] images", string(output))
			assert.NoFileExists(t, wrote)
		})
	}
}
