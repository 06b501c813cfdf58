// SPDX-License-Identifier: Apache-2.0

//go:build linux

package main

import (
	_ "embed" // for the picture
	"fmt"
	"html"
	"regexp"
	"slices"
	"strings"
	"time"
)

//go:embed picture.svg.tmpl
var picture string

// Sizes in pixels.
const (
	columnWidth = 8.5
	lineHeight  = 19
	margin      = 16
)

// The times for which the picture shows a frame. They let a person read each change, and shorten the countdown.
const (
	countdownTime = 120 * time.Millisecond
	changeTime    = 1200 * time.Millisecond
	lastTime      = 10 * time.Second
)

// cyan is the ANSI sequence that begins a command of the shell.
const cyan = "\x1b[36m"

var (
	// colour matches an ANSI sequence that sets the colour. A line has only one colour.
	colour    = regexp.MustCompile("\x1b\\[(\\d+)m")
	countdown = regexp.MustCompile(`\d+ s left`)
)

// frame has the lines of two terminals at one moment.
type frame struct{ shell, view []string }

func (f frame) withoutCountdown() string {
	return countdown.ReplaceAllString(strings.Join(slices.Concat(f.shell, f.view), "\n"), "")
}

// startsOf returns the time at which each frame appears, and the length of the animation.
func startsOf(frames []frame) (starts []time.Duration, length time.Duration) {
	for i, f := range frames {
		starts = append(starts, length)
		switch {
		case i == len(frames)-1:
			length += lastTime
		case i > 0 && f.withoutCountdown() == frames[i-1].withoutCountdown():
			length += countdownTime
		default:
			length += changeTime
		}
	}
	return starts, length
}

// draw returns the SVG file. The frames stand below each other, and the animation moves one frame at a time into
// view. A viewer without animations shows the last frame.
func draw(frames []frame) string {
	shellRows, viewRows := 0, 0
	for _, f := range frames {
		shellRows, viewRows = max(shellRows, len(f.shell)), max(viewRows, len(f.view))
	}
	const promptRows, captionRows = 2, 2
	height := (shellRows+promptRows+viewRows+captionRows)*lineHeight + 2*margin
	starts, length := startsOf(frames)
	var keyframes, texts strings.Builder
	for i, f := range frames {
		fmt.Fprintf(&keyframes, "%.2f%%{transform:translateY(%dpx)}\n", 100*float64(starts[i])/float64(length),
			-i*height)
		texts.WriteString(drawLines(f.shell, i*height))
		texts.WriteString(drawLines(slices.Concat([]string{"", cyan + "$ " + liveView}, f.view),
			i*height+shellRows*lineHeight))
	}
	return strings.NewReplacer(
		"WIDTH", fmt.Sprint(columns*columnWidth+2*margin), "HEIGHT", fmt.Sprint(height),
		"DIVIDER", fmt.Sprint(margin+shellRows*lineHeight+2*lineHeight/3), "CAPTION", fmt.Sprint(height-margin),
		"SECONDS", fmt.Sprintf("%.2f", length.Seconds()), "LAST", fmt.Sprint((1-len(frames))*height),
		"KEYFRAMES\n", keyframes.String(), "TEXTS\n", texts.String(),
	).Replace(picture)
}

// drawLines returns an element for each line. The class of an element is c and the ANSI code of its colour.
func drawLines(lines []string, top int) string {
	var elements strings.Builder
	for i, line := range lines {
		class := ""
		found := colour.FindStringSubmatch(line)
		if found != nil {
			class = ` class="c` + found[1] + `"`
		}
		if line != "" {
			fmt.Fprintf(&elements, "<text x=\"%d\" y=\"%d\"%s>%s</text>\n", margin, top+margin/2+(i+1)*lineHeight,
				class, html.EscapeString(colour.ReplaceAllString(line, "")))
		}
	}
	return elements.String()
}
