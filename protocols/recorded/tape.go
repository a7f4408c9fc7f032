package recorded

import (
	"cmp"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/internal/recording"
	"quorumlab/protocols/sim"
)

// none is the index of no step.
const none = recording.Pending

// overhang is how long after the end a message that is still in flight is drawn to arrive.
const overhang = engine.Time(2 * engine.Millisecond)

// tape makes one cue of each step, but two of a restart: the fault, and the start of the new process.
func (r *replay) tape() *sim.Tape {
	t := &sim.Tape{Cues: make([]sim.Cue, 0, len(r.Steps)), Notes: r.notes}
	for i := range r.Steps {
		s, c := &r.Steps[i], r.cue(i)
		r.events = append(r.events, sim.EventID(len(r.hosts)+len(t.Cues)+1))
		if verb(s) == "restart" {
			t.Cues, r.steps = append(t.Cues, c), append(r.steps, i)
			c = sim.Cue{At: s.At, Kind: sim.KindStart, Node: c.Node, Cause: r.events[i]}
		}
		c.Effects = r.effects(s)
		t.Cues, r.steps = append(t.Cues, c), append(r.steps, i)
	}
	return t
}

// moment returns the event that has a step's effects. For none, it has not happened.
func (r *replay) moment(step int) engine.Moment {
	if step == none {
		return engine.Moment{}
	}
	s := &r.Steps[step]
	m := engine.Moment{Event: int64(r.events[step]), At: s.At, Node: r.id(s.Host)}
	if verb(s) == "restart" {
		m.Event++
	}
	return m
}

func verb(s *recording.Step) string {
	if s.Fault == nil {
		return ""
	}
	return s.Fault.Verb
}

// message returns the transmission that a step is about, which must have one.
func (r *replay) message(step int) *recording.Message { return &r.Messages[r.Steps[step].Message-1] }

// original returns the first transmission of a step's message.
func (r *replay) original(step int) *recording.Message {
	return &r.Messages[cmp.Or(r.message(step).Original, r.Steps[step].Message)-1]
}

// cause returns the step that is known to have caused another, or none.
func (r *replay) cause(step int) int {
	switch s := &r.Steps[step]; {
	case s.Kind == recording.Retransmit:
		return r.original(step).Sent
	case s.Message > 0:
		return r.message(step).Sent
	}
	return none
}

func (r *replay) cue(step int) sim.Cue {
	s := &r.Steps[step]
	c := sim.Cue{At: s.At, Node: r.id(s.Host), Cause: sim.EventID(r.moment(r.cause(step)).Event)}
	switch s.Kind {
	case recording.Start:
		c.Kind = sim.KindStart
	case recording.Receive:
		c.Kind = sim.KindRecv
	case recording.Lose, recording.Refuse:
		c.Kind = sim.KindLost
	case recording.Wake:
		c.Kind, c.Timer = sim.KindTimer, wake{Cause: "unknown"}
	case recording.Retransmit:
		c.Kind, c.Timer = sim.KindTimer, retransmit{}
	case recording.Inject:
		c.Kind, c.Line, c.Action = sim.KindAction, s.Fault.String(), r.action(s.Fault)
	case recording.Test:
		c.Kind, c.Line = sim.KindAction, "end"
	}
	return c
}

// action returns what a fault changes on the stage, or nil.
func (r *replay) action(f *recording.Fault) sim.Action {
	groups := make([][]engine.NodeID, len(f.Groups))
	for i, names := range f.Groups {
		for _, name := range names {
			groups[i] = append(groups[i], r.id(name))
		}
	}
	var ids [2]engine.NodeID
	copy(ids[:], groups[0])
	switch a, b := ids[0], ids[1]; f.Verb {
	case "crash":
		return sim.Crash{Node: a}
	case "restart":
		return sim.Restart{Node: a}
	case "partition":
		return sim.Partition{Groups: groups}
	case "isolate":
		return sim.Isolate{Node: a}
	case "cut":
		return sim.Cut{A: a, B: b, Both: f.Both}
	case "heal":
		return sim.Heal{A: a, B: b}
	case "link":
		return sim.Link{A: a, B: b, Both: f.Both, Latency: *cmp.Or(f.Latency, new(engine.Dist)), Loss: *cmp.Or(f.Loss, new(engine.PerMillion))}
	}
	return nil
}

func (r *replay) effects(s *recording.Step) (effects []sim.CueEffect) {
	for _, e := range s.Events {
		switch e.Kind {
		case recording.Send:
			effects = append(effects, r.send(&r.Messages[e.ID-1]))
		case recording.Read:
			effects = append(effects, sim.CueEffect{Kind: engine.Invoke, Body: read{e.Name}})
		case recording.Write:
			effects = append(effects, sim.CueEffect{Kind: engine.Invoke, Body: write{e.Name, e.Text}})
		case recording.OK, recording.Reject, recording.Unknown:
			effects = append(effects, sim.CueEffect{Kind: engine.Return, Op: engine.OpID(e.ID), Body: resultOf(&r.Ops[e.ID-1])})
		}
	}
	return effects
}

func (r *replay) send(m *recording.Message) sim.CueEffect {
	body, lands := message{Name: engine.Plain(m.Name), Detail: engine.Plain(m.Detail), Role: m.Role}, r.End+overhang
	if m.Landed != recording.Pending {
		body.Lost, lands = loss(&r.Steps[m.Landed]), r.Steps[m.Landed].At
	}
	return sim.CueEffect{Kind: engine.Send, To: r.id(m.To), Lands: lands, Body: body}
}

// loss says why a step's message is not received, or returns "" if it is.
func loss(s *recording.Step) string {
	switch {
	case s.Kind == recording.Refuse && s.Reason == "":
		return "process down"
	case s.Reason == recording.Partitioned:
		return "network partition"
	case s.Reason == recording.RandomLoss:
		return "packet loss"
	case s.Reason == recording.MachineDown:
		return "machine down"
	case s.Reason == recording.Closed:
		return "connection closed"
	}
	return ""
}
