// SPDX-License-Identifier: Apache-2.0

package undo

import (
	"slices"
	"strconv"
	"strings"

	"k8s.io/apimachinery/pkg/api/equality"
	"k8s.io/apimachinery/pkg/util/sets"

	"github.com/datapower-operator/datapower-operator/internal/service/expose"
)

// noteClosingPorts names the ports that clients can no longer use after the undo.
func (u *undo) noteClosingPorts() {
	live := expose.Entries(u.Service.Spec.Expose)
	exposed := live
	var listening []int32
	if u.Record != nil && u.Record.Arranged != nil { // An entry that the operator holds back has never been open.
		exposed = u.Record.Arranged.Entries
	}
	if u.Record != nil && u.Record.Stable != nil {
		listening = u.Record.Stable.Needs().Open
	}
	restored := expose.Entries(u.after.Spec.Expose)
	if equality.Semantic.DeepEqual(restored, live) { // The chart values can expose ports that the spec does not name.
		restored = append(restored, exposed...)
	}
	var numbers []string
	for _, port := range closingPorts(exposed, listening, restored, u.target.Needs().Listeners) {
		numbers = append(numbers, strconv.Itoa(int(port)))
	}
	if len(numbers) > 0 {
		u.notes = append(u.notes, "These ports will close: "+strings.Join(numbers, ", ")+".")
	}
}

// closingPorts returns the exposed ports that lose their entry or their listener, and the gateways' other ports that
// lose their listener. A port that only gets another target stays open.
func closingPorts(exposed []expose.Entry, listening []int32, restored []expose.Entry, target expose.Listeners) []int32 {
	closing := sets.New[int32]()
	if target.IsComplete {
		closing.Insert(listening...).Delete(target.Open...)
	}
	for _, entry := range exposed {
		closing.Delete(entry.TargetPort.IntVal)
	}
	for _, entry := range exposed {
		keepsOpen := func(e expose.Entry) bool {
			return e.Port == entry.Port && (!target.IsComplete || target.Serves(e))
		}
		if !slices.ContainsFunc(restored, keepsOpen) {
			closing.Insert(entry.Port)
		}
	}
	return sets.List(closing)
}
