// Package grading is the API through which a page grades a lab in a worker.
//
// It adds requests to package wasm/bridge, in the same format. H is an ID that the page picks.
//
//	grade H secret=WORD   body: the submission, a line `==== lab`, and the lab's checks (package protocols/script/lab). Starts
//	                      grading, with seeds that are derived from WORD: Grades, and in "program" the text that goes before a replay
//	grade H assigned=WORD the same, but it stops at lab.AssignedWork. Grades is then done, and says why in "stopped"
//	grade H ms=50         continues for about that long, or until a check ends, so that a crash loses no result: Grades
//	stop H                discards a grading: {}
//
// Grades has one result for each check; lab.Result explains its members. "advice" is empty unless the check has failed.
//
//	{"done":false,"points":3,"results":[{"name":"lossy","title":"…","worth":2,"status":"failed","seeds":5,"states":0,"depth":0,
//	  "text":"…","advice":"…","line":11,"suggestions":[{"line":11,"reason":"…"}],"replay":"cluster script …","event":17,"step":"…"}]}
package grading

import (
	"runtime"
	"runtime/debug"
	"slices"
	"strconv"
	"strings"
	"time"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/engine/say"
	"quorumlab/protocols/script/lab"
	"quorumlab/wasm/bridge"
)

const (
	gradingsMax = 8
	msMax       = 60_000
	heapLimit   = 576 << 20 // a check's search may hold 512 MB
	separator   = "\n==== lab\n"
)

// A grader holds one worker's gradings.
type grader struct {
	lookup   func(string) *engine.Protocol
	gradings map[string]*grading
}

type grading struct {
	*lab.Grading
	done    bool
	program string
}

// Extend adds this package's requests to those of package findings, and returns them. The two share the request stop.
func Extend(verbs map[string]bridge.Verb, lookup func(string) *engine.Protocol) map[string]bridge.Verb {
	g := &grader{lookup, map[string]*grading{}}
	stopSearch := verbs["stop"]
	verbs["grade"] = g.grade
	verbs["stop"] = func(args []string, body string) ([]byte, error) {
		if len(args) == 0 || g.gradings[args[0]] == nil {
			return stopSearch(args, body)
		}
		delete(g.gradings, args[0])
		return nil, nil
	}
	return verbs
}

func (g *grader) grade(args []string, body string) ([]byte, error) {
	if len(args) != 2 {
		return nil, say.Errorf("grade: expected an ID, followed by secret=WORD or ms=N")
	}
	id := args[0]
	switch key, value, _ := strings.Cut(args[1], "="); key {
	case "secret", "assigned":
		if err := g.start(id, value, body); err != nil {
			return nil, err
		}
		if key == "assigned" {
			g.gradings[id].WorkMax = lab.AssignedWork
		}
		return append(g.gradings[id].encode(), bridge.Member{Name: "program", Value: g.gradings[id].program}).Members(), nil
	case "ms":
		ms, err := strconv.Atoi(value)
		if err != nil || ms < 1 || ms > msMax {
			return nil, say.Errorf("grade: expected ms=1 to %d, not %s", msMax, engine.Quote(value))
		}
		if g.gradings[id] == nil {
			return nil, say.Errorf("grade: there is no grading %s; start one with secret=WORD", engine.Quote(id))
		}
		g.gradings[id].step(time.Duration(ms) * time.Millisecond)
	default:
		return nil, say.Errorf("grade: expected secret=WORD or ms=N, not %s", engine.Quote(args[1]))
	}
	return g.gradings[id].encode().Members(), nil
}

func (g *grader) start(id, secret, body string) error {
	if g.gradings[id] == nil && len(g.gradings) >= gradingsMax {
		return say.Errorf("grade: too many gradings in this worker (limit %d)", gradingsMax)
	}
	at := strings.LastIndex(body, separator) // the submission may contain such a line too
	if at < 0 {
		return say.Errorf("grade: expected the submission, a line `%s`, and the checks", strings.TrimSpace(separator))
	}
	checks, err := lab.Parse(body[at+len(separator):])
	if err != nil {
		return say.Errorf("The lab's checks have an error: %s", err.Error())
	}
	if runtime.GOOS == "js" { // otherwise the heap grows to five times the live data, and WebAssembly memory is never released
		debug.SetMemoryLimit(heapLimit)
	}
	g.gradings[id] = &grading{Grading: checks.Grade(body[:at], secret, g.lookup), program: checks.Text(body[:at], "")}
	return nil
}

// step works for about d, or until a check ends.
func (g *grading) step(d time.Duration) {
	unfinished := func(r lab.Result) bool { return r.Status == lab.Pending || r.Status == lab.Running }
	for end, at := time.Now().Add(d), slices.IndexFunc(g.Results, unfinished); ; {
		if g.done = g.Step(0); g.done || !unfinished(g.Results[at]) || !time.Now().Before(end) {
			return
		}
	}
}

func (g *grading) encode() bridge.Object {
	stopped := ""
	if g.Exhausted() {
		stopped = lab.TooMuchWork
	}
	var results bridge.List
	for _, r := range g.Results {
		suggestions := bridge.List{}
		for _, s := range r.Suggestions() {
			suggestions = append(suggestions, bridge.Object{{Name: "line", Value: int64(s.Line)}, {Name: "reason", Value: s.Reason}})
		}
		results = append(results, bridge.Object{
			{Name: "name", Value: r.Check.Name}, {Name: "title", Value: r.Check.Title}, {Name: "worth", Value: int64(r.Check.Points)},
			{Name: "status", Value: string(r.Status)},
			{Name: "seeds", Value: int64(r.Seeds)}, {Name: "states", Value: int64(r.States)}, {Name: "depth", Value: int64(r.Depth)},
			{Name: "text", Value: r.Text}, {Name: "advice", Value: r.Advice}, {Name: "line", Value: int64(r.Line)},
			{Name: "suggestions", Value: suggestions},
			{Name: "replay", Value: r.Replay}, {Name: "event", Value: int64(r.Event)}, {Name: "step", Value: r.Step},
		})
	}
	return bridge.Object{{Name: "done", Value: g.done}, {Name: "points", Value: int64(g.Points())}, {Name: "results", Value: results},
		{Name: "stopped", Value: stopped}}
}
