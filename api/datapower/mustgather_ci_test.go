//go:build slow

package datapower_test

import (
	"testing"

	"github.com/stretchr/testify/assert"

	"github.com/datapower-operator/datapower-operator/api/internal/crdtest"
)

func TestTheSchemaOfADataPowerMustGatherRefusesWhatCannotWork(t *testing.T) {
	definition := crdtest.Load(t, gathersFile)
	for spec, want := range map[string]string{
		`{serviceName: gw}`:                                "",
		`{serviceName: gw, retentionPolicy: {}}`:           "",
		`{serviceName: gw, retentionPolicy: {minutes: 5}}`: "",
		`{serviceName: gw, retentionPolicy: {days: 30}}`:   "",
		`{}`: "spec.serviceName: Required",
		`{serviceName: gw, retentionPolicy: {minutes: 4}}`:                                                             "5 minutes to 30 days",
		`{serviceName: gw, retentionPolicy: {days: 30, minutes: 1}}`:                                                   "5 minutes to 30 days",
		`{serviceName: gw, remoteStoragePolicy: {s3: {accessKey: a, region: b}}}`:                                      "bucketName: Required",
		`{serviceName: gw, remoteStoragePolicy: {s3: {accessKey: a, region: b, bucketName: c, endpoint: "http://x"}}}`: "endpoint",
	} {
		_, errs := definition.Create(t, object(t, `{apiVersion: datapower.ibm.com/v1beta1, kind: DataPowerMustGather, metadata: {name: a, namespace: b}, spec: `+spec+`}`))
		if want == "" {
			assert.Empty(t, errs, spec)
		} else {
			assert.ErrorContains(t, errs.ToAggregate(), want, spec)
		}
	}
}
