package findings_test

import (
	"encoding/json"
	"strings"
	"testing"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/models/mutex"
	"quorumlab/protocols/models/rumor"
	"quorumlab/protocols/models/twophase"
	"quorumlab/protocols/scenario"
	"quorumlab/wasm/bridge"
	"quorumlab/wasm/internal/findings"
)

func few(name string) *engine.Protocol {
	for _, p := range []*engine.Protocol{&mutex.Protocol, &rumor.Protocol, &twophase.Protocol} {
		if p.Name == name {
			return p
		}
	}
	return nil
}

func TestAnInvalidSearchRequestGetsAnErrorMessage(t *testing.T) {
	const two = "cluster twophase nodes=3 client=0 seed=1\nrun 5ms\n----\n"
	b := bridge.New([]*engine.Protocol{&mutex.Protocol, &rumor.Protocol, &twophase.Protocol}).With(findings.Verbs(few))
	for _, x := range []struct{ request, want string }{
		{"find", "expected a search ID"},
		{"find 1", "expected the ID of an existing search"},
		{"tell 1", "expected the ID of an existing search"},
		{"find 1\n" + two + "faults fire=1", `"line":4,"text":"expected crash, loss, dup, cut, pause or timeout, not fire"`},
		{"find 1\ncluster twophase nodes=3 snow=1\n----\n", `"line":1,`},
		{"find 1\ncluster mutex\n----\nfaults crash=1", `"line":0,"text":"the faults exceed the fault model of mutex`},
		{"find 1\ncluster rumor nodes=60\n----\n", "The state space of 60 nodes is too large to explore. Use at most 50 nodes."},
		{"find 1\ncluster mutex\nload n1 acquire every=10ms\nrun 5ms\n----\n", `"states":1,`},
		{"find 1\n" + two, `"states":1,`},
		{"find 1 ms=soon", "expected ms=1 to 60000, not soon"},
		{"tell 1", "nothing has been found yet"},
		{"outcomes\n" + two, "twophase does not decide on a single value"},
		{"draw 1 runs=5", "expected from=, runs= and a starting run"},
		{"futures 1 8", "there is no counterexample yet"},
		{"future 1 8 seed=1", "there is no counterexample yet"},
		{"find 1 ms=60000", `"all":true`},
		{"stop 1", "{}"},
		{"stop 1", "expected the ID of an existing search"},
	} {
		if got := string(b.Handle([]byte(x.request))); !strings.Contains(got, x.want) {
			t.Errorf("%q: expected %s, got %s", x.request, x.want, got)
		}
	}
}

func TestACounterexampleRightAfterAnActionKeepsItInTheBranch(t *testing.T) {
	const start = "cluster twophase nodes=3 client=0 gives-up=true seed=1\nat 5ms command n1 begin tx=t1 from=n2.alice to=n3.bob amount=40\nat 5ms delay n1.1 by=1ms\n"
	b := bridge.New([]*engine.Protocol{&twophase.Protocol}).With(findings.Verbs(few))
	b.Handle([]byte("find 1 ms=60000\n" + start + "----\n"))
	var told struct{ Fork, Rest string }
	if err := json.Unmarshal(b.Handle([]byte("tell 1")), &told); err != nil || told.Rest == "" {
		t.Fatalf("no counterexample was returned: %v", err)
	}
	script, err := scenario.Parse(start+"run 1s\nbranch bad-run at="+told.Fork+"\n"+told.Rest, few)
	if err != nil {
		t.Fatal(err)
	}
	if run, err := scenario.Run(script); err != nil || len(run.Unmet()) > 0 {
		t.Errorf("the branch does not reproduce the violation: %v\n%s", err, script)
	}
}

func TestTheSuggestedFaultsAreNeverAllZeroAndStayInTheFaultModel(t *testing.T) {
	for _, x := range []struct {
		own     engine.Faults
		crashes bool
		want    string
	}{
		{engine.Faults{}, true, "crash"},
		{engine.Faults{}, false, "loss"},
		{engine.Faults{Dups: 1}, true, "dup"},
	} {
		p := twophase.Protocol
		p.Explore.Faults = x.own
		if !x.crashes {
			p.Assumes.Crashes = engine.Never
		}
		b := bridge.New([]*engine.Protocol{&p}).With(findings.Verbs(func(string) *engine.Protocol { return &p }))
		var offer struct {
			Faults []struct {
				Name      string
				Suggested int
			}
		}
		if err := json.Unmarshal(b.Handle([]byte("offer\ncluster twophase\n")), &offer); err != nil {
			t.Fatal(err)
		}
		got := ""
		for _, f := range offer.Faults {
			got += strings.Repeat(f.Name, f.Suggested)
		}
		if got != x.want {
			t.Errorf("%+v: suggested %q", x, got)
		}
	}
}

func TestOnlyALargeClusterIsLeftToRandomRuns(t *testing.T) {
	b := bridge.New([]*engine.Protocol{&mutex.Protocol}).With(findings.Verbs(few))
	for nodes, want := range map[string]string{"6": `"large":false`, "7": `"large":true`} {
		if got := string(b.Handle([]byte("find 1\ncluster mutex nodes=" + nodes + "\n----\n"))); !strings.Contains(got, want) {
			t.Errorf("%s nodes: expected %s, got %s", nodes, want, got)
		}
	}
}

func TestAnExhaustiveSearchSaysWhatItDidNotCover(t *testing.T) {
	b := bridge.New([]*engine.Protocol{&mutex.Protocol}).With(findings.Verbs(few))
	for bounds, want := range map[string]string{
		"":                                   `"gap":"events","idle":true,"missed":false,"unchecked":"","unexplored":"the command acquire;`,
		"ask n1 acquire":                     `"gap":"","idle":false,"missed":false`,
		"ask n1 acquire\nmistake no-replies": `"gap":"","idle":false,"missed":true`,
	} {
		if got := string(b.Handle([]byte("find 1 ms=60000\ncluster mutex nodes=2\n----\n" + bounds))); !strings.Contains(got, want) {
			t.Errorf("%q: expected %s, got %s", bounds, want, got)
		}
	}
}
