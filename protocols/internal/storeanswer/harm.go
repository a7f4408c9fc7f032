package storeanswer

import (
	"cmp"
	"slices"
	"strings"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/engine/say"
	"quorumlab/protocols/internal/cause"
	"quorumlab/protocols/internal/prose"
)

// BecauseServed adds the response to an acknowledged request as a step. It does nothing for an operation without an ID.
func (s *Store) BecauseServed(op engine.Op) {
	if op.ID == 0 {
		return
	}
	switch m := s.Response(op); {
	case !m.Happened() && s.Writes(op):
		s.Because(s.Past.Returned(op.ID), "", "%'s % is acknowledged", op.Client, s.Name(op))
	case !m.Happened():
		s.Because(s.Past.Returned(op.ID), "", "% reads %", op.Client, s.found(op))
	case m.Text == "" && s.Writes(op):
		s.Because(m, "", "% acknowledges %'s %", m.Node, op.Client, s.Name(op))
	case m.Text == "":
		s.Because(m, "", "% returns % to % from its own copy", m.Node, s.found(op), op.Client)
	case s.Writes(op):
		s.Because(m, engine.At(nodesIn(m.Text)[0]), "%'s % is acknowledged once it is stored on %", op.Client, s.Name(op), m.Text)
	case len(nodesIn(m.Text)) == len(s.Select(func(m engine.Member) bool { return !m.Outside })):
		s.Because(m, engine.At(nodesIn(m.Text)[0]), "%'s read hears from %, and returns %", op.Client, m.Text, s.found(op))
	default:
		s.Because(m, engine.At(nodesIn(m.Text)[0]), "%'s read hears only from %, and returns %", op.Client, m.Text, s.found(op))
	}
}

// BecauseServing adds up to two steps that show requests to succeed: the latest read, and the write that it returns.
func (s *Store) BecauseServing() {
	read := s.Last(func(op engine.Op) bool { return !s.Writes(op) && s.Response(op).Happened() })
	if read.ID == 0 {
		s.BecauseServed(s.Last(s.Writes))
		return
	}
	if write := s.writeSeenBy(read); write.ID == 0 || write.Acknowledged() {
		s.BecauseServed(write)
	} else {
		s.Because(s.Past.Called(write.ID), "", "% starts its %", write.Client, s.Name(write))
	}
	s.BecauseServed(read)
}

// writeSeenBy returns the write whose value a read has returned, which may be unacknowledged, or else the one before it.
func (s *Store) writeSeenBy(read engine.Op) engine.Op {
	key, found := s.Key(read), s.Values(read)
	isFound := func(value string) bool { return slices.Contains(found, value) }
	for op := range s.Recent(s.History.Count()) {
		writesKey := s.Writes(op) && s.Key(op) == key
		if writesKey && op.Call < read.Return && slices.ContainsFunc(s.Values(op), isFound) {
			return op
		}
	}
	return s.WriteBefore(read)
}

func (s *Store) found(read engine.Op) string { return cmp.Or(prose.List(s.Values(read)), "no value") }

// WriteBefore returns the latest write of a read's key that was acknowledged before the read began.
func (s *Store) WriteBefore(read engine.Op) engine.Op {
	key := s.Key(read)
	return s.Last(func(op engine.Op) bool { return op.Return < read.Call && s.Writes(op) && s.Key(op) == key })
}

// nodesIn returns the nodes that a list in prose names.
func nodesIn(text string) (ids []engine.NodeID) {
	for word := range strings.FieldsSeq(text) {
		if id, err := engine.ParseID(strings.TrimRight(word, ",:")); err == nil {
			ids = append(ids, id)
		}
	}
	return ids
}

// StaleRead concludes that a read has missed an acknowledged write. prefix begins the title. The run is broken if an invariant is
// violated, or while a network fault keeps a client's reads wrong: nothing bounds their age then. Otherwise it is degraded.
func (s *Store) StaleRead(prefix string) {
	lastStale := s.History.Op(s.Stale[len(s.Stale)-1].Op)
	reads := func(op engine.Op) bool { return op.Client == lastStale.Client && !s.Writes(op) }
	isStale := func(op engine.Op) bool {
		return slices.ContainsFunc(s.Stale, func(h engine.Harm) bool { return h.Op == op.ID })
	}
	read := lastStale // the first of that client's latest stale reads in a row
	s.Last(func(op engine.Op) bool {
		if op.ID >= read.ID || !reads(op) {
			return false
		}
		if isStale(op) {
			read = op
		}
		return read.ID != op.ID
	})
	write, latest := s.WriteBefore(read), s.Last(reads)
	if write.ID == 0 {
		return
	}
	verdict, continues := engine.Degraded, latest.ID == lastStale.ID && latest.ID != read.ID
	if len(s.Violations) > 0 || continues && s.divided() && !slices.Contains(s.silent, read.Client) {
		verdict = engine.Broken
	}
	for _, c := range s.Counters {
		c.When(c.Harm == "stale-reads", verdict)
	}
	written := "a delete"
	if values := s.Values(write); len(values) > 0 {
		written = values[0]
	}
	if len(s.Values(read)) == 0 {
		written = "the " + s.Name(write)
	}
	s.Conclude(verdict, "Stale reads", "% read % after % was acknowledged", prefix+read.Client.String(), s.found(read), written)
	stored, asked := s.Response(write).Text, s.Response(read).Text
	if stored != "" && asked != "" && !slices.ContainsFunc(nodesIn(stored), func(id engine.NodeID) bool { return slices.Contains(nodesIn(asked), id) }) {
		s.Explain("The write waited for %, and the read for %: no node was in both.", stored, asked)
	}
	s.Explain("% stale.", say.Count(len(s.Stale), "read was", "reads were"))
	s.ExplainOutage()
	s.BecauseServed(write)
	s.BecauseServed(read)
	switch {
	case continues:
		s.Because(s.Past.Returned(latest.ID), "", "%'s latest read is stale too: it returns %", read.Client, s.found(latest))
	case latest.ID > lastStale.ID:
		s.Because(s.Past.Returned(latest.ID), "", "%'s latest read returns %, which was up to date at the time", read.Client, s.found(latest))
	}
}

// divided reports whether a link is faulty, or any two running nodes don't reach each other.
func (s *Store) divided() bool {
	return s.Impaired || slices.ContainsFunc(s.IDs, func(a engine.NodeID) bool {
		return slices.ContainsFunc(s.IDs, func(b engine.NodeID) bool { return cause.Severed(&s.Snapshot, a, b) })
	})
}

// ExplainOutage adds to a conclusion about harm that requests are failing too, if they are.
func (s *Store) ExplainOutage() {
	if s.Stuck.Failed() {
		s.Explain("Also, %'s requests are failing.", s.Stuck.Client)
	} else if s.Failing() {
		s.Explain("Also, % has been waiting for %.", s.Stuck.Client, s.Since(s.Past.Called(s.Stuck.ID)))
	}
}

// LostWrite concludes that an acknowledged write is lost, without saying how.
func (s *Store) LostWrite() {
	op := s.History.Op(s.Lost[0].Op)
	for _, h := range s.Lost { // an overwritten value would be gone anyway
		if later := s.History.Op(h.Op); later.ID > op.ID && s.Key(later) == s.Key(op) {
			op = later
		}
	}
	acknowledged := s.Past.Returned(op.ID)
	s.Conclude(engine.Broken, "Write lost", "%'s % was acknowledged and then lost", op.Client, s.Name(op))
	if m := s.Response(op); m.Text != "" {
		s.Explain("It was acknowledged at %, once it was stored on %.", acknowledged.At, m.Text)
	} else if m.Happened() {
		s.Explain("% acknowledged it at %.", m.Node, m.At)
	}
	s.Explain("% lost.", say.Count(len(s.Lost), "acknowledged write is", "acknowledged writes are"))
	s.ExplainOutage()
	s.BecauseServed(op)
	if len(s.Values(op)) == 0 {
		s.Conclude(engine.Broken, "Delete lost", "%'s % was acknowledged, but the data came back", op.Client, s.Name(op))
		s.Because(s.Past.Present(), engine.At(op.Client), "A replica still has the value, and nothing overrides it")
	} else {
		s.Because(s.Past.Present(), engine.At(op.Client), "No read can return the write any more")
	}
}

// Amnesia concludes that a node has violated an invariant by restarting with an empty disk. It returns false unless one that matches
// did so before the first violation.
func (s *Store) Amnesia(match func(engine.NodeID) bool) bool {
	violation, actions := s.Violations.First(nil), s.Past.Actions()
	erased := actions.Before(violation).Last(func(m engine.Moment) bool { return m.Name == "lose" && match(m.Node) })
	restart := cause.Repair(actions, erased)
	if !restart.Happened() || restart.Event > violation.Event {
		return false
	}
	s.Conclude(engine.Broken, "Disk lost", "% came back with an empty disk, and kept its role", restart.Node)
	s.Explain("The others rely on its log, and nothing tells them that it is gone.")
	s.Because(restart, "", "% restarts without its log", restart.Node)
	s.Because(violation, engine.At(restart.Node), "%", violation.Text)
	return true
}

// DuplicateWrite concludes that a retried write has become two versions, in a store that keeps siblings.
func (s *Store) DuplicateWrite() {
	op := s.History.Op(s.Duplicated[0].Op)
	s.Conclude(engine.Broken, "Duplicated", "%'s % was stored twice, as two siblings", op.Client, s.Name(op))
	s.Explain("A retry can't tell that the first attempt took effect, so it gets a vector clock that is concurrent with it.")
	s.Explain("% duplicated.", say.Count(len(s.Duplicated), "write was", "writes were"))
	s.Because(s.Past.Called(op.ID), "", "% starts its %; an attempt times out, and is repeated", op.Client, s.Name(op))
	s.Because(s.Onset(), engine.At(op.Client), "Both attempts have created a version, and neither replaces the other")
}

// LostInFailover concludes that a promotion has lost the first lost write, and adds two steps. If the promotion does not explain the
// loss, LostInFailover says less, as LostWrite does, and returns false.
func (s *Store) LostInFailover(promotion engine.Moment) bool {
	op := s.History.Op(s.Lost[0].Op)
	ack := s.Response(op)
	erased := s.Past.Actions().From(ack).Last(func(m engine.Moment) bool { return m.Node == promotion.Node && engine.Is("lose", "remove")(m) })
	if !ack.Happened() || !promotion.Happened() || promotion.Node == ack.Node || erased.Happened() && erased.Event < promotion.Event {
		s.LostWrite()
		return false
	}
	s.Conclude(engine.Broken, "Data lost", "The failover to % lost %", promotion.Node, say.Count(len(s.Lost), "acknowledged write", "acknowledged writes"))
	if slices.ContainsFunc(s.Lost, func(h engine.Harm) bool { return s.Response(s.History.Op(h.Op)).Node == promotion.Node }) {
		s.Conclude(engine.Broken, "Data lost", "Several failovers lost % acknowledged writes", len(s.Lost))
	}
	if ack.Event < promotion.Event {
		s.Explain("% acknowledged %'s % at %, but % took over at % without it.", ack.Node, op.Client, s.Name(op), ack.At, promotion.Node, promotion.At)
	} else {
		s.Explain("% acknowledged %'s % at %, although % had taken over at %.", ack.Node, op.Client, s.Name(op), ack.At, promotion.Node, promotion.At)
	}
	s.Because(ack, "", "% acknowledges %'s %, which % does not have", ack.Node, op.Client, s.Name(op), promotion.Node)
	s.Because(promotion, "", "% takes over without the write, and its log is now the one that counts", promotion.Node)
	return true
}
