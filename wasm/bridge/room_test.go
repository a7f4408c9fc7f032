package bridge_test

import (
	"encoding/json"
	"fmt"
	"reflect"
	"slices"
	"strings"
	"testing"

	"quorumlab/protocols/models/mutex"
)

type (
	outcome struct {
		N, By   int
		K       int64
		Is      string
		B       int
		At      []int64
		Void    string
		Say     string
		Refused string
		Event   int
	}
	folded struct {
		Room struct {
			N            int
			Running      bool
			B            int
			At           []int64
			Until        *struct{ N int }
			Participants []struct{ Name string }
			Branches     []struct {
				Of    int
				Title string
			}
		}
		Outcomes []outcome
	}
	mirrored struct {
		run
		Acts []outcome
	}
)

// A lesson is a page in a room, and the log that it is sent: a teacher's, whose entries are stamped by a clock.
type lesson struct {
	*page
	log   []string
	stamp int64 // of the last entry
	k     int
}

func newLesson(t *testing.T, scenario string) *lesson {
	l := &lesson{page: newPage(t), stamp: 1_700_000_000_000_000}
	var none struct{}
	l.ask(&none, "room 1")
	l.put(0, `"is":"open","scenario":%q,"build":"b","can":3`, scenario)
	l.put(0, `"is":"join","u":"u1","name":"Ana"`)
	l.put(0, `"is":"join","u":"u2","name":"Bo"`)
	return l
}

// write stamps an entry, later than the last by so many µs.
func (l *lesson) write(after int64, by int, format string, args ...any) string {
	l.stamp += after
	l.k++
	e := fmt.Sprintf(`{"t":%d,"by":%d,"k":%d,%s}`, l.stamp, by, l.k, fmt.Sprintf(format, args...))
	l.log = append(l.log, e)
	return e
}

// put folds an entry that has to count.
func (l *lesson) put(by int, format string, args ...any) folded {
	l.t.Helper()
	return l.after(0, by, format, args...)
}

func (l *lesson) after(µs int64, by int, format string, args ...any) folded {
	l.t.Helper()
	var f folded
	l.ask(&f, "fold 1\n[%s]", l.write(µs, by, format, args...))
	if len(f.Outcomes) != 1 || f.Outcomes[0].Void != "" {
		l.t.Fatalf("%s: %+v", l.log[len(l.log)-1], f.Outcomes)
	}
	return f
}

// mirror asks for a Run, and for all that follows of it.
func (l *lesson) mirror(format string, args ...any) (all mirrored) {
	l.t.Helper()
	l.ask(&all, format, args...)
	session := strings.Fields(fmt.Sprintf(format, args...))[1]
	for m := all; m.More; {
		m = mirrored{}
		l.ask(&m, "more %s", session)
		m.Acts, m.Events = append(all.Acts, m.Acts...), append(all.Events, m.Events...)
		m.Keep = min(m.Keep, all.Keep)
		all = m
	}
	return all
}

const busyMutex = "cluster mutex seed=1\nload n1,n2,n3 acquire every=20ms"

func TestWhoeverJoinsLaterHasTheRunOfThoseWhoWereThere(t *testing.T) {
	l := newLesson(t, busyMutex)
	l.put(1, `"is":"play"`)
	if r := l.mirror("join 1 1"); r.Branch != "main" || len(r.Acts) != 1 || r.Acts[0].N != 1 || r.Acts[0].Event != 4 {
		t.Fatalf("expected the load of the opening as event 4, got %+v", r.Acts)
	}
	ahead := l.mirror("extend 1 2000000 events=20000")
	l.after(500_000, 2, `"is":"act","do":"crash n3"`)
	late := l.mirror("sync 1")
	if late.Keep >= ahead.Count || len(late.Acts) != 1 || late.Acts[0].By != 2 || late.Events[len(late.Events)-1].X != "crash n3" || late.Acts[0].Event != late.Count {
		t.Fatalf("an act that comes later than what was computed: keep %d of %d, acts %+v", late.Keep, ahead.Count, late.Acts)
	}
	l.after(1000, 2, `"is":"act","do":"crash n3"`)
	if r := l.mirror("sync 1"); len(r.Acts) != 1 || !strings.Contains(r.Acts[0].Refused, "n3") || r.Keep != late.Count {
		t.Fatalf("expected to be told why n3 can't crash again, got %+v", r.Acts)
	}
	want := l.mirror("extend 1 3000000 events=20000")

	var none struct{}
	l.ask(&none, "room 2")
	var f folded
	l.ask(&f, "fold 2\n[%s]", strings.Join(l.log, ","))
	joined := l.mirror("join 2 2")
	if len(joined.Acts) != 3 {
		t.Errorf("expected to be told of all acts, got %+v", joined.Acts)
	}
	if got := l.mirror("extend 2 3000000 events=20000"); got.Hash != want.Hash || got.Count != want.Count {
		t.Errorf("another run: %d events with %s, not %d with %s", got.Count, got.Hash, want.Count, want.Hash)
	}
	var x, y struct {
		B, Ev, A int
		X        string
	}
	l.ask(&x, "hash 1 %d", want.Count-5)
	l.ask(&y, "hash 2 %d", want.Count-5)
	if x != y || x.A != f.Room.N-1 || x.Ev != want.Count-5 {
		t.Errorf("the simulations would not find each other: %+v, %+v", x, y)
	}
}

func TestAPageThatComesLateIsToldOfThePresentFirstAndOfThePastWhenItAsks(t *testing.T) {
	l := newLesson(t, "cluster mutex seed=1\nload n1,n2,n3 acquire think=5ms")
	l.put(1, `"is":"seek","at":[20000000]`)
	all := l.mirror("join 1 1")
	for all.Now < 20_000_000 {
		m := l.mirror("extend 1 20000000")
		m.Events = append(all.Events, m.Events...)
		all = m
	}
	l.ask(&struct{}{}, "join 2 1 since=20000000")
	r := l.run("extend 2 20000000 since=20000000")
	for ; r.Now < 20_000_000; r = l.run("extend 2 20000000 since=20000000") {
		if len(r.Events) != 0 || r.More {
			t.Fatalf("expected to be told no events yet, got %d", len(r.Events))
		}
	}
	if r.Hash != all.Hash || r.Keep < 500 || r.Since.Event != r.Keep || r.Since.Hash != l.frame(r.Keep).Hash || !reflect.DeepEqual(r.Events, all.Events[r.Keep:]) {
		t.Fatalf("expected the last events of %d and how things stood before them, got %d after event %d, and a frame of event %d", all.Count, len(r.Events), r.Keep, r.Since.Event)
	}
	var past []event
	for len(past) < r.Keep {
		var more run
		l.ask(&more, "past 2 %d events=700", len(past))
		past = append(past, more.Events...)
	}
	if !reflect.DeepEqual(past[:r.Keep], all.Events[:r.Keep]) {
		t.Error("the past is another one than those were told who were there")
	}
	if now := l.run("extend 2 20100000 since=20000000"); now.Keep != r.Count || now.Since.Event != 0 {
		t.Errorf("expected to be told what follows, got events from %d on", now.Keep)
	}
	if why := l.refused("more 1 since=x"); !strings.Contains(why, "since=0 to") {
		t.Error(why)
	}
}

func TestAFoldTellsWhatBecameOfEntriesAndWhatHasChanged(t *testing.T) {
	l := newLesson(t, busyMutex)
	f := l.after(10, 1, `"is":"play"`)
	if !f.Room.Running || f.Room.N != 4 || f.Room.Participants != nil || f.Room.Branches != nil {
		t.Errorf("expected a room that plays, and nothing else new: %+v", f.Room)
	}
	if f = l.after(10, 0, `"is":"join","u":"u3","name":"Chi"`); len(f.Room.Participants) != 3 || f.Room.Branches != nil {
		t.Errorf("expected all participants again, and no branches: %+v", f.Room)
	}
	act, pause := l.write(10, 2, `"is":"act","do":"crash n1"`), l.write(10, 2, `"is":"pause"`)
	for _, x := range []struct {
		request string
		want    []string
	}{{"try 1", []string{"", "no right"}}, {"try 1", []string{"", "no right"}}, {"fold 1 by=3", nil}, {"fold 1 by=2", []string{"duplicate", "duplicate"}}} {
		var f folded
		l.ask(&f, "%s\n[%s,%s]", x.request, act, pause)
		var got []string
		for _, o := range f.Outcomes {
			got = append(got, o.Void)
		}
		if !slices.Equal(got, x.want) {
			t.Errorf("%s: expected the reasons %q, got %q", x.request, x.want, got)
		}
	}
}

func TestADisplayIsToldWhereToStand(t *testing.T) {
	l := newLesson(t, "cluster mutex seed=1")
	l.put(1, `"is":"play"`)
	var at struct {
		B  int
		At []int64
	}
	l.ask(&at, "shown 1 %d", l.stamp+70_000)
	if !slices.Equal(at.At, []int64{70_000}) {
		t.Errorf("expected 70ms, got %v", at.At)
	}
}

func TestARoomStopsWhereAPageSaysThatItsGoalIsReached(t *testing.T) {
	l := newLesson(t, "cluster mutex seed=1\nmanual n1 on\ncommand n2 acquire")
	until := l.put(1, `"is":"until","cond":"inbox","limit":5000000,"again":true`).Room.Until
	l.mirror("join 1 1")
	l.mirror("extend 1 1000000")
	var g struct{ Goal json.RawMessage }
	l.ask(&g, "goal 1")
	stop := strings.TrimSuffix(strings.TrimPrefix(string(g.Goal), "{"), "}")
	if !strings.HasPrefix(stop, fmt.Sprintf(`"of":%d,"upto":`, until.N)) {
		t.Fatalf("expected the goal to be reached, got %s", g.Goal)
	}
	l.put(1, `"is":"stop",%s`, stop)
	f := l.after(4_000_000, 0, `"is":"beat"`)
	if f.Room.Running || !strings.Contains(stop, strings.Trim(fmt.Sprint(f.Room.At[0]), "[]")) {
		t.Errorf("the room stands at %v; expected %s", f.Room.At, stop)
	}
	l.put(1, `"is":"pause"`)
	if l.ask(&g, "goal 1"); string(g.Goal) != "null" {
		t.Errorf("nothing is looked for, and it says %s", g.Goal)
	}
}

func TestAnAttemptCanBeOpenedAgainAndShownToAll(t *testing.T) {
	l := newLesson(t, busyMutex)
	l.put(1, `"is":"play"`)
	l.after(300_000, 2, `"is":"act","do":"pause n2"`)
	l.put(1, `"is":"pause"`)
	l.put(1, `"is":"challenge","from":0,"at":[300000],"goal":"crashed n1","allow":"crash=2 resume=1","limit":3`)
	l.put(2, `"is":"act","do":"crash n3"`) // at the same moment, and no part of the challenge

	start := l.run("attempt 1 1 1")
	if start.At != start.Count || start.Now != 300_001 {
		t.Fatalf("expected a start at 300.001ms, after what happened at 300ms, got %d of %d events, %d", start.At, start.Count, start.Now)
	}
	if slices.ContainsFunc(start.Events, func(e event) bool { return e.X == "crash n3" }) {
		t.Error("what was done after the challenge was set is part of it")
	}
	l.run("act 1 %d 300001\nresume n2", start.At)
	l.run("extend 1 500000")
	if why := l.refused("act 1 %d\nrestart n2", start.At+3); !strings.Contains(why, "not allowed") {
		t.Errorf("the rules are forgotten: %s", why)
	}
	done := l.run("act 1 %d\ncrash n1", start.At+40)
	var deeds struct {
		From, Upto int
		At         []int64
		Acts       []string
	}
	l.ask(&deeds, "deeds 1")
	if len(deeds.Acts) != 2 {
		t.Fatalf("expected two deeds, got %q", deeds.Acts)
	}
	if again := l.run("attempt 2 1 1\n%s", strings.Join(deeds.Acts, "\n")); again.Hash != done.Hash || again.At != done.Count {
		t.Errorf("opened again it is another run: %s at %d, not %s at %d", again.Hash, again.At, done.Hash, done.Count)
	}
	acts, _ := json.Marshal(deeds.Acts)
	at, _ := json.Marshal(deeds.At)
	f := l.put(1, `"is":"branch","from":%d,"at":%s,"upto":%d,"acts":%s`, deeds.From, at, deeds.Upto, acts)
	if f.Room.B != 1 {
		t.Fatalf("expected the room to show the attempt, got %+v", f.Room)
	}
	shown := l.mirror("join 3 1")
	var after struct{ X string } // the last deed: the rest of its moment follows
	if l.ask(&after, "hash 3 %d", done.Count); shown.Branch != "b1" || after.X != done.Hash {
		t.Errorf("what all see is another run: %s of %s, not %s", after.X, shown.Branch, done.Hash)
	}
}

func TestAMirrorIsSwitchedComparedAndExportedButNotDriven(t *testing.T) {
	l := newLesson(t, busyMutex)
	l.put(1, `"is":"seek","at":[400000]`)
	l.mirror("join 1 1")
	for b := range 6 {
		l.put(1, `"is":"branch","from":%d,"at":[%d]`, b, 200_000+b*10_000)
		l.put(1, `"is":"act","b":%d,"do":"skew n%d offset=%dms"`, b+1, b%3+1, b+1)
	}
	hashes := map[string]string{}
	for _, name := range []string{"main", "b1", "b2", "b3", "b4", "b5", "b6", "main", "b1"} {
		l.mirror("sync 1")
		l.mirror("switch 1 %s", name)
		r := l.mirror("extend 1 500000")
		if r.Branch != name || len(r.Branches) != 7 {
			t.Fatalf("expected %s of seven branches, got %s of %v", name, r.Branch, r.Branches)
		}
		if had := hashes[name]; had != "" && had != r.Hash {
			t.Errorf("%s is another run when it is looked at again", name)
		}
		hashes[name] = r.Hash
	}
	sights := l.sights("400000 main b5")
	if sights.More || len(sights.Nodes) != 3 {
		t.Errorf("expected three sights, got %+v", sights)
	}
	// Looking at others neither loses the branch shown nor what has become void in it.
	told := l.mirror("switch 1 b6")
	l.put(1, `"is":"act","b":6,"do":"pause n1"`)
	l.sights("500000 b6 b5")
	for _, others := range []string{"main b1", "b2 b3", "b4 b5"} {
		l.sights("500000 " + others)
	}
	if r := l.mirror("extend 1 500000"); r.Keep >= told.Count || !slices.ContainsFunc(r.Events, func(e event) bool { return e.X == "pause n1" }) {
		t.Errorf("the act that came meanwhile is not told: keep %d of %d, and %d events", r.Keep, told.Count, len(r.Events))
	}
	for _, request := range []string{"act 1 5\ncrash n1", "until 1 5\nidle", "branch 1 5 x", "name 1 x", "prune 1 b1", "challenge 1\ngoal idle", "judge 1 5"} {
		if why := l.refused("%s", request); !strings.Contains(why, "can only be changed through the room's log") {
			t.Errorf("%s: %s", request, why)
		}
	}
	var text struct{ Text string }
	l.mirror("switch 1 b1")
	l.ask(&text, "text 1")
	if strings.Contains(text.Text, "branch") || !strings.Contains(text.Text, "skew n1 offset=1ms") {
		t.Errorf("expected the run of b1 alone, got\n%s", text.Text)
	}
	l.ask(&text, "text 1 all")
	if n := strings.Count(text.Text, "\nbranch "); n != 6 {
		t.Errorf("expected six branches, got %d in\n%s", n, text.Text)
	}
}

func TestAPageMirrorsOneScenarioOfARoomThatHasGoneOnToAnother(t *testing.T) {
	l := newLesson(t, busyMutex)
	l.put(1, `"is":"seek","at":[400000]`)
	l.mirror("join 1 1")
	l.put(1, `"is":"branch","at":[200000]`)
	f := l.put(1, `"is":"scenario","build":"b","scenario":"cluster mutex nodes=4 seed=2","at":[300000]`)
	if b := f.Room.Branches; len(b) != 3 || b[1].Title != "" || b[2].Title != mutex.Protocol.Title {
		t.Errorf("expected to be told what has begun, got %+v", b)
	}
	l.put(1, `"is":"branch","from":2,"at":[100000]`)
	names := func(r mirrored) (all []string) {
		for _, b := range r.Branches {
			all = append(all, b.Name)
		}
		return all
	}
	if was := l.mirror("sync 1"); !slices.Equal(names(was), []string{"main", "b1"}) {
		t.Errorf("the mirror of the first scenario has the branches %v", names(was))
	}
	is := l.mirror("join 2 1")
	if is.Branch != "b3" || !slices.Equal(names(is), []string{"main", "b3"}) {
		t.Errorf("the mirror of the second shows %s of %v", is.Branch, names(is))
	}
	var x struct{ B int }
	if l.ask(&x, "hash 2 0"); x.B != 3 {
		t.Errorf("its hash is of branch %d", x.B)
	}
	if back := l.mirror("join 3 1 1"); back.Branch != "b1" || len(back.Branches) != 2 {
		t.Errorf("expected the first scenario's b1, got %s of %v", back.Branch, names(back))
	}
	var text struct{ Text string }
	l.ask(&text, "text 2 all")
	if !strings.HasPrefix(text.Text, "cluster mutex nodes=4") || strings.Count(text.Text, "\nbranch ") != 1 {
		t.Errorf("expected the second scenario with its two branches, got\n%s", text.Text)
	}
}
