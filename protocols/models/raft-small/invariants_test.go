package raftsmall

import (
	"strings"
	"testing"

	"quorumlab/protocols/engine"
)

// agreed is a cluster of three that n1 leads, with red committed on all logs. What is broken in it must be found.
func agreed(t *testing.T) *cluster {
	c := newCluster(t, 3, manual)
	c.do("command n1 campaign", "run 100ms", "command n1 propose value=red", "run 100ms", "command n1 propose value=blue", "run 100ms")
	c.holds("leader n1", "committed red n2", "committed blue n1")
	return c
}

func TestWhatBreaksAnInvariantIsFoundAndSaid(t *testing.T) {
	for _, x := range []struct {
		name, want string
		spoil      func(leader, other *server)
	}{
		{"election safety", "n1 and n2 are both leaders of term 1", func(_, other *server) { other.status = leader }},
		{"log matching", "both have entry 2 with term 1, but their logs differ at or before that index", func(_, other *server) { other.log[1].Value = "green" }},
		{"log matching", "both have entry 2 with term 1, but their logs differ at or before that index", func(_, other *server) { other.log[0].Term = 0 }},
		{"leader completeness", "n1 is leader of term 1, but its log does not match the entries up to 1 that n2 has committed", func(l, _ *server) { l.log, l.commit = l.log[:0], 0 }},
		{"leader completeness", "n1 is leader of term 1, but its log does not match the entries up to 1 that n2 has committed", func(l, _ *server) { l.log[0].Value = "green" }},
		{"state machine safety", "applied different entries at or before index 1", func(_, other *server) { other.log[0].Value = "green" }},
	} {
		c := agreed(t)
		for _, state := range c.Judge() {
			if state.Err != nil {
				t.Fatalf("%s: %v, before anything is broken", state.Name, state.Err)
			}
		}
		x.spoil(c.server("n1"), c.server("n2"))
		for _, s := range []*server{c.server("n1"), c.server("n2")} {
			log := s.log
			s.log, s.sums = nil, nil
			for _, e := range log {
				s.push(e)
			}
		}
		found := ""
		for _, state := range c.Judge() {
			if state.Name == x.name && state.Err != nil {
				found = state.Err.Error()
			}
		}
		if !strings.Contains(found, x.want) {
			t.Errorf("%s: expected %q, got %q", x.name, x.want, found)
		}
		c.Global().Stepped = 1 // the same is found when only n2 is known to have changed
		for _, inv := range invariants() {
			if err := inv.Check(c.Global()); inv.Name == x.name && err == nil {
				t.Errorf("%s is not found by looking at what has changed", x.name)
			}
		}
	}
}

func TestALeaderWhoseTermIsOverMayLackWhatWasCommittedLater(t *testing.T) {
	c := agreed(t)
	c.do("partition n1 | n2 n3", "command n2 campaign", "run 100ms", "command n2 propose value=green", "run 100ms")
	c.holds("committed green", "leader n1 term=1", "leader n2 term=2")
	if c.Value("leaders") != 2 {
		t.Error("expected two leaders")
	}
}

func TestTheInvariantsSayWhatMakesThemTrue(t *testing.T) {
	c := agreed(t)
	want := []string{"term 1: n1", "last index n1: 2, n2: 2, n3: 2", "commit index 2, leader n1's last index 2", "applied indexes from 1 to 2"}
	for i, state := range c.Judge()[:4] {
		if state.Says != want[i] {
			t.Errorf("%s says %q, not %q", state.Name, state.Says, want[i])
		}
	}
	c.do("crash n1")
	want = []string{"no leader", "last index n2: 2, n3: 2", "commit index 1, no leader", "applied index 1"}
	for i, state := range c.Judge()[:4] {
		if state.Says != want[i] {
			t.Errorf("without a leader %s says %q, not %q", state.Name, state.Says, want[i])
		}
	}
}

func TestWhatWasCommittedIsRememberedThoughNobodyKnowsItAnyMore(t *testing.T) {
	red, blue := Entry{Term: 1, Value: "red"}, Entry{Term: 2, Value: "blue"}
	for _, x := range []struct {
		fact any
		want string // "" for nothing wrong
	}{
		{Applied{1, red, 4}, ""},
		{Applied{1, blue, 5}, "n2 applied entry 1 as blue (term 2), but red (term 1) was already committed there"},
		{Applied{2, blue, 5}, ""},
		{Elected{4, nil}, ""}, // it may have been elected before red was committed
		{Elected{3, []Entry{blue}}, ""},
		{Elected{5, []Entry{red}}, ""},
		{Elected{5, nil}, "n2 is leader of term 5 but lacks entry 1 (red, term 1), which was committed in term 4"},
		{Elected{5, []Entry{blue}}, "n2 is leader of term 5 but lacks entry 1 (red, term 1), which was committed in term 4"},
	} {
		o := monitors()[0].New()
		if err := o.Observe(n(1), Applied{1, red, 6}); err != nil {
			t.Fatal(err)
		}
		if err := o.Observe(n(3), Applied{1, red, 4}); err != nil {
			t.Fatal(err)
		}
		got := ""
		if err := o.Observe(n(2), x.fact); err != nil {
			got = err.Error()
		}
		if got != x.want {
			t.Errorf("%s: got %q, not %q", engine.TextOf(x.fact), got, x.want)
		}
	}
}
