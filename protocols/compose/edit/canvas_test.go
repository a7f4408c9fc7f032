package edit

import (
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"quorumlab/protocols/compose"
	"quorumlab/protocols/scenario"
)

func example(t *testing.T, name string) string {
	t.Helper()
	text, err := os.ReadFile("../scenarios/" + name + ".txt")
	if err != nil {
		t.Fatal(err)
	}
	return applyAll(t, string(text), "targets")
}

func TestEachExampleMissesATargetOnTheCanvasUntilItIsFixed(t *testing.T) {
	fixes, _ := filepath.Glob("../scenarios/*-fixed.txt")
	fixes = slices.DeleteFunc(fixes, func(file string) bool { return strings.Contains(file, "retry-storm") }) // has no targets
	if len(fixes) < 8 {
		t.Fatalf("found only %v", fixes)
	}
	for _, file := range fixes {
		name := strings.TrimSuffix(filepath.Base(file), "-fixed.txt")
		if got := missed(t, example(t, name)); got == nil {
			t.Errorf("%s meets all its targets", name)
		}
		if got := missed(t, example(t, name+"-fixed")); got != nil {
			t.Errorf("%s-fixed misses %v", name, got)
		}
	}
}

func TestTheCheckoutsIncidentCanBeMovedAndRemoved(t *testing.T) {
	text := example(t, "checkout-acks-1")
	in := describe(t, text).Incidents[0]
	moved := applyAll(t, text, in.Move+" 9s 8s")
	if got := describe(t, moved).Incidents[0].Title; got != "9s to 17s: log.n1 is cut off, then crashes" {
		t.Errorf("the incident is now %s\n%s", got, moved)
	}
	if got := missed(t, moved); !slices.Equal(got, []string{"lost"}) {
		t.Errorf("moved, it misses %v\n%s", got, moved)
	}
	if got := missed(t, applyAll(t, text, in.Remove)); got != nil {
		t.Errorf("without the incident it misses %v", got)
	}
}

func TestWhatOnlyTheDiagramShowsChangesNoHash(t *testing.T) {
	hash := func(text string) any {
		script, err := scenario.Parse(text, compose.Lookup(nil))
		if err != nil {
			t.Fatal(err)
		}
		result, err := scenario.Run(script)
		if err != nil {
			t.Fatal(err)
		}
		return result.Main().Hash()
	}
	text := applyAll(t, handWritten, "place api=10,-20 db=300,0", "add note at=5,6", `note note1 "Why?\n<b>"`, `title "Mine"`, "place api=1,2")
	v := describe(t, text)
	if v.Title != "Mine" || *v.Components[1].Position != (Point{1, 2}) || v.Notes[0].Text != "Why? <b>" || *v.Notes[0].Position != (Point{5, 6}) {
		t.Errorf("the description is %+v of\n%s", v, text)
	}
	if v.Run != describe(t, handWritten).Run || hash(text) != hash(handWritten) {
		t.Errorf("the run has changed:\n%s", text)
	}
	if hash(applyAll(t, handWritten, "set db mode async")) == hash(handWritten) {
		t.Error("a setting changes no hash")
	}
}

func TestRenamingEveryBoxKeepsTheVerdictAndCanBeReversed(t *testing.T) {
	for _, name := range []string{"checkout-acks-1", "multi-region", "news-feed", "order-saga-fixed", "order-two-phase-fixed"} {
		text := example(t, name)
		renamed, boxes := text, describe(t, text).Components
		for _, c := range boxes {
			renamed = applyAll(t, renamed, c.Rename+` "My `+c.Name+`"`)
		}
		if got, want := missed(t, renamed), missed(t, text); len(got) != len(want) {
			t.Errorf("%s misses %v, but %v once renamed", name, want, got)
		}
		for _, c := range boxes {
			renamed = applyAll(t, renamed, "rename my-"+c.Name+" "+c.Name)
		}
		if renamed != text {
			t.Errorf("%s has become\n%s", name, renamed)
		}
	}
}
