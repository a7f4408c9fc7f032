package roomlog

import "testing"

func TestAnAnnotationChangesCommentsAndKeepsTheRun(t *testing.T) {
	const code = "cluster mutex nodes=4 seed=1\n"
	l := together(t)
	l.must(2, Entry{Is: "revise", Upto: l.Len(), Scenario: code})
	b, move := l.Branch(), Entry{Is: "annotate", B: l.Branch(), Of: l.Len(), Scenario: code + "\n# Layout: a=1,2"}
	l.must(2, move)
	if o, replaced := l.Origin(b); o.Text != l.Len() || replaced || l.Branch() != b || !l.Running() {
		t.Errorf("got origin %+v on branch %d; want the new text on branch %d, still running", o, l.Branch(), b)
	}
	written := l.Len()
	l.refused(Stale, 3, move)
	move.Of = written
	l.refused(Malformed, 3, Entry{Is: "annotate", B: b, Of: written, Scenario: code + "at 2ms crash n4"})
	l.must(1, Entry{Is: "grant", To: Participants{2}, Can: CanWatch | CanDrive})
	l.refused(NoRight, 2, move)
	l.must(3, move)
}
