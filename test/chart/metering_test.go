// SPDX-License-Identifier: Apache-2.0

package chart_test

import (
	"testing"

	"github.com/stretchr/testify/assert"
)

func TestPodsGetTheMeteringAnnotationsOfTheirEdition(t *testing.T) {
	const (
		annotations = "StatefulSet|spec|template|metadata|annotations|"
		metering    = `metering: {production: {productID: paid, productName: Gateway}, developers: {productID: other}}`
		production  = `license: {accept: true, use: production}`
	)
	got := render(t, values(t, minimal, production, metering))
	assert.Equal(t, "paid", got.at(annotations+"productID"))

	got = render(t, values(t, minimal, production, metering, `annotations: {productID: own}`))
	assert.Equal(t, "own", got.at(annotations+"productID"))
	assert.Equal(t, "Gateway", got.at(annotations+"productName"))

	const copied = `annotations: {productID: paid, productName: Gateway}`
	assert.Equal(t, render(t, values(t, minimal, production, copied)).objects,
		render(t, values(t, minimal, production, metering)).objects, "a move out of the spec restarts no gateway")

	const unmetered = `license: {accept: true, use: nonproduction}`
	assert.Equal(t, render(t, values(t, minimal, unmetered)).objects,
		render(t, values(t, minimal, unmetered, metering)).objects, "another edition's annotations restart no gateway")
}
