// SPDX-License-Identifier: Apache-2.0

package processing

import (
	"context"
	"net/http"
	"runtime"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
)

const greeting = `session.output.write({"hello": "shop"});`

func TestOrdinaryEditsGetTheResponseOfTheirJavaScript(t *testing.T) {
	const hello = `200 {"hello":"shop"}`
	for name, c := range map[string]struct {
		shop
		want string
	}{
		"a misspelt variable": {shop{script: `var name = "shop"; session.output.write({"hello": nmae});`}, fault},
		"a status": {
			shop{script: `require('header-metadata').response.statusCode = 503;` + greeting}, `503 {"hello":"shop"}`,
		},
		"a comment": {shop{script: "// " + greeting + "\nsession.output.write({error: 1});"}, `200 {"error":1}`},
		"a computed value": {
			shop{script: `session.output.write({"hello": "shop", "sum": 1 + 2});`}, `200 {"hello":"shop","sum":3}`,
		},
		"a header": {
			shop{script: `session.output.write({hello: require('header-metadata').current.get('x-name')});`},
			`200 {"hello":"Ada"}`,
		},
		"three lines":     {shop{script: "session.output.write({\n  \"hello\": \"shop\"\n});\n"}, hello},
		"a concatenation": {shop{script: `session.output.write("hello " + "shop");`}, "200 hello shop"},
		"a module": {shop{
			script: `session.output.write(require('./lib/greeting').text);`,
			local:  map[string]string{"lib/greeting.js": `exports.text = {hello: "shop"};`},
		}, hello},
		"a JSON body": {shop{method: http.MethodPost, body: `{"name": "shop"}`, script: `
			session.input.readAsJSON(function (error, order) {
				if (error) { session.output.write({error: "invalid"}); return; }
				session.output.write({hello: order.name});
			});`}, hello},
		"another rule": {shop{
			script: greeting, commands: versionFirst("urlmatch /version"), local: map[string]string{"version.js": ""},
		}, hello},
		"a file from Windows": {shop{script: "\uFEFF// caf\xe9\r\n" + greeting + "\r\nreturn;\r\n// end"}, hello},
	} {
		assert.Equal(t, c.want, c.send(t).response, name)
	}
}

func TestTheAPIsOfAScript(t *testing.T) {
	const prelude = `const hm = require('header-metadata'), sm = require('service-metadata');
		const input = session.input, write = value => session.output.write(value);`
	for _, c := range []struct{ script, want string }{
		{``, "café"},
		{`input.readAsBuffer(() => {})`, ""},
		{`write(hm === require('header-metadata'))`, "true"},
		{`write(1); write([null])`, "[null]"},
		{`input.readAsBuffer((e, b) => write([e, b.length, "" + b]))`, `[null,5,"café"]`},
		{`input.readAsBuffers((e, b) => write(b.toBuffer().slice(1, 3)))`, "af"},
		{`input.readAsJSON(e => write(e.name))`, "SyntaxError"},
		{`write(Buffer.from(JSON.parse(JSON.stringify(Buffer.from('abc')))))`, "abc"},
		{`write(Buffer.from(Buffer.from([97])))`, "a"},
		{`write([...new Uint16Array(new ArrayBuffer(8), 2).slice(1), ...Int8Array.of(1)])`, "[0,0,1]"},
		{`try { Buffer.from({a: 1}) } catch (e) { write(e.name) }`, "TypeError"},
		{`write(Buffer.from('YW\n\tJj*ZA==YQ==', 'base64'))`, "abcd"},
		{`write('a'.repeat(2).padStart(3, '-') + new Uint8Array(2).map(() => 7).join(''))`, "-aa77"},
		{`let a = 1; input.readAsBuffer(() => write(a)); a = 2`, "2"},
		{`new Promise(ok => input.readAsBuffer((e, b) => ok(b))).then(write)`, "café"},
		{`Promise.reject(1).catch(write)`, "1"},
		{
			`write([sm.getVar('var://service/URI'), sm.protocolMethod, sm.URLIn])`,
			`["/a?b","POST","http://example.com/a?b"]`,
		},
		{`write([sm.domainName, sm.processorName, sm.mpgw.skipBackside])`, `["shop","shop",true]`},
		{
			`hm.current.remove('X-NAME'); write([Object.keys(hm.current.get()), hm.original.get('x-name')])`,
			`[["Host","Via","X-Client-IP","X-Global-Transaction-ID"],"Ada"]`,
		},
		{`write(hm.current.get('X-Client-IP'))`, "192.0.2.1"},
		{`write(hm.current.get('X-Global-Transaction-ID') === String(sm.transactionId))`, "true"},
		{`const h = hm.current.headers; write([h['x-name'], 'X-NAME' in h, typeof h.a])`, `["Ada",true,"undefined"]`},
		{
			`hm.response.set('A', 1); const h = hm.response.headers; h.b = 2; delete h.a;
			write([h, h.hasOwnProperty('b'), hm.response.headers])`,
			`[{"b":2},true,{"A":"1"}]`,
		},
		{`input.readAsJSON(e => write([e.errorMessage, e.errorCode]))`, `["Invalid JSON format","0x02130008"]`},
		{`try { missing } catch (e) { write(e.errorMessage) }`, "missing is not defined"},
		{`const e = new Error('a'); e.errorCode = 7; write([e.errorCode, e])`, `[7,{"errorCode":7}]`},
		{`const script = 'own'; write(script)`, "own"},
		{`hm.response.set('A', ['b', 3]); write(hm.response.headers)`, `{"A":"b, 3"}`},
		{`session.createContext('c').setVar('a', {b: 1}); write(session.name('c').getVar('a'))`, `{"b":1}`},
		{`write([typeof session.name('none'), typeof input.getVariable('none')])`, `["undefined","undefined"]`},
		{`write(session.parameters)`, `{"a":"action","b":"service"}`},
		{`session.reject('no'); session.accept()`, "café"},
		{`write(new Buffer('w6k', 'base64').toString())`, "é"},
		{`write(Buffer.concat([Buffer.from('é'), Buffer.from([1])]).toString('hex'))`, "c3a901"},
		{
			`write([Buffer.from('a'), Buffer.isBuffer('a'), Buffer.from('a')[0], Buffer.alloc(1)[1]])`,
			`[{"type":"Buffer","data":[97]},false,97,null]`,
		},
		{`try { require('../outside') } catch (e) { write(e.message) }`, "Cannot find module 'local:///outside'"},
		{
			`const a = require('local:///lib/a'); write([a.b, require('./lib/c.json'), a === require('./lib/a.js')])`,
			`[1,[2],true]`,
		},
	} {
		got := shop{
			script: prelude + c.script, method: http.MethodPost, uri: "/a?b", body: "café",
			commands: "mpgw shop; parameter a service; parameter {urn:x}b service; exit\n" +
				"action shop-script; parameter a action; exit\n",
			local: map[string]string{
				"lib/a.js":   "exports.a = 1; exports.b = require('./b');",
				"lib/b.js":   "module.exports = require('./a').a;",
				"lib/c.json": "[2]",
			},
		}.send(t)
		assert.Equal(t, "200 "+c.want, got.response, "%s\n%s", c.script, got.log)
	}
}

func TestAnExceptionGivesTheFaultAndALogLine(t *testing.T) {
	for _, c := range []struct{ script, want string }{
		{"\nthrow new Error('no price list');", "'Error: no price list' in file 'local:///shop.js' line 2"},
		{"undeclared = 1;", "'ReferenceError: undeclared is not defined' in file"},
		{"require('./broken');", "'TypeError: wrong' in file 'local:///broken.js' line 3"},
		{"require('./missing');", "Cannot find module 'local:///missing'' in file 'local:///shop.js' line 1"},
		{"\nvar a = );", "SyntaxError: Unexpected token ) in line 2 of local:///shop.js"},
		{"\nlet a; let a;", "has already been declared in line 2 of local:///shop.js"},
		{"session.output.write();", "'TypeError: The data to write is undefined' in file"},
		{"throw Object.create(null);", "'a value without a text'"},
		{"(async () => { throw 1; })();", "'1' in a promise"},
		{"session.input.readAsJSON(error => { throw error; });", "Invalid JSON format"},
	} {
		local := map[string]string{"broken.js": "\n\nthrow TypeError('wrong');"}
		got := shop{script: greeting + c.script, local: local}.send(t)
		assert.Equal(t, fault, got.response, c.script)
		const lines = `^\[multistep]\[error] .*\n\[gatewayscript]\[error] GatewayScript processing Error '.*\n$`
		assert.Regexp(t, lines, got.log, c.script)
		assert.Contains(t, got.log, c.want, c.script)
	}
}

func TestARejectionTakesEffectAtTheEndOfTheScript(t *testing.T) {
	got := shop{script: `session.reject('a < b'); console.log('end');`}.send(t)
	assert.Regexp(t, "(?s)^500 .*<faultstring>a &lt; b<", got.response)
	assert.Equal(t, "[gatewayscript-user][info] end\n[multistep][error] a < b\n", got.log)
}

func TestConsoleWritesToTheLog(t *testing.T) {
	got := shop{script: `console.error('%s: %d%% %j', 'a', 1.5, {b: 2}, [3], new Error('c'));
		console.options({category: 'own'}).debug({d: 4});`}.send(t)
	assert.Equal(t, `[gatewayscript-user][error] a: 1% {"b":2} [3] Error: c`+"\n"+`[own][debug] {"d":4}`+"\n", got.log)
}

// errorRuleCommands add an error rule that runs local:///error.js.
var errorRuleCommands = scriptAction("error", "NULL", "OUTPUT") + `matching errors; errorcode *; exit
rule error; type error-rule; action error; exit
stylepolicy shop; reset; match errors error; match shop shop; exit
`

func TestNeitherACatchNorAnErrorRuleHidesWhatTheSimulatorLacks(t *testing.T) {
	for _, c := range []struct{ script, want string }{
		{`require('urlopen')`, `the module "urlopen"`},
		{`require('store:///a.js')`, `the module "store:///a.js"`},
		{`session.input.readAsXML(() => {})`, "session.input.readAsXML"},
		{`XML.parse('<a/>')`, "XML"},
		{`setTimeout(() => {}, 1)`, "setTimeout"},
		{`script.defaults({})`, "script"},
		{`try { missing } catch (e) { e.errorCode }`, "errorCode of this error"},
		{`console.table([])`, "console.table"},
		{`Buffer.from('a').indexOf('a')`, "Buffer.prototype.indexOf"},
		{`Buffer.compare`, "Buffer.compare"},
		{`Buffer.from('a', 'utf16le')`, "the encoding utf16le"},
		{`(function f() { f(); })()`, "more than 2000 nested calls"},
		{`(1234.5).toLocaleString('de-DE')`, "Number.prototype.toLocaleString"},
		{`new Date().toLocaleDateString('de-DE')`, "Date.prototype.toLocaleDateString"},
		{`Buffer.alloc(6e8)`, "a value of more than 512 MiB"},
		{`new Float64Array(8e7)`, "a value of more than 512 MiB"},
		{`new ArrayBuffer(6e8)`, "a value of more than 512 MiB"},
		{`'ab'.repeat(3e8)`, "a value of more than 512 MiB"},
		{`'a'.padEnd(6e8)`, "a value of more than 512 MiB"},
		{`require('service-metadata').inputSize`, "service-metadata.inputSize"},
		{`require('service-metadata').getVar('var://service/time')`, "the variable var://service/time"},
		{`require('header-metadata').current.statusCode = 400`, "an assignment to header-metadata.current.statusCode"},
		{`Promise.resolve().then(() => require('fs')).catch(() => {})`, `the module "fs"`},
	} {
		got := shop{
			script: "try { " + c.script + " } catch (e) {} finally {" + greeting + "}", commands: errorRuleCommands,
			local: map[string]string{"error.js": greeting},
		}.send(t)
		message := "The simulator does not support " + c.want + ", in the script local:///shop.js\n"
		assert.Equal(t, "500 "+message, got.response, c.script)
		assert.Equal(t, "[simulator][error] "+message, got.log, c.script)
	}
}

func TestAnEndlessLoopFailsItsRequest(t *testing.T) {
	for _, script := range []string{
		`for (;;) try { for (;;); } catch (e) {}`,
		`(function again() { Promise.resolve().then(again); })();`,
		`(function again() { session.input.readAsBuffer(again); })();`,
		`throw {toString() { for (;;); }};`,
	} {
		got := shop{script: script, timeLimit: 10 * time.Millisecond}.send(t)
		assert.Equal(t, "500 The simulator has stopped the script local:///shop.js after 10ms\n", got.response, script)
	}
}

func TestAScriptThatKeepsAllocatingFailsItsRequest(t *testing.T) {
	const script = `const all = []; while (all.length < 72) all.push(new ArrayBuffer(8 << 20)); while (all.length);`
	runtime.GC() // The garbage of earlier tests would hide the growth.
	got := shop{script: script}.send(t)
	assert.Contains(t, got.response, "500 The simulator has stopped the script local:///shop.js, because the memory")
}

func TestAnotherGatewayRespondsDuringAnEndlessLoop(t *testing.T) {
	ctx, leave := context.WithCancel(t.Context())
	defer leave()
	logged := make(chan struct{}, 2)
	looping := make(chan outcome)
	endless := shop{script: `console.log('begun'); for (;;);`, onLog: func() { logged <- struct{}{} }}
	go func() { looping <- endless.sendWith(ctx, t) }()
	<-logged
	assert.Equal(t, `200 {"hello":"shop"}`, shop{script: greeting}.send(t).response)
	leave()
	assert.Contains(t, (<-looping).response, "because the client has left")
}
