package multipaxos

import (
	"strconv"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/engine/say"
)

// A Vote is the last proposal that an acceptor accepted for a slot.
type Vote struct {
	Slot, Ballot int
	Value        string // "" is a no-op
}

// Messages between servers. The first four are phases 1a, 1b, 2a and 2b of the paper, batched over slots starting at First.
type (
	// Prepare asks for a promise covering all slots from First onward.
	Prepare struct{ Ballot, First int }
	// Promise commits its sender to rejecting lower ballots. Votes are its accepted proposals in the requested slots.
	Promise struct {
		Ballot int
		Votes  []Vote
	}
	// Accept asks acceptors to accept one value per slot. Chosen is as in Beat.
	Accept struct {
		Ballot, First int
		Values        []string
		Chosen        int
	}
	// Accepted reports that its sender accepted slots First to Last.
	Accepted struct{ Ballot, First, Last int }
	// Nack rejects a ballot, because its sender has promised a higher one.
	Nack struct{ Promised int }
	// Beat is the leader's heartbeat. All slots up to Chosen are decided.
	Beat struct{ Ballot, Chosen int }
	// Learn requests the chosen values from First onward, and Learned returns them.
	Learn   struct{ First int }
	Learned struct {
		First  int
		Values []string
	}
)

// Epoch returns the message's ballot.
func (m Prepare) Epoch() int64  { return int64(m.Ballot) }
func (m Promise) Epoch() int64  { return int64(m.Ballot) }
func (m Accept) Epoch() int64   { return int64(m.Ballot) }
func (m Accepted) Epoch() int64 { return int64(m.Ballot) }
func (m Nack) Epoch() int64     { return int64(m.Promised) }
func (m Beat) Epoch() int64     { return int64(m.Ballot) }

// Label is shown next to the message's name.
func (m Prepare) Label() string { return strconv.Itoa(m.Ballot) }
func (m Promise) Label() string {
	if len(m.Votes) == 0 {
		return strconv.Itoa(m.Ballot)
	}
	return strconv.Itoa(m.Ballot) + ", " + count(len(m.Votes), "value")
}
func (m Accept) Label() string   { return labels(m.Values) }
func (m Accepted) Label() string { return slots(m.First, m.Last) }
func (m Nack) Label() string     { return strconv.Itoa(m.Promised) }
func (m Learn) Label() string    { return "from " + strconv.Itoa(m.First) }
func (m Learned) Label() string  { return labels(m.Values) }

// label formats a value for display.
func label(value string) string {
	if value == "" {
		return "no-op"
	}
	return engine.Plain(value)
}

// labels formats a single value, or the count of several.
func labels(values []string) string {
	if len(values) == 1 {
		return label(values[0])
	}
	return count(len(values), "value")
}

// slots formats a range of slots.
func slots(first, last int) string {
	if first == last {
		return "slot " + strconv.Itoa(first)
	}
	between := " to "
	if last == first+1 {
		between = " and "
	}
	return "slots " + strconv.Itoa(first) + between + strconv.Itoa(last)
}

// slotList formats sorted slots as a range if they are contiguous, and as a count otherwise.
func slotList(numbers []int) string {
	n := len(numbers)
	if n == numbers[n-1]-numbers[0]+1 {
		return slots(numbers[0], numbers[n-1])
	}
	return count(n, "slot")
}

func count(n int, what string) string { return say.Count(n, what, what+"s") }
