package roomlog

import (
	"slices"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/engine/say"
	"quorumlab/protocols/scenario"
	"quorumlab/protocols/sim"
)

// FreezeSpeed is how many times faster than its own time a room may run before nobody acts precisely any more.
const FreezeSpeed = 4

// An Act is an action that counts, with the position at which it is done. Whether it makes sense there the run says.
type Act struct {
	sim.Placed
	N   int           // its entry
	By  int           // its author; 0: the opening, or the room itself
	For engine.NodeID // the node that its author owns, if he did it as the owner: its message has to be for that node

	// From PlayingVersion on, Action is usually nil and one of these says what is done. The run reads it.
	Line     string // an action
	Incident string // the name of one of the sandbox's incidents
	Script   string // SkipGoal or StopScript
}

// act does an action where the clock stands, or where its author saw it stand if the room stops there.
func (r *Room) act(e *Entry) Void {
	if v := r.current(e); v.Reason != "" {
		return v
	}
	a, class, err := r.read(e)
	if err != nil {
		return malformed(err)
	}
	freezes, drives := r.freezes(), r.rights(e.By)&CanDrive != 0
	if e.Hold && !freezes && r.until.N == 0 && !drives {
		return lacking(CanDrive)
	}
	owns := a.For != 0 && e.By != 0 && r.Owner(a.For) == e.By && r.plays(r.participant(e.By))
	if !owns {
		a.For = 0
		if v := r.charge(e.By, class); v.Reason != "" {
			return v
		}
	}
	switch hold := e.Hold || freezes; {
	case owns && r.until.Again && hold:
		r.await(r.seen(e.At))
	case owns && r.until.Again && !r.Running():
		r.await(r.now())
	case hold:
		r.halt(r.seen(e.At))
	case drives && r.Auto() && r.Running() && r.until.N == 0: // the pace may have skipped a wait since
		r.resume(r.seen(e.At))
	}
	var v Void
	if a.At, v = r.place(e, r.now()); v.Reason == "" {
		a.N, a.By = r.n, e.By
		r.add(a)
	}
	return v
}

// read returns an entry's action and its class. For is the node whose owner may do it.
func (r *Room) read(e *Entry) (a Act, class string, err error) {
	if r.playing() {
		a, class, owners := skim(e.Do)
		if owners && e.Node != "" {
			a.For, err = engine.ParseID(e.Node)
		}
		return a, class, err
	}
	if a.Action, err = action(r.Scenario(r.Branch()), e.Do); err == nil {
		err = r.admits(a.Action)
	}
	if err != nil {
		return a, "", err
	}
	a.For, err = concerned(a.Action, r.System().ResolveText(e.Node))
	return a, Class(a.Action), err
}

// freezes tells whether every act stops the room now.
func (r *Room) freezes() bool {
	num, den := r.Speed()
	return r.Running() && !r.Auto() && num > FreezeSpeed*den && slices.Contains(r.rules, Freeze)
}

// do puts an action into the branch shown, where the clock stands, or after the last act if that is later.
func (r *Room) do(a sim.Action, by int, node engine.NodeID) {
	r.add(Act{Placed: sim.Placed{At: later(r.now(), r.shown().floor()), Action: a}, N: r.n, By: by, For: node})
}

// add appends an act to the branch shown.
func (r *Room) add(a Act) {
	r.shown().add(a)
	r.bytes += actBytes + listBytes(a.Action)
	if r.pace != nil {
		r.repace(nil)
	}
	if u := &r.until; u.N > 0 && r.Running() { // what follows may differ now: a claim is void, the wish stands
		u.Found = false
		r.clock().stop = u.Limit
	}
}

// actBytes is about what an act takes beside its text.
const actBytes = 64

// listBytes is about what an action takes for the nodes that it names by ranges, of which its text has but two.
func listBytes(a sim.Action) (n int) {
	const few, each = 16, 4
	switch a := a.(type) {
	case sim.Partition:
		for _, group := range a.Groups {
			n += each * max(0, len(group)-few)
		}
	case sim.Load:
		n = each * max(0, len(a.To)-few)
	}
	return n
}

// asked bounds what an action may ask of those who run it.
var asked = scenario.Bounds{Events: 250_000, Bytes: 256 << 20}

// action reads a scenario line that does something.
func action(s *scenario.Script, line string) (sim.Action, error) {
	if len(line) > LineMax {
		return nil, say.Errorf("action is too long: the limit is %d bytes, got %d", LineMax, len(line))
	}
	words, err := engine.Words(line)
	if err != nil {
		return nil, err
	}
	a, err := s.ParseAction(words)
	if err != nil {
		return nil, err
	}
	return a, asked.CheckAction(a)
}

// concerned is the node whose owner may do an action, 0 for an action that is no owner's. A message's line does not say whom it
// is for: its entry does, and the run refuses it if that is wrong.
func concerned(a sim.Action, node string) (engine.NodeID, error) {
	switch a := a.(type) {
	case sim.Fire:
		return a.Node, nil
	case sim.Manual:
		return a.Node, nil
	case sim.Decide:
		return a.Node, nil
	}
	if _, ok := message(a); ok && node != "" {
		return engine.ParseID(node)
	}
	return 0, nil
}

// message is the one that an action of an owner delivers, drops or delays.
func message(a sim.Action) (m sim.MsgID, ok bool) {
	switch a := a.(type) {
	case sim.Deliver:
		return a.Msg, true
	case sim.Drop:
		return a.Msg, true
	case sim.Delay:
		return a.Msg, true
	}
	return 0, false
}
