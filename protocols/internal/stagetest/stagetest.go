// Package stagetest tests a protocol's stage and sandbox.
package stagetest

import (
	"os"
	"strings"
	"testing"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/scenario"
	"quorumlab/protocols/sim"
)

func start(t *testing.T, p *engine.Protocol, text string) *scenario.Runner {
	t.Helper()
	script, err := scenario.Parse(text, func(string) *engine.Protocol { return p })
	if err != nil {
		t.Fatal(err)
	}
	r, err := script.Start(script.Branches[0].Name, nil)
	if err != nil {
		t.Fatal(err)
	}
	return r
}

// run plays a scenario's main branch to its end.
func run(t *testing.T, p *engine.Protocol, text string) *sim.Recording {
	t.Helper()
	r := start(t, p, text)
	for !r.Done() {
		if _, err := r.Step(10_000); err != nil {
			t.Fatal(err)
		}
	}
	return r.Recording()
}

// draw returns a world's scene. It also computes the answer, which must not panic at any moment at which a scene is drawn.
func draw(w *sim.World) *engine.Scene {
	harms := w.Harms()
	engine.AnswerOf(w.Protocol(), w.Snapshot(harms))
	return engine.DrawScene(w.Protocol(), w.StageSnapshot(harms))
}

// Text returns the scene at the end of a scenario, or nil if the protocol has no stage.
func Text(t *testing.T, p *engine.Protocol, text string) *engine.Scene {
	t.Helper()
	return draw(run(t, p, text).Head())
}

// File returns the scene of a scenario file at a time, or at its end if at is negative.
func File(t *testing.T, p *engine.Protocol, path string, at engine.Duration) *engine.Scene {
	t.Helper()
	text, err := os.ReadFile(path)
	if err != nil {
		t.Fatal(err)
	}
	rec := run(t, p, string(text))
	if at < 0 {
		return draw(rec.Head())
	}
	w, err := rec.Seek(rec.CountAt(engine.Time(at)))
	if err != nil {
		t.Fatal(err)
	}
	return draw(w)
}

// cards returns all cards, with their parts.
func cards(s *engine.Scene) (all []*engine.Card) {
	for _, c := range s.Cards {
		all = append(append(all, c), c.Parts...)
	}
	return all
}

// Card returns the card or part at an end, such as "n1" or "n1/pool".
func Card(t *testing.T, s *engine.Scene, end engine.End) *engine.Card {
	t.Helper()
	for _, c := range cards(s) {
		if c.End == end {
			return c
		}
	}
	t.Fatalf("the scene has no card %s", end)
	return nil
}

// Print returns a card as text, with a line for its title and status and for each line of its widgets. A cell's mark follows it in
// brackets, and so does a chip's, after its note.
func Print(c *engine.Card) string {
	lines := []string{words(c.Title, c.Note, c.StatusText, chipsText(c.Badge))}
	for _, w := range c.Widgets {
		switch {
		case w.Kind == engine.StepsWidget:
			levels := []string{w.Name}
			for _, s := range w.Steps {
				levels = append(levels, s.Label, engine.Sprint("%", s.Value))
			}
			lines = append(lines, words(levels...))
		case w.Kind == engine.MeterWidget || w.Kind == engine.BarsWidget || w.Kind == engine.TextWidget || w.Kind == engine.FooterWidget:
			lines = append(lines, words(w.Name, w.Text))
		case w.Kind == engine.StatesWidget && w.Value >= 0:
			lines = append(lines, w.Lines[w.Value].Name)
		case w.Kind != engine.StatesWidget:
			for _, l := range w.Lines {
				lines = append(lines, words(l.Name, l.Role, chipsText(l.Chips...), cellsText(l.Cells), cellsText(l.Gone), l.Tag, l.Note))
			}
		}
	}
	return strings.Join(lines, "\n")
}

func words(all ...string) string { return strings.Join(strings.Fields(strings.Join(all, " ")), " ") }

func chipsText(chips ...*engine.Chip) (text string) {
	for _, c := range chips {
		if c != nil {
			text += cellsText([]engine.Cell{{Text: words(c.Text, c.Note), Mark: c.Mark}})
		}
	}
	return text
}

func cellsText(cells []engine.Cell) (text string) {
	for _, c := range cells {
		if text += " " + c.Text; c.Mark != engine.Unmarked {
			text += "[" + string(c.Mark) + "]"
		}
	}
	return text
}

// Shows checks that a card, as [Print] has it, has each of these lines.
func Shows(t *testing.T, s *engine.Scene, end engine.End, lines ...string) {
	t.Helper()
	got := Print(Card(t, s, end))
	for _, line := range lines {
		if !strings.Contains("\n"+got+"\n", "\n"+line+"\n") {
			t.Errorf("%s lacks the line %q:\n%s", end, line, got)
		}
	}
}
