// SPDX-License-Identifier: Apache-2.0

package paths

import (
	"fmt"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/datapower-operator/datapower-operator/api/oda"
)

func belowShop(count int) []oda.API {
	var apis []oda.API
	for i := range count {
		apis = append(apis, newAPI("a", fmt.Sprint("m", i), fmt.Sprint("/shop/m", i), 5))
	}
	return apis
}

func (s *site) assertReached(t *testing.T, apis []oda.API) {
	t.Helper()
	for _, a := range apis {
		assert.Equal(t, serviceOf(a), s.answer(a.Path))
	}
}

func TestTheAPIThatWouldOverfillARouteGetsTheConflict(t *testing.T) {
	s, working := newSite(defaults), belowShop(maxLonger)
	s.apply(t, newAPI("a", "shop", "/shop", 1))
	s.apply(t, working...)
	late, twin := newAPI("a", "late", "/shop/a", 0), newAPI("a", "twin", working[0].Path, 9)
	twin.Implementation = working[0].Implementation
	s.apply(t, late, twin, withKey(newAPI("a", "closed", "/shop/closed", 9)))
	require.NotNil(t, placeOf(s, late, defaults).Conflict, "its age does not count")
	assert.Contains(t, placeOf(s, late, defaults).Conflict.String(), "a/shop would exceed the limit of 50")
	assert.Nil(t, placeOf(s, twin, defaults).Conflict, "a twin needs no copy")
	assert.Equal(t, "503", s.answer("/shop/closed"))
	s.assertReached(t, working)

	working[1].Path = "/shop/moved"
	s.apply(t, working[1])
	s.assertReached(t, working)

	working[2].Path = "/elsewhere"
	s.apply(t, working[2])
	s.assertReached(t, append(working, late))
}

func TestAnAPIThatMovesAboveTooManyAPIsGetsTheConflict(t *testing.T) {
	s, working, shop := newSite(defaults), belowShop(maxLonger+6), newAPI("a", "shop", "/store", 1)
	s.apply(t, shop)
	s.apply(t, working...)
	shop.Path = "/shop"
	s.apply(t, shop)
	require.NotNil(t, placeOf(s, shop, defaults).Conflict)
	assert.True(t, placeOf(s, shop, defaults).Conflict.IsFull)
	s.assertReached(t, working)
}

func TestARoutedAPINeverLosesToTheLimit(t *testing.T) {
	shop := newAPI("a", "shop", "/shop", 1)
	all := append(belowShop(maxLonger+6), shop)
	d := withRoutes(all, defaults)
	for _, a := range all {
		assert.Nil(t, placeOf(d, a, defaults).Conflict, a.Name)
	}
	assert.Len(t, placeOf(d, shop, defaults).Longer, maxLonger+6)
}

func TestLargeRulesFillARouteSooner(t *testing.T) {
	s, shop := newSite(defaults), newAPI("a", "shop", "/shop", 1)
	s.apply(t, shop)
	for _, a := range belowShop(12) {
		a.Path += strings.Repeat("x", maxLongerBytes/16)
		s.apply(t, a)
	}
	assert.Len(t, placeOf(s, shop, defaults).Longer, 8)
}
