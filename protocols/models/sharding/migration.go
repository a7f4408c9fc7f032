package sharding

import (
	"slices"

	"quorumlab/protocols/engine"
)

// A legend is a shard's persisted view of the shard map.
type legend struct {
	Now   Map
	Next  Map    // the map being migrated to; Version is 0 if there is none
	Parts []part // the migrations that this shard takes part in
}

// A part is a shard's state in one migration.
type part struct {
	Way   Way
	State State
}

// onDiskLegend is the disk key of a shard's legend.
const onDiskLegend = "map"

// version returns the newest map version that the shard has seen.
func (l *legend) version() int { return max(l.Now.Version, l.Next.Version) }

// wayOf returns a key's source and destination, which are equal if it isn't moving.
func (l *legend) wayOf(key string) Way {
	w := Way{From: l.Now.owner(key)}
	if w.To = w.From; l.Next.Version > 0 {
		w.To = l.Next.owner(key)
	}
	return w
}

// stateOf returns the shard's migration state for w.
func (l *legend) stateOf(w Way) State {
	for _, p := range l.Parts {
		if p.Way == w {
			return p.State
		}
	}
	return stable
}

// redirect returns the shard to redirect a request to, or 0 to serve it here. once is true for ASK and false for MOVED.
func (s *shard) redirect(r Request, has bool) (to engine.NodeID, once bool) {
	w := s.wayOf(r.Key)
	asking := r.Asking && r.Version >= s.Next.Version // an Ask from an earlier move says nothing about where the key is now
	switch state := s.stateOf(w); {
	case s.Now.Bound > 0: // the router tracks placement
		return 0, false
	case w.From == w.To && w.From == s.ID:
		return 0, false
	case w.From == s.ID && state == node:
		return w.To, false
	case w.From == s.ID && state >= migrating && !has:
		return w.To, true
	case w.From == s.ID || w.To == s.ID && (state == node || state == importing && asking):
		return 0, false
	}
	return w.From, false
}

// setSlot joins a migration or advances to its next state.
func (s *shard) setSlot(from engine.NodeID, e SetSlot, out *engine.Out) {
	switch v := e.Next.Version; {
	case v < s.version() || v == s.Now.Version:
		out.Aside("% ignores a SetSlot for an old version of the shard map.", s.ID)
		return
	case v > s.version():
		s.legend = legend{Now: *e.Now.materialize(), Next: *e.Next.materialize()}
	}
	at := 0
	for at < len(s.Parts) && s.Parts[at].Way != e.Way {
		at++
	}
	if at == len(s.Parts) {
		s.Parts = append(s.Parts, part{Way: e.Way})
	}
	if s.Parts[at].State < e.State {
		s.Parts[at].State = e.State
		out.Persist(onDiskLegend, s.legend)
		s.explain(e, out)
		if e.State == sending {
			s.migrateNext(out)
			return
		}
	}
	if e.State != sending {
		out.Send(from, OK{e.State, e.Way, e.Next.Version})
	} else if s.inFlight == "" {
		s.migrateNext(out)
	}
}

func (s *shard) explain(e SetSlot, out *engine.Out) {
	switch few := s.few(); e.State {
	case importing:
		out.NoteOne(few, "% starts importing keys from %. It serves them only after an ASK redirect.", s.ID, e.Way.From)
	case migrating:
		out.NoteOne(few, "% starts migrating keys to %. It redirects requests for keys it doesn't have with ASK.", s.ID, e.Way.To)
	case node:
		if s.ID == e.Way.To {
			out.NoteOne(few, "% takes ownership of the keys migrated from %.", s.ID, e.Way.From)
		} else {
			out.NoteOne(few, "% records % as the new owner of the migrated keys.", s.ID, e.Way.To)
		}
	}
}

// update installs the shard map after a change completes.
func (s *shard) update(m Map, out *engine.Out) {
	if m.Version >= s.version() {
		s.legend = legend{Now: *m.materialize()}
		out.Persist(onDiskLegend, s.legend)
	}
}

// migrateNext sends the next key of the current migration, or reports that none is left.
func (s *shard) migrateNext(out *engine.Out) {
	s.inFlight = ""
	for _, p := range s.Parts {
		if p.State != sending || p.Way.From != s.ID {
			continue
		}
		locked := false
		for _, k := range s.keys {
			if s.wayOf(k.Key) == p.Way {
				if k.Lock.Tx > 0 {
					locked = true
					continue
				}
				s.inFlight = k.Key
				out.Send(p.Way.To, Migrate{s.Next.Version, k.clone()})
				out.SetTimer(resend{}, s.Params.Retry)
				return
			}
		}
		if locked {
			return // resumed by unlock
		}
		s.stopResend(out)
		out.Send(s.Of('r')[0], OK{sending, p.Way, s.Next.Version})
	}
}

// retransmit resends unacknowledged messages.
func (s *shard) retransmit(out *engine.Out) {
	if s.version() == 0 {
		out.Send(s.Of('r')[0], Meet{})
		out.SetTimer(resend{}, s.Params.Retry)
		return
	}
	s.migrateNext(out)
	s.sendPrepared(out)
}

// importKey stores a migrated key. An existing copy is kept, because it may have been written since.
func (s *shard) importKey(from engine.NodeID, e Migrate, out *engine.Out) {
	k := e.Entry
	if e.Version != s.Next.Version || s.stateOf(Way{from, s.ID}) != importing {
		out.Aside("% ignores the key because it is not importing from %.", s.ID, from)
		return
	}
	if was, _ := s.find(k.Key); was.Key == "" || s.Params.Replaces {
		k = k.clone()
		k.Came = e.Version
		out.Remember(memoImported, from.String(), int64(e.Version))
		s.write(k, out)
		out.NoteOne(s.few(), "% imports % from %.", s.ID, k.Key, from)
	} else {
		out.Note("% already has %, so it keeps its copy and ignores the duplicate.", s.ID, k.Key)
	}
	out.Send(from, Migrated{e.Version, k.Key})
}

// clone returns a deep copy, for sending or receiving an entry.
func (k Entry) clone() Entry {
	k.By, k.Was = slices.Clone(k.By), slices.Clone(k.Was)
	return k
}

// onMigrated deletes a key that has reached its destination, and serves the requests that were blocked on it.
func (s *shard) onMigrated(e Migrated, out *engine.Out) {
	if e.Version != s.Next.Version || e.Key != s.inFlight {
		out.Aside("% ignores a duplicate or stale acknowledgment.", s.ID)
		return
	}
	s.write(Entry{Key: e.Key, Gone: true}, out)
	s.migrateNext(out)
	s.unblock(out)
}
