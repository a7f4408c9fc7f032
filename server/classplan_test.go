package server

import (
	"cmp"
	"encoding/json"
	"fmt"
	"io/fs"
	"slices"
	"strings"
	"testing"

	"quorumlab/lessons"
	"quorumlab/protocols/all"
	"quorumlab/protocols/all/core"
	"quorumlab/protocols/engine"
	"quorumlab/protocols/roomlog"
	"quorumlab/protocols/sim"
	"quorumlab/server/lesson"
	"quorumlab/server/pages"
	"quorumlab/wasm/bridge"
)

// A room's log has limits on scenarios, questions and answers that a lesson does not have.
func TestARoomAcceptsEveryPartOfEveryClassPlan(t *testing.T) {
	course, err := lesson.Load(lessons.Files)
	if err != nil {
		t.Fatal(err)
	}
	s := rich(t)
	plans := map[string][]pages.Stage{"90 minutes": s.words.Teach.Stages}
	for _, l := range course.Lessons() {
		plans[l.ID] = s.planOf(l)
	}
	for name, plan := range plans {
		var room *roomlog.Room
		var k int64
		for _, part := range plan {
			apply := func(e roomlog.Entry) {
				t.Helper()
				if e.Is != "open" && e.Is != "join" {
					k++
					e.By, e.K = 1, k
				}
				if out := room.Apply(e); out.Reason != "" {
					t.Errorf("%s, %q: the room refuses %s: %s", name, part.Heading, e.Is, out.Say)
				}
			}
			switch {
			case part.Opens != "" && room == nil:
				room = roomlog.New(all.Protocol)
				open := runOf(t, part)
				open.Is, open.V = "open", roomlog.PlayingVersion
				apply(open)
				apply(roomlog.Entry{Is: "join", U: "00000000-0000-4000-8000-000000000001", Name: "Teacher"})
			case part.Opens != "":
				apply(runOf(t, part))
			case room == nil: // the class is still on the lesson's page
				continue
			}
			if part.Part != "" {
				apply(roomlog.Entry{Is: "refer", Text: part.Heading, Lesson: part.Lesson, Anchor: part.Part})
			}
			if ask := part.Ask; len(ask.Options) > 0 {
				apply(roomlog.Entry{Is: "ask", Text: ask.Text, Options: ask.Options})
				answer := roomlog.Entry{Is: "close", Q: len(room.Questions())}
				if ask.Right > 0 {
					answer.Right, answer.Text, answer.Options = ask.Options[ask.Right-1], part.Why, ask.Whys
				}
				apply(answer)
			}
			if part.Goal != "" {
				apply(roomlog.Entry{Is: "challenge", From: room.Branch(), At: runOf(t, part).At, Goal: part.Goal, Allow: "crash=1"})
			}
		}
	}
}

// runOf returns the entry that moves a room to a part's run. It makes the same requests to the engine as the teacher's page.
func runOf(t *testing.T, part pages.Stage) roomlog.Entry {
	t.Helper()
	text, err := fs.ReadFile(lessons.Files, strings.TrimPrefix(part.Opens, "lesson/")+".txt")
	if err != nil {
		t.Fatal(err)
	}
	start, err := sim.ParsePosition(cmp.Or(part.At, "0ms"))
	if err != nil {
		t.Fatal(err)
	}
	var answer struct {
		Error    any
		More     bool
		Count    int
		Scenario string
		At       []int
	}
	b := bridge.New(core.Engines(all.Playable())).WithMasses()
	ask := func(format string, args ...any) {
		t.Helper()
		answer.More = false
		if err := json.Unmarshal(b.Handle(fmt.Appendf(nil, format, args...)), &answer); err != nil || answer.Error != nil {
			t.Fatalf("%s: %v %v", part.Opens, err, answer.Error)
		}
	}
	ask("open 1 events=400\n%s", text)
	openingAt := func(moment engine.Time) {
		t.Helper()
		for answer.More {
			ask("more 1 events=20000\n")
		}
		ask("extend 1 %d events=20000\n", moment)
		ask("count 1 %d\n", moment)
		ask("opening 1 %d %d\n", answer.Count, moment)
	}
	openingAt(start.At)
	at := sim.Position{At: engine.Time(answer.At[0]), Place: roomlog.All}
	if len(answer.At) > 1 {
		at.Place = answer.At[1]
	}
	// The room's scenario includes the actions up to the poll's outcome.
	if end, err := sim.ParsePosition(part.Until); err == nil && end.At > start.At {
		openingAt(end.At)
	}
	return roomlog.Entry{Is: "scenario", Scenario: answer.Scenario, At: &at, Lesson: part.Lesson, View: part.View}
}

func TestAClassPlaysTheNodesAfterItsLastRun(t *testing.T) {
	course, err := lesson.Load(lessons.Files)
	if err != nil {
		t.Fatal(err)
	}
	s := rich(t)
	for id, protocol := range playedInClass {
		l, ok := course.Lesson(id, lesson.English)
		if p := all.Protocol(protocol); !ok || p == nil || p.Roleplay == nil {
			t.Errorf("%s: no such lesson, or %s has no rounds", id, protocol)
			continue
		}
		plan := s.planOf(l)
		// The tables' page leads straight to the next part only if that needs no new run.
		if i := slices.IndexFunc(plan, func(x pages.Stage) bool { return x.Roles == protocol }); i < 1 || i != len(plan)-2 || plan[i+1].Opens != "" {
			t.Errorf("%s: the class plays %s in part %d of %d, want just before the challenge", id, protocol, i+1, len(plan))
		}
	}
}
