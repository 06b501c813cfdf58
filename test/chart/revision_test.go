// SPDX-License-Identifier: Apache-2.0

package chart_test

import (
	"bytes"
	"context"
	"crypto/ed25519"
	"crypto/x509"
	"encoding/pem"
	"fmt"
	"maps"
	"math/big"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"helm.sh/helm/v3/pkg/chartutil"
	appsv1 "k8s.io/api/apps/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/apimachinery/pkg/util/sets"

	"github.com/datapower-operator/datapower-operator/helm-operator/datapowerservice"
	"github.com/datapower-operator/datapower-operator/helm-operator/kind"
	"github.com/datapower-operator/datapower-operator/internal/config"
	"github.com/datapower-operator/datapower-operator/internal/service/revision"
)

// anyInputs is a cluster in which every Secret and ConfigMap exists, with content that depends only on its name.
type anyInputs struct{}

func (anyInputs) Data(_ context.Context, ref kind.Reference, _ string) (map[string][]byte, error) {
	if ref.Kind == "ConfigMap" {
		comment := []byte("# " + ref.Name + "\n")
		return map[string][]byte{ref.Name + ".cfg": comment, "generator.yaml": []byte("# none\n")}, nil
	}
	value := fmt.Appendf(nil, "secret-%.17s", ref.Name)
	data := map[string][]byte{"password": value, "passphrase": value, "token": value}
	if !strings.Contains(ref.Name, "-tls") {
		return data, nil
	}
	key := ed25519.NewKeyFromSeed(bytes.Repeat(value, ed25519.SeedSize)[:ed25519.SeedSize]) // its signatures are deterministic
	template := &x509.Certificate{SerialNumber: big.NewInt(1), NotBefore: time.Unix(0, 0), NotAfter: time.Unix(1<<32, 0)}
	certificate, err := x509.CreateCertificate(nil, template, template, key.Public(), key)
	if err != nil {
		return nil, err
	}
	private, err := x509.MarshalPKCS8PrivateKey(key)
	data["tls.key"] = pem.EncodeToMemory(&pem.Block{Type: "PRIVATE KEY", Bytes: private})
	data["tls.crt"] = pem.EncodeToMemory(&pem.Block{Type: "CERTIFICATE", Bytes: certificate})
	data["ca.crt"] = data["tls.crt"]
	return data, err
}

func (c anyInputs) Content(ctx context.Context, ref kind.Reference, namespace string) (*kind.Content, error) {
	data, err := c.Data(ctx, ref, namespace)
	return &kind.Content{Hash: ref.Name, KeyNames: sets.KeySet(data)}, err
}

func (anyInputs) Get(context.Context, kind.Reference, string) (*unstructured.Unstructured, error) {
	return nil, nil
}

func (anyInputs) List(context.Context, schema.GroupVersionKind, string) ([]unstructured.Unstructured, error) {
	return nil, nil
}

// assemble returns the values with the revision that the operator adds. They are the chart's defaults and the spec is
// empty, so this also shows that an administrator's values reach the revision.
func (f fixture) assemble(t *testing.T) (map[string]any, error) {
	t.Helper()
	defaults, err := chartutil.CoalesceValues(loadChart(t), f.values)
	require.NoError(t, err)
	service, err := config.NewService(defaults, nil, nil)
	require.NoError(t, err)
	cr := &unstructured.Unstructured{}
	cr.SetName(f.release.name)
	added, err := datapowerservice.NewValues(service).Preview(t.Context(), cr, anyInputs{})
	operator := map[string]any{"revision": added["revision"]}
	given, _ := f.values["operator"].(map[string]any)
	maps.Copy(operator, given)
	all := maps.Clone(f.values)
	all["operator"] = operator
	return all, err
}

func (f fixture) mustAssemble(t *testing.T) map[string]any {
	t.Helper()
	all, err := f.assemble(t)
	require.NoError(t, err)
	return all
}

// renderAssembled renders values over minimal as the operator does.
func renderAssembled(t *testing.T, texts ...string) *manifest {
	t.Helper()
	f := fixture{release{releaseName, releaseNamespace}, values(t, append([]string{minimal}, texts...)...)}
	return render(t, f.mustAssemble(t))
}

func TestAPodNamesOnlyObjectsOfItsRevision(t *testing.T) {
	f := fixtures(t)["full"]
	all := f.mustAssemble(t)
	m := renderAs(t, f.release, all)
	template := decode[appsv1.StatefulSet](t, m.find("StatefulSet")).Spec.Template
	refs := revision.NamedBy(template.Annotations, &template.Spec)
	assert.GreaterOrEqual(t, len(refs), 8, "files, secrets, inputs, login, executables, two variables, SNMP")
	for _, ref := range refs {
		assert.True(t, revision.IsName(f.release.name, ref.Name), ref)
	}
	assert.NotContains(t, fmt.Sprint(all, m.text()), "secret-", "the Helm release has values and objects")
	assert.NotContains(t, m.notes, "cannot start")
	assert.Contains(t, renderAs(t, f.release, f.values).notes, "cannot start")
}

func TestAnEmptyListOfUsersIsNoList(t *testing.T) {
	assert.Equal(t, renderAssembled(t).text(), renderAssembled(t, "users: []").text())
}
