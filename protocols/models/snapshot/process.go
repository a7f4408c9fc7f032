package snapshot

import (
	"maps"
	"slices"

	"quorumlab/protocols/engine"
)

const (
	initialBalance = 100
	snapshotsMax   = 8                       // beyond this, the oldest is discarded if it is complete
	markerDelay    = 20 * engine.Millisecond // under the marker-late bug
)

// A process holds a balance and its local snapshots.
type process struct {
	engine.Config[Params]
	money    int
	sent     map[engine.NodeID]int // transfers sent to each process
	received map[engine.NodeID]int
	last     int             // the highest snapshot number seen
	locals   []localSnapshot // oldest first
	noted    int             // the balance at the last Note; −1 if there was none
	notes    int             // how many there were
}

func (p *process) Step(in engine.Input, out *engine.Out) {
	switch e := in.Event.(type) {
	case engine.Start:
		p.money, p.noted = initialBalance, -1
		p.sent, p.received = map[engine.NodeID]int{}, map[engine.NodeID]int{}
	case Send:
		out.Return(in.Op, p.send(e, out))
	case Note:
		p.noted, p.notes = p.money, p.notes+1
		out.Remember(balanceNoted, "", int64(p.money))
		out.Note("% records its balance of % without sending markers.", p.ID, dollars(p.money))
		out.Return(in.Op, Done{})
	case Snapshot:
		p.initiate(in.Op, out)
	case Transfer:
		p.receive(in.From, e.Amount, out)
	case Marker:
		p.receiveMarker(in.From, e.Snapshot, out)
	case markers:
		out.Note("% sends its delayed markers.", p.ID)
		out.Broadcast(p.Peers(), Marker(e))
	}
}

func (p *process) send(s Send, out *engine.Out) any {
	switch {
	case s.To == p.ID:
		out.Note("% rejects the transfer: it can’t send money to itself.", p.ID)
		return NoSuchProcess{}
	case !slices.Contains(p.Peers(), s.To):
		out.Note("% rejects the transfer: there is no process %.", p.ID, s.To)
		return NoSuchProcess{}
	case s.Amount > p.money:
		out.Note("% rejects the transfer: it has only % and can’t send %.", p.ID, dollars(p.money), dollars(s.Amount))
		return NotEnough{p.money}
	}
	p.money -= s.Amount
	p.sent[s.To]++
	out.Note("% sends % to %.", p.ID, dollars(s.Amount), s.To)
	out.Send(s.To, Transfer{s.Amount})
	return Done{}
}

// initiate starts a snapshot, unless the process is still recording one.
func (p *process) initiate(op engine.OpID, out *engine.Out) {
	if latest := p.local(p.last); latest != nil && !latest.complete() {
		out.Note("% is still recording snapshot %, so it does not start another.", p.ID, p.last)
		latest.Asked = append(latest.Asked, op)
		return
	}
	out.Note("% initiates snapshot % and records its balance of %.", p.ID, p.last+1, dollars(p.money))
	out.Chapter("Snapshot % starts", p.last+1)
	started := p.record(p.last+1, out)
	started.Asked = append(started.Asked, op)
}

// record implements the marker-sending rule: record the state, then send a marker on each channel before any other message.
func (p *process) record(snapshot int, out *engine.Out) *localSnapshot {
	if len(p.locals) >= snapshotsMax && p.locals[0].complete() {
		p.locals = slices.Delete(p.locals, 0, 1)
	}
	started := localSnapshot{Snapshot: snapshot, Money: p.money, Sent: maps.Clone(p.sent), Received: maps.Clone(p.received)}
	for _, id := range p.Peers() {
		started.Channels = append(started.Channels, channel{From: id, Open: true})
	}
	out.Remember(balanceRecorded, dollars(p.money), int64(snapshot))
	p.locals, p.last = append(p.locals, started), max(p.last, snapshot)
	if p.Params.MarkerLate {
		out.SetTimer(markers{snapshot}, markerDelay)
	} else {
		out.Broadcast(p.Peers(), Marker{snapshot})
	}
	return &p.locals[len(p.locals)-1]
}

// receiveMarker implements the marker-receiving rule.
func (p *process) receiveMarker(from engine.NodeID, snapshot int, out *engine.Out) {
	own := p.local(snapshot)
	if own == nil {
		out.Note("% receives its first marker, from %, and records its balance of %.", p.ID, from, dollars(p.money))
		out.Chapter("% gets a marker", p.ID)
		own = p.record(snapshot, out)
	}
	c := own.from(from)
	if !c.Open {
		return
	}
	c.Open = false
	if own.complete() {
		out.Remember(markersComplete, "", int64(snapshot))
		out.Note("% has received a marker on every channel and finishes recording snapshot %.", p.ID, snapshot)
		if len(own.Asked) > 0 {
			out.Chapter("% has all markers", p.ID)
		}
		for _, op := range own.Asked {
			out.Return(op, Done{})
		}
		own.Asked = nil
	}
}

// receive credits a transfer, and adds it to every snapshot that is still recording its channel.
func (p *process) receive(from engine.NodeID, amount int, out *engine.Out) {
	p.money += amount
	p.received[from]++
	recorded := false
	for i := range p.locals {
		if c := p.locals[i].from(from); c.Open {
			c.Transfers++
			c.Money += amount
			out.Remember(transferRecorded, dollars(amount)+" from "+from.String(), int64(p.locals[i].Snapshot))
			recorded = true
		}
	}
	if recorded {
		out.Note("% receives % from % and records it as in flight on that channel.", p.ID, dollars(amount), from)
	} else {
		out.Note("% receives % from %.", p.ID, dollars(amount), from)
	}
}

// local returns the process's local snapshot with that number, or nil.
func (p *process) local(snapshot int) *localSnapshot {
	i := slices.IndexFunc(p.locals, func(s localSnapshot) bool { return s.Snapshot == snapshot })
	if i < 0 {
		return nil
	}
	return &p.locals[i]
}
