package roomlog

import (
	"strings"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/engine/say"
	"quorumlab/protocols/scenario"
	"quorumlab/protocols/sim"
)

// The commands of a script entry.
const (
	SkipGoal   = "skip" // stop waiting for the current line's goal
	StopScript = "stop" // drop the remaining lines
)

// A source is the scenario of a branch and of those that fork from it. From PlayingVersion on the fold keeps only its text, and it is
// parsed when someone asks for it.
type source struct {
	Origin
	text string
	who  []int // the author of each of its action lines

	parsed  bool
	script  *scenario.Script // what plays
	cluster *scenario.Script // the same without its lines
	err     error
}

// An Origin says where the scenario of a branch comes from.
type Origin struct {
	N     int    // the open or scenario entry
	Text  int    // the entry that has the text: the same, or a later revise or annotate
	Title string // of its protocol
}

// playing reports whether the room's scenarios play, and its fold is independent of protocols.
func (r *Room) playing() bool { return r.version >= PlayingVersion }

// parse reads a scenario for a room.
func (r *Room) parse(text string) (*scenario.Script, error) {
	s, err := scenario.Parse(text, r.lookup)
	if err == nil {
		err = asked.Check(s)
	}
	if err == nil && len(s.Branches) > 1 {
		err = say.Errorf("line %d: a room's scenario can't have branches", s.Branches[1].Line)
	}
	return s, err
}

// withoutLines returns a script's cluster, regions and disks.
func withoutLines(s *scenario.Script) *scenario.Script {
	return s.Recorded([]scenario.Take{{Name: scenario.Main, Until: -1}})
}

// Playing returns the script whose lines play in a branch. Before PlayingVersion that has no lines, since its actions are acts. The error
// is usually that the protocol is not among this reader's.
func (r *Room) Playing(branch int) (*scenario.Script, error) {
	s := r.branches[branch].source
	if s == nil {
		return nil, say.Errorf("roomlog: the room is not open yet")
	}
	if !s.parsed {
		s.parsed = true
		if s.script, s.err = r.parse(s.text); s.err == nil {
			s.cluster = withoutLines(s.script)
		}
	}
	return s.script, s.err
}

// Origin returns where a branch's scenario comes from, and whether a revision has replaced it.
func (r *Room) Origin(branch int) (o Origin, replaced bool) {
	b := &r.branches[r.Root(branch)]
	if b.source == nil {
		return o, false
	}
	o = b.source.Origin
	o.Text = max(o.Text, b.annotated)
	return o, b.replaced
}

// LastAct returns the entry of the last act that a branch does not share with its parent, or 0.
func (r *Room) LastAct(branch int) int { return r.branches[branch].last() }

// revised is the verdict on an entry about a scenario that a revision has replaced.
var revised = Void{Stale, "Someone else changed the scenario first."}

// changes returns why an entry may not change the whole run of the branch shown.
func (r *Room) changes(e *Entry) Void {
	if !r.unrestricted(e.By) {
		return void(NoRight, "You need permission for all actions to change this run.")
	}
	return r.current(e)
}

// current returns why an entry is not about the branch shown.
func (r *Room) current(e *Entry) Void {
	switch {
	case e.B == r.Branch():
		return Void{}
	case e.B >= 0 && e.B < len(r.branches) && r.branches[r.Root(e.B)].replaced:
		return revised
	}
	return void(Stale, "The room has switched to another branch.")
}

// revise replaces the scenario shown. Owners keep their nodes, and polls stay open.
func (r *Room) revise(e *Entry) Void {
	if v := r.changes(e); v.Reason != "" {
		return v
	}
	if e.Upto < r.shown().last() {
		return void(Stale, "Someone else changed the run first.")
	}
	if v := r.full(); v.Reason != "" {
		return v
	}
	e.Num, e.Den = r.Speed()
	b, v := r.root(e)
	if v.Reason != "" {
		return v
	}
	old, owners, hands := &r.branches[r.Root(r.Branch())], r.owners, r.shown().hands
	old.replaced, b.source.N, b.source.who = true, old.source.N, e.Who
	r.grow(b)
	r.owners = owners
	for _, h := range hands {
		if h.last.State == "on" && r.Owner(h.last.Node) != 0 {
			r.do(h.last, 0, 0)
		}
	}
	r.mind()
	if !e.Hold {
		r.resume(r.now())
	}
	return Void{}
}

// incident places one of the sandbox's incidents, and plays on. Its author has worked out where it applies: that is ahead of the clock
// if it waits for a phase of the protocol, and behind it if that phase is over.
func (r *Room) incident(e *Entry) Void {
	v := r.changes(e)
	switch {
	case v.Reason != "":
		return v
	case e.Do == "" || len(e.Do) > LineMax || !r.onBranch(e.At):
		return void(Malformed, "An incident needs a name and a time from 0 to %d.", int(r.most()))
	}
	now := r.now()
	at, v := r.place(e, *e.At)
	if v.Reason == "" {
		r.add(Act{Placed: sim.Placed{At: at}, Incident: e.Do, N: r.n, By: e.By})
		r.resume(earlier(now, at))
	}
	return v
}

// command skips the goal that the scenario waits for, or stops it.
func (r *Room) command(e *Entry) Void {
	if v := r.changes(e); v.Reason != "" {
		return v
	}
	if e.Do != SkipGoal && e.Do != StopScript {
		return void(Malformed, "Field \"do\" must be %s or %s.", SkipGoal, StopScript)
	}
	at, v := r.place(e, r.seen(e.At))
	if v.Reason == "" {
		r.add(Act{Placed: sim.Placed{At: at}, Script: e.Do, N: r.n, By: e.By})
		r.resume(at)
	}
	return v
}

// place returns where an act that is meant for a position is done. If that is before the branch's last act, and the author knew of that
// act and may drive, a new branch begins there. Otherwise it is done after that act.
func (r *Room) place(e *Entry, at sim.Position) (sim.Position, Void) {
	b := r.shown()
	if !at.Before(b.floor()) || e.Upto < max(1, b.last()) || r.rights(e.By)&CanDrive == 0 {
		return later(at, b.floor()), Void{}
	}
	running := r.Running()
	v := r.fork(&Entry{From: r.Branch(), At: &at})
	if v.Reason == "" && running {
		r.resume(at)
	}
	return at, v
}

// skim reads what the fold needs of an action without knowing its protocol: its class, whether the owner of a node may do it, and who
// drives a node afterwards. [Room.Check] has put the line in its canonical form.
func skim(line string) (a Act, class string, owners bool) {
	verb, _, _ := strings.Cut(line, " ")
	a.Line = line
	if words, err := engine.Words(line); err == nil && verb == "manual" {
		if m, err := sim.ParseActionIn(&engine.Protocol{}, nil, words); err == nil {
			a.Action = m
		}
	}
	return a, classOf(verb), verb == "deliver" || verb == "drop" || verb == "delay" || verb == "fire" || verb == "manual" || verb == "decide"
}

// skimAll reads the lines that a branch brings along, each of which begins with its time.
func (r *Room) skimAll(lines []string, from sim.Position) (acts []Act, err error) {
	for i, line := range lines {
		moment, rest, _ := strings.Cut(strings.TrimPrefix(line, "at "), " ")
		a, _, _ := skim(rest)
		if a.At, err = sim.ParsePosition(moment); err != nil || a.At.Before(from) || !r.onBranch(&a.At) {
			return nil, say.Errorf("line %d: the action needs a time from %v to %v", i+1, from, r.last().At)
		}
		acts, from = append(acts, a), a.At
	}
	return acts, nil
}
