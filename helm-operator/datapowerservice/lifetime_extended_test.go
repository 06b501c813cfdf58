// SPDX-License-Identifier: Apache-2.0

//go:build extended

package datapowerservice_test

import "testing"

func TestSixtyHistoriesPreserveClaimsAndPassphrases(t *testing.T) { checkHistories(t, 0, 59) }
