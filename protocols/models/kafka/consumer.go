package kafka

import (
	"quorumlab/protocols/engine"
	"quorumlab/protocols/kit/backoff"
)

// Values of Params.Commit.
const (
	commitAuto   = "auto"
	commitBefore = "before"
	commitAfter  = "after"
)

// A consumer processes the records of its assigned partitions one at a time, and logs each one in its own database.
type consumer struct {
	client
	phase           phase
	coordinator     engine.NodeID // 0 while it is unknown
	member          int           // member ID; 0 until one is assigned
	generation      int
	rejoins         bool // a rebalance is in progress; it rejoins at the next poll
	claims          []claim
	leaders         []Leader
	fetchesInFlight []engine.NodeID // leaders with a fetch in flight
	overdue         []engine.NodeID // those whose fetch was already in flight at the last heartbeat
	buffer          []fetched       // fetched but not yet polled
	batch           []fetched       // polled; the first is being processed
	due             bool            // an automatic commit is due
	stalls          engine.OpID     // the open Stall command, or 0
	held            bool            // a record finished during the stall
	done            []deed          `canon:"append-only"` // processed records; persisted

	dialed          bool // the current lookup has already tried to reach the coordinator
	unanswered      int  // heartbeat intervals since the coordinator last responded
	commitsInFlight int
	autoCommits     bool           // autoCommit is armed
	refreshing      bool           // metadataBackoff is armed
	pauses          backoff.Pauses // between metadata requests
}

type phase uint8

const (
	away phase = iota
	discovering
	joining
	syncing
	fetchingOffsets
	consuming
	committing
)

// A claim is a consumer's state for one assigned partition.
type claim struct {
	Partition int
	Next      int // the next offset to fetch; −1 if unknown
	Position  int // the next offset that poll will return
	Committed int // the last offset sent to the coordinator

	Epoch      int  // the leader epoch of the record before Next; 0 if unknown
	Unanswered int  // heartbeat intervals since the leader last responded
	Failed     bool // the last fetch failed
}

type fetched struct {
	Partition, Offset int
	Record            Record
}

const diskDone = "done"

// A deed is a processed record, as stored in the consumer's database.
type deed struct {
	Key, Value string
	Number     int
	At         engine.Time
}

func (n *consumer) Step(in engine.Input, out *engine.Out) {
	switch e := in.Event.(type) {
	case engine.Start:
		n.done = engine.Records[deed](e.Disk, diskDone)
		n.startAutoCommit(out)
		n.leaders = n.bootstrap(e, out)
		n.discoverCoordinator(out)
	case Join:
		if n.phase == away {
			n.discoverCoordinator(out)
		}
		out.Return(in.Op, Done{})
	case Leave:
		n.leave(out)
		out.Return(in.Op, Done{})
	case Stall:
		n.stall(in.Op, e.For, out)
	case stalled:
		n.endStall(in.Now, out)
	case worked:
		if n.held = n.stalls != 0; !n.held {
			n.worked(in.Now, out)
		}
	case autoCommit:
		n.due = true
		out.SetTimer(autoCommit{}, n.Params.AutoCommitInterval)
		out.Stays()
	case maxPoll:
		n.onPollTimeout(out)
	case beat:
		n.beat(out)
	case again:
		n.again(out)
	case metadataBackoff:
		n.refresh(out)
	case freshen:
		n.refreshMetadata(true, out)
	case FetchResponse:
		n.onFetchResponse(in.From, e, out)
	case MetadataResponse:
		n.applyMetadata(e.Leaders, out)
	case ListOffsetsResponse:
		n.reset(e.Partition, e.Offset, out)
	case engine.Closed:
		n.closed(in.From, out)
	default:
		n.onGroupResponse(in.From, in.Event, out)
	}
}

// startAutoCommit arms the commit timer at start-up, or after `set commit=auto`.
func (n *consumer) startAutoCommit(out *engine.Out) {
	if n.Params.Commit == commitAuto && !n.autoCommits {
		n.autoCommits = true
		out.SetTimer(autoCommit{}, n.Params.AutoCommitInterval)
	}
}

// poll starts the next batch once the current one is finished. Like the Java client, a consumer auto-commits and rejoins the group only
// here.
func (n *consumer) poll(out *engine.Out) {
	if n.phase != consuming || n.stalls != 0 || len(n.batch) > 0 {
		return
	}
	out.CancelTimer(maxPoll{})
	n.startAutoCommit(out)
	if n.Params.Commit == commitAuto && (n.due || n.rejoins) && n.coordinator != 0 {
		n.due = false
		n.commit(out)
	}
	if n.rejoins {
		if n.coordinator != 0 {
			n.join(out)
		}
		return
	}
	k := min(n.Params.MaxPollRecords, len(n.buffer))
	n.batch, n.buffer = n.buffer[:k:k], n.buffer[k:]
	for _, x := range n.batch {
		n.claim(x.Partition).Position = x.Offset + 1
	}
	n.fetch(out)
	if k == 0 {
		return
	}
	out.SetTimer(maxPoll{}, n.Params.MaxPollInterval)
	switch n.Params.Commit {
	case commitBefore:
		n.phase = committing
		n.commit(out)
	default:
		n.work(out)
	}
}

func (n *consumer) work(out *engine.Out) {
	out.NoteOne(len(n.done) < narrationLimit, "% starts processing %.", n.ID, n.batch[0].Record.Value)
	out.Work(worked{}, n.Params.Work)
}

// narrationLimit is how many records are narrated individually.
const narrationLimit = 30

// worked finishes processing the first record of the batch.
func (n *consumer) worked(now engine.Time, out *engine.Out) {
	if len(n.batch) == 0 {
		return
	}
	x := &n.batch[0]
	out.Aside("% finishes processing %.", n.ID, x.Record.Value)
	d := deed{x.Record.Key, x.Record.Value, x.Record.Number, now}
	n.done = append(n.done, d)
	out.Append(diskDone, &d)
	remember(recordProcessed, x.Record.Number, d.Value, 0, out)
	out.Observe(Worked{x.Partition, x.Offset})
	if n.batch = n.batch[1:]; len(n.batch) > 0 {
		n.work(out)
		return
	}
	n.batch = nil
	if n.Params.Commit == commitAfter && n.phase == consuming {
		n.phase = committing
		n.commit(out)
		return
	}
	n.poll(out)
}

// commit sends the current positions to the coordinator. Without a coordinator, a synchronous commit waits until one is found.
func (n *consumer) commit(out *engine.Out) {
	if n.coordinator == 0 {
		return
	}
	var offsets []Offset
	for i := range n.claims {
		c := &n.claims[i]
		at := c.Position
		if n.Params.CommitsFetched {
			at = c.Next
		}
		if at > c.Committed {
			c.Committed = at
			offsets = append(offsets, Offset{c.Partition, at})
			if n.phase != committing || len(n.batch) == 0 { // a commit ahead of the batch skips nothing until a consumer resumes from it
				out.Observe(Committed{c.Partition, at})
			}
		}
	}
	if len(offsets) > 0 {
		out.Send(n.coordinator, OffsetCommit{n.member, n.generation, offsets})
		n.commitsInFlight++
		n.startRequestTimer(out)
	} else if n.phase == committing {
		n.committed("", out)
	}
}

// committed handles the result of an offset commit. If the consumer has been removed from the group, another member will process its
// records again.
func (n *consumer) committed(refused errorName, out *engine.Out) {
	out.CancelTimer(again{})
	if refused != "" {
		out.Note("%'s offset commit fails with %.", n.ID, string(refused))
		n.onGroupError(refused, out)
	}
	n.commitsInFlight = max(0, n.commitsInFlight-1)
	if n.phase != committing || refused == notCoordinator {
		return
	}
	n.phase = consuming
	if len(n.batch) > 0 && refused == "" {
		n.work(out)
		return
	}
	n.batch = nil
	n.poll(out)
}

// stall stops processing and polling for d, as a slow record would.
func (n *consumer) stall(op engine.OpID, d engine.Duration, out *engine.Out) {
	if n.stalls != 0 {
		out.Return(n.stalls, Done{})
	}
	out.Note("% stalls and will not poll for %.", n.ID, d)
	n.stalls = op
	out.SetTimer(stalled{}, d)
	if len(n.batch) == 0 {
		out.SetTimer(maxPoll{}, n.Params.MaxPollInterval)
	}
}

func (n *consumer) endStall(now engine.Time, out *engine.Out) {
	out.Return(n.stalls, Done{})
	n.stalls = 0
	if n.held {
		n.held = false
		n.worked(now, out)
	} else {
		n.poll(out)
	}
}

func (n *consumer) claim(partition int) *claim {
	for i := range n.claims {
		if n.claims[i].Partition == partition {
			return &n.claims[i]
		}
	}
	return nil
}
