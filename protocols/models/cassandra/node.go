package cassandra

import (
	"quorumlab/protocols/engine"
	"quorumlab/protocols/kit/hashring"
	"quorumlab/protocols/kit/lives"
	"quorumlab/protocols/kit/sstable"
)

// A node stores rows and coordinates client requests.
type node struct {
	engine.Config[Params]
	store     storage
	endpoints []endpoint    // sorted by ID; includes this node
	ring      hashring.Ring // derived from endpoints
	startedAt engine.Time   // when it started
	checked   engine.Time   // when the failure detector last ran
	pausedAt  engine.Time   // when a local pause was last detected; 0 if never

	requests int   // started in this incarnation
	latest   int64 // the last timestamp assigned
	clients  []lastRequest
	writes   []write
	reads    []read
	hints    []queue
	repairs  repair
	leaving  leaving
	startup  startup
}

// lastRequest is a client's most recent request. It filters out duplicates, as a TCP connection would.
type lastRequest struct {
	Client  engine.NodeID
	No, Try int
}

// timeout is the coordinator's timer for request N.
type timeout struct{ N int }

func (n *node) Step(in engine.Input, out *engine.Out) {
	if n.starting() {
		n.startUp(in, out)
		return
	}
	switch e := in.Event.(type) {
	case engine.Start:
		n.start(e, in.Now, out)
	case Query:
		n.query(in.From, e, in.Now, out)
	case timeout:
		n.handleTimeout(e.N, in.Now, out)

	case Mutation:
		n.apply(e.Cells, Write{in.From, e.Req}, in.Now, out)
		out.Send(in.From, Mutated{e.Req})
	case Mutated:
		n.handleWriteAck(in.From, e.Req, out)
	case Read:
		n.serveRead(in.From, e, in.Now, out)
	case Found:
		n.handleReadResponse(in.From, e, in.Now, out)
	case ReadRepair:
		n.apply(e.Cells, Write{}, in.Now, out)
		out.Aside("% applies the read repair.", n.ID)
		out.Send(in.From, ReadRepaired{e.Req})
	case ReadRepaired:
		n.handleReadRepairAck(in.From, e.Req, in.Now, out)

	case Hints:
		n.applyHints(in.From, e.Hints, in.Now, out)
	case HintsTaken:
		n.handleHintAck(in.From, e.Last, in.Now, out)
	case dispatch:
		n.dispatch(in.Now, out)

	case gossip:
		n.gossip(in.Now, out)
	case Syn:
		n.handleSyn(in.From, e, out)
	case Ack:
		n.applyStates(e.States, in.Now, out)
		n.sendAck2(in.From, e.Digests, out)
	case Ack2:
		n.applyStates(e.States, in.Now, out)
	case Echo:
		out.Aside("% replies to the echo request.", n.ID)
		out.Send(in.From, Echoed{})
	case Echoed:
		n.markUp(in.From, in.Now, out)

	default:
		n.nodetool(in, out)
	}
}

// Storage keys: the commit log, the SSTables and their manifest, the peers, the generation, and a hint log per node.
const (
	diskLog        = "commitlog"
	diskTables     = "sstables"
	diskManifest   = "manifest"
	diskPeers      = "peers"
	diskGeneration = "generation"
	diskHints      = "hints "
)

func (n *node) start(e engine.Start, now engine.Time, out *engine.Out) {
	n.store = load(e.Disk)
	n.loadHints(e.Disk, out)
	generation := 0
	if e.Restart {
		e.Disk.Get(diskGeneration, &generation)
		generation = lives.Next(e, generation) - 1 // join adds one
	}
	var peers []peer
	switch known := e.Disk.Get(diskPeers, &peers); {
	case !known && e.Restart && !n.Joining:
		out.Note("% starts with an empty disk and runs a shadow gossip round to check whether its address is in the ring.", n.ID)
		n.startup.Generation = generation
		n.askPeers(out)
		return
	case !known:
		peers = n.founders()
	}
	n.join(peers, generation, e.Restart || n.Joining, now, out)
	if e.Restart && out.Explains() {
		out.Note("% starts up, loads % and replays % from its commit log.", n.ID, plural(len(n.store.Tables), "SSTable"), plural(len(n.store.Memtable), "cell"))
	}
	if out.Observes() {
		for _, row := range n.rows() {
			out.Observe(Took{Row: row})
		}
	}
}

// generation counts the node's starts. It is part of every request ID.
func (n *node) generation() int { return n.self().Generation }

// request returns a new request ID.
func (n *node) request() Request {
	n.requests++
	return Request{n.generation(), n.requests}
}

// nextTimestamp returns the node's clock in microseconds, adjusted to be strictly increasing. With timestamps=chosen, it advances by 0 to
// 2.
func (n *node) nextTimestamp(now engine.Time, out *engine.Out) int64 {
	if n.Params.Stamps == chosen {
		n.latest += int64(out.Choose(3))
		return n.latest
	}
	n.latest = max(n.latest+1, int64(now))
	return n.latest
}

// query starts to coordinate a client's statement.
func (n *node) query(client engine.NodeID, q Query, now engine.Time, out *engine.Out) {
	at := 0
	for at < len(n.clients) && n.clients[at].Client != client {
		at++
	}
	if at == len(n.clients) {
		n.clients = append(n.clients, lastRequest{Client: client})
	}
	last := &n.clients[at]
	if q.No < last.No || q.No == last.No && q.Try <= last.Try {
		out.Aside("% ignores a duplicate request from %.", n.ID, client)
		return
	}
	last.No, last.Try = q.No, q.Try
	switch s := q.Statement.(type) {
	case Insert:
		n.write(client, q.No, sstable.Cell{Row: s.Key, Column: s.column(), Value: s.Value}, s.Consistency, now, out)
	case Delete:
		n.write(client, q.No, sstable.Cell{Row: s.Key, Column: s.Column, Deleted: true}, s.Consistency, now, out)
	case Select:
		n.read(client, q.No, s.Key, s.Consistency, now, out)
	}
}

// sendUnavailable fails a request without contacting any replica.
func (n *node) sendUnavailable(client engine.NodeID, no int, level string, p *plan, out *engine.Out) {
	if level == "" {
		level = quorum
	}
	up := n.countUp(p.Counted)
	out.Note("% returns Unavailable: % needs % and it sees % up.", n.ID, level, plural(p.Need, "replica"), up)
	out.Send(client, Answer{No: no, Result: Unavailable{level, p.Need, up}})
}

// handleTimeout handles a read or write to which some replicas did not respond in time.
func (n *node) handleTimeout(number int, now engine.Time, out *engine.Out) {
	for i := range n.writes {
		if n.writes[i].Req.N == number {
			n.writeTimedOut(i, now, out)
			return
		}
	}
	for i := range n.reads {
		if n.reads[i].Req.N == number {
			r := &n.reads[i]
			t := ReadTimeout{r.responses(), len(r.Replicas)}
			out.Note("% returns ReadTimeout to %: only % of % responded in time.", n.ID, r.Client, t.Received, plural(t.Required, "replica"))
			out.Send(r.Client, Answer{No: r.No, Result: t})
			n.endRead(i, out)
			return
		}
	}
}
