package multipaxos

import (
	"reflect"
	"strings"
	"testing"

	"quorumlab/protocols/engine"
)

// harness drives a single server, n1 in a cluster of 3, by delivering inputs by hand.
type harness struct {
	*server
	out *engine.Out
}

func n(i int) engine.NodeID { return engine.ID('n', i) }

func newHarness(t *testing.T) *harness {
	t.Helper()
	table, err := Protocol.Table()
	if err != nil {
		t.Fatal(err)
	}
	s := &server{members: 3, Config: engine.Config[Params]{Birth: engine.Birth{ID: n(1)}, Params: defaults()}}
	return &harness{s, engine.NewOut(table, true)}
}

// deliver steps the server with one input and returns its messages, results and disk writes, one per line.
func (a *harness) deliver(from engine.NodeID, event any) string {
	a.out.Begin(engine.Rand{}, nil)
	a.Step(engine.Input{Event: event, From: from, Op: 7}, a.out)
	var lines []string
	for _, e := range a.out.Effects() {
		switch e.Kind {
		case engine.Send:
			lines = append(lines, e.To.String()+" "+engine.TextOf(e.Body))
		case engine.Return:
			lines = append(lines, engine.TextOf(e.Body))
		case engine.Persist, engine.Append:
			lines = append(lines, "write "+e.Key)
		}
	}
	return strings.Join(lines, "\n")
}

func TestNoTwoServersShareABallot(t *testing.T) {
	for members := 1; members <= 9; members++ {
		for above := range 3 * members {
			taken := map[int]bool{}
			for i := 1; i <= members; i++ {
				s := &server{members: members, Config: engine.Config[Params]{Birth: engine.Birth{ID: n(i)}}}
				b := s.nextBallot(above)
				if b <= above || b > above+members || taken[b] || (b-i)%members != 0 {
					t.Fatalf("with %d servers, n%d picks ballot %d as the next above %d", members, i, b, above)
				}
				taken[b] = true
			}
		}
	}
}

func TestMergingVotesKeepsTheHighestBallotPerSlot(t *testing.T) {
	a := []Vote{{1, 1, "red"}, {2, 4, "blue"}, {5, 1, "green"}}
	b := []Vote{{2, 2, "rose"}, {3, 2, "grey"}, {5, 5, "gold"}}
	want := []Vote{{1, 1, "red"}, {2, 4, "blue"}, {3, 2, "grey"}, {5, 5, "gold"}}
	if got := mergeVotes(a, b); !reflect.DeepEqual(got, want) {
		t.Errorf("got %v", got)
	}
	if got := mergeVotes(b, a); !reflect.DeepEqual(got, want) {
		t.Errorf("with the arguments swapped: got %v", got)
	}
}

func TestAnAcceptorPersistsPromisesAndVotesAndRejectsLowerBallots(t *testing.T) {
	a := newHarness(t)
	for _, x := range []struct {
		event any
		want  string
	}{
		{Prepare{5, 1}, "write ballot\nn2 Promise ballot=5 votes=\"\""},
		{Prepare{2, 1}, "n2 Nack promised=5"},
		{Accept{2, 1, []string{"red"}, 0}, "n2 Nack promised=5"},
		{Beat{2, 0}, "n2 Nack promised=5"},
		{Accept{5, 1, []string{"red"}, 0}, "write votes\nn2 Accepted ballot=5 first=1 last=1"},
		{Accept{5, 1, []string{"red"}, 0}, "n2 Accepted ballot=5 first=1 last=1"}, // the first response may have been lost
		{Accept{8, 1, []string{"blue"}, 0}, "write ballot\nwrite votes\nn2 Accepted ballot=8 first=1 last=1"},
		{Beat{8, 1}, ""},
		{Beat{8, 2}, "n2 Learn first=2"},
	} {
		if got := a.deliver(n(2), x.event); got != x.want {
			t.Errorf("%s: got\n%s\nwant\n%s", engine.TextOf(x.event), got, x.want)
		}
	}
	if a.known != 1 || a.log[0].value != "blue" {
		t.Errorf("the server knows %d chosen slots, and its log is %+v", a.known, a.log)
	}
}

// The promise reports values in slots 1 and 3, slot 2 is a gap, and the leader's own vote in slot 4 is the latest.
func TestANewLeaderAdoptsTheLatestVotesAndFillsGaps(t *testing.T) {
	a := newHarness(t)
	a.deliver(n(2), Accept{2, 4, []string{"own"}, 0})
	a.deliver(0, Campaign{})
	got := a.deliver(n(3), Promise{4, []Vote{{1, 3, "red"}, {3, 2, "blue"}, {4, 1, "old"}}})
	if want := `n2 Accept ballot=4 first=1 values=red,,blue,own chosen=0`; !strings.Contains(got, want) {
		t.Errorf("got\n%s", got)
	}
	a = newHarness(t)
	a.Params.IgnoresVotes = true
	a.deliver(0, Campaign{})
	if got := a.deliver(n(3), Promise{1, []Vote{{1, 3, "red"}}}); !strings.Contains(got, `first=1 values="" chosen=0`) {
		t.Errorf("with the injected bug: got\n%s", got)
	}
}

func TestAProposalReturnsAResultEvenIfLeadershipChanges(t *testing.T) {
	for _, x := range []struct {
		what  string
		event any
		want  string
	}{
		{"a majority accepts", Accepted{1, 1, 1}, "done"},
		{"another server takes over", Prepare{2, 1}, "it lost leadership, so the outcome is unknown"},
		{"another leader filled the slot", Learned{1, []string{"blue"}}, "another value was chosen for its slot"},
	} {
		a := newHarness(t)
		a.deliver(0, Campaign{})
		a.deliver(n(2), Promise{1, nil})
		a.deliver(0, Propose{"red"})
		if got := a.deliver(n(2), x.event); !strings.Contains(got, x.want) {
			t.Errorf("%s: got\n%s", x.what, got)
		}
	}
	if got := newHarness(t).deliver(0, Propose{"red"}); got != "it is not the leader" {
		t.Errorf("a non-leader returns %q", got)
	}
}

// The monitor works out which value is chosen from the votes alone.
func TestTheMonitorDetectsConflictingAndWronglyLearnedValues(t *testing.T) {
	vote := func(ballot int, value string) Voted { return Voted{Vote{1, ballot, value}, 3} }
	type observation struct {
		at   int
		fact any
	}
	red := []observation{{1, vote(1, "red")}, {2, vote(1, "red")}}
	for _, x := range []struct {
		facts []observation
		want  string
	}{
		{append(red[:2:2], observation{3, vote(2, "blue")}), ""},
		{append(red[:2:2], observation{3, vote(2, "blue")}, observation{3, vote(2, "blue")}), ""},
		{append(red[:2:2], observation{3, vote(2, "blue")}, observation{1, vote(2, "blue")}), "two values were chosen for slot 1: first red, then blue in ballot 2"},
		{append(red[:1:1], observation{2, vote(4, "red")}, observation{2, Settled{1, "red"}}), "n2 learned red for slot 1, but no majority accepted it"},
		{append(red[:2:2], observation{3, Settled{1, "red"}}), ""},
		{append(red[:2:2], observation{3, Settled{1, ""}}), "n3 learned no-op for slot 1, but red was chosen"},
	} {
		o, got := monitors()[0].New(), ""
		for _, f := range x.facts {
			if err := o.Observe(n(f.at), f.fact); err != nil {
				got = err.Error()
			}
		}
		if got != x.want {
			t.Errorf("%v: got %q, want %q", x.facts, got, x.want)
		}
	}
}
