package roomlog

import (
	"strings"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/engine/say"
	"quorumlab/protocols/scenario"
	"quorumlab/protocols/sim"
)

// Check judges what only a reader with the entry's protocol can, and returns the entry as it is to be written. From PlayingVersion on the
// fold reads no scenario, action or rule, so a log's writer calls this first; a run refuses whatever has got past it. For earlier
// versions it returns the entry as it is, unless that would change a recording.
func (r *Room) Check(e Entry) (Entry, Void) {
	var err error
	goesOn := r.playing() && (e.Is == "scenario" || e.Is == "revise")
	switch {
	case goesOn && r.participant(e.By) != nil && r.rights(e.By)&CanDrive == 0: // parsing is not free
		return e, lacking(CanDrive)
	case e.SelfContained() && r.participant(e.By) != nil && r.rights(e.By)&CanTeach == 0:
		return e, lacking(CanTeach)
	case goesOn, e.Is == "open" && r.version == 0 && e.V >= PlayingVersion:
		var s *scenario.Script
		if s, err = r.parse(e.Scenario); err == nil {
			e.Name = s.Cluster.Protocol.Title
		}
	case r.changesRecording(&e):
		err = sim.ErrReadOnly
	case !r.playing():
	case e.Is == "own":
		e.Node = r.System().ResolveText(e.Node)
	case e.Is == "act" || e.Is == "incident":
		err = r.checkIn(e.B, &e)
	case e.Is == "branch" || e.Is == "challenge":
		err = r.checkIn(e.From, &e)
	}
	if err != nil {
		v := malformed(err)
		v.Say = r.System().Display(v.Say)
		return e, v
	}
	return e, Void{}
}

// changesRecording reports whether an entry would act in a recording, branch from it, or hand out its hosts.
func (r *Room) changesRecording(e *Entry) bool {
	branch := r.Branch()
	switch e.Is {
	case "act", "incident", "script":
		branch = e.B
	case "branch", "challenge":
		branch = e.From
	case "own":
	default:
		return false
	}
	if branch < 0 || branch >= len(r.branches) {
		branch = r.Branch()
	}
	source := r.branches[branch].source
	return source != nil && scenario.IsRecording(source.text)
}

// checkIn checks an entry against the scenario of a branch. One that is not in the log yet is taken to fork from the branch shown.
func (r *Room) checkIn(branch int, e *Entry) error {
	if branch < 0 || branch >= len(r.branches) {
		branch = r.Branch()
	}
	s, err := r.Playing(branch)
	if err != nil {
		return err
	}
	switch p := s.Cluster.Protocol; e.Is {
	case "act":
		return checkAct(s, e)
	case "incident":
		_, err = findIncident(p, e.Do)
	case "challenge":
		err = r.checkChallenge(s, e)
	case "branch":
		if len(e.Acts) == 0 || len(e.Acts) > ActsMax || e.At == nil { // the fold says what is wrong
			return nil
		}
		var placed []sim.Placed
		placed, err = r.placed(s, e.Acts, *e.At)
		e.Acts = nil
		for _, a := range placed {
			e.Acts = append(e.Acts, "at "+a.At.String()+" "+sim.Line(a.Action))
		}
	}
	return err
}

// checkAct gives an act the form that skim reads.
func checkAct(s *scenario.Script, e *Entry) error {
	a, err := action(s, e.Do)
	if err != nil {
		return err
	}
	node, err := concerned(a, s.Cluster.Protocol.System.ResolveText(e.Node))
	if e.Node = ""; node != 0 {
		e.Node = node.String()
	}
	line := sim.Line(a)
	if verb, _, _ := strings.Cut(line, " "); verb == "manual" || !strings.HasPrefix(e.Do, verb+" ") {
		e.Do = line
	}
	return err
}

func findIncident(p *engine.Protocol, name string) (*engine.Incident, error) {
	if in := scenario.FindIncident(p, name); in != nil {
		return in, nil
	}
	return nil, say.Errorf("%s has no incident %s", p.Name, engine.Quote(name))
}
