package replication

import (
	"strconv"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/engine/say"
)

// A Write is a request ID: a client and its sequence number. Retries reuse it.
type Write struct {
	Client engine.NodeID
	N      int `id:"true"`
}

// A Record is one write in a log.
type Record struct {
	Write Write
	Key   string
	Value string
}

// An Epoch is one leader's term of office. It includes the leader's ID, so concurrent promotions start different epochs.
type Epoch struct {
	Number int
	Leader engine.NodeID
}

func (e Epoch) after(f Epoch) bool {
	return e.Number > f.Number || e.Number == f.Number && e.Leader > f.Leader
}

// A Beginning marks the start of an epoch. After is the log length at that point. Heard is the number of servers whose logs the promotion
// checked, including the leader's own.
type Beginning struct {
	Epoch Epoch
	After int
	Heard int
}

// A History lists the start of each epoch, oldest first. It is copied on write, so messages can share it.
type History []Beginning

// epochAt returns the last epoch that had started when the log had the given length.
func (h History) epochAt(records int) Epoch {
	i := len(h) - 1
	for i > 0 && h[i].After > records {
		i--
	}
	return h[i].Epoch
}

// upTo drops the epochs that start beyond the given log length.
func (h History) upTo(records int) History {
	n := len(h)
	for n > 1 && h[n-1].After > records {
		n--
	}
	return h[:n:n]
}

// commonPrefix returns the length of the prefix that two logs share, at most records. It ends where the first epoch that is in only one
// history starts.
func commonPrefix(a, b History, records int) int {
	i := 0
	for i < len(a) && i < len(b) && a[i] == b[i] {
		i++
	}
	if i < len(a) {
		records = min(records, a[i].After)
	}
	if i < len(b) {
		records = min(records, b[i].After)
	}
	return records
}

// A Position identifies a record, and with it the log up to that record. The zero Position precedes the first record.
type Position struct {
	Epoch Epoch // the epoch that wrote the record
	At    int   // 1-based index
}

func (p Position) after(q Position) bool {
	return p.Epoch.after(q.Epoch) || p.Epoch == q.Epoch && p.At > q.At
}

// position returns the Position of the record at a 1-based index, or the zero Position for 0.
func (h History) position(at int) Position {
	if at == 0 {
		return Position{}
	}
	return Position{h.epochAt(at - 1), at}
}

// discarded reports whether a log with this history has permanently lost the record at p.
func (h History) discarded(p Position) bool {
	if p.At == 0 || p.Epoch.after(h[len(h)-1].Epoch) {
		return false
	}
	for i := range h {
		if h[i].Epoch == p.Epoch {
			return i+1 < len(h) && h[i+1].After < p.At
		}
	}
	return true
}

// moreUpToDate reports whether log a should be preferred to log b in a promotion: it is in a later epoch, or longer in the same one.
func moreUpToDate(a History, records int, b History, others int) bool {
	x, y := a.epochAt(records), b.epochAt(others)
	return x.after(y) || x == y && records > others
}

// findWrite returns the 1-based index of a write, or 0 if it is not in the log. It relies on each client having one write in flight.
func findWrite(log []Record, w Write) int {
	for i := len(log) - 1; i >= 0; i-- {
		if log[i].Write.Client == w.Client {
			if log[i].Write.N == w.N {
				return i + 1
			}
			if log[i].Write.N < w.N {
				return 0
			}
		}
	}
	return 0
}

// lastIndex returns the 1-based index of the last record for key, or 0 if there is none.
func lastIndex(log []Record, key string) int {
	for i := len(log) - 1; i >= 0; i-- {
		if log[i].Key == key {
			return i + 1
		}
	}
	return 0
}

func (r Record) text() string { return engine.Plain(r.Key) + "=" + engine.Plain(r.Value) }

// recordCount formats a number of records for narration.
func recordCount(records int) string {
	if records == 0 {
		return "no records"
	}
	return say.Count(records, "record", "records")
}

// summarize names the first record and counts the rest.
func summarize(records []Record) string {
	switch len(records) {
	case 0:
		return "nothing"
	case 1:
		return records[0].text()
	}
	return records[0].text() + " and " + strconv.Itoa(len(records)-1) + " more"
}
