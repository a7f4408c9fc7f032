package grading_test

import (
	"encoding/json"
	"os"
	"strings"
	"testing"

	"quorumlab/protocols/script"
	"quorumlab/wasm/bridge"
	"quorumlab/wasm/internal/findings"
	"quorumlab/wasm/internal/grading"
)

type response struct {
	Done    bool
	Points  int
	Results []struct {
		Status, Text, Advice, Replay string
		Line                         int
		Suggestions                  []struct{ Reason string }
	}

	Limit    string
	Found    *struct{ Name string }
	Scenario string
	Small    struct{ Scenario string }
	Error    struct {
		Line int
		Text string
	}
}

// worker returns a function that sends requests to the verbs of the module script-find.
func worker(t *testing.T) func(request string) response {
	lookup := script.Lookup(nil)
	b := bridge.New(nil).With(grading.Extend(findings.Verbs(lookup), lookup))
	return func(request string) (r response) {
		t.Helper()
		if err := json.Unmarshal(b.Handle([]byte(request)), &r); err != nil {
			t.Fatal(err)
		}
		return r
	}
}

func read(t *testing.T, name string) string {
	t.Helper()
	text, err := os.ReadFile("../../../protocols/script/lab/testdata/" + name)
	if err != nil {
		t.Fatal(err)
	}
	return string(text)
}

func TestASubmissionIsGradedStepByStep(t *testing.T) {
	ask, solution, checks := worker(t), read(t, "counter.py"), read(t, "counter.lab")
	grade := func(submission string) response {
		r := ask("grade 1 secret=s\n" + submission + "\n==== lab\n" + checks)
		if r.Done || len(r.Results) != 4 || r.Results[0].Status != "pending" {
			t.Fatalf("at the start: %+v", r)
		}
		for !r.Done && r.Error.Text == "" {
			r = ask("grade 1 ms=20")
		}
		return r
	}
	if r := grade(solution); r.Points != 10 || r.Results[0].Advice != "" {
		t.Errorf("the solution gets %+v", r)
	}
	r := grade(strings.Replace(solution, "self.total += n", "self.total += m", 1) + "m = None\n")
	if first := r.Results[0]; r.Points != 0 || first.Line != 11 || first.Suggestions == nil || len(first.Suggestions) > 0 || first.Advice != "" || !strings.HasPrefix(first.Replay, "cluster script") ||
		r.Results[1].Status != "skipped" {
		t.Errorf("a program with an error gets %+v", r)
	}
	if r := grade(strings.Replace(solution, "done(total)", "pass", 1)); r.Results[0].Advice != "Complete each command with done." ||
		len(r.Results[0].Suggestions) != 3 || r.Results[0].Suggestions[2].Reason == "" {
		t.Errorf("a program that never responds gets %+v", r)
	}
	for _, c := range []struct{ request, want string }{
		{"stop 1", ""},
		{"grade 1 ms=20", "there is no grading"},
		{"stop 1", "expected the ID"},
		{"grade 1", "expected an ID"},
		{"grade 1 ms=0", "expected ms=1 to"},
		{"grade 1 secret=s\n" + solution, "a line `==== lab`"},
		{"grade 1 secret=s\n" + solution + "\n==== lab\ntest x\n", "checks have an error: line 1"},
	} {
		if got := ask(c.request).Error.Text; !strings.Contains(got, c.want) || (got == "") != (c.want == "") {
			t.Errorf("%.30q: got the error %q, want %q", c.request, got, c.want)
		}
	}
}

func TestEachCheckIsReportedBeforeTheNextOneStarts(t *testing.T) {
	ask := worker(t)
	ask("grade 1 assigned=s\n" + read(t, "counter.py") + "\n==== lab\n" + read(t, "counter.lab"))
	for _, want := range []int{1, 3, 6, 10} {
		if r := ask("grade 1 ms=60000"); r.Points != want || r.Done != (want == 10) {
			t.Fatalf("got %+v, want %d points", r, want)
		}
	}
}

func TestASearchOfAProgramReportsErrorsAndLimits(t *testing.T) {
	const program = "class A:\n    count = 1\n    def do_x(self):\n        self.x = 0\n        done()\n    def do_y(self):\n        1 // self.x\n" +
		"def goal_g():\n    return 0 // getattr(nodes(A)[0], 'x', 1)\n====\n"
	ask := worker(t)
	search := func(bounds string) response {
		ask("find 1\n" + program + "cluster script\n----\n" + bounds)
		return ask("find 1 ms=60000")
	}
	if small := ask("offer\n" + program).Small.Scenario; !strings.HasPrefix(small, program) {
		t.Errorf("the small cluster is %q", small)
	}
	if e := search("ask n1 x\nuntil g\n").Error; e.Line != 9 || !strings.Contains(e.Text, "ZeroDivisionError") {
		t.Errorf("a failing goal gives %+v", e)
	}
	if r := search("ask n1 x\nask n1 x\ndepth 1\n"); r.Limit != "depth" {
		t.Errorf("a depth bound gives %+v", r)
	}
	if r := search("ask n1 y\n"); r.Found == nil || r.Found.Name != "engine" {
		t.Errorf("a failing handler gives %+v", r)
	}
	if r := ask("tell 1"); !strings.HasPrefix(r.Scenario, program) {
		t.Errorf("the counterexample is %+v", r)
	}
}
