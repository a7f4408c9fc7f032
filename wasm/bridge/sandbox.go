package bridge

import (
	"errors"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/engine/say"
	"quorumlab/protocols/scenario"
	"quorumlab/protocols/sim"
	"quorumlab/wasm/internal/sandbox"
)

// declareSandbox writes a protocol's sandbox, if it has one.
func (d *doc) declareSandbox(box *engine.Sandbox) {
	if box == nil {
		return
	}
	d.key("sandbox")
	d.open('{')
	d.kstr("question", box.Question)
	d.klist("settings", func() {
		for _, s := range box.Settings {
			d.open('{')
			d.kstr("param", s.Param)
			d.kstr("name", s.Name)
			d.kstrings("choices", s.Choices)
			d.close('}')
		}
	})
	d.kopt("rewindReason", box.RewindReason)
	d.klist("incidents", func() {
		for _, in := range box.Incidents {
			d.open('{')
			d.kstr("name", scenario.IncidentName(&in))
			d.kstr("title", in.Title)
			d.kstr("icon", in.Icon)
			d.close('}')
		}
	})
	d.kint("warmup", int64(box.Warmup))
	d.kint("settle", int64(box.Settle))
	d.close('}')
}

// sandboxState writes the sandbox's settings, and which incidents apply after event k.
func (s *session) sandboxState(d *doc, k sim.EventID) error {
	box := s.script.Cluster.Protocol.Sandbox
	if box == nil {
		return say.Errorf("sandbox: %s has no sandbox", s.script.Cluster.Protocol.Name)
	}
	w, err := s.rec.Seek(k)
	if err != nil {
		return err
	}
	d.klist("values", func() {
		for _, setting := range box.Settings {
			d.str(s.script.Cluster.Setting(setting.Param))
		}
	})
	open := w.Ending() == nil && (s.mirror == nil || s.plays()) && s.challenge == nil
	snapshot, applies := w.Snapshot(nil), make([]bool, len(box.Incidents))
	for i, in := range box.Incidents {
		applies[i] = open && len(in.Lines(snapshot)) > 0
	}
	d.klist("available", func() {
		for i := range box.Incidents {
			if open && !applies[i] { // this seeks, which invalidates the snapshot
				_, _, applies[i] = sandbox.Rewind(s.rec, k, &box.Incidents[i])
			}
			d.bool(applies[i])
		}
	})
	return nil
}

// incident applies one of the sandbox's incidents after event k, as act does. args are the event, the time and the incident's index.
// A mirror only says where the incident applies, for the room's log.
func (s *session) incident(d *doc, k sim.EventID, args []string) error {
	t, err := numberOf(args, 1)
	if err != nil {
		return err
	}
	i, err := numberOf(args, 2)
	if err != nil {
		return err
	}
	p := s.script.Cluster.Protocol
	incidents := sandbox.Of(p).Incidents
	if i >= int64(len(incidents)) {
		return say.Errorf("incident: %s has no incident %d", p.Name, i)
	}
	if s.challenge != nil {
		return errors.New("incident: incidents are not available in a challenge")
	}
	earlier, at, rewound := sandbox.Rewind(s.rec, k, &incidents[i])
	if rewound {
		k, t = earlier, int64(at)
	}
	w, err := s.rec.Seek(k)
	if err != nil {
		return err
	}
	pressed := w.Count()
	if incidents[i].When != nil {
		if c := w.Checkpoint(); c != nil {
			w = c
			sandbox.Await(w, &incidents[i])
		}
	}
	actions, chapter, err := s.script.ResolveIncident(w, &incidents[i])
	if err != nil {
		return err
	}
	waited := w.Count() > pressed
	if rewound {
		d.kint("rewound", int64(at))
	}
	if s.mirror != nil {
		where := s.position(pressed, engine.Time(t))
		if waited {
			where = w.Position()
		}
		d.kat("at", where)
		return nil
	}
	if waited {
		if err := s.drive(k); err != nil {
			return err
		}
		s.shown.truncate(s.shown)
		s.retract(int(pressed))
		for s.rec.Head().Count() < w.Count() && s.rec.Next(w.Now()) {
		}
		k, t = w.Count(), int64(w.Now())
	}
	mark, err := s.perform(k, engine.Time(t), actions)
	if err != nil {
		return err
	}
	mark.Chapter = chapter
	s.shown.marks = append(s.shown.marks, mark)
	s.shown.until = mark.At.At + engine.Time(sandbox.Settle(p))
	if !waited { // otherwise the reader watches the protocol get to that phase
		pressed = s.rec.Head().Count()
	}
	s.run(d, pressed)
	return nil
}

// truncate sets a branch's chapter lines and milestones to those of another that its recording still covers.
func (b *branch) truncate(of *branch) {
	head := b.rec.Head()
	b.marks = scenario.MarksUpTo(of.marks, head.Now(), head.Actions())
	b.milestones = scenario.MilestonesUpTo(of.milestones, head.Count())
}
