// Package commitstage is the page that two-phase and three-phase commit share: the stage, the answer and the incidents.
//
// The stage is the picture of a run, the answer is its counters and verdict, and the incidents are the faults that its sandbox offers.
// An engine takes them from its [Protocol], as in TwoPhase.Answer. The stage and the answer rebuild the transactions from a snapshot:
// from the Prepare and Vote messages of its past, the coordinator's [Progress] and the participants' accounts. Why a node decided
// is not in any of these, so it says that in the step itself, with [Assumed], [Guessed], [Informed] or [Aborts].
//
// A commit protocol's weak moments last only as long as one message. So an incident waits for its phase: for example,
// At([AfterVotes], …) crashes the coordinator when all participants have voted yes, and it has received none of the votes.
package commitstage

import (
	"slices"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/kit/bank"
)

// A Protocol is one of the two commit protocols.
type Protocol uint8

// The protocols.
const (
	TwoPhase Protocol = iota
	ThreePhase
)

// A Coordinator is the node n1 of either protocol.
type Coordinator interface {
	engine.Node
	Progress() Progress
}

// Progress is a coordinator's state.
type Progress struct {
	Log  []bank.Record
	Open []Open
}

// Open is a transaction for which the coordinator awaits votes or Acks.
type Open struct {
	ID      bank.ID
	Moves   []bank.Move
	Voting  bool
	Missing []engine.NodeID
}

// Assumed records that this step decides a transaction by a rule that takes silent nodes to have crashed. how follows the node's name.
func Assumed(out *engine.Out, how string) { out.Remember("decision", how, assumed) }

// LacksAcks is [Assumed] for a node that commits although some participants have not acknowledged PreCommit.
func LacksAcks(out *engine.Out, missing []engine.NodeID) {
	for _, id := range missing {
		out.Remember("unacknowledged", id.String(), 0)
	}
	Assumed(out, "gets no Ack from "+anyOf(missing)+" in time, takes that silence for a crash, and commits")
}

// Aborts records that the coordinator decides in this step to abort a transaction. It need not log that.
func Aborts(out *engine.Out, id bank.ID) { rememberTx(out, "abort", id) }

// Inquires records that a participant asks for a transaction's outcome in this step.
func Inquires(out *engine.Out, id bank.ID) { rememberTx(out, "inquiry", id) }

// HandlesAck records that this step handles an Ack of a transaction's PreCommit.
func HandlesAck(out *engine.Out, id bank.ID) { rememberTx(out, "ack", id) }

func rememberTx(out *engine.Out, topic string, id bank.ID) {
	if out.Explains() {
		out.Remember(topic, id.String(), 0)
	}
}

// Guessed is like Assumed, for a decision that only an injected bug or a person makes.
func Guessed(out *engine.Out, how string) { out.Remember("decision", how, guessed) }

// Informed records that a participant learns the outcome of a transaction in this step, from another node.
func Informed(out *engine.Out, by engine.NodeID) {
	if out.Explains() {
		out.Remember("informant", by.String(), 0)
	}
}

// Founded records the sum of the accounts with which a participant was created. After the loss of its disk it may have other accounts.
func Founded(out *engine.Out, k *bank.Keeper) { out.Remember("founded", "", k.Founded) }

const assumed, guessed = 1, 2

// remembered is how many transactions later the stage still shows one that a fault interrupted.
const remembered = 5

// A run is what the stage and the answer know about a snapshot.
type run struct {
	*engine.Snapshot
	protocol     Protocol
	coordinator  engine.Member
	progress     Progress
	participants []engine.NodeID
	txs          []tx           // oldest first
	touched      []bank.Account // by any transaction
	money        bool           // every transaction is a payment, so balances are dollars

	fault engine.Moment // the latest; it only helps to choose what the stage shows
	focus *tx           // the one that the caption and the votes are about
	shown []*tx         // up to two, oldest first
}

// A tx is a transaction that has begun.
type tx struct {
	id    bank.ID
	given string // its name in messages
	name  string
	moves []bank.Move
	begun engine.Moment
}

func (t *tx) participants() []engine.NodeID { return bank.Participants(nil, t.moves) }

func (p Protocol) read(s *engine.Snapshot) *run {
	r := &run{Snapshot: s, protocol: p, coordinator: s.Member(bank.CoordinatorID()), participants: s.OfRole("participant"), money: true}
	if c, ok := r.node(bank.CoordinatorID()).(Coordinator); ok {
		r.progress = c.Progress()
	}
	for _, m := range s.Past.Sent(bank.Prepare{}) {
		if e := m.Value.(bank.Prepare); e.ID.By == m.Node && (len(r.txs) == 0 || r.txs[len(r.txs)-1].id != e.ID) {
			r.add(tx{e.ID, e.Tx, e.Tx, e.Moves, m})
		}
	}
	for _, m := range s.Past.Sent(bank.Vote{}) {
		if e := m.Value.(bank.Vote); len(e.Moves) > 0 {
			r.add(tx{e.ID, e.Tx, e.Tx, e.Moves, m})
		}
	}
	for _, id := range r.participants { // without a past, these are the only ones known
		for _, d := range r.keeper(id).Doubts {
			if r.tx(d.ID) == nil {
				r.add(tx{id: d.ID, given: d.Tx, name: d.Tx, moves: d.Moves})
			}
		}
	}
	for _, id := range r.participants { // only a transaction shows what its accounts count
		if r.keeper(id).MayMixUnits() && !slices.ContainsFunc(r.touched, func(a bank.Account) bool { return a.Node == id }) {
			r.money = false
		}
	}
	r.fault = s.Past.Actions().Last(engine.IsFault)
	if crash := s.Past.Actions().Last(engine.Is("crash")); crash.Happened() && crash.At == r.fault.At {
		r.fault = crash
	}
	r.choose()
	return r
}

func (r *run) add(t tx) {
	r.txs, r.money = append(r.txs, t), r.money && isPayment(t.moves)
	for _, m := range t.moves {
		if !slices.Contains(r.touched, m.Account) {
			r.touched = append(r.touched, m.Account)
		}
	}
}

// choose selects the transactions to show: the newest, and an earlier one that matters more than the one before it.
func (r *run) choose() {
	n := len(r.txs)
	if n == 0 {
		return
	}
	newest := &r.txs[n-1]
	if r.focus = r.splitTx(); r.focus == nil {
		r.focus = r.doubtedTx()
	}
	if r.focus == nil {
		r.focus = newest
	}
	earlier := r.focus
	if earlier == newest && n > 1 {
		earlier = &r.txs[n-2]
		if i := r.interrupted(); i >= 0 && i < n-1 && i >= n-1-remembered {
			earlier = &r.txs[i]
		}
	}
	r.shown = slices.Compact([]*tx{earlier, newest})
}

// interrupted returns the index of the transaction that was in progress at the latest fault, or else of the next one; or −1.
func (r *run) interrupted() int {
	if !r.fault.Happened() {
		return -1
	}
	i := len(r.txs)
	for i > 0 && r.txs[i-1].begun.Event > r.fault.Event {
		i--
	}
	if i > 0 {
		t := &r.txs[i-1]
		if len(r.doubters(t)) > 0 || r.written(t).Last(atParticipant).Event > r.fault.Event {
			return i - 1
		}
	}
	if i == len(r.txs) {
		return -1
	}
	return i
}

// splitTx returns a transaction that one node has committed and another has aborted.
func (r *run) splitTx() *tx {
	oldest := max(0, len(r.txs)-recent)
	outcomes := map[string]int{} // a bit for each kind that was written
	for _, m := range r.Past.Remembered("record").From(r.txs[oldest].begun) {
		if isOutcome(m) {
			outcomes[m.Text] |= 1 << m.N
		}
	}
	const both = 1<<bank.Committing | 1<<bank.Aborting
	for i := len(r.txs) - 1; i >= oldest; i-- {
		if t := &r.txs[i]; (!t.begun.Happened() || outcomes[t.id.String()] == both) && r.isSplit(t) {
			return t
		}
	}
	return nil
}

func (r *run) isSplit(t *tx) bool {
	return len(r.having(t, bank.Committing)) > 0 && len(r.having(t, bank.Aborting)) > 0
}

// doubtedTx returns the oldest transaction that is in doubt, preferably at a participant that has not crashed.
func (r *run) doubtedTx() (oldest *tx) {
	oldestIsDown := false
	for _, id := range r.participants {
		if doubts, down := r.keeper(id).Doubts, r.Member(id).Down; len(doubts) > 0 {
			t := r.tx(doubts[0].ID)
			if oldest == nil || oldestIsDown && !down || oldestIsDown == down && t.begun.Event < oldest.begun.Event {
				oldest, oldestIsDown = t, down
			}
		}
	}
	return oldest
}

func (r *run) tx(id bank.ID) *tx {
	for i := len(r.txs) - 1; i >= 0; i-- {
		if r.txs[i].id == id {
			return &r.txs[i]
		}
	}
	return nil
}

// node returns a node's durable state. It is nil if the node has not started, or has lost its disk.
func (r *run) node(id engine.NodeID) engine.Node {
	i := slices.Index(r.IDs, id)
	if i < 0 || r.Member(id).Down && (r.Running.Disk(i) == nil || r.Running.Disk(i).Empty()) {
		return nil
	}
	return r.Nodes[i]
}

// keeper returns a participant's state, which is empty if it has none.
func (r *run) keeper(id engine.NodeID) *bank.Keeper {
	if p, ok := r.node(id).(bank.Participant); ok {
		return p.Kept()
	}
	return &bank.Keeper{}
}

func (r *run) open(t *tx) *Open {
	for i := range r.progress.Open {
		if r.progress.Open[i].ID == t.id {
			return &r.progress.Open[i]
		}
	}
	return nil
}

func (r *run) doubt(id engine.NodeID, t *tx) *bank.Doubt {
	k := r.keeper(id)
	if i := k.DoubtOf(t.id); i >= 0 {
		return &k.Doubts[i]
	}
	return nil
}

// doubters returns the participants that are in doubt about a transaction, including crashed ones.
func (r *run) doubters(t *tx) []engine.NodeID {
	return only(t.participants(), func(id engine.NodeID) bool { return r.doubt(id, t) != nil })
}

func (r *run) isUp(id engine.NodeID) bool { return r.Member(id).ID != 0 && !r.Member(id).Down }

func only(ids []engine.NodeID, match func(engine.NodeID) bool) []engine.NodeID {
	return slices.DeleteFunc(slices.Clone(ids), func(id engine.NodeID) bool { return !match(id) })
}
