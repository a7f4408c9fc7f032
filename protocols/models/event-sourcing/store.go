package eventsourcing

import (
	"slices"

	"quorumlab/protocols/engine"
)

// store is the event store.
type store struct {
	engine.Config[Params]
	events      []Event // persisted
	state       Account // the state after all events
	snapshot    Account // persisted; zero if there is none
	edits       []int
	subscribers []subscriber

	// Indexes of events.
	balances []int          // balances[n] is the balance after the first n
	versions map[Name][]int // by operation
}

// Disk keys.
const (
	onDiskEvents   = "events"
	onDiskSnapshot = "snapshot"
	onDiskEdits    = "edits" // versions modified by the edits-history bug
)

func (s *store) Step(in engine.Input, out *engine.Out) {
	switch e := in.Event.(type) {
	case engine.Start:
		s.start(e, out)
	case Read:
		before, from := s.startingPoint(e.From, e.Whole)
		out.Send(in.From, Events{e.Name, before, slices.Clone(s.events[min(from, len(s.events)):])})
	case Append:
		out.Send(in.From, Reply{e.Event.Name, s.tryAppend(e, out)})
	case Snapshot:
		s.saveSnapshot(out)
		out.Chapter("Snapshot")
		out.Return(in.Op, Saved{s.state.Next - 1})
	case Subscribe:
		s.subscribe(in.From, e, out)
	case Ack:
		s.onAck(in.From, e, out)
	case push:
		s.deliver(out)
	case resend:
		s.redeliver(out)
	}
}

func (s *store) start(e engine.Start, out *engine.Out) {
	s.events = engine.Records[Event](e.Disk, onDiskEvents)
	e.Disk.Get(onDiskSnapshot, &s.snapshot)
	e.Disk.Get(onDiskEdits, &s.edits)
	s.replay()
	if len(s.events) == 0 {
		s.append(Event{Type: accountCreated}, out)
	}
	if e.Restart {
		for _, p := range s.Of('p') {
			s.subscribers = append(s.subscribers, subscriber{ID: p, Dropped: true})
		}
		s.redeliver(out)
	}
}

// startingPoint returns the initial state and first version for a read from a version. A read from 0 starts at the snapshot unless whole is
// set.
func (s *store) startingPoint(from int, whole bool) (before Account, next int) {
	if from == 0 && !whole {
		return s.snapshot, s.snapshot.Next
	}
	return Account{}, from
}

// tryAppend appends an event unless it is a duplicate or the expected version is wrong.
func (s *store) tryAppend(a Append, out *engine.Out) any {
	e, last := a.Event, len(s.events)-1
	for _, at := range s.versions[e.Name.operation()] {
		if s.events[at].Name == e.Name {
			out.Note("% recognizes the event ID and ignores the duplicate of version %.", s.ID, at)
			out.Remember(memoIgnored, "", int64(at))
			return Appended{at}
		}
	}
	if !e.Any && a.Expected != last {
		out.Chapter("Version conflict")
		out.Remember(memoConflict, e.Name.Client.String(), int64(last))
		out.Note("% rejects %'s append with WrongExpectedVersion: it expected version %, but the log is at version %.", s.ID, e.Name.Client, a.Expected, last)
		return WrongExpectedVersion{a.Expected, last}
	}
	if s.Params.EditsHistory && e.Type == eventCorrected {
		s.edit(e.Corrects, out)
		return Appended{last}
	}
	s.append(e, out)
	return Appended{last + 1}
}

func (s *store) append(e Event, out *engine.Out) {
	s.events = append(s.events, e)
	s.index(e)
	out.Append(onDiskEvents, e)
	out.Observe(Recorded{len(s.events) - 1})
	out.Remember(memoAppended, "", int64(len(s.events)-1))
	out.Note("% appends % as version %. The balance is %.", s.ID, e.text(), len(s.events)-1, dollars(s.state.Balance))
	if every := s.Params.SnapshotEvery; every > 0 && len(s.events)%every == 0 {
		s.saveSnapshot(out)
	}
	s.markStalled()
	if s.Params.Push == 0 {
		s.deliver(out)
	} else {
		out.SetTimer(push{}, s.Params.Push)
	}
}

// edit zeroes an event's amount in place (the edits-history bug).
func (s *store) edit(version int, out *engine.Out) {
	s.edits = append(s.edits, version)
	out.Persist(onDiskEdits, s.edits)
	s.replay()
	out.Note("% modifies version % in place. The balance is %.", s.ID, version, dollars(s.state.Balance))
}

func (s *store) replay() {
	for _, version := range s.edits {
		s.events[version].Amount = 0
	}
	s.state, s.balances, s.versions = Account{}, []int{0}, map[Name][]int{}
	for _, e := range s.events {
		s.index(e)
	}
}

// index applies the next event to the state and the indexes.
func (s *store) index(e Event) {
	op := e.Name.operation()
	s.versions[op] = append(s.versions[op], s.state.Next)
	s.state.apply(e)
	s.balances = append(s.balances, s.state.Balance)
}

// saveSnapshot persists the current state.
func (s *store) saveSnapshot(out *engine.Out) {
	s.snapshot = s.state
	if s.Params.ForgetsVersion {
		s.snapshot.Next = 0
	}
	out.Persist(onDiskSnapshot, s.snapshot)
	out.Note("% saves a snapshot at version % with a balance of %.", s.ID, s.state.Next-1, dollars(s.state.Balance))
}
