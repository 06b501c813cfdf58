// SPDX-License-Identifier: Apache-2.0

// Package datapower has the names that all versions of the datapower.ibm.com API and all programs share: labels,
// annotations, finalizers, object names, condition types, reasons, phases. Its functions only derive names and read
// annotations.
//
// The package of each version has the types. A default of a CRD is a marker on its field, and a constant such as
// DefaultReplicas below the type. Go needs the constant, because a file or another installation's CRD may lack the
// default. Most other defaults are in helm-charts/datapowerservice/values.yaml, whose head names each place.
package datapower
