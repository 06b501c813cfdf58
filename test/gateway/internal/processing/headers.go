// SPDX-License-Identifier: Apache-2.0

package processing

import (
	"cmp"
	"net/http"
	"slices"
	"strconv"
	"strings"

	"github.com/dop251/goja"
	"golang.org/x/net/http/httpguts"
)

// headerMetadata returns the module header-metadata. See IBM's page "Access to the headers object".
func (s *script) headerMetadata() *goja.Object {
	t := s.transaction
	response := s.writableHeaders(t.response.Header)
	response["statusCode"] = member{get: func() any { return t.response.Status }, set: s.setStatus}
	response["reasonPhrase"] = member{get: func() any { return http.StatusText(t.response.Status) }}
	current := response
	if t.direction == requestRule {
		current = s.writableHeaders(t.Request.Header)
	}
	return s.newAPI("header-metadata", map[string]member{
		"current":  constant(s.newAPI("header-metadata.current", current)),
		"original": constant(s.newAPI("header-metadata.original", s.readableHeaders(t.original))),
		"response": constant(s.newAPI("header-metadata.response", response)),
	})
}

func (s *script) readableHeaders(header http.Header) map[string]member {
	all := func() any {
		copied := headerCopy{}
		for name := range header {
			copied.Set(cmp.Or(gatewaySpelling[name], name), s.headerValue(header, name))
		}
		return s.vm.NewDynamicObject(copied)
	}
	return map[string]member{
		"headers": {get: all},
		"get": constant(func(name string) any {
			if name == "" {
				return all()
			}
			return s.headerValue(header, name)
		}),
	}
}

// headerValue joins the values of a header, except those of Set-Cookie, which may contain commas.
func (s *script) headerValue(header http.Header, name string) goja.Value {
	switch values := header.Values(name); {
	case len(values) == 0:
		return goja.Undefined()
	case len(values) > 1 && strings.EqualFold(name, "Set-Cookie"):
		return s.vm.ToValue(slices.Clone(values))
	default:
		return s.vm.ToValue(strings.Join(values, ", "))
	}
}

func (s *script) writableHeaders(header http.Header) map[string]member {
	members := s.readableHeaders(header)
	members["remove"] = constant(header.Del)
	members["set"] = constant(func(call goja.FunctionCall) goja.Value {
		name, value := call.Argument(0).String(), call.Argument(1)
		if !httpguts.ValidHeaderFieldName(name) || goja.IsUndefined(value) {
			panic(s.vm.NewTypeError("A header needs a valid name and a value"))
		}
		header.Del(name)
		if list, isObject := value.(*goja.Object); isObject && list.ClassName() == "Array" {
			s.vm.ForOf(list, func(one goja.Value) bool {
				header.Add(name, one.String())
				return true
			})
		} else {
			header.Set(name, value.String())
		}
		return goja.Undefined()
	})
	return members
}

// setStatus takes a number, or a text such as "404 Not Found". Go's server always sends the standard reason phrase.
func (s *script) setStatus(value goja.Value) {
	digits, _, _ := strings.Cut(value.String(), " ")
	status, err := strconv.Atoi(digits)
	if err != nil || status < 200 || status > 999 {
		panic(unsupported("the status %q", value.String()))
	}
	s.transaction.response.Status = status
	s.transaction.hasSetStatus = true
}
