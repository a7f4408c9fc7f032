package bank

import (
	"slices"
	"sort"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/engine/order"
	"quorumlab/protocols/kit/wal"
)

// A RecordKind is what a record says.
type RecordKind uint8

// The kinds of records.
const (
	Preparing  RecordKind = iota + 1 // a participant is about to vote yes
	Committing                       // a decision, or what a participant was told
	Aborting
	Ending   // the coordinator has all Acks
	Readying // all have voted yes, and nobody may abort by itself any more (three-phase commit)
)

func (k RecordKind) String() string {
	return [...]string{"none", "prepared", "committed", "aborted", "ended", "precommitted"}[k]
}

// A Record is one entry of a log.
type Record struct {
	Kind  RecordKind
	ID    ID
	Tx    string
	Moves []Move    // of Preparing, and of a coordinator's records that have to know them
	After []Holding // of a participant's Committing: what is then on its accounts that were touched
}

// Remember notes for [engine.Past] that a node has written the record, under the topic "record": the text is its ID, and the number its
// kind. checkpoint says that the log is now replaced by a checkpoint, which is noted under the topic "checkpoint".
func (r *Record) Remember(checkpoint bool, out *engine.Out) {
	if out.Explains() {
		out.Remember("record", r.ID.String(), int64(r.Kind))
	}
	if checkpoint {
		out.Remember("checkpoint", "", 0)
	}
}

// RecordsShown is how many records a panel shows of one log at most.
const RecordsShown = 48

// ViewLog fills a row with the newest records.
func ViewLog(l wal.Log[Record], row *engine.Row) {
	for i := max(0, len(l)-RecordsShown); i < len(l); i++ {
		r := &l[i]
		mark := engine.Unmarked
		switch {
		case r.Kind == Committing:
			mark = engine.Committed
		case r.Kind == Aborting:
			mark = engine.Undone
		case r.Kind != Ending && !slices.ContainsFunc(l[i+1:], func(x Record) bool { return x.ID == r.ID }):
			mark = engine.Doubtful
		}
		row.Cells = append(row.Cells, engine.Cell{Text: r.Kind.String() + " " + engine.Plain(r.Tx), Mark: mark, At: i + 1})
	}
}

// An Outcome is how a transaction ended.
type Outcome struct {
	ID        ID
	Tx        string
	Committed bool
}

// Outcomes are in the order of their IDs.
type Outcomes []Outcome

// Find is the place of a transaction, and whether its outcome is there.
func (os Outcomes) Find(id ID) (int, bool) {
	return sort.Find(len(os), func(i int) int { return id.Compare(os[i].ID) })
}

// Add takes in an outcome. No transaction has two: a node that goes back on one is broken (AC2).
func (os *Outcomes) Add(o Outcome) {
	i, had := os.Find(o.ID)
	switch {
	case !had:
		*os = order.Insert(*os, i, o)
	case (*os)[i].Committed != o.Committed:
		panic("bank: " + o.Tx + " has both committed and aborted at one node")
	}
}

// Forget drops what the opener of a transaction opened before it.
func (os *Outcomes) Forget(before ID) {
	from, _ := os.Find(ID{By: before.By})
	to, _ := os.Find(before)
	*os = slices.Delete(*os, from, to)
}

// OutcomesShown is how many outcomes an inspector shows at most.
const OutcomesShown = 8

// View shows the newest outcomes.
func (os Outcomes) View(v *engine.View) {
	for i := len(os) - 1; i >= max(0, len(os)-OutcomesShown); i-- {
		status := StatusAborted
		if os[i].Committed {
			status = StatusCommitted
		}
		v.Field(engine.Plain(os[i].Tx), status)
	}
}
