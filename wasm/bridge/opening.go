package bridge

import (
	"slices"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/scenario"
	"quorumlab/protocols/sim"
	"quorumlab/wasm/internal/convert"
	"quorumlab/wasm/internal/schema"
)

// taken is the branch shown as a take of its own, up to where a world of it has come.
func (s *session) taken(w *sim.World) scenario.Take {
	marks := scenario.MarksUpTo(s.shown.marks, w.Now(), w.Actions())
	return scenario.Take{Name: scenario.Main, Actions: s.rec.Actions()[:w.Actions()], Until: -1, Marks: marks}
}

// Opening are the members of a room's first entry: the branch shown up to event k, when it is t. For a room in which the scenario plays,
// it is the whole branch.
func (s *session) Opening(r *schema.Request) (*schema.Opening, error) {
	k, t, err := momentOf(r.Args)
	if err != nil {
		return nil, err
	}
	w, err := s.rec.Seek(s.afterSetup(k))
	if err != nil {
		return nil, err
	}
	script := s.script.Recorded([]scenario.Take{s.taken(w)})
	if slices.Contains(r.Args, "plays") {
		script = s.whole()
	}
	return &schema.Opening{Scenario: schema.Source(script.String()), At: convert.At(s.position(w.Count(), t))}, nil
}

// moment is a scenario that ends at event k, when it is t.
func (s *session) moment(k sim.EventID, t engine.Time) (string, error) {
	w, err := s.rec.Seek(k)
	if err != nil {
		return "", err
	}
	take := s.taken(w)
	take.Until = max(t, s.rec.PositionOf(w.Count()).At)
	if w.Checkpoint().Next(take.Until) { // no line ends amid a moment
		take.Until--
	}
	return s.script.Recorded([]scenario.Take{take}).String(), nil
}

// written is the run as a scenario: up to a moment, where args have one, or as far as there is one.
func (s *session) written(args []string) (string, error) {
	if len(args) == 2 {
		k, err := numberOf(args, 0)
		if err != nil {
			return "", err
		}
		t, err := numberOf(args, 1)
		if err != nil {
			return "", err
		}
		return s.moment(sim.EventID(k), engine.Time(t))
	}
	if s.mirror == nil {
		return s.print(), nil
	}
	return s.export(len(args) > 0 && args[0] == "all")
}

func (s *session) Text(r *schema.Request) (*schema.TextResponse, error) {
	text, err := s.written(r.Args)
	return &schema.TextResponse{Text: schema.Source(text)}, err
}
