package finder

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"pgregory.net/rapid"
)

// sample returns an index of four entries that share some words.
func sample() *Index {
	return New([]Thing{
		{Names: "Commit is a promise", Asked: []string{"why did my write vanish", "saved and then gone"}, Says: "A commit is a promise about every future leader.", Worth: 1},
		{Names: "Elections", Asked: []string{"who takes over when the leader dies"}, Says: "Two majorities share a voter, so a term has one leader.", Worth: 1},
		{Names: "Two-phase commit", Asked: []string{"transaction hangs"}, Says: "Who voted yes must wait.", Text: "A write may be blocked.", Worth: 1},
		{Names: "Reads and leases", Asked: []string{"I read an old value"}, Says: "A ReadIndex asks a majority.", Worth: 1},
	})
}

// first returns the index of the best match, or -1 if there is none.
func first(a Answer) int {
	if len(a.Matches) == 0 {
		return -1
	}
	return a.Matches[0].Thing
}

func TestAQueryMatchesDespiteDifferentWording(t *testing.T) {
	x := sample()
	for question, want := range map[string]int{
		"Why did my write vanish?":       0, // exact words
		"my record disappeared":          0, // synonyms
		"WRITES VANISHING":               0, // inflections
		"wer iś thé boss now, élections": 1, // accents
		"leadr died":                     1, // a typo
		"electoins":                      1, // two letters swapped
		"who takes ov":                   1, // an unfinished word
		"twophase":                       2, // two words joined
		"two phase":                      2,
		"read index":                     3,
		"readindex":                      3,
		"outdated":                       3,
		"pizza":                          -1,
		"blocked":                        2,
		"why":                            -1, // only stop words
		"":                               -1,
		"?!":                             -1,
	} {
		if got := first(x.Find(question)); got != want {
			t.Errorf("%q: got %d, want %d", question, got, want)
		}
	}
}

func TestATypoIsReportedWithItsCorrection(t *testing.T) {
	if got := sample().Find("comit").Taken; len(got) != 1 || got[0] != (Taken{"comit", "commit"}) {
		t.Errorf("got %v", got)
	}
	if got := sample().Find("commit").Taken; len(got) != 0 {
		t.Errorf("a known word was corrected: %v", got)
	}
}

func TestAnInflectedWordIsNotCorrected(t *testing.T) {
	if a := sample().Find("promising majorities"); len(a.Taken) != 0 {
		t.Errorf("got %v", a.Taken)
	}
}

func TestAnAnswerIsPartialIfMuchOfTheQueryIsUnmatched(t *testing.T) {
	for query, want := range map[string]bool{"elections": false, "two-phase commit": false, "presidential elections": true} {
		if a := sample().Find(query); len(a.Matches) == 0 || a.Partial != want {
			t.Errorf("%q: got %+v, want matches and Partial = %t", query, a, want)
		}
	}
}

func TestAMatchInBodyTextAloneIsNotAResult(t *testing.T) {
	x := New([]Thing{{Names: "Queues", Text: "A lorry is full.", Worth: 1}, {Names: "Ships", Worth: 1}})
	if got := first(x.Find("lorry")); got != -1 {
		t.Errorf("got %d", got)
	}
}

func TestWorthBreaksTies(t *testing.T) {
	x := New([]Thing{{Names: "Leader crash", Worth: 1}, {Names: "Leader crash", Worth: 1.5}})
	if got := first(x.Find("leader crash")); got != 1 {
		t.Errorf("got %d", got)
	}
}

func TestDistanceCountsTypos(t *testing.T) {
	for _, c := range []struct {
		a, b string
		want int
	}{{"leader", "leader", 0}, {"leder", "leader", 1}, {"laeder", "leader", 1}, {"leaderr", "leader", 1}, {"pasta", "pasts", 2}, {"replicetion", "replication", 1}, {"a", "abcdef", 3}} {
		if got := distance(c.a, c.b, 2); got != c.want {
			t.Errorf("%s, %s: got %d, want %d", c.a, c.b, got, c.want)
		}
	}
}

// Every query gets deterministic results, sorted by score.
func TestResultsAreDeterministicAndSortedForAnyQuery(t *testing.T) {
	x := sample()
	rapid.Check(t, func(t *rapid.T) {
		question := rapid.OneOf(rapid.String(), rapid.StringMatching(`((why|write|leader|comit|two|phase|é|日本|😀)[ ?'-]){0,50}`)).Draw(t, "question")
		a, b := x.Find(question), x.Find(question)
		if fmt.Sprint(a) != fmt.Sprint(b) {
			t.Fatalf("got %v, then %v", a, b)
		}
		if !slices.IsSortedFunc(a.Matches, func(a, b Match) int {
			return strings.Compare(fmt.Sprintf("%020.9f", b.Score), fmt.Sprintf("%020.9f", a.Score))
		}) {
			t.Fatalf("not sorted by score: %v", a.Matches)
		}
	})
}
