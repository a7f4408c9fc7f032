package dynamo

import (
	"slices"
	"testing"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/kit/version"
	"quorumlab/protocols/scenario/scenariotest"
	"quorumlab/protocols/sim"
)

// clocks returns the value and vector clock of each version of a key on a node.
func clocks(w *sim.World, id int, key string) (all []string) {
	n, _ := engine.Find[*node](w.Global(), engine.ID('n', id))
	for _, v := range n.has(key) {
		all = append(all, v.Value+" "+v.clock())
	}
	return all
}

// The paper's Sx, Sy and Sz are the first three nodes in the cart's preference list: n1, n3 and n4.
func TestVectorClocksMatchFigure3OfThePaper(t *testing.T) {
	w := world(t, defaults(), nil)
	for _, step := range []struct {
		lines []string
		want  []string
	}{
		{[]string{"command c1 put key=cart value=D1 at=n1"}, []string{"D1 [n1,1]"}},
		{[]string{"command c1 put key=cart value=D2 at=n1"}, []string{"D2 [n1,2]"}},
		{[]string{"command c2 get key=cart"}, []string{"D2 [n1,2]"}},
		{[]string{"command c1 put key=cart value=D3 at=n3", "command c2 put key=cart value=D4 at=n4"}, []string{"D3 [n1,2][n3,1]", "D4 [n1,2][n4,1]"}},
		{[]string{"command c1 get key=cart"}, []string{"D3 [n1,2][n3,1]", "D4 [n1,2][n4,1]"}},
		{[]string{"command c1 put key=cart value=D5 at=n1"}, []string{"D5 [n1,3][n3,1][n4,1]"}},
	} {
		scenariotest.Do(t, w, step.lines...)
		advance(t, w, 500*engine.Millisecond)
		for _, id := range []int{1, 3, 4} {
			if got := clocks(w, id, "cart"); !slices.Equal(got, step.want) {
				t.Fatalf("after %v n%d has %v, expected %v", step.lines, id, got, step.want)
			}
		}
	}
}

func TestClockTruncationDropsTheOldestEntries(t *testing.T) {
	var p Past
	for i := 1; i <= 5; i++ { // each version descends from the previous one
		v := Version{Dot: version.Dot{Node: engine.ID('n', 6-i), N: 1}, Past: p}
		p = p.including(&v)
	}
	if got := p.truncate(3).Seen.String(); got != "[n1,1][n2,1][n3,1]" {
		t.Errorf("%s is truncated to %s", p.Seen, got)
	}
	if got := p.Seen.String(); got != "[n1,1][n2,1][n3,1][n4,1][n5,1]" {
		t.Errorf("truncate changed the original clock to %s", got)
	}
}

func TestANodeThatLostItsDiskReusesNoCounter(t *testing.T) {
	w := world(t, defaults(), nil, "command c1 put key=cart value=a at=n1")
	advance(t, w, engine.Second)
	scenariotest.Do(t, w, "lose n1", "restart n1", "partition c2 n1 | c1 n2 n3 n4 n5", "command c2 put key=cart value=b at=n1")
	advance(t, w, 2*engine.Second)
	scenariotest.Do(t, w, "heal")
	advance(t, w, 10*engine.Second)
	if got := clocks(w, 3, "cart"); len(got) != 2 {
		t.Errorf("two concurrent puts left %v, expected two siblings", got)
	}
}
