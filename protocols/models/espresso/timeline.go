package espresso

import (
	"strconv"

	"quorumlab/protocols/engine"
)

// An SCN is a system change number: the generation of the master that made a change, and its sequence number in that generation.
type SCN struct{ Generation, Sequence int }

func (s SCN) after(o SCN) bool {
	return s.Generation > o.Generation || s.Generation == o.Generation && s.Sequence > o.Sequence
}

// String returns generation.sequence: 2.1 is the first change of generation 2.
func (s SCN) String() string { return strconv.Itoa(s.Generation) + "." + strconv.Itoa(s.Sequence) }

// A Write identifies a client request across retries.
type Write struct {
	Client engine.NodeID
	N      int `id:"true"`
}

// A Change is a document's new value, with its position in the partition's timeline.
type Change struct {
	SCN        SCN
	Write      Write
	Key, Value string
}

func (c *Change) text() string { return engine.Plain(c.Key) + "=" + engine.Plain(c.Value) }

// A timeline is a partition's changes, in order.
type timeline []Change

// last returns the newest change's SCN, or zero if there is none.
func (t timeline) last() SCN { return t.at(len(t)) }

// at returns the SCN of the nth change, counting from 1.
func (t timeline) at(n int) SCN {
	if n == 0 {
		return SCN{}
	}
	return t[n-1].SCN
}

// upTo counts the changes up to and including s.
func (t timeline) upTo(s SCN) int {
	n := len(t)
	for n > 0 && t[n-1].SCN.after(s) {
		n--
	}
	return n
}

// An indexedLog is a timeline with indexes by key and by client. Modify it only through add and reset.
type indexedLog struct {
	log     timeline
	latest  map[string]int        // position of each key's last change, from 1
	highest map[engine.NodeID]int // each client's highest request number
}

func (x *indexedLog) add(c Change) {
	x.log = append(x.log, c)
	x.latest[c.Key], x.highest[c.Write.Client] = len(x.log), max(x.highest[c.Write.Client], c.Write.N)
}

// reset replaces the log with a copy of these changes.
func (x *indexedLog) reset(changes []Change) {
	*x = indexedLog{latest: map[string]int{}, highest: map[engine.NodeID]int{}}
	for _, c := range changes {
		x.add(c)
	}
}

// find returns a write's position, from 1, or 0 if it is absent.
func (x *indexedLog) find(w Write) int {
	if w.N > x.highest[w.Client] {
		return 0
	}
	at := len(x.log)
	for at > 0 && x.log[at-1].Write != w {
		at--
	}
	return at
}

// get returns a document's value as of the given number of changes.
func (x *indexedLog) get(key string, changes int) (value string, at SCN) {
	for i := min(x.latest[key], changes) - 1; i >= 0; i-- {
		if c := &x.log[i]; c.Key == key {
			return c.Value, c.SCN
		}
	}
	return "", SCN{}
}

func changesText(changes []Change) string {
	const most = 3
	s := ""
	for i := range changes {
		if i == most {
			return s + " …"
		}
		if i > 0 {
			s += " "
		}
		s += changes[i].text()
	}
	return s
}

// Version returns the place in the timeline of the change that was read.
func (m ValueMsg) Version() int64 { return int64(m.At.Generation)<<32 | int64(m.At.Sequence) }
