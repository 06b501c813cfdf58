// SPDX-License-Identifier: Apache-2.0

//go:build linux

package main

import (
	"encoding/xml"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

func TestOnlyTheCountdownIsShortened(t *testing.T) {
	var frames []frame
	for _, step := range []string{"checking, 10 s left", "checking, 9 s left", "rejected", "removed"} {
		frames = append(frames, frame{view: []string{step}})
	}
	starts, length := startsOf(frames)
	assert.Equal(t, []time.Duration{0, changeTime, changeTime + countdownTime, 2*changeTime + countdownTime}, starts)
	assert.Equal(t, starts[3]+lastTime, length)
}

func TestThePictureHasTheTextsAndColoursOfTheTerminal(t *testing.T) {
	screens := make(chan []string, 1)
	const command = `printf '\033[H\033[31mJust  <WIDTH> & more\033[0m\033[K\n\033[J'`
	stop, err := watch(t.Context(), command, func(lines []string) { screens <- lines })
	require.NoError(t, err)
	defer stop()

	type text struct {
		Class string `xml:"class,attr"`
		Text  string `xml:",chardata"`
	}
	var drawn struct {
		Texts []text `xml:"g>text"`
	}
	select {
	case view := <-screens:
		require.NoError(t, xml.Unmarshal([]byte(draw([]frame{{shell: []string{"output"}, view: view}})), &drawn))
	case <-time.After(time.Minute):
		require.Fail(t, "The terminal has shown no screen.")
	}
	assert.Equal(t, []text{{"", "output"}, {"c36", "$ " + liveView}, {"c31", "Just  <WIDTH> & more"}}, drawn.Texts)
}
