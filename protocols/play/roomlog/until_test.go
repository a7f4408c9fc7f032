package roomlog

import (
	"testing"

	"pgregory.net/rapid"

	"quorumlab/protocols/engine"
)

// reached is what a simulation would find: where a made-up goal, which hangs on every act before, is first reached.
func reached(from engine.Time, acts []Act) int {
	const step = 50_000
	for at := from/step*step + step; ; at += step {
		h := uint64(at)
		for _, a := range acts {
			if a.At.At < at {
				h ^= engine.Mix(uint64(a.N))
			}
		}
		if engine.Mix(h)%16 == 0 {
			return int(at)
		}
	}
}

// Claims are on their way while others act. One that counts names the moment that a simulation with all acts finds; if an act
// was done after that moment meanwhile, the room stands at the act.
func TestTheRoomStopsWhereASimulationReachesTheGoal(t *testing.T) {
	var ahead, behind, refused int
	rapid.Check(t, func(rt *rapid.T) {
		l := begin(t, 0, Entry{})
		l.must(1, fast(rapid.SampledFrom([]int{1, 20, 100}).Draw(rt, "speed")))
		of := l.must(1, Entry{Is: "until", Cond: "inside", Limit: 500 * second}).N
		var claims []Entry
		for range rapid.IntRange(1, 60).Draw(rt, "steps") {
			l.later(rapid.Int64Range(1, second/10).Draw(rt, "gap"))
			switch rapid.IntRange(0, 2).Draw(rt, "what") {
			case 0:
				l.must(1, Entry{Is: "act", Do: "heal"})
			case 1:
				claims = append(claims, Entry{Is: "stop", Of: of, Upto: l.Len(), At: saw(reached(0, l.Acts(0)))})
			case 2:
				if len(claims) == 0 {
					continue
				}
				o := l.put(1, claims[0])
				claims = claims[1:]
				if o.Reason != "" {
					refused++
					continue
				}
				want := later(at(reached(0, l.Acts(0))), l.shown().floor())
				if got := l.clock().stop; got != want {
					rt.Fatalf("the room will stop at %v, expected %v", got, want)
				}
				if l.Running() {
					ahead++
				} else {
					behind++
				}
			}
		}
		for l.Running() {
			l.later(second)
			l.must(0, beat)
		}
		l.stands(l.clock().stop)
	})
	if min(ahead, behind, refused) == 0 {
		t.Errorf("expected claims of each sort: %d ahead of the clock, %d behind it, %d void", ahead, behind, refused)
	}
}

func TestPlayDoesNotEndWhatARunningRoomIsLookingFor(t *testing.T) {
	l := begin(t, 0, Entry{})
	l.later(second)
	l.must(1, Entry{Is: "seek", At: saw(second)})
	of := l.must(1, Entry{Is: "until", Cond: "inside", Limit: 10 * second}).N
	l.must(1, play)
	l.refused(Stale, 1, Entry{Is: "stop", Of: of, Upto: l.Len(), At: saw(second / 2)})
	l.must(1, Entry{Is: "stop", Of: of, Upto: l.Len(), At: saw(2 * second)})
}

func TestARoomThatWaitsForPeopleGoesOnWhenAnOwnerHasActed(t *testing.T) {
	l := begin(t, 1, Entry{})
	l.must(1, Entry{Is: "own", Node: "n1", P: 2})
	of := l.must(1, Entry{Is: "until", Cond: "inside", Limit: 10 * second, Again: true}).N
	found := func(us int) Entry { return Entry{Is: "stop", Of: of, Upto: l.Len(), At: saw(us)} }
	l.must(1, found(2*second))
	l.later(5 * second)
	l.must(1, crash("n2"))
	l.later(5 * second)
	l.must(0, beat)
	l.stands(at(2 * second))

	l.must(2, Entry{Is: "act", Do: "deliver n2.1", Node: "n1"})
	l.later(second)
	l.must(0, beat)
	l.stands(at(3 * second))

	// His own display has stopped at the goal, and nobody has said so yet.
	l.must(2, Entry{Is: "act", Do: "deliver n3.1", Node: "n1", Hold: true, At: saw(2_500_000)})
	l.stands(at(2_500_000))
	l.later(second)
	l.must(0, beat)
	l.stands(at(3_500_000))
	l.must(1, found(3*second))
	l.stands(at(3 * second))

	l.must(1, Entry{Is: "act", Do: "heal", Hold: true}) // somebody else's hold is a pause
	if _, waits := l.Until(); waits {
		t.Error("expected the room to wait for nothing any more")
	}
}
