package transactions

import (
	"slices"
	"strings"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/engine/order"
	"quorumlab/protocols/engine/say"
	"quorumlab/protocols/models/transactions/internal/anomaly"
	"quorumlab/protocols/models/transactions/internal/db"
	"quorumlab/protocols/models/transactions/internal/sql"
)

// A server is the database node: a db.DB behind connections, with a disk.
type server struct {
	engine.Config[Params]
	db                 db.DB
	backends           []backend     // by client
	graph              anomaly.Graph // for the stage and the goals; the invariant has its own
	sequences          []db.Sequence // as they are on disk
	commits, aborts    int
	lsn, checkpointLSN int // of the last WAL record, and of the last that a checkpoint includes

	timeouts []timeout     // those that are running
	twoPhase twoPhaseState // as last stored

	written commitLog // for the audit
}

// A backend is the server's end of a client's latest connection. Checkpoints include it.
type backend struct {
	Client engine.NodeID
	Conn   int
	Open   bool

	Seq      int
	SQL      string // statement Seq, while it runs
	Response any    // to statement Seq, kept for a retransmission; nil while it runs

	CheckDue bool // its deadlock_timeout is running
	Probes   int  // unanswered keepalives
}

func (s *server) Step(in engine.Input, out *engine.Out) {
	if e, ok := in.Event.(engine.Start); ok {
		s.start(e, out)
		return
	}
	s.db.Options = s.Params.options()
	env := &step{server: s, out: out, now: in.Now}
	clock, lastXID := s.db.Clock, s.db.LastXID
	switch e := in.Event.(type) {
	case Query:
		env.query(s.backend(in.From), e)
	case Keepalive:
		if b := s.backend(in.From); b.Open && b.Conn == e.Conn && b.Probes > 0 {
			env.watch(b)
		}
	case Reset:
		if b := s.backend(in.From); e.Conn >= b.Conn {
			env.close(b, "was reset")
			b.Conn = e.Conn
		}
	case engine.Closed:
		env.close(s.backend(in.From), "has closed")
	case probe:
		env.probe(s.backend(e.Client))
	case deadlockTimeout:
		s.backend(e.Client).CheckDue = false
		s.db.CheckDeadlock(e.Client.Index(), env)
	case lockTimeout:
		env.expire(s.backend(e.Client), db.LockTimeout)
	case statementTimeout:
		env.expire(s.backend(e.Client), db.StatementTimeout)
	case idleTimeout:
		env.endIdle(s.backend(e.Client))
	}
	env.noteAnomalies()
	if env.record.Opened != nil || s.db.Clock != clock || s.db.LastXID != lastXID {
		s.flush(&env.record, out)
	}
}

func (s *server) start(e engine.Start, out *engine.Out) {
	c, found := recoverFrom(e.Disk)
	if found {
		out.Note("% recovers % from its disk. Transactions that were open at the crash have aborted.", s.ID, say.Count(tableRows(c.Checkpoint), "committed row", "committed rows"))
	} else {
		rows, rejected := s.Params.FirstRows()
		if rejected != nil {
			out.Note("% does not load the rows %: their keys or values fit no table.", s.ID, strings.Join(rejected, ", "))
		}
		c.Checkpoint = db.Load(rows)
		out.Persist(diskKey, c)
	}
	s.db = db.Open(s.Params.options(), c.Checkpoint)
	s.backends, s.graph, s.commits, s.aborts = c.Backends, c.History, c.Commits, c.Aborts
	s.lsn, s.written.Fresh = c.LSN, !found
	e.Disk.Get(diskSequences, &s.sequences)
	s.db.Sequences = slices.Clone(s.sequences)
	s.recoverPrepared(e.Disk, out)
	out.Observe(opened{c.Checkpoint, s.db.Running()})
}

func (s *server) backend(client engine.NodeID) *backend { return backendOf(&s.backends, client) }

// backendOf finds a client's backend, or adds a closed one.
func backendOf(backends *[]backend, client engine.NodeID) *backend {
	all := *backends
	i := db.Search(len(all), func(i int) bool { return all[i].Client >= client })
	if i == len(all) || all[i].Client != client {
		*backends = order.Insert(all, i, backend{Client: client})
	}
	return &(*backends)[i]
}

// txnOf returns a client's running transaction, or nil.
func (s *server) txnOf(client engine.NodeID) *db.Txn {
	if session := s.db.Session(client.Index()); session != nil && session.Txn != 0 {
		return s.db.Txn(session.Txn)
	}
	return nil
}

// A step is the server while it handles one input. It implements db.Env.
type step struct {
	*server
	out       *engine.Out
	now       engine.Time
	record    walRecord
	caller    engine.NodeID     // whose statement has arrived
	anomalies []anomaly.Anomaly // not yet narrated
}

// query runs a statement once, however often it arrives.
func (s *step) query(b *backend, q Query) {
	if q.Conn > b.Conn && q.Seq == 1 {
		s.close(b, "was replaced")
		*b = backend{Client: b.Client, Conn: q.Conn, Open: true}
		s.record.Opened = append(s.record.Opened, backend{Client: b.Client, Conn: b.Conn})
	}
	switch {
	case q.Conn != b.Conn || !b.Open:
		s.out.Aside("% rejects a statement from %: the connection is closed.", s.ID, b.Client)
		s.out.Send(b.Client, Reset{Conn: q.Conn})
	case q.Seq < b.Seq:
		s.out.Aside("% ignores a duplicate of an earlier statement from %.", s.ID, b.Client)
	case q.Seq == b.Seq && b.Response != nil:
		s.out.Aside("% has already run this statement from %, and repeats its response.", s.ID, b.Client)
		s.out.Send(b.Client, b.Response)
	case q.Seq == b.Seq:
		s.out.Aside("% confirms that the statement from % is still blocked.", s.ID, b.Client)
		s.sendWaiting(b)
	default:
		b.Seq, b.SQL, b.Response, s.caller = q.Seq, q.SQL, nil, b.Client
		s.stopTimers(b)
		s.execute(b)
	}
}

func (s *step) execute(b *backend) {
	if !describes(b.SQL) {
		s.db.Query(b.Client.Index(), b.SQL, s)
		return
	}
	d := Description{Conn: b.Conn, Seq: b.Seq, Output: describe(b.SQL, s.db.Catalog(s.txnOf(b.Client)))}
	if session := s.db.Session(b.Client.Index()); session != nil {
		d.Status = session.Status
	}
	b.SQL, b.Response = "", d
	if s.out.Send(b.Client, d); d.Status != db.Idle {
		s.startTimer(b, db.IdleTimeout)
	}
	s.watch(b)
}

// watch restarts a connection's keepalive timer. Only an open transaction needs one, since only it can hold up others.
func (s *step) watch(b *backend) {
	if b.Probes = 0; s.txnOf(b.Client) != nil {
		s.out.SetTimer(probe{b.Client}, s.Params.TCPKeepalivesIdle)
	} else {
		s.out.CancelTimer(probe{b.Client})
	}
}

func (s *step) probe(b *backend) {
	if b.Probes == transmissions {
		s.close(b, "has timed out")
		return
	}
	b.Probes++
	s.out.Aside("% has not heard from %, and sends a keepalive probe.", s.ID, b.Client)
	s.out.Send(b.Client, Keepalive{Conn: b.Conn})
	s.out.SetTimer(probe{b.Client}, s.Params.TCPUserTimeout/transmissions)
}

func (s *step) close(b *backend, why string) {
	if !b.Open {
		return
	}
	if t := s.txnOf(b.Client); t != nil {
		s.out.Remember(orphanTopic, b.Client.String(), int64(t.ID))
		s.out.Note("%'s connection %. % aborts % and releases its locks.", b.Client, why, s.ID, t.ID.String())
	}
	s.stopTimers(b)
	*b = backend{Client: b.Client, Conn: b.Conn}
	s.out.CancelTimer(probe{b.Client})
	s.out.CancelTimer(deadlockTimeout{b.Client})
	s.db.Disconnect(b.Client.Index(), s)
}

func (s *step) sendWaiting(b *backend) {
	t := s.txnOf(b.Client)
	s.out.Send(b.Client, Waiting{Conn: b.Conn, Seq: b.Seq, Key: t.WaitKey, For: slices.Clone(t.WaitsFor)})
	s.watch(b)
}

func (s *step) Choose(n int) int { return s.out.Choose(n) }

func (s *step) Blocked(session int) {
	b := s.backend(engine.ID('c', session))
	s.sendWaiting(b)
	if !s.db.Options.WoundWait {
		b.CheckDue = true
		s.out.SetTimer(deadlockTimeout{b.Client}, s.db.Timeout(session, db.DeadlockTimeout))
	}
	s.timeWait(b)
}

func (s *step) Done(session int, r db.Result) {
	b := s.backend(engine.ID('c', session))
	s.noteResult(b, &r)
	s.rememberResult(b, &r)
	if r.Tag == sql.Prepare.String() {
		s.prepared(b, s.db.Txn(r.Txn))
	}
	switch {
	case r.Err.Failed():
		b.Response = ErrorResponse{Conn: b.Conn, Seq: b.Seq, Error: r.Err, Status: r.Status}
	case r.Columns != nil:
		b.Response = Rows{Conn: b.Conn, Seq: b.Seq, Tag: r.Tag, Columns: r.Columns, Numeric: r.Numeric, Cells: r.Cells, Rows: r.Rows,
			Status: r.Status}
	default:
		b.Response = CommandComplete{Conn: b.Conn, Seq: b.Seq, Tag: r.Tag, Count: rowsIn(r.Tag), Warning: r.Warning, Status: r.Status}
	}
	s.out.Send(b.Client, b.Response)
	if b.CheckDue {
		s.out.CancelTimer(deadlockTimeout{b.Client})
	}
	b.SQL, b.CheckDue = "", false
	if s.stopTimers(b); r.Status != db.Idle {
		s.startTimer(b, db.IdleTimeout)
	}
	s.watch(b)
}

func (s *step) Ended(t anomaly.Txn) {
	client := engine.ID('c', t.Session)
	if s.db.Txn(t.ID).PreparedAt != 0 {
		client = s.caller
		s.noteResolved(t.ID)
		s.out.Remember(resolveTopic, shorten(gidOf(s.db.Txn(t.ID)), maxQuoted), int64(t.ID))
	}
	if t.State == anomaly.Committed {
		s.commits++
		s.record.add(&t)
		if len(t.Writes) > 0 {
			s.noteCommit(client)
		}
	} else {
		s.aborts++
	}
	if a := s.graph.Add(t); a.Kind != 0 {
		s.anomalies = append(s.anomalies, a)
		s.out.Remember(anomalyTopic, labelOf(a), int64(t.ID))
	}
	s.rememberEnd(&t)
	s.out.Observe(ended{Txn: t, Weakened: t.Level < s.db.Options.DefaultLevel})
}
