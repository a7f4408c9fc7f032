package broadcast

import (
	"slices"
	"strconv"

	"quorumlab/protocols/engine"
)

const processesMax = 5

// Broadcast asks a process to broadcast a value. Sent is the immediate response: it does not mean that any process has delivered
// the message. Stopped is the response of a process that has crashed and restarted.
type (
	Broadcast struct {
		Value string `help:"the message's content; default: a letter for the sender and a sequence number, such as a1" max:"12"`
	}
	Sent    struct{ Seq int }
	Stopped struct{}
)

// Refuses marks Stopped as a refusal.
func (Stopped) Refuses() {}

// Data is a broadcast message. Sender and Seq, which counts from 1, identify it.
type Data struct {
	Sender engine.NodeID
	Seq    int
	Value  string

	// Deps is a vector clock: for each process, the last of its messages that precedes this one. Only causal broadcast acts on it.
	// The other algorithms carry it for the checker.
	Deps vector
}

// Order is a message with its position in the total order, from 1.
type Order struct {
	Position int
	Data     Data
}

// Label is shown beside the message's name.
func (m Data) Label() string  { return engine.Plain(m.Value) }
func (m Order) Label() string { return "#" + strconv.Itoa(m.Position) + " " + m.Data.Label() }

// Epoch colors a message by its original sender.
func (m Data) Epoch() int64  { return int64(m.Sender.Index()) }
func (m Order) Epoch() int64 { return m.Data.Epoch() }

// Text describes the message in an inspector.
func (m Data) Text() string { return engine.Sprint("Data %, message % of %", m.Value, m.Seq, m.Sender) }
func (m Order) Text() string {
	return engine.Sprint("Order %, position %", m.Data.Value, m.Position)
}

func (m Data) id() messageID { return messageID{m.Sender, m.Seq} }

type messageID struct {
	Sender engine.NodeID
	Seq    int
}

func (id messageID) String() string { return engine.Sprint("%'s message %", id.Sender, id.Seq) }

// A vector has a sequence number for each process.
type vector [processesMax]int

func slot(id engine.NodeID) int { return id.Index() - 1 }

func (v vector) text(processes int) string {
	s := "[" + strconv.Itoa(v[0])
	for _, n := range v[1:processes] {
		s += "," + strconv.Itoa(n)
	}
	return s + "]"
}

// An idSet is a set of messages. It stays small as long as each sender's sequence numbers have few gaps.
type idSet struct {
	Prefix vector              // it has all of a sender's messages up to this one
	Beyond [processesMax][]int // and these, in ascending order
}

func (s *idSet) has(id messageID) bool {
	i := slot(id.Sender)
	_, found := slices.BinarySearch(s.Beyond[i], id.Seq)
	return found || id.Seq <= s.Prefix[i]
}

func (s *idSet) add(id messageID) {
	if s.has(id) {
		return
	}
	i := slot(id.Sender)
	at, _ := slices.BinarySearch(s.Beyond[i], id.Seq)
	rest := slices.Insert(s.Beyond[i], at, id.Seq)
	for len(rest) > 0 && rest[0] == s.Prefix[i]+1 {
		s.Prefix[i]++
		rest = rest[1:]
	}
	s.Beyond[i] = rest
}

// latest returns each sender's highest sequence number.
func (s *idSet) latest() vector {
	v := s.Prefix
	for i, seqs := range s.Beyond {
		if len(seqs) > 0 {
			v[i] = seqs[len(seqs)-1]
		}
	}
	return v
}

// lacks returns a message of other that s does not have.
func (s *idSet) lacks(other *idSet) (messageID, bool) {
	for i := range processesMax {
		sender := engine.ID('n', i+1)
		if s.Prefix[i] < other.Prefix[i] {
			return messageID{sender, s.Prefix[i] + 1}, true
		}
		for _, seq := range other.Beyond[i] {
			if id := (messageID{sender, seq}); !s.has(id) {
				return id, true
			}
		}
	}
	return messageID{}, false
}
