package bounds

import (
	"strings"
	"testing"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/models/mutex"
	raftsmall "quorumlab/protocols/models/raft-small"
	"quorumlab/protocols/models/tickets"
	"quorumlab/protocols/models/twophase"
)

func TestEachLineSetsOneSearchOption(t *testing.T) {
	b, err := Parse(&twophase.Protocol, `# why
faults crash=1 loss=2 timeout=3
ask n1 begin tx=t1 from=n2.alice to=n3.bob amount=5
command n1 begin tx=t2 from=n2.alice to=n3.bob amount=5
until not violated money
lock n2 n3
mistake gives-up
states 7000
memory 256
`)
	if err != nil {
		t.Fatal(err)
	}
	o := b.Options()
	if *o.Faults != (engine.Faults{Crashes: 1, Losses: 2, Timeouts: 3}) || len(o.Commands) != 2 || !engine.SameType(o.Commands[0].Event, o.Commands[1].Event) ||
		len(o.Until) != 1 || o.Until[0].Text() != "not violated money" || len(o.Lock) != 2 || o.MaxStates != 7000 || o.MaxBytes != 256<<20 ||
		len(b.Mistakes) != 1 || b.Mistakes[0] != "gives-up" {
		t.Errorf("got %+v", b)
	}
}

func TestABugMayBeNamedByItsAlias(t *testing.T) {
	b, err := Parse(&tickets.Protocol, "mistake no-dedup\n")
	if err != nil || len(b.Mistakes) != 1 || b.Mistakes[0] != "ignores-numbers" {
		t.Errorf("got %+v, %v", b, err)
	}
}

func TestUnlistedFaultsAreDisabledButTimersFire(t *testing.T) {
	usual := raftsmall.Protocol.Explore.Faults.Timeouts
	for text, want := range map[string]*engine.Faults{
		"":                     nil,
		"faults none":          {Timeouts: usual},
		"faults cut=1 pause=2": {Cuts: 1, Pauses: 2, Timeouts: usual},
		"faults timeout=any":   {},
		"faults timeout=0":     {Timeouts: engine.NoTimeouts},
		"timeouts 0":           {Timeouts: engine.NoTimeouts},
		"timeouts 4":           {Timeouts: 4},
	} {
		b, err := Parse(&raftsmall.Protocol, text)
		if err != nil || (b.Faults == nil) != (want == nil) || want != nil && *b.Faults != *want {
			t.Errorf("%q: got %+v, %v", text, b, err)
		}
	}
}

func TestInvalidBoundsReportTheirLine(t *testing.T) {
	for text, want := range map[string]string{
		"timeouts":                 "line 1: timeouts: expected a number",
		"timeouts 1\nstates few":   "line 2: states: expected a number",
		"\nrun 5s":                 "line 2, column 1: expected one of faults, timeouts,",
		"ask n1 sing":              "line 1",
		"faults":                   "line 1: faults: expected budgets such as crash=1 loss=2, or none",
		"faults fire=1":            "line 1: expected crash, loss, dup, cut, pause or timeout, not fire",
		"faults crash=201":         "with a number up to 200, not crash=201",
		"until happiness":          "line 1",
		"lock everybody":           "line 1, column 6: lock: ",
		"mistake":                  "line 1: mistake: expected the name of an injectable bug",
		"mistake no-replies-twice": "line 1, column 9: mistake: expected no-replies, not no-replies-twice",
		"memory 4":                 "line 1: memory: expected 16 to",
	} {
		if _, err := Parse(&mutex.Protocol, text); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("%q: expected %q, got %v", text, want, err)
		}
	}
	if _, err := Parse(&mutex.Protocol, "memory 20", "states"); err == nil || !strings.Contains(err.Error(), "expected states, not memory") {
		t.Errorf("a line that is not allowed: got %v", err)
	}
}

func TestBoundsRoundTrip(t *testing.T) {
	for _, text := range []string{
		"faults crash=1 loss=2 dup=3 cut=1 pause=1 timeout=any\nmistake gives-up\nlock n2\nlock n3\nstates 10\nmemory 64\n",
		"faults timeout=0\nask n1 begin tx=t1 from=n2.alice to=n3.bob amount=40\nuntil violated money\n",
	} {
		b, err := Parse(&twophase.Protocol, text)
		if err != nil || b.String() != text {
			t.Errorf("%v: the bounds print as\n%s", err, b)
		}
	}
}
