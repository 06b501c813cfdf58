// SPDX-License-Identifier: Apache-2.0

package errorlog

import (
	"bufio"
	"bytes"
	"errors"
	"io"
	"regexp"
	"slices"
	"time"

	"github.com/datapower-operator/datapower-operator/sidecar/gate"
)

// A line of a gateway has this form, and several parts can be absent:
//
//	TIME [DOMAIN][ID][CATEGORY][LEVEL] CLASS(NAME): tid(N)[DIRECTION][CLIENT] gtid(X): TEXT
//
// Both expressions match only the head, because a client can influence the text.
const tags = `^\d{8}T\d{6}\.\d+Z (?:\[[^][]+\])?\[(0x[0-9a-f]{8})\]\[[^][]+\]`

var (
	anyLine = regexp.MustCompile(tags + `\[[a-z]+\]`)
	// errorLine needs a direction, which the errors of health checks and of scheduled rules lack. The groups are the ID
	// of the message and the ID of the transaction.
	errorLine = regexp.MustCompile(tags +
		`\[(?:error|critic|alert|emerg)[a-z]*\] (?:[\w-]+\([^()]*\))?: tid\((\d+)\)\[(?:request|response|error)\]`)
)

var (
	// faultIDs are the messages for an unreachable backend and for an uncaught exception.
	faultIDs = []string{"0x01130006", "0x85800007"}
	// userIDs are the messages that scripts and stylesheets write themselves, often for debugging.
	userIDs = []string{"0x8580005c", "0x80000001"}
)

// maxHead is how many bytes of a line are examined.
const maxHead = 512

// Parse reads a log in which the node has put its timestamp before each line. It leaves out the errors before a time.
func Parse(stream io.Reader, from time.Time) (gate.Log, error) {
	p := parser{from: from, indexes: map[string]int{}}
	lines := bufio.NewReaderSize(stream, 32<<10)
	for isRest := false; ; {
		line, isCut, err := lines.ReadLine()
		switch {
		case errors.Is(err, io.EOF):
			return p.log, nil
		case err != nil: // The newest lines are missing.
			return gate.Log{}, err
		case !isRest:
			p.add(line[:min(len(line), maxHead)])
		}
		isRest = isCut
	}
}

type parser struct {
	from time.Time
	log  gate.Log
	// indexes has the place of each transaction in the errors of the log, because one failure causes several lines.
	indexes map[string]int
}

func (p *parser) add(line []byte) {
	stamp, head, _ := bytes.Cut(line, []byte(" "))
	var at time.Time
	if at.UnmarshalText(stamp) != nil {
		return
	}
	if p.log.Begins.IsZero() {
		p.log.Begins = at
	}
	p.log.IsUnderstood = p.log.IsUnderstood || anyLine.Match(head)
	if at.Before(p.from) {
		return
	}
	groups := errorLine.FindSubmatch(head)
	if groups == nil || slices.Contains(userIDs, string(groups[1])) {
		return
	}
	index, isKnown := p.indexes[string(groups[2])]
	if !isKnown {
		index = len(p.log.Errors)
		p.indexes[string(groups[2])] = index
		p.log.Errors = append(p.log.Errors, gate.LoggedError{At: at})
	}
	if slices.Contains(faultIDs, string(groups[1])) {
		p.log.Errors[index].IsFault = true
	}
}
