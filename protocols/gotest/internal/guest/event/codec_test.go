package event

import (
	"math"
	"reflect"
	"testing"
	"time"
)

// samples has an event of each layout, with all its fields set.
func samples() []Event {
	state := State{Term: 3, Vote: -1, Commit: Unknown, First: 4, From: 5, Entries: []Entry{{2, math.MaxInt}, {3, math.MinInt}}}
	for part := range state.Places {
		state.Places[part] = "raft.go:" + string(rune('1'+part))
	}
	rpc := RPC{Method: AppendEntries, Term: 3, Entries: 2, Index: 6, Last: Entry{3, 7}, Success: Unknown}
	return []Event{
		{Kind: Deadlocked, At: time.Hour, Host: Gone, Peer: 2, Call: 3, Index: 4, OK: true, Text: "\x00\xff é", Detail: "a\nb"},
		{},
		{Kind: Made, Peers: []int{1, 2, 3}},
		{Kind: Accepted, Entry: Entry{1, 2}},
		{Kind: Reported, Entry: Entry{Term: 5}},
		{Kind: Sent, RPC: rpc},
		{Kind: Replied, RPC: rpc},
		{Kind: Changed, State: state},
		{Kind: Saved, State: state},
		{Kind: Changed},
	}
}

func TestEventsSurviveEncodingUpToWhereItIsCutShort(t *testing.T) {
	events := samples()
	var data []byte
	var ends []int
	for _, e := range events {
		data = e.Append(data)
		ends = append(ends, len(data))
	}
	whole := 0
	for size := range len(data) + 1 {
		if size == ends[whole] {
			whole++
		}
		got := []Event{}
		for number, e := range All(data[:size]) {
			if got = append(got, *e); number != len(got) {
				t.Fatalf("event %d has the number %d", len(got), number)
			}
		}
		if !reflect.DeepEqual(got, events[:whole]) {
			t.Fatalf("%d bytes give\n%+v, want\n%+v", size, got, events[:whole])
		}
	}
}

func TestEncodingIntoSpareRoomDoesNotAllocate(t *testing.T) {
	room := make([]byte, 0, 100)
	if n := testing.AllocsPerRun(1, func() { (&Event{Kind: Died, At: time.Second}).Append(room) }); n != 0 {
		t.Errorf("it allocates %v times, which the runtime forbids while it reports a panic", n)
	}
}
