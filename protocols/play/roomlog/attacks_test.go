package roomlog

import (
	"strings"
	"testing"

	"quorumlab/protocols/sim"
)

func TestAfterARevocationNoActOfTheFormerDriverCounts(t *testing.T) {
	l := begin(t, 1, Entry{})
	l.must(1, Entry{Is: "grant", To: Participants{2}, Can: CanWatch | CanAct | CanDrive})
	l.must(2, crash("n1"))
	l.must(1, Entry{Is: "grant", To: Participants{2}, Can: CanWatch})
	for range 50 {
		l.refused(NoRight, 2, Entry{Is: "act", Do: "restart n1"})
	}
	if n := len(l.Acts(0)); n != 1 {
		t.Errorf("expected the one act before the revocation, got %d", n)
	}
}

func TestAnActThatArrivesTwiceCountsOnce(t *testing.T) {
	l := begin(t, 0, Entry{})
	act := crash("n1")
	act.K = 7
	l.must(1, act)
	l.refused(Duplicate, 1, act)
	l.later(60 * second)
	l.refused(Duplicate, 1, act)
}

func TestACounterThatGoesBackIsVoidAndOneBeyondWhatAPageCountsIsNoEntry(t *testing.T) {
	l := begin(t, 0, Entry{})
	act := crash("n1")
	act.K = exactMax
	l.must(1, act)
	act.K = 3
	l.refused(Duplicate, 1, act)
	for _, k := range []string{"9223372036854775808", "9007199254740992", "-9007199254740992", "1.5", "1e3", "NaN"} {
		if _, err := ParseEntry([]byte(`{"is":"act","k":` + k + `}`)); err == nil {
			t.Errorf("k %s: expected an error", k)
		}
	}
}

func TestAServersWildClockNeitherFreezesTheRoomNorRunsItAway(t *testing.T) {
	l := begin(t, 0, Entry{})
	l.must(1, fast(100))
	l.must(1, play)
	l.later(second)
	l.must(0, beat)
	l.stands(at(100 * second))
	l.later(-3600 * second)
	l.must(0, beat)
	l.stands(at(100 * second))
	l.later(second)
	l.must(0, beat)
	l.stands(at(200 * second))
	l.later(3600 * second)
	l.must(0, beat)
	l.stands(at(600 * second)) // a lease at 100×, and the end of the branch
}

func TestARoomThatIsLeftPlayingForADayGoesOnForALease(t *testing.T) {
	l := begin(t, 0, Entry{})
	l.must(1, play)
	l.later(24 * 3600 * second)
	l.must(0, Entry{Is: "join", U: "late", Name: "Late"})
	l.stands(at(LeaseMax))
}

func TestAClaimThatTheGoalIsReachedCountsOnceAndOnlyIfItKnewEveryAct(t *testing.T) {
	l := begin(t, 2, Entry{})
	l.must(1, Entry{Is: "grant", To: Participants{2}, Can: CanWatch | CanDrive})
	of := l.must(1, Entry{Is: "until", Cond: "inside", Limit: 10 * second}).N
	claim := func(us, upto int) Entry { return Entry{Is: "stop", Of: of, Upto: upto, At: saw(us)} }
	l.later(second)
	l.refused(NoRight, 3, claim(2*second, of))
	l.refused(Stale, 2, claim(11*second, of))
	l.refused(Stale, 2, Entry{Is: "stop", Of: of - 1, Upto: of, At: saw(2 * second)})
	act := l.must(1, crash("n3")).N
	l.refused(Stale, 2, claim(2*second, act-1))

	l.must(2, claim(2*second, act))
	l.refused(Stale, 1, claim(2*second, act))
	l.later(3 * second)
	l.must(0, beat)
	l.stands(at(2 * second))
}

func TestAnActBeforeTheMomentThatWasFoundVoidsTheClaimAndNotTheWish(t *testing.T) {
	l := begin(t, 0, Entry{})
	of := l.must(1, Entry{Is: "until", Cond: "inside", Limit: 4 * second}).N
	l.must(1, Entry{Is: "stop", Of: of, Upto: of, At: saw(2 * second)})
	l.later(second)
	l.must(1, crash("n3"))
	l.later(4 * second)
	l.must(0, beat)
	l.stands(at(4 * second))
	l.must(1, Entry{Is: "stop", Of: of, Upto: l.Len(), At: saw(3 * second)})
	l.stands(at(3 * second))
	l.must(1, play)
	l.later(second)
	l.must(0, beat)
	l.stands(at(4 * second))
}

func TestAPauseStopsAtWhatItsAuthorCanHaveSeen(t *testing.T) {
	for _, x := range []struct {
		says string
		saw  int
		want sim.Position
	}{
		{"just now", 19 * second, at(19 * second)},
		{"in the future", 30 * second, at(20 * second)},
		{"an hour ago", 5 * second, at(18 * second)},
		{"before the beginning", -second, at(18 * second)},
	} {
		l := begin(t, 0, Entry{})
		l.must(1, play)
		for range 4 {
			l.later(5 * second)
			l.must(0, beat)
		}
		l.must(1, Entry{Is: "pause", At: saw(x.saw)})
		if got := l.now(); got != x.want {
			t.Errorf("%s: the room stands at %v, expected %v", x.says, got, x.want)
		}
	}
}

func TestAPauseNeverTakesBackAnAct(t *testing.T) {
	l := begin(t, 0, Entry{})
	l.must(1, play)
	l.later(3 * second)
	l.must(1, crash("n1"))
	l.later(second)
	l.must(1, Entry{Is: "pause", At: saw(2 * second)})
	l.stands(at(3 * second))
}

func TestOfTwoActsOnTheLastPlaceOfALogTheFirstCounts(t *testing.T) {
	l := begin(t, 1, Entry{Can: CanWatch | CanAct})
	for l.Len() < EntriesMax-1 {
		l.must(0, beat)
	}
	l.must(2, crash("n1"))
	l.refused(Limit, 1, crash("n2"))
	l.must(1, Entry{Is: "end"})
	l.refused(Stale, 0, beat)
}

func TestWhatARoomKeepsOfTextIsBounded(t *testing.T) {
	l := begin(t, 0, Entry{})
	act := Entry{Is: "act", Do: "crash n1 #" + strings.Repeat("x", LineMax-10)}
	n := 0
	for ; l.put(1, act).Reason == ""; n++ {
		if n > BytesMax/LineMax {
			t.Fatalf("expected the log to be full after %d acts of %d bytes", n, LineMax)
		}
	}
	l.refused(Limit, 1, act)
	if n < BytesMax/LineMax*9/10 {
		t.Errorf("expected room for about %d acts, got %d", BytesMax/LineMax, n)
	}
}

func TestWhatRangesOfNodesTakeCountsAsTextDoes(t *testing.T) {
	l := begin(t, 0, Entry{})
	act, n := Entry{Is: "act", Do: "partition n1..n9000 | c1..c9000"}, 0
	for ; l.put(1, act).Reason == ""; n++ {
		if n > BytesMax/70_000 {
			t.Fatalf("expected the log to be full after %d acts that name 18,000 nodes each", n)
		}
	}
	l.refused(Limit, 1, act)
}
