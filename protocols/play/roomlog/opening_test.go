package roomlog

import "testing"

func TestARoomOpensWithAScenarioWhoseActionsHaveTheirMoments(t *testing.T) {
	for text, want := range map[string]Reason{
		"cluster mutex\nat 5ms crash n1\nrun 10ms\ncrash n2": "",
		"cluster mutex\nrun until=inside\nat 1s crash n2":    "",
		"cluster mutex\nrun until=inside\ncrash n2":          Malformed,
		"cluster mutex\nat 5ms crash n1\nat 4ms crash n2":    Malformed,
		"cluster mutex\nat 11m crash n1":                     Malformed,
		"cluster mutex\nbranch other":                        Malformed,
		"cluster mutex limit=10000000":                       Malformed,
		"cluster paxos":                                      Malformed,
		"":                                                   Malformed,
	} {
		l := &lesson{Room: New(lookup), t: t}
		l.refused(Stale, 0, beat)
		if o := l.put(0, Entry{Is: "open", Scenario: text, At: saw(2 * second)}); o.Reason != want {
			t.Errorf("%q: expected %q, got %q: %s", text, want, o.Reason, o.Say)
		}
	}
}

func TestARoomOpensOnceAndNotBeforeTheLastActionOfItsScenario(t *testing.T) {
	l := &lesson{Room: New(lookup), t: t}
	opening := Entry{Is: "open", Scenario: "cluster mutex\nat 5s crash n1"}
	opening.At = saw(4 * second)
	l.refused(Malformed, 0, opening)
	opening.At = saw(6 * second)
	l.must(0, opening)
	l.stands(at(6 * second))
	if n := len(l.Acts(0)); n != 1 {
		t.Errorf("expected one act, got %d", n)
	}
	l.refused(Duplicate, 0, opening)
	l.refused(Malformed, 0, Entry{Is: "a later kind"})
}

func TestARoomPlaysAsFastAsItsOpeningSays(t *testing.T) {
	l := &lesson{Room: New(lookup), t: t}
	l.refused(Malformed, 0, Entry{Is: "open", Scenario: "cluster mutex", Num: 1, Den: 1000})
	l.must(0, Entry{Is: "open", Scenario: "cluster mutex", Num: 1, Den: 20})
	if num, den := l.Speed(); num != 1 || den != 20 {
		t.Errorf("expected 1/20, got %d/%d", num, den)
	}
}
