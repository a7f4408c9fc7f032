package cli

import (
	"encoding/json"
	"fmt"
	"strings"
	"testing"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/play/link"
	"quorumlab/protocols/scenario"
	"quorumlab/protocols/sim"
)

const linked = `cluster mutex nodes=3 seed=1
command n1 acquire
run 10ms
branch down
crash n2
run 1s
`

// runLink builds a link with the correct hash, applies change to it, and runs it.
func runLink(t *testing.T, change func(*link.Link), args ...string) (code int, stdout, stderr string) {
	t.Helper()
	m := newTestMain(nil, nil, nil)
	l := &link.Link{Build: m.Build[:link.BuildDigits], Scenario: "mutex/contention", Branch: "down", Event: 9, Time: 60_000, Text: linked}
	r, err := m.runToLink(l)
	if err != nil {
		t.Fatal(err)
	}
	w, err := r.Recording().Replay(l.Event)
	if err != nil {
		t.Fatal(err)
	}
	l.Hash = w.Hash()
	change(l)
	fragment, err := l.Fragment()
	if err != nil {
		t.Fatal(err)
	}
	return runURL(t, "https://quorumlab.example/play/mutex/contention"+fragment, args...)
}

func runURL(t *testing.T, url string, args ...string) (code int, stdout, stderr string) {
	t.Helper()
	return run(t, append([]string{"run", url}, args...)...)
}

func TestALinkIsReplayedToItsEventAndItsHashIsCompared(t *testing.T) {
	for name, c := range map[string]struct {
		change func(*link.Link)
		code   int
		prints string
		says   string // on standard error
	}{
		"unchanged":            {func(*link.Link) {}, 0, "ok  the replay matches the link\n", ""},
		"from another build":   {func(l *link.Link) { l.Build = "0123456789abcdef" }, 0, "ok  the replay matches the link; the link is from a different build (0123456789abcdef", ""},
		"another trace":        {func(l *link.Link) { l.Hash = 1 }, 1, "FAILED  the replay differs: the link's hash is 0000000000000001", "the link has hash 0000000000000001 at event 9"},
		"another scenario":     {func(l *link.Link) { l.Text = strings.Replace(linked, "crash n2", "crash n3", 1) }, 1, "FAILED  the replay differs", "the link has hash"},
		"no such event":        {func(l *link.Link) { l.Event = 1000 }, 1, "FAILED", "at event 1000, but"},
		"no such branch":       {func(l *link.Link) { l.Branch = "up" }, 2, "", `its scenario has no branch "up"`},
		"no scenario":          {func(l *link.Link) { l.Text = "hello\n" }, 2, "", "line 1"},
		"over the event limit": {func(l *link.Link) { l.Text = "cluster mutex limit=2000000\n"; l.Branch = "main" }, 2, "", "line 1: limit: the maximum allowed here is 1000000"},
	} {
		code, stdout, stderr := runLink(t, c.change)
		if code != c.code || !strings.Contains(stdout, c.prints) || !strings.Contains(stderr, c.says) || c.says == "" && stderr != "" {
			t.Errorf("%s: got %d\n%s\n%s\nwant %d, %q, %q", name, code, stdout, stderr, c.code, c.prints, c.says)
		}
	}
}

func TestALinkFromAnotherBuildDiffersOnlyIfItsEventIsMissingOrHasAnotherTime(t *testing.T) {
	script, err := scenario.Parse(linked, newTestMain(nil, nil, nil).lookup)
	if err != nil {
		t.Fatal(err)
	}
	res, err := scenario.Run(script)
	if err != nil {
		t.Fatal(err)
	}
	trace := res.Branches[1].Recording().Trace()
	last := sim.EventID(trace.Len())
	before, at := trace.Event(last-1).At, trace.Event(last).At
	for name, c := range map[string]struct {
		event sim.EventID
		time  engine.Time
		same  bool
	}{
		"at the event":           {last, at, true},
		"after the last event":   {last, at + 500_000, true},
		"between two events":     {last - 1, (before + at) / 2, true},
		"without a time":         {last, 0, true},
		"missing, without time":  {last + 1, 0, false},
		"the event is later":     {last, at - 1, false},
		"the next is earlier":    {last - 1, at + 1, false},
		"the event is not there": {last + 1, at, false},
	} {
		change := func(l *link.Link) { l.Build, l.Hash, l.Event, l.Time = "0123456789abcdef", 1, c.event, c.time }
		code, stdout, stderr := runLink(t, change)
		if code != 0 || stderr != "" || strings.Contains(stdout, "note  the run differs") == c.same {
			t.Errorf("%s: got %d\n%s\n%s", name, code, stdout, stderr)
		}
		if code, stdout, _ = runLink(t, change, "--format", "json"); code != 0 || !strings.Contains(stdout, fmt.Sprintf(`"same": %v`, c.same)) {
			t.Errorf("%s: got %d\n%s", name, code, stdout)
		}
		if code, _, stderr = runLink(t, change, "--format", "csv"); code != 0 || strings.Contains(stderr, "the run differs") == c.same {
			t.Errorf("%s: the export gave %d, %q", name, code, stderr)
		}
	}
}

func TestLinkOutputRunsFromTheStartToTheLinkedEvent(t *testing.T) {
	_, stdout, _ := runLink(t, func(*link.Link) {})
	first, _, _ := strings.Cut(stdout, "\n")
	if first != "0ms        you: command n1 acquire" || !strings.Contains(stdout, "you: crash n2") {
		t.Errorf("got\n%s", stdout)
	}
	if !strings.Contains(stdout, "60ms       linked event: branch down, event 9, hash ") {
		t.Errorf("got\n%s", stdout)
	}
}

func TestALinkCanBePrintedAsJSONOrAsAHash(t *testing.T) {
	code, stdout, stderr := runLink(t, func(*link.Link) {}, "--format", "json")
	var at linkResult
	if err := json.Unmarshal([]byte(stdout), &at); err != nil || code != 0 || stderr != "" {
		t.Fatalf("got %d, %v, %s", code, err, stderr)
	}
	if !at.Same || at.Hash != at.Made || at.Event != 9 || at.Branch != "down" || at.Scenario != "mutex/contention" || !strings.Contains(at.Output, "crash n2") {
		t.Errorf("got %+v", at)
	}
	if _, hash, _ := runLink(t, func(*link.Link) {}, "--hash"); hash != at.Hash+"\n" {
		t.Errorf("got %q, want %s", hash, at.Hash)
	}
}

func TestADamagedOrUnsupportedLinkIsRejected(t *testing.T) {
	for url, says := range map[string]string{
		"http://localhost/play/x#1.AAAA": "share link: truncated or damaged",
		"#2.AAAA":                        "share link: unsupported version 2",
	} {
		code, stdout, stderr := runURL(t, url)
		if code != ExitUsage || stdout != "" || !strings.Contains(stderr, says) {
			t.Errorf("%s: got %d, %q, %q; want %q", url, code, stdout, stderr, says)
		}
	}
	if code, _, stderr := runLink(t, func(*link.Link) {}, "--seed", "3"); code != ExitUsage || !strings.Contains(stderr, "its own seed") {
		t.Errorf("with another seed: got %d, %s", code, stderr)
	}
}
