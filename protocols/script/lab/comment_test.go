package lab

import "testing"

func TestASummaryHasTheStatementsOfTheAdviceOrElseTheTitle(t *testing.T) {
	for _, c := range []struct{ title, advice, want string }{
		{"T", "n1 crashes. What does it know? It must set self.total again. Why?", "n1 crashes. It must set self.total again."},
		{"T", "no full stop", "no full stop."},
		{"Survives a crash", "What does it know?", `The check is "Survives a crash".`},
		{"name", "", ""},
	} {
		if got := (&Check{Name: "name", Title: c.title, Advice: c.advice}).summary(); got != c.want {
			t.Errorf("%q: got %q, want %q", c.advice, got, c.want)
		}
	}
}

func TestAnAddedPartKeepsItsNoteAndLeavesTheOtherSeedsAlone(t *testing.T) {
	const run, note = "cluster script\n", "Added 2027-01-04: it was missed."
	const newer = "Added 2027-01-08: so was this."
	included := "test a 1 seeds 1\n# " + newer + "\n" + run + "also seeds 1\n" + run + "also seeds 1\n# " + note + "\n" + run +
		"also seeds 1\n# Added values: all count.\n" + run
	text, err := Expand("test gate 1 seeds 1\n"+run+"test b 1 include a\n", func(string) (string, error) { return included, nil })
	if err != nil {
		t.Fatal(err)
	}
	l, err := Parse(text)
	if err != nil {
		t.Fatal(err)
	}
	b := &l.Checks[1]
	for i, want := range []struct{ seeds, added string }{{"b/added/1", newer}, {"b", ""}, {"b/added", note}, {"b/1", ""}} {
		if seeds, added := b.seedName(i), b.parts()[i].Added; seeds != want.seeds || added != want.added {
			t.Errorf("part %d: got %q and %q, want %+v", i, seeds, added, want)
		}
	}
}

func TestAnIncludedPartCitesTheRulesOfItsLab(t *testing.T) {
	const run = "cluster script\n"
	included := "test a 1 seeds 1\n# It votes (rule 3) and wins (rules 2 and 4), as before (rule 1 of z).\n" + run
	text, err := Expand("test gate 1 seeds 1\n"+run+"test b 1 include a\n", func(string) (string, error) { return included, nil })
	if err != nil {
		t.Fatal(err)
	}
	l, err := Parse(text)
	if err != nil {
		t.Fatal(err)
	}
	const want = `This is the check "a" of the lab a. It votes (rule 3 of a) and wins (rules 2 and 4 of a), as before (rule 1 of z).`
	if got := l.Checks[1].Advice; got != want {
		t.Errorf("got %q, want %q", got, want)
	}
}
