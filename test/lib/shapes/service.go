// SPDX-License-Identifier: Apache-2.0

// Package shapes generates inputs for the tests and benchmarks of internal/gatewayconfig: services that are expensive
// to assemble, in any size, and small archives.
package shapes

import (
	"fmt"
	"maps"
	"slices"
	"strings"

	"github.com/datapower-operator/datapower-operator/api/datapower/v1beta3"
)

// objectBytes is a little below what a ConfigMap or Secret can hold.
const objectBytes = 1<<20 - 1<<10

// Shape is one kind of expensive input.
type Shape struct {
	Name string
	// Small is a size that is quick to assemble. Ten times that size is still within the limits.
	Small int
	// Largest is a size just within the limits of a service.
	Largest int
	// Build returns the input. The bytes of the input, with each use counted, are proportional to the size.
	Build func(size int) *Service
}

// All returns every shape.
func All() []Shape {
	return slices.Concat(commandShapes, fileShapes, secretShapes, checkShapes, certificateShapes, parserShapes)
}

// Service is the spec of a DataPowerService with its ConfigMaps and Secrets, by name and key.
type Service struct {
	Spec                v1beta3.DataPowerServiceSpec
	ConfigMaps, Secrets map[string]map[string][]byte
}

// newService returns a service with one user, one exposed port and the domain shop.
func newService() *Service {
	return &Service{
		Spec: v1beta3.DataPowerServiceSpec{
			Users:   []v1beta3.User{user("admin", "admin")},
			Domains: []v1beta3.Domain{{Name: "shop", DPApp: &v1beta3.DPApp{}}},
			Expose:  &v1beta3.Expose{Ports: []v1beta3.ExposedPort{{Name: "web", Port: 80}}},
		},
		ConfigMaps: map[string]map[string][]byte{},
		Secrets:    map[string]map[string][]byte{"admin": {"password-hashed": []byte("$1$salt$hash")}},
	}
}

func user(name, secret string) v1beta3.User {
	return v1beta3.User{Name: name, PasswordSecret: secret, AccessLevel: v1beta3.AccessLevelPrivileged}
}

// addConfigMap stores data and returns the name. Equal data are stored once, which lets a shape use more than a service
// may store.
func (s *Service) addConfigMap(data map[string][]byte) string {
	for name, stored := range s.ConfigMaps {
		if maps.EqualFunc(stored, data, slices.Equal) {
			return name
		}
	}
	name := fmt.Sprintf("input-%03d", len(s.ConfigMaps))
	s.ConfigMaps[name] = data
	return name
}

// withCommands gives the domain shop a text, split at line ends into as many ConfigMaps as it needs.
func (s *Service) withCommands(text string) *Service {
	app := s.Spec.Domains[0].DPApp
	for text != "" {
		end := min(len(text), objectBytes)
		if lineEnd := strings.LastIndexByte(text[:end], '\n'); lineEnd >= 0 && end < len(text) {
			end = lineEnd + 1
		}
		app.Config = append(app.Config, s.addConfigMap(map[string][]byte{"shop.cfg": []byte(text[:end])}))
		text = text[end:]
	}
	return s
}

// withLocal adds a ConfigMap with one key to the local files of the domain shop.
func (s *Service) withLocal(key string, data []byte) *Service {
	app := s.Spec.Domains[0].DPApp
	app.Local = append(app.Local, s.addConfigMap(map[string][]byte{key: data}))
	return s
}

// numbered repeats a format, with the numbers from 0 as its argument.
func numbered(format string, count int) string {
	var text strings.Builder
	for i := range count {
		fmt.Fprintf(&text, format, i)
	}
	return text.String()
}
