// Package certs makes and replaces the certificates with which the operator serves webhooks and metrics.
//
// There is a certificate authority (CA) and a leaf, each in a Secret. The bundle of authorities that clients trust is
// stored beside the leaf. [Next] decides what both Secrets should hold; [Rotator] writes it; [Serving] serves the leaf.
//
// # Rotation
//
// A leaf is renewed under the same CA by writing it. A CA is replaced every few years, and no call fails meanwhile:
//
//  1. The new CA is written. The bundle holds the new and the old one, and the old leaf stays.
//  2. The API server has known the bundle for [Policy.Overlap]: a leaf of the new CA is written.
//  3. The new leaf is as old as the overlap, so every replica serves it: the old CA leaves the bundle.
//
// Secrets that were deleted or damaged go the same way. The authorities that the API server still trusts stay in the
// bundle, so that replicas may go on with the leaf that they have in memory.
package certs
