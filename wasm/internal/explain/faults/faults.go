// Package faults groups a run's actions into faults and repairs, describes them, and says how to undo those that last.
//
// A scenario has single actions, but a reader thinks in whole faults: one partition may be several cut links. [Of] merges the
// actions that belong together into a [Change], and pairs each repair with the faults that it ends:
//
//	at 1s cut n1 n2      change 0, a fault
//	at 1s cut n1 n3      also change 0: the same kind of action at the same time
//	at 2s crash n2       change 1, a fault
//	at 3s restart n2     change 2, a repair that ends change 1
//
// At 4 s, [Run.Lasts] holds for change 0 alone. All actions of an incident, which is one of a sandbox's buttons, are one change too.
// Package story reruns a run without whole changes, so it never blames half of a partition.
//
// Any action that is not a repair counts as a fault, whatever its verb, unless it belongs to the run's setup or workload. Only a rerun
// can show that it is harmless.
package faults

import (
	"slices"
	"strings"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/scenario"
	"quorumlab/protocols/sim"
	"quorumlab/wasm/internal/explain/sandbox"
)

// A Change is one fault or one repair: an incident, a click, or the lines that together split the network.
type Change struct {
	At      engine.Time
	Actions []int    // indexes of the run's actions, in order; never empty
	Lines   []string // of those actions
	Repair  bool

	// Command is the command or the load that the change consists of, or nil. Request says that it is one that clients send.
	Command sim.Action
	Request bool

	// Mark is the incident's chapter line, or nil if the actions are not an incident.
	Mark *scenario.Mark

	// Ends are the indexes of the earlier faults that a repair ends, wholly or in part.
	Ends []int
	// open are those of a fault's lines that no later change has ended.
	open []string
	// repairedAt is when a later change last ended one of them, or 0.
	repairedAt engine.Time
	// byHand says that it has the steps of a run in which a person or a search orders every event.
	byHand bool
}

// A Run is a run's actions, as faults and repairs. The setup and the workload are left out.
type Run struct {
	Changes []Change // in the order of their first actions

	setup []string // the lines that shape the healthy cluster, although they look like faults
}

// Of groups the actions of a run of a protocol.
func Of(p *engine.Protocol, actions []sim.Placed, marks []scenario.Mark) *Run {
	r, loaded := &Run{}, false
	for i, a := range actions {
		line := sim.Line(a.Action)
		to, command := commandOf(a.Action)
		mark := incidentOf(marks, i)
		switch {
		case mark != nil && mark.First == i:
			in := scenario.FindIncident(p, mark.Incident)
			r.Changes = append(r.Changes, Change{At: a.At.At, Mark: mark, Repair: in != nil && in.Repairs})
			r.Changes[len(r.Changes)-1].add(i, line)
		case mark != nil:
			r.Changes[len(r.Changes)-1].add(i, line)
		case sim.AtStart(a.Action), a.At.At == 0 && (command != nil || isSetup(p, line)):
			r.setup = append(r.setup, line)
		case command != nil:
			_, controls := command.(engine.Control)
			if loaded || controls || !isClient(p, to) { // without an earlier load, the clients' requests are the workload
				r.Changes = append(r.Changes, Change{At: a.At.At, Command: a.Action, Request: !controls && isClient(p, to)})
				r.Changes[len(r.Changes)-1].add(i, line)
			}
		default:
			r.addPlain(i, a.At.At, line)
		}
		loaded = loaded || verbOf(line) == "load"
	}
	r.pair()
	return r
}

func (c *Change) add(action int, line string) {
	c.Actions = append(c.Actions, action)
	c.Lines = append(c.Lines, line)
}

// commandOf returns what a command or a load gives to a node, and the first such node. It returns nil for other actions.
func commandOf(a sim.Action) (to engine.NodeID, command any) {
	switch a := a.(type) {
	case sim.Command:
		return a.To, a.Event
	case sim.Load:
		return a.To[0], a.Event
	}
	return 0, nil
}

func isClient(p *engine.Protocol, id engine.NodeID) bool {
	return slices.ContainsFunc(p.Roles, func(r engine.Role) bool { return r.Letter == id.Letter() && r.Outside })
}

// incidentOf returns the incident that an action belongs to, or nil.
func incidentOf(marks []scenario.Mark, action int) *scenario.Mark {
	for i := range marks {
		if m := &marks[i]; m.Incident != "" && m.First <= action && action < m.First+m.Count {
			return m
		}
	}
	return nil
}

// isSetup reports whether a line at time 0 describes the network, or is of a kind that the protocol's sandbox starts with.
func isSetup(p *engine.Protocol, line string) bool {
	verb := verbOf(line)
	return verb == "link" || strings.Contains(sandbox.Of(p).Scenario, "\n"+verb+" ")
}

// addPlain adds an action that is neither a command nor a part of an incident.
func (r *Run) addPlain(action int, at engine.Time, line string) {
	verb := verbOf(line)
	takesOver := at == 0 && (verb == "manual" || line == "hold")
	byHand := slices.IndexFunc(r.Changes, func(c Change) bool { return c.byHand })
	if byHand >= 0 && (takesOver || verb == "deliver" || verb == "fire" || verb == "choose") {
		r.Changes[byHand].add(action, line)
		return
	}
	repair := r.restores(line)
	for i := len(r.Changes) - 1; i >= 0 && r.Changes[i].At == at; i-- {
		c := &r.Changes[i]
		sameDirection := c.Repair == repair || verb == "release" && !c.Repair // a hold that ends at once only selects messages
		if c.Mark == nil && !c.byHand && sameDirection && familyOf(verb) != "" && familyOf(verb) == familyOf(verbOf(c.Lines[0])) {
			c.add(action, line)
			return
		}
	}
	r.Changes = append(r.Changes, Change{At: at, Actions: []int{action}, Lines: []string{line}, Repair: repair, byHand: takesOver})
}

// familyOf names the actions that are one change if they happen at the same time. It returns "" for an action that stands alone.
func familyOf(verb string) string {
	switch verb {
	case "cut", "link", "heal":
		return verb
	case "hold", "release", "drop", "delay", "duplicate":
		return "messages"
	}
	return ""
}

// restores reports whether a line ends a fault.
func (r *Run) restores(line string) bool {
	switch verb := verbOf(line); verb {
	case "slow":
		return valueOf(line, "speed") == "100%"
	case "manual":
		return strings.HasSuffix(line, " off")
	case "link":
		return line == normalLink(line) || slices.Contains(r.setup, line)
	case "skew":
		return line == r.normalClock(subjectOf(line))
	default:
		return engine.IsRepair(engine.Moment{Name: verb})
	}
}

func verbOf(line string) string {
	verb, _, _ := strings.Cut(line, " ")
	return verb
}

// subjectOf returns a line's first argument.
func subjectOf(line string) string {
	_, rest, _ := strings.Cut(line, " ")
	return verbOf(rest)
}

// valueOf returns the value of one of a line's settings, or "".
func valueOf(line, key string) string {
	_, rest, _ := strings.Cut(line, " "+key+"=")
	return verbOf(rest)
}
