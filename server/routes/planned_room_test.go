package routes

import (
	"cmp"
	"encoding/json"
	"fmt"
	"io/fs"
	"strings"
	"testing"

	"quorumlab/lessons"
	"quorumlab/protocols/all"
	"quorumlab/protocols/all/registry"
	"quorumlab/protocols/engine"
	"quorumlab/protocols/play/challenge"
	"quorumlab/protocols/play/roomlog"
	"quorumlab/protocols/sim"
	"quorumlab/server/internal/pages"
	"quorumlab/server/rooms/wire"
	"quorumlab/wasm/bridge"
)

// A plannedRoom follows a class plan. It has the server's fold, and makes the same requests to an engine as pages do.
type plannedRoom struct {
	*roomlog.Room
	t      *testing.T
	engine *bridge.Bridge
}

// An engineResponse has the members that these tests read from any response.
type engineResponse struct {
	Error    any
	More     bool
	Count    int
	Scenario string
	At       json.RawMessage
	Tried    string
	Acts     []string
	Verdict  struct{ Reached bool }
}

func newPlannedRoom(t *testing.T) *plannedRoom {
	r := &plannedRoom{roomlog.New(all.Protocol), t, bridge.New(registry.Engines(all.Playable())).WithMasses()}
	r.ask("room 1\n")
	return r
}

func (r *plannedRoom) must(err error) {
	r.t.Helper()
	if err != nil {
		r.t.Fatal(err)
	}
}

// try makes a request that the engine may refuse.
func (r *plannedRoom) try(format string, args ...any) (response engineResponse) {
	r.t.Helper()
	r.must(json.Unmarshal(r.engine.Handle(fmt.Appendf(nil, format, args...)), &response))
	return response
}

func (r *plannedRoom) ask(format string, args ...any) engineResponse {
	r.t.Helper()
	response := r.try(format, args...)
	if response.Error != nil {
		r.t.Fatalf("%q: %v", format, response.Error)
	}
	return response
}

// finish computes the rest of the run that a response has begun.
func (r *plannedRoom) finish(response engineResponse) engineResponse {
	for response.More {
		response = r.ask("more 1 events=20000\n")
	}
	return response
}

func (r *plannedRoom) apply(e roomlog.Entry) {
	r.t.Helper()
	if e.Is != "open" && e.Is != "join" {
		e.By, e.K = 1, int64(r.Len())
	}
	e, void := r.Check(e)
	if void.Reason == "" {
		void = r.Apply(e).Void
	}
	if void.Reason != "" {
		r.t.Fatalf("the room refuses %s: %s", e.Is, void.Say)
	}
	r.ask("fold 1\n[%s]", e.Append(nil))
}

// open moves the room to a part's run, like web/src/assembly/room/part-opening.ts.
func (r *plannedRoom) open(part pages.Stage) {
	r.t.Helper()
	text, err := fs.ReadFile(lessons.Files, strings.TrimPrefix(part.Opens, "lesson/")+".txt")
	r.must(err)
	r.finish(r.ask("open 1 events=400\n%s", text))
	if part.Branch != "" {
		r.finish(r.ask("switch 1 %s\n", part.Branch))
	}
	var opening engineResponse
	if c := part.Challenge; c != nil && c.Rules != nil {
		opening = r.ask("opening 1 %s 0\n", r.ask("challenge 1\n%s", strings.Join(c.Rules, "\n")).At)
	} else {
		opening = r.openingAt(cmp.Or(part.At, "0ms"))
	}
	if part.Until != "" { // the room's scenario includes the actions up to the outcome
		opening.Scenario = r.openingAt(part.Until).Scenario
	}
	e, err := roomlog.ParseEntry(fmt.Appendf(nil, `{"is":"scenario","at":%s}`, opening.At))
	r.must(err)
	e.Scenario, e.Lesson, e.View = opening.Scenario, part.Lesson, part.View
	if r.Len() > 0 {
		r.apply(e)
		return
	}
	e.Is, e.V = "open", roomlog.PlayingVersion
	r.apply(e)
	r.apply(roomlog.Entry{Is: "join", U: "00000000-0000-4000-8000-000000000001", Name: "Teacher"})
}

func (r *plannedRoom) openingAt(moment string) engineResponse {
	at, err := sim.ParsePosition(moment)
	r.must(err)
	r.finish(r.ask("extend 1 %d events=20000\n", at.At))
	return r.ask("opening 1 %d %d\n", r.ask("count 1 %d\n", at.At).Count, at.At)
}

// expect plays the room's run up to a moment, and checks an expectation there.
func (r *plannedRoom) expect(line, moment string) {
	r.t.Helper()
	at, err := sim.ParsePosition(moment)
	r.must(err)
	words, err := engine.Words(line)
	r.must(err)
	e, err := r.Scenario(r.Branch()).ParseExpect(words)
	r.must(err)
	run, err := r.Run(r.Branch())
	r.must(err)
	if e.Follows() {
		run.Recording().Follow(e.Goal)
	}
	for run.Step(sim.Position{At: at.At, Place: roomlog.All}) {
	}
	if ok, got := e.Judge(run.Recording().Head()); !ok {
		r.t.Errorf("%s at %s: got %s", line, moment, got)
	}
}

func (r *plannedRoom) startChallenge(part pages.Stage) {
	r.t.Helper()
	e, err := roomlog.ParseEntry(asJSON(part.Challenge))
	r.must(err)
	e.Is, e.From, e.At, e.Goal = "challenge", r.Branch(), new(r.Stands(r.Branch())), part.Goal
	if size := len(e.Append(nil)); size > wire.FrameMax/2 {
		r.t.Errorf("the entry has %d bytes, which is close to a frame's limit", size)
	}
	r.apply(e)
}

// wins makes an attempt as a student does, and checks the text that this submits as the teacher's page does. It tries at most
// seedsMax hidden seeds.
func (r *plannedRoom) wins(attempt string, seedsMax int) bool {
	r.t.Helper()
	if refused := r.try("attempt 1 1 1\n%s", attempt).Error; refused != nil {
		if attempt == "" {
			r.t.Fatalf("no attempt can begin: %v", refused)
		}
		r.t.Logf("%q is refused: %v", attempt, refused)
		return false
	}
	run := r.finish(r.ask("attempt 1 1 1\n%s", strings.Join(r.ask("deeds 1\n").Acts, "\n")))
	judged := r.ask("judge 1 %d own events=20000\n", run.Count)
	for judged.More {
		judged = r.ask("judge 1 events=20000\n")
	}
	if judged.Tried == "" {
		return judged.Verdict.Reached
	}
	c, acts, err := challenge.ParseTried(judged.Tried, all.Protocol)
	r.must(err)
	trial, err := c.JudgeSeeds(acts, 0, min(c.Rules.Seeds, seedsMax))
	r.must(err)
	for !trial.Step(20000) {
	}
	return trial.Verdict().Reached
}
