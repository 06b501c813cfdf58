// SPDX-License-Identifier: Apache-2.0

package main

import (
	"fmt"
	"go/importer"
	"go/token"
	"go/types"
	"io"
	"maps"
	"os"
	"os/exec"
	"path"
	"regexp"
	"slices"
	"strings"
)

// exempt matches the folders whose names need no entry in the list.
var exempt = regexp.MustCompile(`^(api|cmd|hack|test|tools)(/|$)|(^|/)internal(/|$)`)

// module is the path of a Go module.
type module string

// exportedNames returns the sorted names of the public packages, each after its folder. It reads the compiled packages
// from Go's cache, so it takes little time after make build.
func exportedNames(root string) ([]string, error) {
	modules, err := goList(root, "{{if and .GoFiles (ne .Name `main`)}}{{.Module.Path}}{{end}}", "-find", "./...")
	if err != nil {
		return nil, err
	}
	maps.DeleteFunc(modules, func(pkg, m string) bool { return m == "" || exempt.MatchString(module(m).folder(pkg)) })
	compiled, err := goList(root, "{{.Export}}", slices.AppendSeq([]string{"-export"}, maps.Keys(modules))...)
	if err != nil {
		return nil, err
	}
	open := func(pkg string) (io.ReadCloser, error) { return os.Open(compiled[pkg]) }
	packages := importer.ForCompiler(token.NewFileSet(), "gc", open)
	var names []string
	for importPath, m := range modules {
		pkg, err := packages.Import(importPath)
		if err != nil {
			return nil, fmt.Errorf("read the compiled package %s: %w", importPath, err)
		}
		names = append(names, module(m).namesOf(pkg)...)
	}
	slices.Sort(names)
	return slices.Compact(names), nil
}

// goList returns the result of a template for each package, by import path.
func goList(root, template string, args ...string) (map[string]string, error) {
	cmd := exec.Command("go", append([]string{"list", "-f", "{{.ImportPath}} " + template}, args...)...)
	cmd.Dir, cmd.Stderr = root, os.Stderr
	output, err := cmd.Output()
	if err != nil {
		return nil, fmt.Errorf("go list: %w", err)
	}
	results := map[string]string{}
	for line := range strings.Lines(string(output)) {
		pkg, result, _ := strings.Cut(strings.TrimSpace(line), " ")
		results[pkg] = result
	}
	return results, nil
}

func (m module) folder(importPath string) string {
	return path.Join(".", strings.TrimPrefix(importPath, string(m)))
}

func (m module) namesOf(pkg *types.Package) []string {
	folder := m.folder(pkg.Path())
	names := []string{folder + " (package)"}
	for _, name := range pkg.Scope().Names() {
		if !token.IsExported(name) {
			continue
		}
		names = append(names, folder+" "+name)
		if declared, isType := pkg.Scope().Lookup(name).(*types.TypeName); isType {
			names = append(names, m.members(folder+" "+name, declared.Type(), nil)...)
		}
	}
	return names
}

// members returns the methods and fields of a type, also those that it has through an alias or an embedded type.
// outer has the types that embed this one, because a type can embed a pointer to itself.
func (m module) members(prefix string, t types.Type, outer []types.Type) (names []string) {
	if pointer, isPointer := t.(*types.Pointer); isPointer {
		t = pointer.Elem()
	}
	if slices.ContainsFunc(outer, func(other types.Type) bool { return types.Identical(t, other) }) {
		return nil
	}
	names = m.methods(prefix, t)
	fields, isStruct := t.Underlying().(*types.Struct)
	if !isStruct {
		return names
	}
	for field := range fields.Fields() {
		if field.Embedded() {
			names = append(names, m.members(prefix, field.Type(), append(outer, t))...)
		}
		if !m.exports(field) {
			continue
		}
		names = append(names, prefix+"."+field.Name())
		if nested, isNested := field.Type().(*types.Struct); isNested {
			names = append(names, m.members(prefix+"."+field.Name(), nested, append(outer, t))...)
		}
	}
	return names
}

func (m module) methods(prefix string, t types.Type) (names []string) {
	if !types.IsInterface(t) {
		t = types.NewPointer(t)
	}
	for method := range types.NewMethodSet(t).Methods() {
		if m.exports(method.Obj()) {
			names = append(names, prefix+"."+method.Obj().Name())
		}
	}
	return names
}

// exports reports whether a method or a field is exported, and comes neither from a library nor from api/.
func (m module) exports(member types.Object) bool {
	if !member.Exported() || member.Pkg() == nil {
		return false
	}
	folder, isOwn := strings.CutPrefix(member.Pkg().Path()+"/", string(m)+"/")
	return isOwn && !strings.HasPrefix(folder, "api/")
}
