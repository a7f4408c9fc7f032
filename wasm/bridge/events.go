package bridge

import (
	"strings"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/sim"
	"quorumlab/wasm/internal/schema"
)

// event fills in one event of the branch shown.
func (s *session) event(out *schema.RunEvent, k sim.EventID, ops turns) {
	w := s.rec.Head()
	t := w.Trace()
	e := t.Event(k)
	out.T, out.Kind, out.Cause, out.Place = e.At, e.Kind.String(), e.Cause, int(e.Place)
	if e.Node >= 0 {
		out.Node = w.Global().IDs[e.Node].String()
	}
	if e.From != 0 && e.Msg != 0 {
		out.From = e.From.String()
	}
	if e.Msg != 0 {
		out.Message = e.Msg.String()
	}
	switch {
	case e.Kind == sim.KindAction:
		out.Input = string(t.Bytes(e.Off, e.Len))
	case e.Type >= 0:
		if v := s.value(e.Off, e.Len); v != nil {
			out.Input = textOf(e.Kind, v)
		}
	}
	if e.NotesLen > 0 {
		out.Notes, out.Asides = notesOf(string(t.Bytes(e.Notes, uint32(e.NotesLen))))
	}
	s.effects(out, e, ops.summarizer)
	ops.write(out, k)
	if end := violationAt(w, k); end != nil {
		out.Bad = &schema.EventViolation{Name: end.Name, Text: end.Text, Stack: end.Stack, Line: end.Line}
	}
}

// textOf is what came, as text: a command or a timer as a scenario line has it, a message whole.
func textOf(k sim.Kind, v any) string {
	switch k {
	case sim.KindCommand:
		return engine.Print(v)
	case sim.KindTimer:
		return engine.TimerText(v)
	}
	return engine.TextOf(v)
}

// value decodes a value of a declared type from the trace.
func (s *session) value(off, n uint32) any {
	v, _, err := s.rec.Head().Table().Load(s.rec.Trace().Bytes(off, n))
	if err != nil {
		return nil
	}
	return v
}

// effects writes what an event did, but for messages of masses that are told in sums.
func (s *session) effects(out *schema.RunEvent, e *sim.Event, in summarizer) {
	w := s.rec.Head()
	t := w.Trace()
	for i := range int(e.NEffects) {
		switch x := t.Effect(e, i); x.Kind {
		case engine.Send, engine.SendUnsynced:
			if in == nil || !in.isBulk(x.Type) {
				out.Sends = append(out.Sends, s.sent(x))
			}
		case sim.ShownSpan:
			span := schema.SpanChange{Name: w.Protocol().Spans[x.Type].Name, On: x.Lands != sim.SpanOver, Until: max(0, x.Lands)}
			out.Spans = append(out.Spans, span)
		case sim.ShownStatus:
			out.State = &schema.NodeState{Epoch: int64(x.Lands), Tally: string(t.Bytes(x.Off, x.Len))}
			if x.Type >= 0 {
				out.State.Status = w.Protocol().Statuses[x.Type].Name
			}
		case sim.ShownFlags:
			out.Flags = new(strings.Join(flagWords(int(x.Type)), " "))
		default:
			if what := fateWord(x.Kind); what != "" {
				out.Changes = append(out.Changes, schema.MessageChange{ID: x.Msg.String(), What: what, Lands: x.Lands})
			}
		}
	}
}

func (s *session) sent(x *sim.Effect) (send schema.Send) {
	send.ID, send.To, send.Leaves, send.Lands = x.Msg.String(), x.To.String(), x.Leaves, x.Lands
	if v := s.value(x.Off, x.Len); v != nil {
		send.MessageLabel = s.kind(v)
	}
	switch x.Fate {
	case sim.Held:
		send.Fate = "held"
	case sim.LostByChance:
		send.Fate = "lost"
	case sim.WayCut:
		send.Fate = "cut"
	case sim.NoReceiver:
		send.Fate = "nobody"
	}
	return send
}

// kind returns how a message is shown.
func (s *session) kind(m any) (label schema.MessageLabel) {
	label.Kind, label.Intent = engine.KindOf(m), s.rec.Head().Protocol().IntentOf(m)
	if l, ok := m.(engine.Labeler); ok {
		label.Arg = engine.Plain(l.Label())
	}
	if x, ok := m.(engine.Epocher); ok {
		label.Epoch = x.Epoch()
	}
	return label
}

func fateWord(k engine.EffectKind) string {
	switch k {
	case engine.FateHeld:
		return "held"
	case engine.FateReleased:
		return "released"
	case engine.FateDropped:
		return "dropped"
	case engine.FateDuplicated:
		return "duplicated"
	case engine.FateDelayed:
		return "delayed"
	}
	return ""
}

func flagWords(flags int) []string {
	words := []string{}
	for i, word := range []string{"crashed", "paused", "skewed", "unsynced", "manual", "locked", "removed", "ended", "slow"} {
		if flags&(1<<i) != 0 {
			words = append(words, word)
		}
	}
	return words
}

// notesOf splits an event's sentences, one per line, into notes and asides.
func notesOf(all string) (notes, asides []string) {
	for line := range strings.Lines(all) {
		switch _, chapter := engine.ChapterTitle(line); {
		case chapter:
		case line[0] == engine.AsideMark:
			asides = append(asides, strings.Trim(line, "\t\n"))
		default:
			notes = append(notes, strings.Trim(line, "\t\n"))
		}
	}
	return notes, asides
}
