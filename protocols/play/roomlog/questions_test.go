package roomlog

import (
	"slices"
	"testing"
)

func TestAQuestionIsClosedOnceAndRevealedAfterwards(t *testing.T) {
	l := begin(t, 1, Entry{})
	l.must(1, Entry{Is: "ask", Text: "Who enters first?", Options: []string{"n1", "n2"}})
	reveal := Entry{Is: "reveal", Q: 1, Counts: []int{3, 4}, Who: []int{2}}
	l.refused(NoRight, 2, Entry{Is: "close", Q: 1})
	l.refused(Stale, 0, reveal)
	closed := l.must(1, Entry{Is: "close", Q: 1}).N
	l.refused(Duplicate, 1, Entry{Is: "close", Q: 1})
	l.refused(NoRight, 1, reveal)
	l.refused(Malformed, 0, Entry{Is: "reveal", Q: 1, Counts: []int{3}})
	l.must(0, reveal)
	l.refused(Duplicate, 0, reveal)

	l.must(1, Entry{Is: "ask", Text: "And then?", Free: true})
	l.must(1, Entry{Is: "close", Q: 2})
	l.refused(Malformed, 0, Entry{Is: "reveal", Q: 2, Options: []string{"\u202en1"}, Counts: []int{1}})
	l.must(0, Entry{Is: "reveal", Q: 2, Options: []string{"<b>n1</b>"}, Counts: []int{1}})
	if q := l.Questions()[0]; q.Closed != closed || q.Counts[1] != 4 {
		t.Errorf("expected the question closed by %d and 4 for n2, got %+v", closed, q)
	}
}

func TestAChallengeHasRulesThatCanBeRead(t *testing.T) {
	l := begin(t, 1, Entry{})
	set := Entry{Is: "challenge", At: saw(second), Goal: "inside n2", Allow: "crash=1 cut=2", Limit: 2}
	l.refused(NoRight, 2, set)
	l.must(1, set)
	if c := l.Challenges()[0]; c.At != at(second) || c.Rules.Actions != 2 || len(c.Rules.Budgets) != 2 {
		t.Errorf("expected two actions of two kinds from 1s on, got %+v with %+v", c, c.Rules)
	}
	for _, x := range []Entry{{}, {Goal: "nonsense"}, {Goal: "inside", Allow: "nonsense=1"}, {Goal: "inside\nseeds 1000"}, {Goal: "inside", From: 1}} {
		x.Is, x.At = "challenge", saw(0)
		l.refused(Malformed, 1, x)
	}
	for range ChallengesMax - 1 {
		l.must(1, set)
	}
	l.refused(Limit, 1, set)
}

func TestOnlyATeacherAnswersAPollAndOnlyAfterItCloses(t *testing.T) {
	l := begin(t, 1, Entry{})
	ask, answer := Entry{Is: "ask", Text: "Who enters first?", Options: []string{"n1", "n2"}}, Entry{Is: "answer", Q: 1, Right: "n2", Text: "It asked first."}
	l.must(1, ask)
	l.refused(Stale, 1, answer)
	l.must(1, Entry{Is: "close", Q: 1})
	l.refused(NoRight, 2, answer)
	l.refused(Malformed, 1, Entry{Is: "answer", Q: 1})
	l.refused(Malformed, 1, Entry{Is: "answer", Q: 2, Right: "n2"})
	if n := l.must(1, answer).N; l.Questions()[0].Answered != n {
		t.Errorf("got %+v, want it answered by entry %d", l.Questions()[0], n)
	}
	l.refused(Duplicate, 1, answer)

	l.must(1, ask)
	if n := l.must(1, Entry{Is: "close", Q: 2, Right: "n1"}).N; l.Questions()[1].Answered != n {
		t.Errorf("got %+v, want it answered by its close entry, %d", l.Questions()[1], n)
	}
}

func TestOnlyItsAskMakesAPollNamed(t *testing.T) {
	for version, want := range map[int]bool{LatestVersion: false, PlayingVersion: true} {
		l := begin(t, 1, Entry{V: version})
		l.must(1, Entry{Is: "ask", Text: "Why?", Free: true, Named: true, Review: true})
		l.must(1, Entry{Is: "ask", Text: "Why?", Free: true})
		l.must(1, Entry{Is: "close", Q: 2, Named: true})
		l.must(0, Entry{Is: "reveal", Q: 2, Named: true})
		l.must(1, Entry{Is: "answer", Q: 2, Right: "?", Named: true})
		if all := l.Questions(); all[0].Named != want || all[0].Review != want || all[1].Named {
			t.Errorf("version %d: got %+v", version, all)
		}
	}
}

func TestATeacherPublishesEachWrittenAnswerOnce(t *testing.T) {
	l := begin(t, 4, Entry{V: PlayingVersion})
	publish := func(n int, texts ...string) Entry {
		return Entry{Is: "publish", Q: 1, Options: texts, Counts: slices.Repeat([]int{n}, len(texts))}
	}
	l.must(1, Entry{Is: "ask", Text: "Why?", Options: []string{"n1"}, Free: true, Review: true})
	l.refused(Stale, 1, publish(1, "a"))
	l.must(1, Entry{Is: "close", Q: 1})
	l.must(0, Entry{Is: "reveal", Q: 1, Counts: []int{1}, Who: []int{2, 3, 4, 5}})
	l.refused(NoRight, 2, publish(1, "a"))
	for _, e := range []Entry{publish(0, "a"), publish(2, "a", "b"), publish(1, "\u202ea"), {Is: "publish", Q: 1, Options: []string{"a"}}} {
		l.refused(Malformed, 1, e)
	}
	l.must(1, publish(1, "a"))
	l.must(1, publish(1, "a", "b"))
	if q := l.Questions()[0]; !slices.Equal(q.Options, []string{"n1", "a", "b"}) || !slices.Equal(q.Counts, []int{1, 1, 1}) || q.Fixed != 1 {
		t.Errorf("got %+v", q)
	}
}
