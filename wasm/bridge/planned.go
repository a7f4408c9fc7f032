package bridge

import (
	"slices"
	"strconv"
	"strings"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/engine/say"
	"quorumlab/protocols/play/roomlog"
	"quorumlab/protocols/scenario"
	"quorumlab/protocols/sim"
	"quorumlab/wasm/internal/convert"
	"quorumlab/wasm/internal/explain/sandbox"
	"quorumlab/wasm/internal/schema"
)

// isPlanned reports whether a request is about a class plan's run. That is a lesson's scenario, for which the sandbox's
// incidents were not written, and its lines go on playing around them.
func (s *session) isPlanned(r *schema.Request) bool {
	return s.plays() && slices.Contains(r.Args, "planned")
}

// rehearse returns where an incident that is pressed after event k, at time t, applies in full. It works on copies, so
// the mirror learns nothing of the future.
func (s *session) rehearse(k sim.EventID, t engine.Time, in *engine.Incident) (*schema.IncidentPlace, error) {
	place := &schema.IncidentPlace{}
	if earlier, at, ok := sandbox.Rewind(s.rec, k, in); ok {
		k, t, place.Rewound = earlier, at, &at
	}
	w, err := s.rec.Seek(k)
	if err != nil {
		return nil, err
	}
	if !fitsTitle(in, w.Snapshot(nil)) {
		return nil, say.Errorf("%q needs a cluster of another size", in.Title)
	}
	at := s.position(w.Count(), t)
	waits := len(in.Lines(w.Snapshot(nil))) > 0 && len(scenario.IncidentLines(w, in)) == 0
	if waits {
		if w, err = s.awaitPhase(at, in); err != nil {
			return nil, err
		}
		at = w.Position()
	}
	actions, _, err := s.script.ResolveIncident(w, in)
	if err != nil {
		return nil, err
	}
	if trial := w.Checkpoint(); trial != nil {
		for _, a := range actions {
			if err := trial.Apply(a); err != nil {
				return nil, say.Errorf("%q does not apply to this cluster: %w", in.Title, err)
			}
		}
	}
	place.At = convert.At(at)
	return place, nil
}

// awaitPhase is like [sandbox.Await] from a position of the branch shown, but the scenario's lines play meanwhile.
func (s *session) awaitPhase(from sim.Position, in *engine.Incident) (*sim.World, error) {
	run, err := s.mirror.room.Run(s.shown.n)
	if err != nil {
		return nil, err
	}
	for run.Step(from) {
	}
	w := run.Recording().Head()
	limit := sim.Position{At: from.At + engine.Time(sandbox.Settle(w.Protocol())), Place: roomlog.All}
	for len(scenario.IncidentLines(w, in)) == 0 && run.Step(limit) {
		for run.Step(w.Position()) { // at the same position, the scenario acts before people
		}
	}
	return w, nil
}

// fitsTitle reports whether a cluster has as many servers as a title such as "Partition 2–3" counts.
func fitsTitle(in *engine.Incident, s *engine.Snapshot) bool {
	left, right, _ := strings.Cut(in.Title[strings.LastIndex(in.Title, " ")+1:], "–")
	minority, leftErr := strconv.Atoi(left)
	majority, rightErr := strconv.Atoi(right)
	if leftErr != nil || rightErr != nil {
		return true
	}
	return len(s.Select(func(m engine.Member) bool { return !m.Outside })) == minority+majority
}

// plannedControls is [session.Sandbox] for a class plan's run, whose world after event k is w.
func (s *session) plannedControls(w *sim.World, k sim.EventID) *schema.SandboxState {
	box, state, open := w.Protocol().Sandbox, &schema.SandboxState{}, w.Ending() == nil
	for _, setting := range box.Settings {
		state.Values = append(state.Values, s.currentValue(w, setting))
	}
	for i := range box.Incidents { // this seeks, which invalidates w
		_, err := s.rehearse(k, 0, &box.Incidents[i])
		state.Available = append(state.Available, open && err == nil)
	}
	return state
}

// currentValue returns a setting's value in a world. A lesson may change it during the run, or leave it to the protocol.
func (s *session) currentValue(w *sim.World, setting engine.Setting) string {
	value := s.script.Cluster.Setting(setting.Param)
	for _, form := range []any{w.Settings(), w.Params()} {
		fields, _ := engine.Describe(form)
		if i := engine.FieldIndex(fields, setting.Param); i >= 0 {
			value = fields[i].Value
		}
	}
	if value == "0ms" && !slices.Contains(setting.Choices, value) { // it stands for none, or for one that is derived
		return "default"
	}
	return value
}
