package ring

import (
	"fmt"
	"slices"
	"testing"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/enginetest"
	"quorumlab/protocols/scenario/scenariotest"
	"quorumlab/protocols/search"
	"quorumlab/protocols/sim"
)

// elect lets some processes begin at once, and counts how often numbers are sent until the highest leads. Then each process
// sends the news of it once.
func elect(t *testing.T, numbers []uint, begin ...int) int {
	t.Helper()
	w, err := sim.New(&Protocol, sim.Options{Counts: map[byte]int{'n': len(numbers)}, Params: Params{Numbers: numbers}, Check: true})
	if err != nil {
		t.Fatal(err)
	}
	for _, p := range begin {
		if err := w.Apply(sim.Command{To: engine.ID('n', p), Event: Elect{}}); err != nil {
			t.Fatal(err)
		}
	}
	w.Run(engine.Time(10 * engine.Second))
	if e := w.Ending(); e != nil {
		t.Fatal(e.Text)
	}
	for id, n := range engine.Each[*node](w.Global()) {
		if n.leader != slices.Max(numbers) {
			t.Fatalf("%v takes %d for the leader of %d", id, n.leader, numbers)
		}
	}
	return w.Stats().Sent - len(numbers)
}

// circles are all ways to stand in a circle for processes with the numbers from 1 to n: the first is always 1.
func circles(n int) (all [][]uint) {
	if n == 1 {
		return [][]uint{{1}}
	}
	for _, c := range circles(n - 1) {
		for i := range c {
			all = append(all, slices.Insert(slices.Clone(c), i+1, uint(n)))
		}
	}
	return all
}

func everybody(n int) (all []int) {
	for p := range n {
		all = append(all, p+1)
	}
	return all
}

func TestNumbersThatRiseCostLeastAndNumbersThatFallCostMost(t *testing.T) {
	for n := 2; n <= 9; n++ {
		t.Run(fmt.Sprintf("%d processes", n), func(t *testing.T) {
			var numbers []uint
			for _, p := range everybody(n) {
				numbers = append(numbers, uint(p))
			}
			if got, want := elect(t, numbers, everybody(n)...), 2*n-1; got != want {
				t.Errorf("rising numbers were sent %d times; expected %d", got, want)
			}
			slices.Reverse(numbers)
			if got, want := elect(t, numbers, everybody(n)...), n*(n+1)/2; got != want {
				t.Errorf("falling numbers were sent %d times; expected %d", got, want)
			}
		})
	}
}

func TestOverAllCirclesTheCostIsWithinThePapersBoundsAndOnItsAverage(t *testing.T) {
	for n := 2; n <= 6; n++ {
		t.Run(fmt.Sprintf("%d processes", n), func(t *testing.T) {
			total, ways := 0, 1
			for _, c := range circles(n) {
				sent := elect(t, c, everybody(n)...)
				if sent < 2*n-1 || sent > n*(n+1)/2 {
					t.Errorf("%d: sent %d times; expected %d to %d", c, sent, 2*n-1, n*(n+1)/2)
				}
				total += sent
			}
			for _, k := range everybody(n) {
				ways *= k
			}
			want := 0
			for _, k := range everybody(n) {
				want += ways / k // n(1 + 1/2 + … + 1/n) in each of (n−1)! circles
			}
			if total != want {
				t.Errorf("sent %d times in all circles; expected %d", total, want)
			}
		})
	}
}

func TestOneThatBeginsAlonePaysTheWayToTheHighestAndOneRound(t *testing.T) {
	const n = 5
	for _, c := range circles(n) {
		for i := range n {
			way := (slices.Index(c, n) - i + n) % n
			if got := elect(t, c, i+1); got != way+n {
				t.Errorf("%d, n%d begins: sent %d times; expected %d + %d", c, i+1, got, way, n)
			}
		}
	}
}

func TestNoRunOfAnyCircleLetsAnotherLead(t *testing.T) {
	for _, c := range circles(4) {
		search.Exhaustive(t, &Protocol, search.Options{Counts: map[byte]int{'n': 4}, Params: Params{Numbers: c}})
	}
}

func TestConformance(t *testing.T) {
	enginetest.Run(t, &Protocol, enginetest.Reconfigures(), enginetest.Goals("leader"))
}

func TestScenariosRunAsTheySay(t *testing.T) {
	scenariotest.Folder(t, "scenarios/*.txt", func(name string) *engine.Protocol {
		if name == Protocol.Name {
			return &Protocol
		}
		return nil
	})
}
