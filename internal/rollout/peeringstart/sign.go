// SPDX-License-Identifier: Apache-2.0

package peeringstart

import (
	"fmt"
	"time"

	"k8s.io/apimachinery/pkg/types"
)

// Word is the instruction that a sign gives to a starting pod.
type Word string

// The words. A pod with Next or Found has the turn.
const (
	// Unsigned means that the running container has no sign.
	Unsigned Word = ""
	// Wait means that the gateway must not start, even if a member responds.
	Wait Word = "wait"
	// Join means that the gateway starts when a member responds.
	Join Word = "join"
	// Next means that a member should live. The gateway starts when a member responds, or else after [Grace].
	Next Word = "next"
	// Found means that no member lives. The gateway starts at once.
	Found Word = "found"
)

// Grace and Timeout are also in peers.sh.
const (
	// Grace is how long a pod waits for its first sign before it joins a member that responds.
	Grace = 30 * time.Second
	// Timeout is how long a pod waits for a new sign before it assumes that the sidecar is down.
	Timeout = 4 * time.Minute
	// Renewal is the age at which the sign of a waiting pod is written again.
	Renewal = 30 * time.Second
)

// Sign is the value of the annotation datapower.PeeringStartAnnotation. Its times are Unix seconds.
type Sign struct {
	Word Word
	// Pod and Container identify the container for which the sign is valid. Container is the time at which it started.
	Pod       types.UID
	Container int64
	// Issued is when the sidecar wrote the sign, and LastTurn when a container of this pod last got the turn.
	Issued, LastTurn int64
	// Claimed is true if the pod is about to get the turn.
	Claimed bool
}

// signFormat begins with the three fields that peers.sh reads.
const signFormat = "%s %s %d issued=%d last-turn=%d claimed=%t"

// String returns the text of the annotation.
func (s Sign) String() string {
	return fmt.Sprintf(signFormat, s.Word, s.Pod, s.Container, s.Issued, s.LastTurn, s.Claimed)
}

// Parse reads the text of the annotation. It returns the zero value for a text that is no sign.
func Parse(text string) Sign {
	var s Sign
	_, err := fmt.Sscanf(text, signFormat, &s.Word, &s.Pod, &s.Container, &s.Issued, &s.LastTurn, &s.Claimed)
	if err != nil || (s.Word != Wait && !s.Word.permitsStart()) {
		return Sign{}
	}
	return s
}

// For returns what the sign means to a container. Of the sign of an earlier container, only LastTurn remains.
func (s Sign) For(pod types.UID, container int64) Sign {
	switch {
	case s.Pod != pod:
		return Sign{}
	case s.Container != container:
		return Sign{LastTurn: s.LastTurn}
	}
	return s
}

// IsTurn reports whether a pod with this word may start without a member.
func (w Word) IsTurn() bool { return w == Next || w == Found }

func (w Word) permitsStart() bool { return w == Join || w.IsTurn() }
