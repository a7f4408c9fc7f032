// Package machine has the nodes of a system. A Server hosts one node of a part. A Process is an instance of a service: it runs handlers,
// and hosts the clients, consumers and circuit breakers that they use. The hosted nodes, or guests, are the engines' own and know nothing
// of this: only the addresses of their messages are translated.
//
// A process interprets the plan's steps. One run of a handler is a task, which has the variables, and each statement in progress is
// a frame. A node can't block, so a statement that waits leaves its frame in the process's state, and a later input finishes it:
//
//	on order                    a request arrives, and starts a task
//	  timeout 1s                a frame, with a timer
//	    call db put key=$id     a frame inside that one; a guest, the database's client, gets the command
//
// When the client returns, the call's frame finishes, then the timeout's, and then the task responds. If the timer fires first, both
// frames are discarded and the task fails, but the put may still take effect. Tasks and frames are plain data, so the simulator can
// copy a process in the middle of a handler.
//
// Visitors are a process too, and they run the audit. If work may still be in progress, it first surveys the machines: it asks
// each which jobs it holds, in rounds, until the requests have drained or its time is up. Then it runs the handler `on audit` for
// each request, and keeps a [Verdict] for those that are lost, duplicated or otherwise wrong. Apart from that, each process notes
// what it sees of each request, as [Evidence] for package findings.
package machine

import (
	"slices"

	"quorumlab/protocols/compose/internal/plan"
	"quorumlab/protocols/engine"
	"quorumlab/protocols/engine/canon"
	"quorumlab/protocols/internal/backlog"
)

// wiring is what a machine knows from birth. It is no part of its state.
type wiring struct {
	canon.Const
	birth    engine.Birth
	plan     *plan.Plan
	machine  *plan.Machine
	settings *plan.Settings
	watcher  Watcher // nil except in a replay that follows requests
}

// New makes the node for one of a plan's machines.
func New(p *plan.Plan, b engine.Birth) engine.Node {
	w := wiring{birth: b, plan: p, machine: p.Machine(b.ID), settings: p.Settings}
	if s, ok := b.Params.(*plan.Settings); ok {
		w.settings = s
	}
	if w.machine.Service == nil {
		return &Server{wiring: w}
	}
	return &Process{wiring: w}
}

// Guest returns the node in a seat, given its machine's node. It is nil if the machine is down, or if a service stands in for the node.
func Guest(host engine.Node, seat *plan.Seat) (guest engine.Node) {
	FindGuest(host, seat, &guest)
	return guest
}

// FindGuest is like Guest, and is faster if *guest is already right: invariants ask after each step, and converting to an interface is
// slow in WebAssembly.
func FindGuest(host engine.Node, seat *plan.Seat, guest *engine.Node) {
	var found any
	switch m := host.(type) {
	case *Server:
		found = m.guest
	case *Process:
		if m.guests != nil {
			found = m.guests[seat.Index]
		}
	}
	if found != any(*guest) {
		*guest, _ = found.(engine.Node)
	}
}

// newGuest makes the node for a seat.
func (w *wiring) newGuest(seat *plan.Seat) engine.Node {
	part := seat.Part
	b := engine.Birth{ID: seat.ID, Members: part.Members, Params: w.settings.Params[part.Index], Seed: w.birth.Seed, Region: w.birth.Region}
	for i := 0; w.birth.Regions != nil && i < len(part.Members); i++ {
		region := w.birth.Region
		if at := slices.Index(w.birth.Members, part.MachineID(part.Members[i])); at >= 0 {
			region = w.birth.Regions[at]
		}
		b.Regions = append(b.Regions, region)
	}
	guest := seat.Role.New(b)
	if part.Groups != nil {
		guest.(backlog.Grouped).SetGroups(part.Groups)
	}
	return guest
}

func (w *wiring) configure(seat *plan.Seat, guest any) {
	if c, ok := guest.(interface{ Configure(params any) }); ok {
		c.Configure(w.settings.Params[seat.Part.Index])
	}
}

// address points a guest's message at the receiver's machine. A message between a service and a server has the scope of the service's
// seat, in either direction.
func address(from *plan.Seat, e *engine.Effect) {
	to := from.Part.Seat(e.To)
	switch {
	case to == nil || from.Use != plan.Server && to.Use != plan.Server:
		panic("a node of " + from.Part.Name + " sends to " + e.To.String() + ", which it can't reach in a system")
	case to.Use != plan.Server:
		e.Key = to.Guest.Scope + e.Key
	}
	e.To = to.Machine.ID
}

// send sends a message on behalf of a seat.
func send(from *plan.Seat, to engine.NodeID, message any, out *engine.Out) {
	out.Send(to, message)
	e := &out.Effects()[len(out.Effects())-1]
	e.Key = from.Guest.Scope
	address(from, e)
}

// A Fact is what a guest has observed, for the monitors of its part. It is never encoded: the trace keeps the guest's own fact.
type Fact struct {
	Seat  *plan.Seat
	Scope string
	Body  any
}

// Text prints the guest's own fact. Printing the fields would never end, because a seat and its part point to each other.
func (f Fact) Text() string {
	return engine.Sprint("%.% %", f.Seat.Part.Name, f.Seat.ID.String(), f.Scope) + engine.TextOf(f.Body)
}

func attribute(seat *plan.Seat, e *engine.Effect) {
	e.Body, e.Key = Fact{seat, e.Key[len(seat.Guest.Scope):], e.Body}, ""
}
