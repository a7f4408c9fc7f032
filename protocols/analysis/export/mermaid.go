package export

import (
	"strings"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/sim"
)

const (
	mermaidChars   = 50_000 // Mermaid's default maxTextSize
	mermaidReserve = 300    // for the header and the closing note
	mermaidLine    = 36     // characters after which a label wraps at the next space
	mermaidLabel   = 1000   // characters after which a label is cut

	// allParticipants stands for the first and last participant, which are known only at the end. It is longer than what replaces it.
	allParticipants = "\x00first and last participant\x00"

	user engine.NodeID = 0 // the participant that sends commands
)

// A diagram is a Mermaid sequence diagram in the making. The run's output holds its statements.
type diagram struct {
	*run
	used  []engine.NodeID // the participants, in order of appearance
	isIn  map[engine.NodeID]bool
	chars int // in the statements and the participants' declarations

	omitted map[sim.MsgID]bool // heartbeats and polling, if they are left out
}

// writeMermaid writes a sequence diagram. Its arrows are horizontal, so each is drawn where the message arrives or is lost.
func writeMermaid(r *run) {
	d := &diagram{run: r, isIn: map[engine.NodeID]bool{}, chars: mermaidReserve}
	if r.options.NoHeartbeats {
		d.omitHeartbeats()
	}
	var sent []sim.MsgID
	settled := map[sim.MsgID]bool{}
	for k := r.first; k <= r.last; k++ {
		e, size, used := r.event(k), len(r.out), len(d.used)
		if d.event(e); d.undoIfFull(size, used) {
			r.stopBefore(k, "Mermaid renders at most 50,000 characters by default.")
			d.note(allParticipants, "Cut off at "+r.To.String()+". "+r.Limit)
			sent = nil
			break
		}
		settled[e.Msg] = true
		for i := range e.lost {
			settled[e.lost[i].id] = true
		}
		for i := range e.sends {
			sent = append(sent, e.sends[i].id)
		}
	}
	for _, id := range sent {
		if settled[id] || d.omitted[id] {
			continue
		}
		m, size, used := r.message(id, ""), len(r.out), len(d.used)
		if d.arrow(id.From(), "--)", m.to, m.label+" (in flight)"); d.undoIfFull(size, used) {
			d.note(allParticipants, "More messages are in flight.")
			break
		}
	}
	d.finish()
}

// omitHeartbeats leaves heartbeats and polling out, and says so in the diagram.
func (d *diagram) omitHeartbeats() {
	if d.omitted = d.heartbeatsAndPolling(); len(d.omitted) > 0 {
		d.note(allParticipants, "Heartbeats and polling are left out.")
		d.chars += jsLength(string(d.out))
	}
}

// undoIfFull reports whether the diagram is too large, and if so shortens the statements and participants to the given lengths.
func (d *diagram) undoIfFull(size, used int) bool {
	if d.chars += jsLength(string(d.out[size:])); d.chars <= mermaidChars {
		return false
	}
	for _, id := range d.used[used:] {
		d.isIn[id] = false
	}
	d.out, d.used = d.out[:size], d.used[:used]
	return true
}

// event writes the statements of one event.
func (d *diagram) event(e *event) {
	var node engine.NodeID
	if e.Node >= 0 {
		node = d.world.Global().IDs[e.Node]
	}
	at, failure, calls := e.At.String()+": ", e.failure, e.calls
	switch {
	case e.message != nil:
		d.message(e.message)
		failure = strings.TrimPrefix(failure[len(e.message.loss):], "; ")
	case e.Kind == sim.KindAction:
		d.highlight(node, at+e.detail)
	case e.Kind == sim.KindCommand:
		d.arrow(user, "->>", node, e.detail)
		calls = calls[1:]
	case e.Kind == sim.KindLost:
		d.arrow(user, "-x", node, e.detail+" ("+failure+")")
		failure, calls = "", nil
	}
	returns := e.returns
	if d.world.Protocol().Recorded != nil { // its notes describe them
		calls, returns = nil, nil
	}
	for _, op := range calls {
		d.note(d.participant(node), at+"starts "+d.request(op))
	}
	for _, note := range e.notes {
		d.note(d.participant(node), at+note)
	}
	for i := range e.lost {
		d.message(&e.lost[i])
	}
	for _, op := range returns {
		if d.trace.Event(min(op.Call, op.Return)).Op == op.ID {
			d.arrow(node, "-->>", user, d.response(op))
		} else {
			d.note(d.participant(node), at+d.request(op)+" → "+d.response(op))
		}
	}
	if failure != "" {
		d.highlight(0, at+failure)
	}
}

func (d *diagram) message(m *message) {
	if d.omitted[m.id] {
		return
	}
	line, head := "-", ">>"
	if m.reply {
		line = "--"
	}
	if m.loss != "" {
		head = "x"
	}
	d.arrow(m.id.From(), line+head, m.to, m.labelWithLoss())
}

func (d *diagram) arrow(from engine.NodeID, arrow string, to engine.NodeID, label string) {
	d.put("    ", d.participant(from), arrow, d.participant(to), ": ", mermaidText(label), "\n")
}

func (d *diagram) note(over, text string) {
	d.put("    Note over ", over, ": ", mermaidText(text), "\n")
}

// highlight writes a note on a red background, over a node or, for 0, over all.
func (d *diagram) highlight(node engine.NodeID, text string) {
	over := allParticipants
	if node != 0 {
		over = d.participant(node)
	}
	d.put("    rect rgba(255, 0, 0, 0.15)\n")
	d.note(over, text)
	d.put("    end\n")
}

// participant adds a node to the diagram, and returns its identifier there.
func (d *diagram) participant(id engine.NodeID) string {
	if !d.isIn[id] {
		d.isIn[id], d.used = true, append(d.used, id)
		d.chars += jsLength(d.declaration(id))
	}
	return mermaidID(id)
}

// mermaidID is a node's ID, a letter and a number, which can't be a keyword. A machine's name could, so it is only ever a label.
func mermaidID(id engine.NodeID) string {
	if id == user {
		return "user"
	}
	if id.Letter() == engine.HostLetter {
		return "h" + decimal(int64(id.Index()))
	}
	return strings.ReplaceAll(id.String(), string(engine.MachineLetter), "m")
}

func (d *diagram) declaration(id engine.NodeID) string {
	if id == user {
		return "    actor user\n"
	}
	s := "    participant " + mermaidID(id)
	if name := d.nodeName(id); name != mermaidID(id) {
		s += " as " + mermaidText(name)
	}
	return s + "\n"
}

// finish puts the header and the participants, in the cluster's order, before the statements.
func (d *diagram) finish() {
	nodes := d.world.Global().IDs
	if len(d.used) == 0 {
		d.participant(nodes[0])
	}
	statements := string(d.out)
	d.out = nil
	d.put("sequenceDiagram\n")
	first, last := "", ""
	for _, id := range append(append([]engine.NodeID{user}, nodes...), d.used...) { // a message can be addressed to no node
		if d.isIn[id] {
			d.isIn[id] = false
			d.put(d.declaration(id))
			if last = "," + mermaidID(id); first == "" {
				first, last = last[1:], ""
			}
		}
	}
	d.put(strings.ReplaceAll(statements, allParticipants, first+last))
}

// mermaidText wraps a label, and replaces whatever Mermaid would interpret with entity codes. Mermaid measures a label before it
// decodes them, so characters that are harmless where they stand are left alone.
func mermaidText(s string) string {
	var b []byte
	chars, column := 0, 0
	for i, c := range s {
		if chars++; chars > mermaidLabel {
			return string(b) + "…"
		}
		rest := s[i+1:]
		switch {
		case strings.ContainsRune("#;<>&`ﬂ¶", c), // Mermaid uses the last two to mark entities internally
			(c == '%' || c == '$') && strings.HasPrefix(rest, s[i:i+1]),                     // a comment or directive; KaTeX
			c == '\\' && rest != "" && rest[0]|0x20 == 'n',                                  // a line break
			c == ':' && (!strings.HasPrefix(rest, " ") || strings.HasSuffix(s[:i], "wrap")): // a style's color; wrap: and nowrap:
			b = append(b, "#"+decimal(int64(c))+";"...)
		default:
			b = append(b, string(c)...)
		}
		if column++; c == ' ' && column > mermaidLine && rest != "" {
			b, column = append(b, "<br/>"...), 0
		}
	}
	return string(b)
}
