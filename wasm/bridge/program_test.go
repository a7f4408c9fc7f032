package bridge_test

import (
	"encoding/json"
	"slices"
	"strings"
	"testing"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/script"
	"quorumlab/wasm/bridge"
)

type programResponse struct {
	Text   string
	Count  int
	More   bool
	Events []struct {
		Bad *struct {
			Name, Text string
			Line       int
		}
	}
	Lines []struct {
		Line   int
		Effect string
	}
	Scenario  string
	Outcome   struct{ Title, Text string }
	Fix       struct{ Settings string }
	Protocols []struct{ Name string }
	Error     struct {
		Line int
		Text string
	}
}

// programBridge returns a function that sends requests to a new bridge for programs.
func programBridge(t *testing.T) func(request string) programResponse {
	b := bridge.New([]*engine.Protocol{script.Language()})
	return func(request string) (r programResponse) {
		t.Helper()
		if err := json.Unmarshal(b.Handle([]byte(request)), &r); err != nil {
			t.Fatal(err)
		}
		return r
	}
}

const dividing = `BUG_ZERO = False
class Node:
    count = 1
    def __init__(self):
        self.total = 3
    def do_add(self, n=1):
        self.total += n
        done(1 // (0 if BUG_ZERO else 1))
def goal_broken():
    return [][0]
====
`

func TestAProgramsErrorsHaveTheirLine(t *testing.T) {
	ask := programBridge(t)
	run := ask("open 1\n" + dividing + "cluster script bug-zero=true\ncommand n1 add\nrun 1s\n")
	if len(run.Events) == 0 {
		t.Fatal(run.Error)
	}
	if bad := run.Events[len(run.Events)-1].Bad; bad == nil || bad.Line != 8 || bad.Name != "engine" {
		t.Errorf("the last event has %+v", bad)
	}
	if o := ask("story 1").Outcome; o.Title != "The program failed" || !strings.HasPrefix(o.Text, "Error on line 8: ZeroDivisionError") {
		t.Errorf("the outcome is %+v", o)
	}
	if fix := ask("fix 1").Fix; fix.Settings != "bug-zero=false" {
		t.Errorf("the fix is %+v", fix)
	}
	if e := ask("until 1 1\nbroken").Error; e.Line != 10 || !strings.Contains(e.Text, "IndexError") {
		t.Errorf("a failing goal gives %+v", e)
	}
}

func TestAStoryQuotesAProgramsValuesUnchanged(t *testing.T) {
	ask := programBridge(t)
	ask("open 1\nclass Node:\n    count = 1\n    def start(self):\n        return {}[self.id]\n")
	if o := ask("story 1").Outcome; !strings.Contains(o.Text, "KeyError: 'n1'") {
		t.Errorf("the outcome is %+v", o)
	}
}

func TestLinesListsWhatAnEventExecuted(t *testing.T) {
	ask := programBridge(t)
	ask("open 1\n" + dividing + "cluster script\ncommand n1 add\nrun 1s\n")
	var numbers []int
	lines := ask("lines 1 2").Lines
	for _, l := range lines {
		numbers = append(numbers, l.Line)
	}
	if !slices.Equal(numbers, []int{6, 7, 8}) || !strings.Contains(lines[1].Effect, "3 → 4") {
		t.Errorf("the command executed %+v", lines)
	}
	if r := ask("lines 1 99"); r.Lines == nil || len(r.Lines) > 0 {
		t.Errorf("an event that has not happened gives %+v", r)
	}
}

func TestEveryScenarioInAResponseKeepsItsProgram(t *testing.T) {
	ask := programBridge(t)
	ask("open 1\n" + dividing + "cluster script\ncommand n1 add\nrun 1s\n")
	for _, request := range []string{"act 1 2\ncrash n1", "text 1", "text 1 2 0", "opening 1 2 0", "vary 1\nseed=5"} {
		if r := ask(request); !strings.HasPrefix(r.Text+r.Scenario, dividing+"cluster script") {
			t.Errorf("%q gives %+v", request, r)
		}
	}
	if r := ask("others\n" + dividing); r.Error.Text != "" || len(r.Protocols) > 0 {
		t.Errorf("others gives %+v", r)
	}
}

func TestASlowProgramEndsARequestAfterAFewEvents(t *testing.T) {
	const slow = "class Node:\n    count = 1\n    def start(self):\n        set_timer('t', 1)\n" +
		"    def timer_t(self):\n        x = 'x' * 1000000\n        self.start()\ndef goal_never():\n    return False\n====\ncluster script\n"
	for _, c := range []struct{ lines, request string }{
		{"run 500ms\n", "more 1"}, {"", "extend 1 500000"}, {"", "until 1 1\nnever"}, {"heal\n", "story 1"},
	} {
		ask := programBridge(t)
		ask("open 1\n" + slow + c.lines)
		if r := ask(c.request); r.Error.Text != "" {
			t.Fatalf("%q: %s", c.request, r.Error.Text)
		}
		if count := ask("switch 1 main").Count; count < 3 || count > 20 {
			t.Errorf("after %q the run has %d events", c.request, count)
		}
	}
}

func TestAProgramThatLeavesItsClientWaitingIsNotHealthy(t *testing.T) {
	const silent = "class Node:\n    count = 1\n    def do_ask(self):\n        set_timer('t', 300)\n" +
		"    def timer_t(self):\n        set_timer('t', 300)\n====\ncluster script\ncommand n1 ask\n"
	for lines, want := range map[string]string{
		"run 5s\n":           "1 operation got no response",
		"run 100ms\n":        "No operation has completed",
		"crash n1\nrun 5s\n": "No operation has completed",
	} {
		ask := programBridge(t)
		ask("open 1\n" + silent + lines)
		if got := ask("story 1").Outcome.Title; got != want {
			t.Errorf("after %q, got %q, want %q", lines, got, want)
		}
	}
}
