// SPDX-License-Identifier: Apache-2.0

package paths

import (
	"fmt"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/datapower-operator/datapower-operator/api/oda"
)

func belowSales(i int) oda.API {
	return openAPI("b", fmt.Sprint(100-i), fmt.Sprintf("/sales/productOrder%d/v4", i), "two")
}

func TestANewOpenAPIDoesNotCloseAWorkingRoot(t *testing.T) {
	withHost := func(i int) oda.API {
		a := belowSales(i)
		a.Hostname = fmt.Sprintf("h%d.example.com", i)
		return a
	}
	for name, c := range map[string]struct {
		host   string
		api    func(int) oda.API
		routed int
	}{"length": {"", belowSales, 30}, "hosts": {"", withHost, 20}, "wider": {"api.example.com", belowSales, 0}} {
		for _, isPaused := range []bool{false, true} {
			s, root := shieldedSite(t, c.host)
			s.paused[root.Key] = isPaused
			var granted []oda.API
			// No VirtualService exists yet, and each API would precede the earlier ones by its name.
			for i := range 32 {
				a := c.api(i + 10)
				s.Set(a, s.settings)
				s.apis = append(s.apis, a)
				if conflict := placeOf(s, a, s.settings).Conflict; conflict != nil {
					assert.Regexp(t, "/ of ExposedAPI a/root .* path /sales,", conflict.String())
				} else {
					granted = append(granted, a)
				}
			}
			s.apply(t)
			assert.Len(t, granted, c.routed, name)
			for _, a := range granted {
				assert.Equal(t, "b/two", s.answerAt(s.settings.Hosts(a)[0], a.Path), name)
			}
			assert.Equal(t, "a/one", s.answer("/index.html"), name)
			assert.Equal(t, "404", s.answer("/sales"), name)

			s.remove(t, internalAPI("").Key)
			assert.Len(t, s.routes, 33, "%s: without the private path, all APIs are routed", name)
		}
	}
}

func TestAnEditedAPIDoesNotCloseAWorkingRoot(t *testing.T) {
	s, _ := shieldedSite(t, "api.example.com")
	a := belowSales(1)
	a.Hostname = "api.example.com"
	s.apply(t, a)
	require.Equal(t, "b/two", s.answer(a.Path))
	a.Hostname = ""
	s.apply(t, a)
	assert.NotNil(t, placeOf(s, a, s.settings).Conflict)
	assert.Equal(t, "a/one", s.answer("/index.html"))
}

func TestAnAPICanMoveBelowAFullShield(t *testing.T) {
	s, _ := shieldedSite(t, "")
	for i := range 32 {
		s.apply(t, belowSales(i+10))
	}
	moved := belowSales(10)
	moved.Path = belowSales(99).Path
	s.apply(t, moved)
	assert.Equal(t, "b/two", s.answer(moved.Path))
	assert.Equal(t, "a/one", s.answer("/index.html"))
}

func TestARefusedAPITakesNoPathFromAnother(t *testing.T) {
	s, _ := shieldedSite(t, "api.example.com")
	wide, narrow := openAPI("b", "wide", "/sales/a", "two"), openAPI("c", "narrow", "/sales/a", "two")
	narrow.Hostname = "api.example.com"
	s.apply(t, wide, narrow)
	assert.Equal(t, "c/two", s.answer("/sales/a"))
}

func TestAnAPIThatOpensDoesNotCloseAWorkingRoot(t *testing.T) {
	s, _ := shieldedSite(t, "api.example.com")
	wide := belowSales(1)
	s.apply(t, withKey(wide))
	require.Nil(t, placeOf(s, withKey(wide), s.settings).Conflict)
	s.apply(t, wide)
	assert.NotNil(t, placeOf(s, wide, s.settings).Conflict)
	assert.Equal(t, "a/one", s.answer("/index.html"))
}

func TestAShortClosureOfTheRootDoesNotBecomePermanent(t *testing.T) {
	wide := belowSales(1)
	for name, interrupt := range map[string]func(*site, oda.API){
		"a VirtualService": func(s *site, _ oda.API) {
			s.addRoute(t, "hosts: ['*']", "uri: {prefix: /sales/own}")
			require.Equal(t, "503", s.answer("/index.html"))
			s.apply(t, belowSales(2))
			delete(s.routes, oda.Key{Name: "vs"})
			s.ForgetVirtualService(nameOf(usersRoute))
		},
		"a policy": func(s *site, root oda.API) { s.apply(t, withKey(root)) },
		"a deleted route": func(s *site, root oda.API) {
			delete(s.routes, root.Key)
			s.ForgetVirtualService(nameOf(root.Key))
			s.reconcile(wide)
		},
	} {
		s, root := shieldedSite(t, "api.example.com")
		s.apply(t, wide)
		interrupt(s, root)
		s.apply(t, root)
		assert.Equal(t, "a/one", s.answer("/index.html"), name)
		assert.Contains(t, fmt.Sprint(placeOf(s, wide, s.settings).Conflict), "wider host than api.example.com", name)

		s.remove(t, root.Key)
		assert.Equal(t, "b/two", s.answer(wide.Path), name)
	}
}
