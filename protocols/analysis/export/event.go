package export

import (
	"strings"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/sim"
)

// An event is one event of the run, with its parts in words. All text has passed through run.text.
type event struct {
	*sim.Event
	node    string // "" for an action on the whole cluster
	name    string // a short title without arguments: "receive Vote"
	detail  string // the whole message, timer, command or action
	failure string // why the message or command was lost, or the invariants that the event violated

	message *message  // the message that arrived, or was lost on arrival
	sends   []message // including those that were lost at once
	lost    []message // the messages that were lost at once, or that the event dropped
	calls   []*sim.Op // the operations that it started
	returns []*sim.Op // the operations that it completed
	notes   []string  // narration, without asides
	idle    bool      // it is a timer with nothing to show
}

// A message is one message, in words.
type message struct {
	id    sim.MsgID
	to    engine.NodeID
	kind  string
	label string // its kind and main argument, as on the stage
	value any
	reply bool
	loss  string // "lost: " and why; "" unless it was lost in the event that lists it
}

// clusterName stands in for the node of an action on the whole cluster. No node can have this name.
const clusterName = "(cluster)"

func isSend(f *sim.Effect) bool { return f.Kind == engine.Send || f.Kind == engine.SendUnsynced }

// text prepares text for a reader. The result is one line of printable UTF-8, with machine names in place of a system's node IDs.
func (r *run) text(s string) string {
	p := r.world.Protocol()
	if p.Recorded != nil { // Plain would escape its IDs
		s = p.Display(s)
	}
	return p.System.Display(engine.Plain(s))
}

func (r *run) nodeName(id engine.NodeID) string { return r.text(id.String()) }

// slotName names the node at an index of Global.IDs, or the cluster for -1.
func (r *run) slotName(slot int32) string {
	if slot < 0 {
		return clusterName
	}
	return r.nodeName(r.world.Global().IDs[slot])
}

// value decodes a message, timer or command. It returns nil, which prints as "nothing", if the bytes are invalid.
func (r *run) value(off, n uint32) any {
	v, _, err := r.world.Table().Load(r.trace.Bytes(off, n))
	if err != nil {
		return nil
	}
	return v
}

// sendOf returns the effect that sent a message. It is empty if the trace lacks it: an event keeps at most 65,535 effects.
func (r *run) sendOf(id sim.MsgID) *sim.Effect {
	if f := r.sent[id]; f != nil {
		return f
	}
	return &sim.Effect{}
}

// message describes a message that was sent before the end of the range.
func (r *run) message(id sim.MsgID, loss string) message {
	f := r.sendOf(id)
	v := r.value(f.Off, f.Len)
	m := message{id: id, to: f.To, kind: r.text(engine.KindOf(v)), value: v, loss: loss}
	if l, ok := v.(engine.Labeler); ok {
		m.label = strings.TrimSpace(m.kind + " " + r.text(l.Label()))
	} else {
		m.label = r.detail(&m)
	}
	intent := r.world.Protocol().IntentOf(v)
	m.reply = intent == engine.Yes || intent == engine.No || intent == engine.Ack
	return m
}

// detail is a message with all its fields.
func (r *run) detail(m *message) string { return r.text(engine.TextOf(m.value)) }

// event describes event k.
func (r *run) event(k sim.EventID) *event {
	e := &event{Event: r.trace.Event(k), returns: r.returned[k]}
	if e.Node >= 0 {
		e.node = r.slotName(e.Node)
	}
	r.describeInput(e)
	r.describeEffects(e, k)
	notes, recorded := string(r.trace.Bytes(e.Notes, uint32(e.NotesLen))), r.world.Protocol().Recorded
	if retransmits := e.Kind == sim.KindTimer && e.Cause != 0; recorded != nil && !retransmits {
		_, notes, _ = strings.Cut(notes, "\n") // the first only repeats the input
	}
	for note := range strings.Lines(notes) {
		if note[0] != engine.AsideMark {
			e.notes = append(e.notes, r.text(strings.TrimSuffix(note, "\n")))
		}
	}
	for _, l := range r.world.Lapses() {
		if l.Event == k {
			e.fail(r.text("violated " + sim.InvariantWord(l.Name) + ", not guaranteed with " + l.Because + ": " + l.Text))
		}
	}
	if recorded != nil && recorded.Result.Event == int64(k) {
		e.fail(r.text(recorded.Result.Name + ": " + recorded.Result.Text))
	} else if end := r.world.Ending(); end != nil && end.Reason == sim.Violation && end.Event == k {
		what := "violated " + sim.InvariantWord(end.Name)
		if end.Name == "engine" {
			what = "error"
		}
		e.fail(r.text(what + ": " + end.Text))
	}
	e.idle = e.Kind == sim.KindTimer && len(e.sends)+len(e.calls)+len(e.returns)+len(e.notes)+len(e.failure) == 0
	return e
}

func (e *event) fail(why string) {
	if e.failure != "" {
		e.failure += "; "
	}
	e.failure += why
}

// describeInput fills in what the event was.
func (r *run) describeInput(e *event) {
	verb := e.Kind.String()
	switch {
	case e.Msg != 0:
		m := r.message(e.Msg, "")
		if e.Kind == sim.KindRecv {
			verb = "receive"
		} else if known, ok := m.value.(interface{ Loss() string }); ok && r.world.Protocol().Recorded != nil {
			m.loss = "lost: " + known.Loss()
		} else {
			m.loss = "lost: unreachable"
		}
		e.message, e.name, e.detail, e.failure = &m, verb+" "+m.kind, r.detail(&m), m.loss
	case e.Kind == sim.KindAction:
		e.detail = r.text(string(r.trace.Bytes(e.Off, e.Len)))
		e.name, _, _ = strings.Cut(e.detail, " ")
	case e.Kind == sim.KindStart || e.Kind == sim.KindReturn:
		e.name = verb
	default: // a timer, a command or a lost command
		v := r.value(e.Off, e.Len)
		if e.Kind == sim.KindTimer {
			e.detail = r.text(engine.TimerText(v))
		} else {
			e.detail, e.calls = r.text(engine.Print(v)), []*sim.Op{&r.world.Ops()[e.Op-1]}
		}
		if e.Kind == sim.KindLost {
			e.failure = "lost: " + e.node + " is down"
		}
		word, _, _ := strings.Cut(e.detail, " ")
		e.name = verb + " " + word
	}
}

// describeEffects fills in the messages that the event sent or dropped, and the operations that its node started by itself.
func (r *run) describeEffects(e *event, k sim.EventID) {
	invokes := 0
	for i := range int(e.NEffects) {
		switch f := r.trace.Effect(e.Event, i); {
		case isSend(f):
			m := r.message(f.Msg, lossOf(f.Fate))
			if e.sends = append(e.sends, m); m.loss != "" {
				e.lost = append(e.lost, m)
			}
		case f.Kind == engine.FateDropped:
			e.lost = append(e.lost, r.message(f.Msg, "lost: dropped"))
		case f.Kind == engine.Invoke:
			invokes++
		}
	}
	// A command that waits for its turn has a provisional Call, which can be this event too. It was opened earlier, so it comes first.
	ops := r.invoked[k]
	e.calls = append(e.calls, ops[max(0, len(ops)-invokes):]...)
}

func lossOf(f sim.Fate) string {
	switch f {
	case sim.LostByChance:
		return "lost: packet loss"
	case sim.WayCut:
		return "lost: link down"
	case sim.NoReceiver:
		return "lost: no such node"
	}
	return ""
}

func (r *run) request(op *sim.Op) string { return r.text(engine.Print(op.In)) }

func (r *run) response(op *sim.Op) string { return r.text(engine.TextOf(op.Out)) }

// completed reports whether an operation returned before the end of the range.
func (r *run) completed(op *sim.Op) bool { return !op.Open() && op.Return <= r.last }

// sentText lists the messages that an event sent or dropped, or returns "".
func (r *run) sentText(e *event) string {
	var all []string
	for i := range e.sends {
		all = append(all, r.messageText(&e.sends[i]))
	}
	for i := range e.lost {
		if m := &e.lost[i]; lossOf(r.sendOf(m.id).Fate) == "" {
			all = append(all, r.messageText(m))
		}
	}
	return strings.Join(all, "; ")
}

// messageText is a message with its ID, receiver and fate: "n1.4 to n2: Vote 3 (lost: link down)".
func (r *run) messageText(m *message) string {
	return r.text(m.id.String()+" to "+m.to.String()) + ": " + m.labelWithLoss()
}

func (m *message) labelWithLoss() string {
	if m.loss == "" {
		return m.label
	}
	return m.label + " (" + m.loss + ")"
}

// resultText lists the operations that an event completed, or returns "".
func (r *run) resultText(e *event) string {
	var all []string
	for _, op := range e.returns {
		all = append(all, r.request(op)+" → "+r.response(op))
	}
	return strings.Join(all, "; ")
}

// A field is a named part of an event.
type field struct{ name, value string }

// fields returns the parts of an event that are text, always the same ones in the same order. A value may be empty.
func (r *run) fields(e *event) []field {
	from, id := "", ""
	if e.message != nil {
		from, id = r.nodeName(e.From), r.text(e.Msg.String())
	}
	return []field{{"from", from}, {"message", id}, {"detail", e.detail}, {"sent", r.sentText(e)}, {"result", r.resultText(e)},
		{"error", e.failure}, {"narration", strings.Join(e.notes, " ")}}
}
