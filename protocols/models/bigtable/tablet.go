package bigtable

import (
	"slices"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/kit/sstable"
)

// A tablet is a tablet's state on its server.
type tablet struct {
	Tablet
	Stage       stage
	store       sstable.Store
	lastIssued  int64        // sequence number of the last write sent to the log
	lastApplied int64        // sequence number of the last write in the store
	files       int          // SSTables written so far
	unacked     []WriteTable // SSTables that GFS has not acknowledged
	splitAt     string       // the row of a split in progress, or ""
}

// A stage is a tablet's serving state.
type stage int

// The stages, in order.
const (
	loading stage = iota
	serving
	closing // still serving while the first unload flush completes
	leaving // not serving; flushing the writes that arrived meanwhile
)

// active reports whether the tablet accepts requests.
func (t *tablet) active() bool { return t.Stage == serving || t.Stage == closing }

// clampEnd limits a scan's end row to the tablet's range.
func (t *tablet) clampEnd(to string) string {
	if to == "" || t.To != "" && t.To < to {
		return t.To
	}
	return to
}

func deleted(c sstable.Cell) bool { return c.Deleted }

// load requests a tablet's files from GFS. It is idempotent, because the master may resend LoadTablet.
func (s *server) load(e LoadTablet, out *engine.Out) {
	if e.Life != s.incarnation {
		return
	}
	t := s.tablet(e.Tablet)
	if t == nil {
		s.tablets = append(s.tablets, tablet{Tablet: Tablet{Name: e.Tablet}})
		t = &s.tablets[len(s.tablets)-1]
	}
	if t.Stage == loading {
		out.Send(s.gfs(), ReadTablet{s.process(), e.Tablet})
	} else {
		out.Send(s.master(), Loaded{s.incarnation, t.Tablet})
	}
}

// onFiles replays the log records after the redo point (§5.3) and starts serving the tablet.
func (s *server) onFiles(e Files, out *engine.Out) {
	t := s.tablet(e.Tablet.Name)
	if e.Log != s.process() || t == nil || t.Stage != loading {
		return
	}
	*t = tablet{Tablet: e.Tablet, Stage: serving, lastApplied: e.Redo, files: e.N, store: sstable.Store{Tables: e.Tables}}
	if !s.Params.SkipsLog {
		for _, r := range e.Records {
			t.store.Write(r.Cell)
			t.lastApplied = max(t.lastApplied, r.Cell.Stamp)
		}
	}
	t.lastIssued = t.lastApplied
	out.Chapter("% loads a tablet", s.ID)
	if isUserTablet(t.Name) {
		out.Remember(memoLoaded, t.Name, int64(len(t.store.Memtable)))
	}
	if n := len(t.store.Memtable); n == 0 {
		out.Note("% loads tablet % and starts serving it.", s.ID, t.nameAndRows())
	} else {
		out.Note("% loads tablet %, recovers % from the commit log, and starts serving it.", s.ID, t.nameAndRows(), count(n, "write"))
	}
	out.Observe(Serves{t.Tablet, s.process(), t.lastApplied})
	out.Send(s.master(), Loaded{s.incarnation, t.Tablet})
}

// unload flushes the memtable before a tablet moves, so that the next server has no log to replay (§6).
func (s *server) unload(e UnloadTablet, out *engine.Out) {
	if e.Life != s.incarnation {
		return
	}
	t := s.tablet(e.Tablet)
	switch {
	case t == nil:
		out.Send(s.master(), Unloaded(e))
	case t.Stage == serving && t.splitAt == "":
		t.Stage = closing
		if len(t.store.Memtable) > 0 {
			s.compact(t, minor, out)
		}
		s.continueUnload(t, out)
	}
}

// continueUnload takes the next step of an unload once GFS has acknowledged every SSTable.
func (s *server) continueUnload(t *tablet, out *engine.Out) {
	switch {
	case len(t.unacked) > 0:
	case t.Stage == closing:
		out.Note("% stops serving tablet % and flushes any remaining writes to GFS.", s.ID, t.Name)
		t.Stage = leaving
		s.compact(t, minor, out)
	case t.Stage == leaving && len(t.store.Memtable) > 0:
		s.compact(t, minor, out)
	case t.Stage == leaving:
		name := t.Name
		s.tablets = slices.DeleteFunc(s.tablets, func(t tablet) bool { return t.Name == name })
		out.Send(s.master(), Unloaded{s.incarnation, name})
	}
}

// split records a split in GFS, unless an SSTable write or a split at another row is in progress.
func (s *server) split(e SplitTablet, out *engine.Out) {
	t := s.serves(e.Tablet, e.Row)
	switch {
	case e.Life != s.incarnation:
	case t != nil && t.Stage == serving && len(t.unacked) == 0 && t.From < e.Row && (t.splitAt == "" || t.splitAt == e.Row):
		t.splitAt = e.Row
		out.Send(s.gfs(), CutTablet{s.process(), t.Name, e.Row})
	case s.tablet(e.Row) != nil:
		out.Send(s.master(), Loaded{s.incarnation, s.tablet(e.Row).Tablet})
	}
}

// onCut completes a split. Both tablets share the existing SSTables.
func (s *server) onCut(e Cut, out *engine.Out) {
	t := s.tablet(e.Tablet)
	if e.Log != s.process() || t == nil || t.splitAt != e.Row {
		return
	}
	lower := *t
	lower.Tablet, lower.splitAt = userTablet(t.From, e.Row), ""
	lower.store.Memtable = slices.DeleteFunc(slices.Clone(t.store.Memtable), func(c sstable.Cell) bool { return c.Row >= e.Row })
	t.store.Memtable = slices.DeleteFunc(t.store.Memtable, func(c sstable.Cell) bool { return c.Row < e.Row })
	t.From, t.splitAt = e.Row, ""
	out.Note("% splits tablet % at row %. The rows before that form a new tablet.", s.ID, t.Name, e.Row)
	out.Chapter("A tablet splits")
	out.Observe(Serves{lower.Tablet, s.process(), lower.lastApplied})
	s.tablets = append(s.tablets, lower)
	out.Send(s.master(), Loaded{s.incarnation, lower.Tablet})
}
