// SPDX-License-Identifier: Apache-2.0

package validation

import (
	"github.com/datapower-operator/datapower-operator/api/datapower/v1beta3"
	"github.com/datapower-operator/datapower-operator/internal/service/commonmeta"
)

// commonMetadata uses the rules of [commonmeta], because the operator needs them before it validates the whole spec.
func (f *findings) commonMetadata(spec *v1beta3.DataPowerServiceSpec) {
	f.errors = append(f.errors, commonmeta.Validate(spec.CommonMetadata)...)
}
