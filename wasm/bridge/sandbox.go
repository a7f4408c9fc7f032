package bridge

import (
	"errors"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/engine/say"
	"quorumlab/protocols/scenario"
	"quorumlab/protocols/sim"
	"quorumlab/wasm/internal/convert"
	"quorumlab/wasm/internal/explain/sandbox"
	"quorumlab/wasm/internal/schema"
)

// declareSandbox returns a protocol's sandbox, if it has one.
func declareSandbox(box *engine.Sandbox) *schema.SandboxDecl {
	if box == nil {
		return nil
	}
	out := &schema.SandboxDecl{Question: box.Question, RewindReason: box.RewindReason, Warmup: box.Warmup, Settle: box.Settle}
	for _, s := range box.Settings {
		out.Settings = append(out.Settings, schema.SettingDecl{Param: s.Param, Name: s.Name, Choices: s.Choices})
	}
	for _, in := range box.Incidents {
		out.Incidents = append(out.Incidents, schema.IncidentDecl{Name: scenario.IncidentName(&in), Title: in.Title, Icon: in.Icon})
	}
	return out
}

// Sandbox returns the sandbox's settings, and which incidents apply after event k.
func (s *session) Sandbox(r *schema.Request) (*schema.SandboxState, error) {
	k, err := eventOf(r.Args, 0)
	if err != nil {
		return nil, err
	}
	box := s.script.Cluster.Protocol.Sandbox
	if box == nil {
		return nil, say.Errorf("sandbox: %s has no sandbox", s.script.Cluster.Protocol.Name)
	}
	k = s.afterSetup(k)
	w, err := s.rec.Seek(k)
	if err != nil {
		return nil, err
	}
	if s.isPlanned(r) {
		return s.plannedControls(w, k), nil
	}
	var values []string
	for _, setting := range box.Settings {
		values = append(values, s.script.Cluster.Setting(setting.Param))
	}
	open := w.Ending() == nil && (s.mirror == nil || s.plays()) && s.challenge == nil
	snapshot, applies := w.Snapshot(nil), make([]bool, len(box.Incidents))
	for i, in := range box.Incidents {
		applies[i] = open && len(in.Lines(snapshot)) > 0 && s.wouldApply(w, &in)
	}
	for i := range box.Incidents {
		if open && !applies[i] { // this seeks, which invalidates the snapshot
			_, _, applies[i] = sandbox.Rewind(s.rec, k, &box.Incidents[i])
		}
	}
	return &schema.SandboxState{Values: values, Available: applies}, nil
}

// Incident applies one of the sandbox's incidents after event k, as act does.
// A mirror only says where the incident applies, for the room's log.
func (s *session) Incident(r *schema.Request) (*schema.IncidentResponse, error) {
	k, t, err := momentOf(r.Args)
	if err != nil {
		return nil, err
	}
	i, err := numberOf(r.Args, 2)
	if err != nil {
		return nil, err
	}
	p := s.script.Cluster.Protocol
	incidents := sandbox.Of(p).Incidents
	if i >= int64(len(incidents)) {
		return nil, say.Errorf("incident: %s has no incident %d", p.Name, i)
	}
	if s.challenge != nil {
		return nil, errors.New("incident: incidents are not available in a challenge")
	}
	k = s.afterSetup(k)
	if s.isPlanned(r) {
		place, err := s.rehearse(k, t, &incidents[i])
		return &schema.IncidentResponse{Place: place}, err
	}
	var rewound *engine.Time
	if earlier, at, ok := sandbox.Rewind(s.rec, k, &incidents[i]); ok {
		k, t, rewound = earlier, at, &at
	}
	w, err := s.rec.Seek(k)
	if err != nil {
		return nil, err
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
		return nil, err
	}
	waited := w.Count() > pressed
	if s.mirror != nil {
		where := s.position(pressed, t)
		if waited {
			where = w.Position()
		}
		return &schema.IncidentResponse{Place: &schema.IncidentPlace{Rewound: rewound, At: convert.At(where)}}, nil
	}
	if waited {
		if err := s.drive(k); err != nil {
			return nil, err
		}
		s.shown.truncate(s.shown)
		s.retract(int(pressed))
		for s.rec.Head().Count() < w.Count() && s.rec.Next(w.Now()) {
		}
		k, t = w.Count(), w.Now()
	}
	mark, err := s.perform(k, t, actions)
	if err != nil {
		return nil, err
	}
	mark.Chapter = chapter
	s.shown.marks = append(s.shown.marks, mark)
	s.shown.until = mark.At.At + engine.Time(sandbox.Settle(p))
	if !waited { // otherwise the reader watches the protocol get to that phase
		pressed = s.rec.Head().Count()
	}
	run := s.run(pressed)
	run.Rewound = rewound
	return &schema.IncidentResponse{Run: run}, nil
}

// wouldApply reports whether an incident that is pressed in w would get to its phase, and none of its actions be refused.
func (s *session) wouldApply(w *sim.World, in *engine.Incident) bool {
	c := w.Checkpoint()
	if c == nil {
		return len(scenario.IncidentLines(w, in)) > 0
	}
	sandbox.Await(c, in)
	actions, _, err := s.script.ResolveIncident(c, in)
	return err == nil && s.tryIn(c, c.Now(), actions) == nil
}

// truncate sets a branch's chapter lines and milestones to those of another that its recording still covers.
func (b *branch) truncate(of *branch) {
	head := b.rec.Head()
	b.marks = scenario.MarksUpTo(of.marks, head.Now(), head.Actions())
	b.milestones = scenario.MilestonesUpTo(of.milestones, head.Count())
}
