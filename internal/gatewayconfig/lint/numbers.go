// SPDX-License-Identifier: Apache-2.0

package lint

import (
	"cmp"
	"regexp"
	"strconv"
	"strings"
	"unicode"

	"github.com/datapower-operator/datapower-operator/internal/gatewayconfig/command"
	"github.com/datapower-operator/datapower-operator/internal/gatewayconfig/finding"
	"github.com/datapower-operator/datapower-operator/internal/gatewayconfig/objectexport"
)

// placeholder matches what shells, template engines and build tools should have replaced.
var placeholder = regexp.MustCompile(`^(\$\{|\$[A-Z_]+$|\{\{|<\w|@\w+@$|%\w+%$|__\w+__$)`)

// number is the value of a setting that takes only numbers.
type number struct {
	setting, value string
	isPort         bool
	// isHandlerPort is true if no firmware accepts a word instead of the number.
	isHandlerPort bool
	// mayBeEdited is true if a script names the file that has the number.
	mayBeEdited bool
}

// checkNumberOfCommand relies on drMgmt.xml, the management schema of the firmware: all settings whose names end in
// port, timeout or size are numbers, except for wsdl-port.
func (d *Domain) checkNumberOfCommand(at finding.Place, object, c command.Command) {
	n := number{setting: c.Word(0), value: c.Word(1), mayBeEdited: d.mayEditCommands(d.domain)}
	switch kind := n.setting[strings.LastIndexByte(n.setting, '-')+1:]; {
	case n.setting == "backend-url":
		d.checkBackend(at, object.Word(1), n)
		return
	case n.setting == "local-address" && len(c.Words) == 3 && !placeholder.MatchString(n.value):
		n.value, n.isPort = c.Word(2), true
	case kind == "port" && n.setting != "wsdl-port":
		n.isPort, n.isHandlerPort = true, strings.HasPrefix(object.Word(0), "source-")
	case kind != "timeout" && kind != "size":
		return
	}
	d.checkNumber(at, object.Word(1), n)
}

func (d *Domain) checkNumbersOfObject(at finding.Place, file string, object *objectexport.Element) {
	for _, value := range object.Values {
		isPort := value.Tag == "LocalPort" || value.Tag == "RemotePort"
		if value.Tag == "BackendUrl" {
			d.checkBackend(at, object.Name(), number{setting: value.Tag, value: value.Text})
		} else if isPort || strings.HasSuffix(value.Tag, "Timeout") {
			n := number{setting: value.Tag, value: value.Text, isPort: isPort, mayBeEdited: d.mayBeEdited(file)}
			d.checkNumber(at, object.Name(), n)
		}
	}
}

// checkBackend reports a URL whose host or port is a placeholder.
func (d *Domain) checkBackend(at finding.Place, object string, url number) {
	_, rest, _ := strings.Cut(url.value, "://")
	if address, _, _ := strings.Cut(cmp.Or(rest, url.value), "/"); strings.Contains(address, "${") {
		d.mistakef(finding.Finding{
			Rule: finding.InvalidNumber, Place: at, Certain: !d.MayEditFiles,
			Subject: finding.Subject{Domain: d.domain, Class: url.setting, Name: object},
		}, "the value of %s has a placeholder: replace it before you apply the file", url.setting)
	}
}

// checkNumber never shows the value, which could be a password in the wrong line.
func (d *Domain) checkNumber(at finding.Place, object string, n number) {
	if _, err := strconv.ParseUint(n.value, 10, 16); err == nil || n.value == "" {
		return
	}
	if _, err := strconv.ParseUint(strings.TrimPrefix(n.value, "+"), 0, 16); err == nil {
		return // No record shows whether a gateway accepts a form such as 0x1f90.
	}
	f := finding.Finding{
		Rule: finding.InvalidNumber, Place: at, Certain: !n.mayBeEdited,
		Subject: finding.Subject{Domain: d.domain, Class: n.setting, Name: object},
	}
	what := "the value of " + n.setting
	if object != "" {
		what += " in " + strconv.Quote(object)
	}
	switch isDecimal := strings.Trim(n.value, "0123456789") == ""; {
	case placeholder.MatchString(n.value):
		f.Certain = !d.MayEditFiles
		d.mistakef(f, "%.200s is a placeholder: replace it by a number before you apply the file", what)
	case n.isPort && isDecimal, n.isHandlerPort:
		isName := !unicode.IsDigit(rune(n.value[0])) // A script may replace a word such as HTTP_PORT.
		f.Certain = f.Certain && (!isName || !d.MayEditFiles)
		d.mistakef(f, "%.200s is not a port: use a number up to 65535", what)
	}
}
