package bigtable

import (
	"slices"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/kit/lease"
	"quorumlab/protocols/kit/lives"
)

// server is a tablet server. It serves its tablets only while it holds the lock on its Chubby file.
type server struct {
	engine.Config[Params]
	incarnation int // persisted
	keepAliveID int // the last KeepAlive sent
	lastMaster  int // the master incarnation that polled last
	lease       lease.Holder
	tablets     []tablet
}

// renew is the lease renewal timer.
type renew struct{}

const lifeKey = "life"

func (s *server) Step(in engine.Input, out *engine.Out) {
	switch e := in.Event.(type) {
	case engine.Start:
		s.start(e, out)
	case renew:
		s.keepAlive(out)
		s.resend(out)
		out.Stays()
	case lease.Mine:
		s.onLeaseExpiry(e, out)
	case KeptAlive:
		s.onKeptAlive(e, out)
	case Gone:
		if e.Life == s.incarnation {
			s.killSelf(out)
		}
	case Sealed:
		if e.Log == s.process() {
			s.killSelf(out)
		}
	case Poll:
		s.lastMaster = e.Master
		out.Send(in.From, s.status())
		out.Stays()
	case LoadTablet:
		s.load(e, out)
	case Files:
		s.onFiles(e, out)
	case UnloadTablet:
		s.unload(e, out)
	case SplitTablet:
		s.split(e, out)
	case Cut:
		s.onCut(e, out)
	case ReadMetadata:
		if t := s.serves(e.Tablet, ""); t != nil {
			out.Send(in.From, Locations{e.Tablet, e.Master, locations(e.Tablet, t.store.Scan("", ""))})
		} else {
			out.Send(in.From, NotServing{e.Tablet})
		}
	case Request:
		s.request(in.From, e, out)
	case Appended:
		s.onAppended(e, out)
	case TableWritten:
		s.onTableWritten(e, out)
	case Minor:
		s.compactAll(in.Op, e.Tablet, minor, out)
	case Merging:
		s.compactAll(in.Op, e.Tablet, merging, out)
	case Major:
		s.compactAll(in.Op, e.Tablet, major, out)
	}
}

func (s *server) process() Life         { return Life{s.ID, s.incarnation} }
func (s *server) master() engine.NodeID { return s.Of('m')[0] }
func (s *server) gfs() engine.NodeID    { return s.Of('g')[0] }

// start gives the first process its initial tablets and a lease. Later processes start empty.
func (s *server) start(e engine.Start, out *engine.Out) {
	if e.Restart || s.Joining {
		e.Disk.Get(lifeKey, &s.incarnation)
		s.incarnation = max(lives.Next(e, s.incarnation)-1, 1) // the first process persists nothing, and newIncarnation adds one
		s.newIncarnation(out)
		return
	}
	s.incarnation, s.keepAliveID = 1, 1
	s.lease.Ask(1, s.Params.terms(), out)
	s.lease.Granted(1, out)
	if s.Params.Renew {
		out.SetTimer(renew{}, s.Params.Lease/2)
	}
	all := initialLocations(&s.Birth, &s.Params)
	for _, l := range all {
		if l.At == s.process() {
			t := tablet{Tablet: l.Tablet, Stage: serving}
			t.store.Tables = initialTables(l.Tablet.Name, all, &s.Params)
			s.tablets = append(s.tablets, t)
			out.Observe(Serves{t.Tablet, s.process(), 0})
			if isUserTablet(t.Name) {
				out.Remember(memoLoaded, t.Name, 0)
			}
		}
	}
}

// newIncarnation starts a new process, whose first KeepAlive creates its Chubby file.
func (s *server) newIncarnation(out *engine.Out) {
	s.incarnation++
	s.keepAliveID, s.tablets = 0, nil
	out.Persist(lifeKey, s.incarnation)
	s.keepAlive(out)
}

// killSelf replaces a process whose file is deleted or whose log is sealed, because it can never serve again (§5.2).
func (s *server) killSelf(out *engine.Out) {
	out.Note("% has been fenced and can never serve again. It kills itself and restarts with no tablets.", s.process().String())
	out.Chapter("A fenced server restarts")
	s.lease.GiveUp(out)
	s.newIncarnation(out)
}

func (s *server) keepAlive(out *engine.Out) {
	s.keepAliveID++
	s.lease.Ask(s.keepAliveID, s.Params.terms(), out)
	out.Send(s.Of('k')[0], KeepAlive{s.incarnation, s.keepAliveID})
	if s.Params.Renew {
		out.SetTimer(renew{}, s.Params.Lease/2)
	}
}

// onKeptAlive extends the lease from the time the KeepAlive was sent.
func (s *server) onKeptAlive(e KeptAlive, out *engine.Out) {
	had := s.lease.Holds()
	switch {
	case e.Life != s.incarnation || !s.lease.Granted(e.N, out):
	case e.N == 1:
		out.Send(s.master(), s.status())
	case !had && len(s.tablets) > 0:
		out.Note("% reacquires its Chubby lock and resumes serving its tablets.", s.ID)
	}
}

// onLeaseExpiry ends the lease unless a later KeepAlive has extended it. The server can reacquire its lock as long as its file exists.
func (s *server) onLeaseExpiry(e lease.Mine, out *engine.Out) {
	if s.lease.RunOut(e) {
		if len(s.tablets) > 0 && !s.Params.ServesOn {
			out.Note("%'s Chubby lease expires, so it stops serving its tablets.", s.ID)
		}
		out.Send(s.master(), s.status())
	}
	if !s.Params.Renew {
		s.keepAlive(out)
	}
}

func (s *server) status() Status {
	st := Status{Master: s.lastMaster, Life: s.incarnation, Lost: !s.lease.Holds()}
	for i := range s.tablets {
		if t := &s.tablets[i]; t.Stage == loading {
			st.Loading = append(st.Loading, t.Name)
		} else {
			st.Tablets = append(st.Tablets, t.Tablet)
		}
	}
	return st
}

// tablet returns the named tablet, or nil.
func (s *server) tablet(name string) *tablet {
	if at := slices.IndexFunc(s.tablets, func(t tablet) bool { return t.Name == name }); at >= 0 {
		return &s.tablets[at]
	}
	return nil
}

// serves returns the named tablet if it is being served and contains row (or row is empty), and nil otherwise.
func (s *server) serves(name, row string) *tablet {
	t := s.tablet(name)
	if t == nil || !t.active() || row != "" && !t.has(row) || !s.lease.Holds() && !s.Params.ServesOn {
		return nil
	}
	return t
}

// request serves a read immediately. A write goes to the commit log first.
func (s *server) request(from engine.NodeID, e Request, out *engine.Out) {
	t := s.serves(e.Tablet, e.Cell.Row)
	if t == nil {
		out.Send(from, NotServing{e.Tablet})
		return
	}
	r := Reply{For: e.For, Do: e.Do}
	switch e.Do {
	case read:
		r.Cells, r.Places = t.store.Read(e.Cell.Row, e.Cell.Column)
		r.Cells = slices.DeleteFunc(r.Cells, deleted)
		if narrates(e.For.Op, out) {
			out.Note("% checks % for row %, and keeps each column's newest cell.", s.ID, count(r.Places, "place"), e.Cell.Row)
		}
	case scan:
		r.Cells = t.store.Scan(max(e.Cell.Row, t.From), t.clampEnd(e.To))
	case write:
		t.lastIssued++
		e.Cell.Stamp = t.lastIssued
		out.Send(s.gfs(), AppendLog{s.process(), Record{t.Name, e.Cell, from, e.For}})
		return
	}
	out.Send(from, r)
}

// onAppended applies a logged write to the memtable and acknowledges it.
func (s *server) onAppended(e Appended, out *engine.Out) {
	if e.Log != s.process() {
		return
	}
	for i := range s.tablets {
		if t := &s.tablets[i]; t.Stage != loading && sameTable(t.Name, e.Record.Tablet) && t.has(e.Record.Cell.Row) {
			t.store.Write(e.Record.Cell)
			t.lastApplied = e.Record.Cell.Stamp
			if narrates(e.Record.For.Op, out) {
				out.Note("% inserts % into the memtable and acknowledges it.", s.ID, writeText(e.Record.Cell))
			}
			out.Send(e.Record.From, Reply{For: e.Record.For, Do: write})
			out.Observe(Acknowledged{t.Tablet, s.process(), e.Record.Cell.Row, t.lastApplied})
			if len(t.store.Memtable) >= s.Params.Memtable && t.active() {
				s.compact(t, minor, out)
			}
			return
		}
	}
}
