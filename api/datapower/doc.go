// SPDX-License-Identifier: Apache-2.0

// Package datapower has the names that all versions of the datapower.ibm.com API and all programs share: labels,
// annotations, finalizers, object names, condition types, reasons, phases. Its functions only derive names and read
// annotations.
package datapower
