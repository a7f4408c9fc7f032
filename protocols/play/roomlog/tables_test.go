package roomlog

import (
	"fmt"
	"reflect"
	"slices"
	"strconv"
	"testing"

	"pgregory.net/rapid"
)

// atTables opens a room whose students, participants 2 and up, sit at tables of a size.
func atTables(t testing.TB, students, size int) *lesson {
	l := begin(t, students, Entry{V: PlayingVersion})
	l.must(1, Entry{Is: "tables", Do: "twophase", Limit: size})
	return l
}

func (l *lesson) tableAt(n int) *Table { return &l.Tables().All[n-1] }

// about addresses an entry to a table's current deal.
func (l *lesson) about(table int, e Entry) Entry {
	e.Table, e.Of = table, l.tableAt(table).Of
	return e
}

func (l *lesson) choice(table, q, seat int, option string) Entry {
	return l.about(table, Entry{Is: "choice", Q: q, Seat: seat, Do: option})
}

func (l *lesson) arrives() {
	name := "Late " + strconv.Itoa(l.Len())
	l.must(0, Entry{Is: "join", U: name, Name: name})
}

func (l *lesson) seats(want string) {
	l.t.Helper()
	var all [][]int
	for _, t := range l.Tables().All {
		all = append(all, t.Members)
	}
	if got := fmt.Sprint(all); got != want {
		l.t.Fatalf("the tables are %s, want %s", got, want)
	}
}

func (l *lesson) players(table int, want ...Player) {
	l.t.Helper()
	if got := l.tableAt(table).Deal.Players; !slices.Equal(got, want) {
		l.t.Fatalf("table %d has the players %v, want %v", table, got, want)
	}
}

func removal(p int) Entry { return Entry{Is: "grant", To: Participants{p}} }

func TestARoomSplitsEvenlyIntoAsFewTablesAsHoldIt(t *testing.T) {
	for students, want := range map[int][]int{0: nil, 1: {1}, 4: {4}, 5: {3, 2}, 9: {3, 3, 3}, 30: {4, 4, 4, 4, 4, 4, 3, 3}} {
		var sizes []int
		seeds := map[int64]bool{}
		for _, table := range atTables(t, students, 4).Tables().All {
			sizes, seeds[table.Deal.Seed] = append(sizes, len(table.Members)), true
		}
		if !slices.Equal(sizes, want) || len(seeds) != len(want) {
			t.Errorf("%d students: tables of %v with %d seeds, want %v with a seed each", students, sizes, len(seeds), want)
		}
	}
}

func TestNewTablesStartTheRoundThatTheTeacherChose(t *testing.T) {
	l := begin(t, 2, Entry{V: PlayingVersion})
	l.refused(Malformed, 1, Entry{Is: "tables", Do: "saga", Limit: 1, Round: -1})
	l.must(1, Entry{Is: "tables", Do: "saga", Limit: 1, Round: 1})
	l.must(2, l.about(1, Entry{Is: "deal", Round: 0})) // a student's deal is only for their table
	l.arrives()
	l.must(1, l.about(1, Entry{Is: "deal", Round: 2}))
	l.arrives()
	for i, want := range []int{2, 1, 1, 2} {
		if got := l.tableAt(i + 1).Deal.Round; got != want {
			t.Errorf("table %d plays round %d, want %d", i+1, got, want)
		}
	}
}

func TestTeachersSitOutUnlessTheEntrySaysFree(t *testing.T) {
	l := begin(t, 3, Entry{V: PlayingVersion})
	l.must(1, Entry{Is: "grant", To: Participants{2}, Can: CanTeach})
	split := Entry{Is: "tables", Do: "saga", Limit: 4}
	l.refused(NoRight, 3, split)
	split.Of = l.must(1, split).N
	l.seats("[[3 4]]")
	split.Free = true
	l.must(2, split)
	l.seats("[[1 2 3 4]]")
	l.refused(Stale, 1, split) // pressed at the same time
}

func TestTablesNeedVersion5AndEndWithTheScenario(t *testing.T) {
	old := currentRoom(t, 1, Entry{})
	for _, is := range []string{"tables", "deal", "choice"} {
		old.refused(Malformed, 1, Entry{Is: is, Do: "saga", Limit: 4, Table: 1})
	}
	l := atTables(t, 2, 3)
	for _, e := range []Entry{{Limit: 3}, {Do: "saga"}, {Do: "saga", Limit: seatsMax + 1}} {
		e.Is, e.Of = "tables", l.Tables().N
		l.refused(Malformed, 1, e)
	}
	late := l.choice(1, 1, 0, "yes")
	l.must(1, Entry{Is: "scenario", Scenario: "cluster mutex"})
	l.arrives()
	l.seats("[]")
	l.refused(Stale, 2, late)
	l.must(1, Entry{Is: "tables", Do: "saga", Limit: 4})
}

func TestLateArrivalsTakeAFreeSeatBeforeANewTable(t *testing.T) {
	l := begin(t, 5, Entry{V: PlayingVersion})
	l.must(0, Entry{Is: "away", P: 3})
	l.must(1, Entry{Is: "tables", Do: "twophase", Limit: 3})
	l.seats("[[2 4] [5 6]]")
	l.must(2, l.choice(1, 1, 0, "yes"))
	l.must(0, Entry{Is: "back", P: 3})
	l.players(1, Player{0, 0}, Player{1, 0}, Player{2, 2})
	for range 3 {
		l.arrives()
	}
	l.seats("[[2 4 3] [5 6 7] [8 9]]")
	l.players(3, Player{0, 0}, Player{1, 1})
	l.must(3, l.about(1, Entry{Is: "deal", Round: 1, Shift: 4, Seed: 7}))
	l.players(1, Player{1, 0}, Player{2, 0}, Player{0, 0})
	l.must(3, l.choice(1, 1, 0, "no"))
}

func TestALateArrivalWaitsForTheSeatOfSomeoneWhoLeft(t *testing.T) {
	l := atTables(t, 4, 2)
	l.must(0, Entry{Is: "away", P: 4})
	l.arrives()
	l.seats("[[2 3] [4 5 6]]")
	if seat := l.Tables().Seat(l.tableAt(2), 2); seat != -1 {
		t.Errorf("the late arrival has seat %d before the next deal", seat)
	}
	l.must(6, l.about(2, Entry{Is: "deal"}))
	l.seats("[[2 3] [6 5]]")
	l.must(0, Entry{Is: "away", P: 2})
	l.must(0, Entry{Is: "back", P: 4})
	l.seats("[[2 3 4] [6 5]]")
	l.must(0, Entry{Is: "back", P: 2}) // in time to keep the seat
	l.seats("[[2 3] [6 5] [4]]")
}

func TestARemovedPlayerIsAwayUntilTheNextDeal(t *testing.T) {
	l := atTables(t, 3, 3)
	l.must(1, removal(2))
	l.refused(NoRight, 2, l.choice(1, 1, 0, "yes"))
	l.must(3, l.choice(1, 1, 0, ""))
	l.must(3, l.about(1, Entry{Is: "deal", Keep: 1}))
	l.seats("[[2 3 4]]")
	l.must(3, l.about(1, Entry{Is: "deal"}))
	l.seats("[[3 4]]")
	l.players(1, Player{0, 0}, Player{1, 0})
	l.must(1, Entry{Is: "grant", To: Participants{2}, Can: CanWatch})
	l.seats("[[3 4 2]]")
}

func TestARewindAsksNobodyAKeptQuestion(t *testing.T) {
	l := atTables(t, 1, 3)
	l.must(2, l.about(1, Entry{Is: "deal", Round: 2, Seed: 9}))
	for q := 1; q <= 4; q++ {
		l.must(2, l.choice(1, q, 0, "yes"))
		if q == 1 || q == 4 {
			l.arrives()
		}
	}
	l.refused(Malformed, 2, l.about(1, Entry{Is: "deal", Keep: 5}))
	rewind := l.about(1, Entry{Is: "deal", Keep: 3})
	l.must(2, rewind)
	l.refused(Stale, 3, rewind)
	l.must(2, l.choice(1, 4, 0, "no"))
	want := Deal{2, 9, []Player{{0, 0}, {1, 2}, {2, 3}}, []Answer{{1, "yes"}, {2, "yes"}, {3, "yes"}, {4, "no"}}}
	if got := l.tableAt(1); !reflect.DeepEqual(got.Deal, want) || got.Played[1].Answers[3].Option != "yes" {
		t.Errorf("got %+v, want the deal %+v, and the earlier one unchanged", got, want)
	}
}

func TestATableKeepsItsLastDeals(t *testing.T) {
	l := atTables(t, 1, 3)
	for seed := range int64(playedMax + 5) {
		l.must(1, l.about(1, Entry{Is: "deal", Seed: seed}))
	}
	if played := l.tableAt(1).Played; len(played) != playedMax || played[0].Seed != 4 || played[playedMax-1].Seed != playedMax+3 {
		t.Errorf("got %+v", played)
	}
}

func TestOthersMayOnlySkipASlowOrAbsentPlayer(t *testing.T) {
	l := atTables(t, 4, 2)
	l.must(2, l.choice(1, 1, 0, ""))
	l.refused(Stale, 2, l.choice(1, 1, 0, "yes")) // a second tap
	l.refused(Malformed, 2, l.choice(1, 2, 2, "yes"))
	for q, by := range []int{3, 1} {
		skip := l.choice(1, q+2, 0, "")
		l.later(turnTime - 1)
		l.refused(NoRight, by, skip)
		l.later(1)
		l.refused(NoRight, by, l.choice(1, q+2, 0, "yes"))
		l.refused(NoRight, 4, skip) // from another table
		l.must(by, skip)
	}
	l.later(turnTime)
	old := l.choice(1, 9, 0, "yes")
	l.refused(NoRight, 4, l.about(1, Entry{Is: "deal"}))
	l.must(3, l.about(1, Entry{Is: "deal"}))
	l.refused(Stale, 2, old)
	l.refused(NoRight, 3, l.choice(1, 1, 0, ""))
	l.later(-3600 * second)
	l.must(3, l.choice(1, 1, 0, ""))
	l.must(0, Entry{Is: "away", P: 2})
	l.must(3, l.choice(1, 2, 0, ""))
}

func TestADealHasALimitedNumberOfAnswers(t *testing.T) {
	l := atTables(t, 1, 1)
	for q := range answersMax {
		l.must(2, l.choice(1, q, 0, "yes"))
	}
	l.refused(Limit, 2, l.choice(1, answersMax, 0, "yes"))
}

func TestEveryonePresentIsAtOneTableAndTryingChangesNone(t *testing.T) {
	rapid.Check(t, func(rt *rapid.T) {
		l := atTables(t, 5, 3)
		small := func(name string) int { return rapid.IntRange(0, 2).Draw(rt, name) }
		draw := func() Entry {
			e := Entry{
				Is: rapid.SampledFrom([]string{"choice", "choice", "deal", "deal", "join", "away", "back", "grant"}).Draw(rt, "is"),
				P:  rapid.IntRange(2, len(l.participants)).Draw(rt, "p"), Can: Can(small("can") % 2), T: l.stamp,
				Q: l.Len(), Seat: small("seat"), Shift: small("shift"), Keep: small("keep") / 2,
			}
			e.To, e.U, e.Name = Participants{e.P}, strconv.Itoa(e.Q), strconv.Itoa(e.Q)
			return l.about(rapid.IntRange(1, len(l.Tables().All)).Draw(rt, "table"), e)
		}
		for range 40 {
			l.later(turnTime)
			before := fmt.Sprint(l.Tables())
			if l.Try(draw()); fmt.Sprint(l.Tables()) != before {
				rt.Fatalf("Try changed %s to %v", before, l.Tables())
			}
			l.Apply(draw())
			places := map[int]int{}
			for _, table := range l.Tables().All {
				if len(table.Deal.Players) != min(3, len(table.Members)) {
					rt.Fatalf("players and members differ: %+v", table)
				}
				for i, p := range table.Members {
					if places[p]++; i < 3 && table.Deal.Players[i].Seat != l.Tables().Seat(&table, i) {
						rt.Fatalf("member %d plays another seat: %+v", i, table)
					}
				}
			}
			for p := 2; p <= len(l.participants); p++ {
				if places[p] > 1 || places[p] == 0 && !l.Absent(p) {
					rt.Fatalf("participant %d is at %d tables: %v", p, places[p], l.Tables())
				}
			}
		}
	})
}

func TestTheHostPlaysWhicheverFriendStartsTheGame(t *testing.T) {
	l := together(t)
	l.must(2, Entry{Is: "tables", Do: "twophase", Limit: 4, Free: true})
	if got := l.Tables().All[0].Members; !slices.Equal(got, []int{1, 2, 3}) {
		t.Errorf("got members %v, want 1, 2 and 3", got)
	}
}
