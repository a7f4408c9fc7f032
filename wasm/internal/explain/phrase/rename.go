package phrase

import (
	"slices"
	"strings"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/scenario"
)

// Given returns the names that a scenario gives to nodes, and those that it gives to kinds of messages. A message's name can be
// "yes / no", where the second is for a refusal.
func Given(script *scenario.Script) (Names, []engine.Phrase) {
	nodes := Names{}
	var messages []engine.Phrase
	for _, name := range script.Names() {
		if _, err := engine.ParseID(name.Of); err == nil {
			nodes[name.Of] = name.Text
			continue
		}
		text, refusal, _ := strings.Cut(name.Text, " / ")
		messages = append(messages, engine.Phrase{Kind: name.Of, Text: text, Refusal: refusal})
	}
	return nodes, messages
}

// Rename gives the cards of the named nodes their names as titles, and replaces their IDs in the scene's texts.
func (n Names) Rename(s *engine.Scene) {
	for _, c := range s.Cards {
		n.renameCard(c)
	}
	for _, g := range s.Groups {
		n.replaceIn(&g.Note)
	}
	for _, l := range s.Links {
		l.From, l.To = n.renameRow(l.From), n.renameRow(l.To)
		n.replaceIn(&l.Label, &l.Note)
	}
	for _, l := range s.Legends {
		n.replaceIn(&l.Text)
	}
}

func (n Names) replaceIn(texts ...*string) {
	for _, text := range texts {
		*text = n.Replace(*text)
	}
}

// renameRow keeps a link at a line whose name changes.
func (n Names) renameRow(end engine.End) engine.End {
	if card, row, isRow := strings.Cut(string(end), "#"); isRow {
		return engine.End(card).Row(n.Replace(row))
	}
	return end
}

func (n Names) renameCard(c *engine.Card) {
	n.replaceIn(&c.Title, &c.Note, &c.StatusText)
	if name := n[string(c.End)]; name != "" {
		c.Named().Title = name
	}
	if c.Badge != nil {
		n.replaceIn(&c.Badge.Text)
	}
	for _, w := range c.Widgets {
		n.renameWidget(w)
	}
	for _, part := range c.Parts {
		n.renameCard(part)
	}
}

// renameWidget copies the slices of values that it changes, since an engine may share them between scenes.
func (n Names) renameWidget(w *engine.Widget) {
	n.replaceIn(&w.Name, &w.Text)
	w.Columns, w.Totals = slices.Clone(w.Columns), slices.Clone(w.Totals)
	for i := range w.Columns {
		n.replaceIn(&w.Columns[i].Name)
	}
	for i := range w.Totals {
		n.replaceIn(&w.Totals[i].Note)
	}
	for _, l := range w.Lines {
		n.replaceIn(&l.Name, &l.Note, &l.Tag)
		l.Cells = slices.Clone(l.Cells)
		for i := range l.Cells {
			n.replaceIn(&l.Cells[i].Text)
		}
		for _, chip := range l.Chips {
			n.replaceIn(&chip.Text, &chip.Note)
		}
	}
}
