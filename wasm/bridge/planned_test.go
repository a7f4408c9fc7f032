package bridge_test

import (
	"os"
	"slices"
	"strings"
	"testing"

	"quorumlab/protocols/all"
	"quorumlab/protocols/engine"
	"quorumlab/protocols/scenario"
	"quorumlab/protocols/sim"
	course "quorumlab/server/lesson"
)

// A plannedRun is a lesson's figure from the time of its prediction to that of its outcome.
type plannedRun struct {
	name, text  string
	from, until int64
}

func plannedRuns(t *testing.T) (runs []plannedRun) {
	c, err := course.Load(os.DirFS("../../lessons"))
	if err != nil {
		t.Fatal(err)
	}
	timeOf := func(moment course.Text) int64 {
		at, err := sim.ParsePosition(moment.Source)
		if err != nil {
			t.Fatal(err)
		}
		return int64(at.At)
	}
	library := builtIn(t)
	for _, l := range c.Lessons() {
		for _, b := range l.Blocks {
			if p, ok := b.(*course.Predict); ok {
				name := "lesson/" + l.ID + "/" + p.Figure.Source
				text, _ := library.Text(name)
				runs = append(runs, plannedRun{name, text, timeOf(p.From), timeOf(p.Until)})
			}
		}
	}
	return runs
}

// reach computes session 1 up to a time, and returns its last event by then.
func (p *page) reach(at int64) int {
	for r := p.run("extend 1 %d events=20000", at); r.More || r.Now < at && r.Ended == nil; {
		r = p.run("extend 1 %d events=20000", at)
	}
	return p.countAt(at)
}

// plannedRoom opens a room as a class plan does, and returns it with the event at which it stands.
func plannedRoom(t *testing.T, text string, at int64) (*lesson, int) {
	l := &lesson{page: newPage(t), stamp: 1_700_000_000_000_000}
	l.ask(&struct{}{}, "room 1")
	l.put(0, `"is":"open","v":5,"scenario":%s,"at":[%d],"can":7`, asJSON(text), at)
	l.put(0, `"is":"join","u":"u1","name":"Ana"`)
	l.run("join 1 1")
	return l, l.reach(at)
}

func sandboxOf(protocol string) *engine.Sandbox {
	for _, e := range all.Playable() {
		if e.Protocol.Name == protocol {
			return e.Protocol.Sandbox
		}
	}
	return nil
}

type controls struct {
	Values    []string
	Available []bool
}

// appliedIncidents returns each incident of session 1 as its name and its number of actions.
func (l *lesson) appliedIncidents() (names []string, actions []int) {
	type incident struct {
		Name    string
		Actions int
	}
	for _, in := range request[struct{ Incidents []incident }](l.page, "more 1").Incidents {
		names, actions = append(names, in.Name), append(actions, in.Actions)
	}
	return names, actions
}

func TestTheSandboxControlsWorkOnEveryPlannedRunOrAreUnavailable(t *testing.T) {
	sample := []string{"lesson/two-phase-commit/coordinator-gone", "lesson/s3/fires", "lesson/rebalancing/moving"}
	for _, r := range plannedRuns(t) {
		if !*every && !slices.Contains(sample, r.name) {
			continue
		}
		t.Run(r.name, func(t *testing.T) {
			t.Parallel()
			alone := newPage(t)
			protocol := request[struct{ Decl struct{ Name string } }](alone, "open 1\n%s", r.text).Decl.Name
			box := sandboxOf(protocol)
			if box == nil {
				return
			}
			alone.play(r.text)
			alone.run("switch 1 main")
			text := request[struct{ Scenario string }](alone, "opening 1 %d %d", alone.reach(r.until), r.until).Scenario
			for _, at := range []int64{r.from, r.until} {
				checkIncidents(t, box, text, at)
			}
			checkSettings(t, box, text, r.from)
		})
	}
}

func checkIncidents(t *testing.T, box *engine.Sandbox, text string, at int64) {
	opened, k := plannedRoom(t, text, at)
	before := opened.run("more 1").Count
	state := request[controls](opened.page, "sandbox 1 %d planned", k)
	for i, available := range state.Available {
		name := scenario.IncidentName(&box.Incidents[i])
		if !available {
			continue
		}
		where := request[struct{ At []int64 }](opened.page, "incident 1 %d %d %d planned", k, at, i).At
		l, _ := plannedRoom(t, text, 0)
		l.put(1, `"is":"incident","do":%q,"at":%s`, name, asJSON(where))
		acts := l.mirror("sync 1").Acts
		if names, _ := l.appliedIncidents(); !slices.Contains(names, name) {
			t.Errorf("%s is offered at %d µs, but did not happen: %+v", name, at, acts)
		}
	}
	if after := opened.run("more 1").Count; after != before {
		t.Errorf("looking for incidents took the mirror from event %d to %d", before, after)
	}
}

func checkSettings(t *testing.T, box *engine.Sandbox, text string, at int64) {
	l, k := plannedRoom(t, text, at)
	state := request[controls](l.page, "sandbox 1 %d planned", k)
	for i, s := range box.Settings {
		if state.Values[i] == "" {
			t.Errorf("%s has no value", s.Param)
		}
		for _, choice := range s.Choices {
			if choice == state.Values[i] {
				continue
			}
			var varied struct {
				Text  string
				Error struct{ Text string }
			}
			l.ask(&varied, "vary 1 planned\n%s=%q", s.Param, choice)
			if strings.Contains(varied.Error.Text, "unknown node") { // the lesson's disks or regions need more nodes
				continue
			}
			rerun, k := plannedRoom(t, varied.Text, at)
			if got := request[controls](rerun.page, "sandbox 1 %d planned", k).Values[i]; got != choice {
				t.Errorf("after %s=%s, the control shows %q", s.Param, choice, got)
			}
		}
	}
}

func TestARoomsScenarioTextHasNoChapterThatIsStillToCome(t *testing.T) {
	const text = "cluster mutex\nat 5ms chapter Past\nat 5ms crash n2\nat 1s chapter Future\nat 1s crash n1"
	l, _ := plannedRoom(t, text, 10_000)
	got := request[struct{ Text string }](l.page, "text 1").Text
	if !strings.Contains(got, "Past") || strings.Contains(got, "Future") {
		t.Errorf("at 10ms, the text is\n%s", got)
	}
}

func TestAnIncidentKeepsItsNameWhenSomeoneActsBeforeIt(t *testing.T) {
	alone := newPage(t)
	alone.play(sandboxOf("twophase").Scenario)
	alone.press(1, 1_000_000)
	varied := alone.vary("gives-up=true").Text
	for _, entry := range []string{`"is":"act","do":"crash n4"`, `"is":"incident","do":"pause-a-participant","at":[0]`} {
		l := playingRoom(t, varied)
		l.toTheEnd(0)
		l.put(2, "%s", entry)
		l.mirror("sync 1")
		told, _ := l.toTheEnd(0)
		names, actions := l.appliedIncidents()
		if i := slices.Index(names, "kill-after-deciding"); i < 0 || actions[i] < 3 {
			t.Errorf("after %s, the incidents are %v, with %v actions", entry, names, actions)
		}
		if said := string(asJSON(told)); strings.Contains(strings.ToLower(said), "held messages") {
			t.Errorf("after %s, the story lists the incident's actions: %s", entry, said)
		}
	}
}

func TestAPlannedRunOffersOnlyTheIncidentsThatWouldHappen(t *testing.T) {
	const idle = "cluster twophase nodes=3\ndisk n2 accounts=a:9\ndisk n3 accounts=b:0\n"
	for _, c := range []struct {
		text, title string
		want        bool
	}{
		{idle, "Kill after deciding", false},
		{idle + "at 50ms command n1 begin from=n2.a to=n3.b amount=1", "Kill after deciding", true},
		{"cluster paxos nodes=3", "Partition 2–3", false},
		{"cluster paxos nodes=5", "Partition 2–3", true},
		{"cluster dynamo client=1", "Write concurrently", false},
	} {
		l, k := plannedRoom(t, c.text, 1000)
		incidents := sandboxOf(strings.Fields(c.text)[1]).Incidents
		i := slices.IndexFunc(incidents, func(in engine.Incident) bool { return in.Title == c.title })
		if got := request[controls](l.page, "sandbox 1 %d planned", k).Available[i]; got != c.want {
			t.Errorf("%q is available: %v, want %v, in\n%s", c.title, got, c.want, c.text)
		}
	}
}

func TestAPlannedRunShowsASettingThatItsScenarioHasChanged(t *testing.T) {
	i := slices.IndexFunc(sandboxOf("rpc").Settings, func(s engine.Setting) bool { return s.Param == "queue" })
	for at, want := range map[int64]string{1000: "10", 9000: "200"} {
		l, k := plannedRoom(t, "cluster rpc queue=10\nat 5ms set queue=200", at)
		if got := request[controls](l.page, "sandbox 1 %d planned", k).Values[i]; got != want {
			t.Errorf("at %d µs the queue is %s, want %s", at, got, want)
		}
	}
}
