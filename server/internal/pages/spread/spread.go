// Package spread divides a lesson into spreads: a figure, and the text that it stays beside.
package spread

import (
	"slices"
	"strings"

	"quorumlab/server/lesson"
)

// A Spread is a range of a lesson's blocks. Invariant: Start <= Figure < End, or Figure is -1 and the range is one block.
type Spread struct{ Start, Figure, End int }

// Divide returns consecutive spreads that cover all blocks. A figure's spread begins with the text that leads up to it,
// from its heading on, and has the text and predictions after it. Of the text between two figures, the second gets only
// the last paragraph, and none if that is a step of the first.
func Divide(blocks []lesson.Block) []Spread {
	var spreads []Spread
	next := 0 // the first block that is in no spread yet
	addPlainUpTo := func(end int) {
		for ; next < end; next++ {
			spreads = append(spreads, Spread{next, -1, next + 1})
		}
	}
	for i, b := range blocks {
		if !is[*lesson.Figure](b) {
			continue
		}
		s := Spread{Start: i - leadLength(blocks[next:i]), Figure: i, End: i + 1 + textLength(blocks[i+1:])}
		addPlainUpTo(s.Start)
		spreads = append(spreads, s)
		next = s.End
	}
	addPlainUpTo(len(blocks))
	return spreads
}

// leadLength counts the last of these blocks that lead up to a figure.
func leadLength(before []lesson.Block) int {
	start := len(before)
	for start > 0 && isText(before[start-1]) {
		start--
	}
	if start > 0 && is[*lesson.Heading](before[start-1]) {
		start--
	}
	return len(before) - start
}

// textLength counts the first of these blocks that belong to the figure before them.
func textLength(after []lesson.Block) int {
	end := slices.IndexFunc(after, func(b lesson.Block) bool { return !isText(b) && !is[*lesson.Predict](b) })
	if end < 0 {
		return len(after)
	}
	if end == 0 || !is[*lesson.Figure](after[end]) {
		return end
	}
	if last := after[end-1]; is[*lesson.Prose](last) && !hasStep(last) {
		return end - 1
	}
	return end
}

// HasSteps reports whether the text after the spread's figure has a step. The page says so in the spread's start tag, because
// the text before the figure is laid out differently then, and is painted before the steps have arrived.
func (s Spread) HasSteps(blocks []lesson.Block) bool {
	return slices.ContainsFunc(blocks[s.Figure+1:s.End], hasStep)
}

func hasStep(b lesson.Block) bool {
	switch b := b.(type) {
	case *lesson.Prose:
		return strings.Contains(b.HTML, ` data-step="`)
	case *lesson.Predict:
		return slices.ContainsFunc(b.Explain, hasStep)
	}
	return false
}

func isText(b lesson.Block) bool { return is[*lesson.Prose](b) || is[*lesson.Note](b) }

func is[B lesson.Block](b lesson.Block) bool {
	_, ok := b.(B)
	return ok
}
