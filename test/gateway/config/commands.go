package config

import (
	"slices"
	"strings"
)

func classFor(c command) *Class {
	if at := slices.IndexFunc(Classes, func(class *Class) bool { return class.Command == c.name }); at >= 0 && c.name != "" {
		return Classes[at]
	}
	return nil
}

// configure runs a command of the global mode or of crypto.
func (s *session) configure(c command) {
	for _, known := range oneLiners[s.mode] {
		if known.Command == c.name && !c.no {
			if _, err := known.read(c.args); err != nil {
				s.refuse(c, "%v", err)
			} else if c.name == "mkdir" {
				s.domain.Folders = append(s.domain.Folders, FileAt(s.domain.Name, c.arg(0)))
			}
			return
		}
	}
	switch class := classFor(c); {
	case class == nil:
		s.skip(c)
		s.foreign = &c
		if strings.HasPrefix(c.name, "source-") {
			s.domain.foreignHandlers = append(s.domain.foreignHandlers, c.arg(0))
		}
	case class.Crypto != (s.mode == modeCrypto):
		s.refuse(c, "does not exist in this mode")
	case class.DefaultOnly && s.domain.Name != DefaultDomain:
		s.refuse(c, "exists in the default domain only")
		s.foreign = &c
	case class.Singleton != "":
		s.singleton(c, class)
	default:
		s.named(c, class)
	}
}

// object finds or makes an object.
func (s *session) object(class *Class, name string) *Object {
	object := s.domain.Object(class.Name, name)
	if object == nil {
		object = &Object{Class: class, Name: name}
		s.domain.put(object)
	}
	return object
}

func (s *session) singleton(c command, class *Class) {
	switch object := s.object(class, class.Singleton); {
	case c.no:
		s.reset(object)
	case len(c.args) > 0 && takesAddressAndPort(class):
		object.set(AdminState, Enabled)
		s.listenOn(c, object)
	case len(c.args) > 0:
		s.refuse(c, "takes no argument")
	case class.Name == ClassStatistics: // opens no mode
		object.set(AdminState, Enabled)
	default:
		s.open, s.opener = object, c
	}
}

func (s *session) named(c command, class *Class) {
	switch {
	case class.Positional != nil && len(c.args) > len(class.Positional):
		s.inOneLine(c, class)
	case len(c.args) != 1:
		s.refuse(c, "takes a name and opens a mode, but has %d arguments", len(c.args))
	case c.no:
		delete(s.config.ignored, s.subjectOf(class.Command, c.arg(0)))
		s.domain.Objects = slices.DeleteFunc(s.domain.Objects, func(o *Object) bool { return o.Class == class && o.Name == c.arg(0) })
	default:
		s.open, s.opener = s.object(class, c.arg(0)), c
	}
}

// inOneLine makes an object from its name, positional values and further settings.
func (s *session) inOneLine(c command, class *Class) {
	object, rest := s.object(class, c.arg(0)), c.args[1:]
	s.reset(object)
	for _, name := range class.Positional {
		s.assign(c, object, class.attribute(name), rest[:1])
		rest = rest[1:]
	}
	for len(rest) > 0 {
		attribute, end := class.setting(rest[0]), min(2, len(rest))
		if attribute == nil {
			s.refuse(c, "has an unknown option")
			return
		}
		if attribute.Kind == Toggle {
			end = 1
		}
		s.assign(c, object, attribute, rest[1:end])
		rest = rest[end:]
	}
}

// inObject runs a command in the mode of the open object.
func (s *session) inObject(c command) {
	object := s.open
	switch attribute := object.Class.setting(c.name); {
	case c.name == "exit":
		s.open = nil
	case c.name == "reset":
		s.reset(object)
	case attribute == nil && (object.Class.Complete || classFor(c) != nil && c.indent <= s.opener.indent):
		s.refuse(c, "does not exist in the mode of %s", s.opener.name)
	case attribute == nil:
		s.skipSetting(c, object, c.name)
		if c.indent > s.opener.indent {
			s.foreign = &c
		}
	case c.no && attribute.Kind == Toggle:
		object.set(attribute.Name, "off")
	case c.no:
		object.set(attribute.Name)
	case attribute.Name == LocalAddress && len(c.args) == 2 && takesAddressAndPort(object.Class):
		s.listenOn(c, object)
	default:
		s.assign(c, object, attribute, c.args)
	}
}

// takesAddressAndPort is true of services with a listener of their own. Handlers have a command for each.
func takesAddressAndPort(class *Class) bool {
	return class.Name == ClassRestMgmt || class.Name == ClassWebMgmt || class.Name == ClassHTTPService
}

func (s *session) listenOn(c command, object *Object) {
	object.set(LocalAddress, c.arg(0))
	s.assign(c, object, object.Class.attribute(LocalPort), []string{c.arg(1)})
}

func (s *session) assign(c command, object *Object, attribute *Attribute, args []string) {
	value, err := attribute.read(args)
	if err != nil {
		s.refuse(c, "%v", err)
		return
	}
	if attribute.Ignored {
		s.ignore(s.subjectOf(object.Class.Command, object.Name), attribute.Command)
	}
	for _, to := range attribute.targets(value) {
		s.early = slices.DeleteFunc(s.early, func(r earlyReference) bool { return r.from == object && r.to == to })
		if s.domain.find(to) == nil && !s.domain.presumed(to) {
			s.early = append(s.early, earlyReference{c, object, to})
		}
	}
	if !attribute.Repeated {
		object.set(attribute.Name, value)
		return
	}
	object.set(attribute.Name, append(slices.Clone(object.Values[attribute.Name]), value)...)
}
