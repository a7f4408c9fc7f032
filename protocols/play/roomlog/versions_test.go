package roomlog

import (
	"testing"

	"quorumlab/protocols/sim"
)

// currentRoom opens a room whose log uses the current version.
func currentRoom(t testing.TB, students int, opening Entry) *lesson {
	t.Helper()
	opening.V = LatestVersion
	return begin(t, students, opening)
}

var onlyMe = Entry{Is: "grant", To: Participants{Everyone}, Can: CanWatch}

func TestOnlyMeRevokesEveryoneElsesControlOfTheRun(t *testing.T) {
	l := currentRoom(t, 3, Entry{Can: CanWatch | CanAct | CanDrive, Rules: []string{Adopt}})
	l.must(1, Entry{Is: "own", Node: "n1", P: 2}) // assigned by the teacher
	l.must(3, Entry{Is: "own", Node: "n2", P: 3}) // claimed by the student
	l.must(2, act("manual n1 on"))
	l.must(1, Entry{Is: "grant", To: Participants{4}, Can: CanWatch, Net: 5})
	l.must(1, Entry{Is: "challenge", At: saw(0), Goal: "inside n1"})
	l.must(1, onlyMe)
	l.must(0, Entry{Is: "join", U: "late", Name: "Late"})
	for p := 2; p <= 5; p++ {
		for _, e := range []Entry{
			act("manual n1 on"), act("manual n2 on"), act("fire n1 leave"), act("crash n1"), act("heal"), act("command n1 acquire"), act("set loss=1%"),
			{Is: "act", Do: "deliver n3.1", Node: "n1"}, {Is: "act", Do: "drop n3.1", Node: "n2"}, {Is: "act", Do: "delay n3.1 by=1s", Node: "n2"},
			{Is: "own", Node: "n3", P: p}, {Is: "own", Node: "n1", P: p % 5},
			{Is: "branch", At: saw(0)}, {Is: "branch", At: saw(0), Acts: []string{"at 1s crash n1"}}, {Is: "show"}, {Is: "seek", At: saw(0)},
			play, pause, fast(2), {Is: "until", Cond: "inside", Limit: second}, {Is: "stop", At: saw(0)},
			{Is: "grant", To: Participants{p}, Can: CanWatch | CanAct}, {Is: "name", P: p, Name: "Teacher"}, {Is: "scenario", Scenario: "cluster mutex"}, {Is: "end"},
		} {
			if o := l.put(p, e); o.Reason == "" {
				t.Errorf("participant %d was allowed to %s %s", p, e.Is, e.Do)
			}
		}
	}
	acts := l.Acts(0)
	if last := acts[len(acts)-1]; sim.Line(last.Action) != "manual n1 off" || last.By != 0 {
		t.Errorf("got %s by %d, want the manually stepped node to be released", sim.Line(last.Action), last.By)
	}
	l.must(1, act("crash n1"))
}

func TestAStudentControlsOnlyTheAssignedNodeUntilTheTeacherRevokesIt(t *testing.T) {
	l := currentRoom(t, 2, Entry{})
	l.must(1, Entry{Is: "own", Node: "n1", P: 2})
	l.must(2, act("manual n1 on"))
	l.refused(NoRight, 2, act("crash n1"))
	l.refused(NoRight, 3, act("manual n1 on"))
	l.must(1, onlyMe)
	l.refused(NoRight, 2, act("fire n1 leave"))
	l.must(1, Entry{Is: "grant", To: Participants{2}, Can: CanWatch | CanOwn}) // which restores control of the node
	l.must(2, act("fire n1 leave"))
	l.must(1, Entry{Is: "own", Node: "n1"})
	l.refused(NoRight, 2, act("fire n1 leave"))
	var got []string
	for _, a := range l.Acts(0) {
		got = append(got, sim.Line(a.Action))
	}
	want := []string{"manual n1 on", "manual n1 off", "manual n1 on", "fire n1 leave", "manual n1 off"}
	if len(got) != len(want) {
		t.Fatalf("expected %q, got %q", want, got)
	}
	for i := range want {
		if got[i] != want[i] {
			t.Fatalf("expected %q, got %q", want, got)
		}
	}
	l.must(1, Entry{Is: "grant", To: Participants{3}})
	l.refused(Stale, 1, Entry{Is: "own", Node: "n1", P: 3})
}

func TestDefaultPermissionsAreValidatedLikeAGrant(t *testing.T) {
	for can, want := range map[Can]Reason{0: "", 1: "", 7: "", 15: "", 33: "", -1: Malformed, 16: Malformed, 64: Malformed} {
		l := &lesson{Room: New(lookup), t: t}
		if o := l.put(0, Entry{Is: "open", V: LatestVersion, Scenario: "cluster mutex", Can: can}); o.Reason != want {
			t.Errorf("opening with %d: expected %q, got %q: %s", can, want, o.Reason, o.Say)
		}
		l = currentRoom(t, 1, Entry{})
		if o := l.put(1, Entry{Is: "grant", To: Participants{2}, Can: can}); o.Reason != want {
			t.Errorf("granting %d: expected %q, got %q: %s", can, want, o.Reason, o.Say)
		}
	}
}

func TestNamesAreMatchedByTheirNormalizedFormsInOrder(t *testing.T) {
	l := currentRoom(t, 0, Entry{})
	join := func(u, name string, like ...string) Entry { return Entry{Is: "join", U: u, Name: name, Like: like} }
	l.must(0, join("ian", "Ian", "lan", "ian"))
	l.must(0, join("lan", "Lan", "Lan", "lan"))
	l.refused(Taken, 0, join("eve", "\u0406an", "lan", "\u0456an"))
	l.refused(Taken, 1, Entry{Is: "name", P: 3, Name: "Some other", Like: []string{"", "ian"}})
	if p := l.Namesake(&Entry{Name: "x", Like: []string{"Lan"}}); p != 3 {
		t.Errorf("expected participant 3, got %d", p)
	}
}

func TestAVersion1LogKeepsItsMeaning(t *testing.T) {
	l := begin(t, 2, Entry{Can: -1 &^ CanTeach, Rules: []string{Adopt}})
	l.must(1, onlyMe)
	l.must(2, Entry{Is: "own", Node: "n1", P: 2})
	l.must(2, act("manual n1 on"))
	l.refused(Malformed, 1, Entry{Is: "grant", To: Participants{2}, Can: CanWatch | CanOwn})
	l.must(1, Entry{Is: "own", Node: "n1"})
	if acts := l.Acts(0); len(acts) != 1 {
		t.Errorf("got %v, want the node to remain under manual control", acts)
	}
	l = &lesson{Room: New(lookup), t: t}
	l.refused(Malformed, 0, Entry{Is: "open", Scenario: "cluster mutex", V: PlayingVersion + 1})
}

func TestABranchMayLastForADaySinceVersion3(t *testing.T) {
	for v, want := range map[int]Reason{1: Malformed, 2: Malformed, 3: ""} {
		l := &lesson{Room: New(lookup), t: t}
		if o := l.put(0, Entry{Is: "open", V: v, Can: CanAct, Scenario: "cluster mutex\nat 11m crash n1"}); o.Reason != want {
			t.Errorf("version %d: expected %q, got %q: %s", v, want, o.Reason, o.Say)
		}
	}
}
