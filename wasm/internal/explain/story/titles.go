package story

import (
	"slices"
	"strings"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/scenario"
	"quorumlab/protocols/sim"
	"quorumlab/wasm/internal/explain/faults"
	"quorumlab/wasm/internal/explain/phrase"
)

// firstClause returns the beginning of a sentence of narration, if it can serve as a title, and otherwise "".
func firstClause(note string) string {
	note = strings.TrimSuffix(strings.TrimSuffix(note, "\n"), ".")
	for _, separator := range []string{". ", ": ", "; ", ", so ", ", but ", ", and ", ", which ", " because ", " ("} {
		note, _, _ = strings.Cut(note, separator)
	}
	if first, _, _ := strings.Cut(note, " and "); len(note) > titleMax && !strings.Contains(first, ",") {
		note = first
	}
	if len(note) > titleMax || strings.Count(note, " ") < 1 || revealsHarm(note) {
		return ""
	}
	return note
}

func revealsHarm(title string) bool {
	return slices.ContainsFunc([]string{"lost", "lose", "loss", "stale", "twice", "duplicate", "violat", "than once", "missing"},
		func(word string) bool { return strings.Contains(title, word) && !strings.Contains(title, "connection") })
}

// describeActions gives a candidate the title, icon and caption of its actions up to an event. It has no title if none of them is worth
// telling.
func (c *candidate) describeActions(last sim.EventID) {
	n := len(c.events)
	for c.events[n-1] > last {
		n--
	}
	if n == c.described {
		return
	}
	all := phrase.Actions(faults.WithoutInternalHolds(c.actions[:n]))
	if c.described, c.Title, c.Icon = n, "", ""; len(all) == 0 {
		return
	}
	c.Title, c.Icon, c.minor = all[0].Title, all[0].Verb, !all[0].Fault
	var sentences []string
	for _, clause := range faults.Clauses(c.actions[:n]) {
		sentences = append(sentences, phrase.Sentence(clause))
	}
	c.Caption = strings.Join(sentences, " ")
}

// milestoneTitle describes the event that reached a goal, or returns "" if there is nothing to say about it.
func (t *Teller) milestoneTitle(m scenario.Milestone) string {
	if told := m.Goal.Told(false); !m.Goal.Numeric && len(told) <= titleMax && !revealsHarm(told) && t.returned(m.Event) == nil {
		return told
	}
	return t.notableTitle(m.Event)
}

// returned returns an operation that returned at event k, or nil.
func (t *Teller) returned(k sim.EventID) *sim.Op {
	ops := t.head.Ops()
	for i := range ops {
		if ops[i].Return == k {
			return &ops[i]
		}
	}
	return nil
}

func (t *Teller) responseTitle(o *sim.Op) string {
	call := o.Client.String() + "'s " + phrase.Request(o.In)
	model := t.head.Protocol().Model
	switch {
	case !o.Succeeded():
		return call + " fails"
	case model != nil && model.Kind != nil && model.Kind(o.In, o.Out) == engine.ReadOp:
		return call + " returns"
	}
	return call + " succeeds"
}

// notableTitle returns a title for an event that completes an operation or has short narration, and otherwise "".
func (t *Teller) notableTitle(k sim.EventID) string {
	if o := t.returned(k); o != nil {
		return t.responseTitle(o)
	}
	return firstClause(t.narration(k, ""))
}

// eventTitle says what happens at any event, without saying whether that does harm.
func (t *Teller) eventTitle(k sim.EventID) string {
	trace := t.Recording.Trace()
	e := trace.Event(k)
	if title := t.notableTitle(k); title != "" {
		return title
	}
	if e.Node < 0 || e.Kind == sim.KindAction {
		return "The run continues"
	}
	node := t.head.Global().IDs[e.Node].String()
	input, _, err := t.head.Table().Load(trace.Bytes(e.Off, e.Len))
	switch {
	case e.Kind == sim.KindStart:
		return node + " starts"
	case e.Kind == sim.KindTimer:
		return node + "'s timer fires"
	case e.Kind == sim.KindRecv && err == nil:
		return node + " receives " + engine.KindOf(input)
	}
	return node + " takes a step"
}

// narration returns the note of event k that shares the most words with a title, or the first of those. It falls back on an aside.
func (t *Teller) narration(k sim.EventID, title string) (best string) {
	trace, most := t.Recording.Trace(), -1
	for line := range strings.Lines(notesOf(trace, trace.Event(k))) {
		if _, ok := engine.ChapterTitle(line); ok {
			continue
		}
		score := 0
		if line[0] != engine.AsideMark {
			score = 100
		}
		for _, word := range strings.Fields(title) {
			if strings.Contains(line, word[:min(len(word), 5)]) { // "elected" matches "elects"
				score++
			}
		}
		if score > most {
			best, most = strings.Trim(line, "\t\n"), score
		}
	}
	return best
}

// caption explains a chapter's key event.
func (t *Teller) caption(c *Chapter) string {
	if note := t.narration(c.Event, c.Title); note != "" {
		return note
	}
	if o := t.returned(c.Event); o != nil {
		return o.Client.String() + "'s " + phrase.Call(o.In) + " returns " + phrase.Result(o.Out) + "."
	}
	if cause := t.Recording.Trace().Event(c.Event).Cause; cause > 0 {
		return t.narration(cause, c.Title)
	}
	return ""
}

// description returns the comment lines above a script's cluster line, without the title.
func description(s *scenario.Script) string {
	var lines []string
	for i, it := range s.Head {
		if title, _ := scenario.CutTitle(it.Comment); i > 0 || title == "" {
			lines = append(lines, strings.Fields(strings.TrimLeft(it.Comment, "#"))...)
		}
	}
	return strings.Join(lines, " ")
}
