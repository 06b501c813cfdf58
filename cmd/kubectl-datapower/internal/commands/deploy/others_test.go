// SPDX-License-Identifier: Apache-2.0

package deploy

import (
	"testing"

	"github.com/stretchr/testify/require"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/fake"
)

func TestTheWaitForASecretEndsIfAServiceAppearsWithoutARecord(t *testing.T) {
	service := objectOf(t, "{apiVersion: datapower.ibm.com/v1beta3, kind: DataPowerService, "+
		"metadata: {name: shop, namespace: team}}")
	d := &deployment{target: target{key: client.ObjectKeyFromObject(service), service: service}}
	d.target.Namespace = service.GetNamespace()
	d.target.Objects = fake.NewClientBuilder().Build()
	require.NoError(t, d.checkNotOvertaken(t.Context()))

	require.NoError(t, d.target.Objects.Create(t.Context(), service.DeepCopy()))
	require.ErrorContains(t, d.checkNotOvertaken(t.Context()), "team/shop exists, but has no record of its folder")

	require.NoError(t, d.target.Objects.Create(t.Context(), d.target.recordObject()))
	require.ErrorIs(t, d.checkNotOvertaken(t.Context()), errOvertaken)
}
