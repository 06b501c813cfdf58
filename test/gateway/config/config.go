// Package config is the configuration of a stand-in gateway: the classes of objects that it knows, what [Load] understands
// of the gateway's files, and, in [Assemble], what the init script makes of the objects that a
// pod mounts.
package config

import (
	"cmp"
	"maps"
	"slices"
	"strconv"
)

// DefaultDomain is the domain that every gateway has.
const DefaultDomain = "default"

// AccessPrivileged is the access level of a user who may do everything.
const AccessPrivileged = "privileged"

// Config is what a stand-in knows of its gateway's configuration. It is not changed once it is loaded.
type Config struct {
	// Domains are the enabled domains; the default domain is the first.
	Domains []*Domain
	// Errors are the commands that a gateway would refuse.
	Errors []Error
	// Unchecked are the commands that the simulator cannot judge. Users' files may have them, the operator's may not.
	Unchecked []Error

	variant Variant
	files   Files
	faults  map[objectKey]Fault
	ignored ignoredNames
	// doubts are log lines about commands that a gateway may refuse.
	doubts []string
}

// Domain is an application domain with its objects, ordered by class and name.
type Domain struct {
	Name    string
	Objects []*Object
	// Folders are those that the commands make.
	Folders []string

	// foreignHandlers name handlers of unknown classes, usedByForeign the handlers that services of unknown classes use.
	foreignHandlers, usedByForeign []string
}

// Object is a configuration object. Attributes that have their default are not in Values, so that equal objects are equal.
type Object struct {
	Class  *Class
	Name   string
	Values map[string][]string
	// External objects come from a package at each start, and are not saved.
	External bool
}

// User is an account.
type User struct {
	Name string
	// PasswordHash is a crypt(3) hash.
	PasswordHash string
	// AccessLevel is "privileged" or "group-defined"; Group names the group of the latter.
	AccessLevel, Group string
}

// newDomain returns a domain with the objects that every domain has.
func newDomain(name string) *Domain {
	domain := &Domain{Name: name}
	for _, class := range Classes {
		if class.Singleton != "" && !class.OnDemand && (!class.DefaultOnly || name == DefaultDomain) {
			domain.put(&Object{Class: class, Name: class.Singleton})
		}
	}
	domain.put(&Object{Class: ClassOf(ClassLogTarget), Name: "default-log", Values: map[string][]string{"LocalFile": {"logtemp:///default-log"}}})
	return domain
}

// Domain returns a domain by its name, nil when there is none.
func (c *Config) Domain(name string) *Domain {
	for _, domain := range c.Domains {
		if domain.Name == name {
			return domain
		}
	}
	return nil
}

// With returns the configuration with another value of an attribute.
func (c *Config) With(domain string, object *Object, attribute, value string) *Config {
	changed := &Object{Class: object.Class, Name: object.Name, Values: maps.Clone(object.Values)}
	changed.set(attribute, value)
	return c.put(domain, changed)
}

// WithObject returns the configuration with an object of these values, in place of one of its class and name.
func (c *Config) WithObject(domain string, class *Class, name string, values map[string][]string) *Config {
	made := &Object{Class: class, Name: name}
	for attribute, texts := range values {
		made.set(attribute, texts...)
	}
	return c.put(domain, made)
}

// WithFiles returns the configuration with other files.
func (c *Config) WithFiles(files Files) *Config {
	copied := *c
	copied.files = files
	return copied.started()
}

// File returns the content of the file that a URL such as cert:///gw.pem names in a domain.
func (c *Config) File(domain, url string) (content []byte, exists bool) {
	content, exists = c.files[FileAt(domain, url)]
	return content, exists
}

func (c *Config) put(domain string, object *Object) *Config {
	copied := *c
	copied.Domains = slices.Clone(c.Domains)
	for i, one := range copied.Domains {
		if one.Name == domain {
			changed := *one
			changed.Objects = slices.Clone(one.Objects)
			changed.put(object)
			copied.Domains[i] = &changed
		}
	}
	return copied.started()
}

// Users returns the accounts of the gateway.
func (c *Config) Users() []User {
	var users []User
	for object := range c.Domain(DefaultDomain).All(ClassUser) {
		users = append(users, User{
			Name: object.Name, PasswordHash: object.Text("HashedPassword"),
			AccessLevel: object.Text("AccessLevel"), Group: object.Text("GroupName"),
		})
	}
	return users
}

// Object returns an object by its class and name, nil when there is none. A domain that is nil has none.
func (d *Domain) Object(class, name string) *Object {
	for object := range d.All(class) {
		if object.Name == name {
			return object
		}
	}
	return nil
}

// All are the objects of a class.
func (d *Domain) All(class string) func(func(*Object) bool) {
	return func(yield func(*Object) bool) {
		if d == nil {
			return
		}
		for _, object := range d.Objects {
			if object.Class.Name == class && !yield(object) {
				return
			}
		}
	}
}

// put adds an object, in place of one of its class and name.
func (d *Domain) put(object *Object) {
	at, found := slices.BinarySearchFunc(d.Objects, object, compare)
	if found {
		d.Objects[at] = object
		return
	}
	d.Objects = slices.Insert(d.Objects, at, object)
}

// compare orders objects by class, as the table has them, and name.
func compare(a, b *Object) int {
	return cmp.Or(slices.Index(Classes, a.Class)-slices.Index(Classes, b.Class), compareNames(a.Name, b.Name))
}

// compareNames puts the domain default before all others.
func compareNames(a, b string) int {
	switch {
	case a == b:
		return 0
	case a == DefaultDomain || b != DefaultDomain && a < b:
		return -1
	}
	return 1
}

// Texts returns the values of an attribute, or its default.
func (o *Object) Texts(name string) []string {
	attribute := o.Class.attribute(name)
	if values := o.Values[name]; values != nil || attribute == nil || attribute.Default == "" {
		return values
	}
	return []string{attribute.Default}
}

// Text returns the value of an attribute, or its default.
func (o *Object) Text(name string) string {
	if texts := o.Texts(name); len(texts) > 0 {
		return texts[0]
	}
	return ""
}

// Number returns the value of a number, 0 when it is none.
func (o *Object) Number(name string) int {
	number, _ := strconv.Atoi(o.Text(name))
	return number
}

// On reports whether a toggle is on.
func (o *Object) On(name string) bool { return o.Text(name) == "on" }

// Enabled reports whether the administrative state is enabled.
func (o *Object) Enabled() bool { return o.Text(AdminState) == Enabled }

// Same reports whether two objects have the same values.
func (o *Object) Same(other *Object) bool {
	return maps.EqualFunc(o.Values, other.Values, slices.Equal[[]string])
}

// set gives an attribute its values; none, and the default, are not kept.
func (o *Object) set(name string, values ...string) {
	delete(o.Values, name)
	if len(values) == 0 || slices.Equal(values, o.Texts(name)) {
		return
	}
	if o.Values == nil {
		o.Values = map[string][]string{}
	}
	o.Values[name] = values
}
