// SPDX-License-Identifier: Apache-2.0

package status

import (
	"fmt"
	"maps"
	"slices"

	"github.com/datapower-operator/datapower-operator/api/datapower"
	"github.com/datapower-operator/datapower-operator/api/datapower/v1beta3"
	"github.com/datapower-operator/datapower-operator/internal/service/gatewaypod"
)

// unknownMode is the crypto mode of a gateway that was asked, and has not named its mode.
const unknownMode = ""

// podsWithoutFIPS groups the serving gateways that do not confirm the FIPS mode of the spec by their mode. It leaves
// out those that the sidecar has not asked yet.
func podsWithoutFIPS(in Input) map[string][]string {
	if in.Service.Spec.CryptoMode != v1beta3.CryptoModeFIPS {
		return nil
	}
	pods := map[string][]string{}
	for _, pod := range byOrdinal(in.Pods) {
		var report gatewaypod.Report
		wasAsked := gatewaypod.Serves(&pod) && gatewaypod.Read(&pod, &report) && report.Asked != ""
		if wasAsked && report.CryptoMode != v1beta3.CryptoModeFIPS {
			pods[report.CryptoMode] = append(pods[report.CryptoMode], pod.Name)
		}
	}
	return pods
}

// cryptoErrors names the gateways that report another mode than FIPS. The errors have no place, because they stop no
// rollout.
func cryptoErrors(in Input) (found problems) {
	pods := podsWithoutFIPS(in)
	delete(pods, unknownMode)
	for _, mode := range slices.Sorted(maps.Keys(pods)) {
		found = append(found, problem{
			reason: datapower.ReasonCryptoModeNotInEffect, outdated: outdatedPods(in).HasAll(pods[mode]...),
			cause: fmt.Sprintf("spec.cryptoMode %s is not in effect: the mode is %s on pods %s",
				v1beta3.CryptoModeFIPS, mode, quoted(pods[mode])),
			remedy: "remove spec.cryptoMode, or set spec.image to an image that starts in FIPS mode",
		})
	}
	return found
}

func (p problem) isCryptoError() bool { return p.reason == datapower.ReasonCryptoModeNotInEffect }

// cryptoWarnings names the gateways whose mode is unknown.
func cryptoWarnings(in Input) []string {
	pods := podsWithoutFIPS(in)[unknownMode]
	if len(pods) == 0 {
		return nil
	}
	return []string{fmt.Sprintf("spec.cryptoMode %s could not be confirmed on pods %s: enable rest-mgmt in the "+
		"domain default, or enter 'show crypto-mode' in their command line", v1beta3.CryptoModeFIPS, quoted(pods))}
}
