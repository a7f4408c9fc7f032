package export_test

import (
	"encoding/json"
	"io"
	"strings"
	"testing"
	"unicode/utf16"

	"quorumlab/protocols/analysis/export"
	"quorumlab/protocols/engine"
	"quorumlab/protocols/sim"
)

func TestEachFormatIsDeterministicAndNamesMachines(t *testing.T) {
	eachSample(t, func(t *testing.T, s sample) {
		if s.options.To == nil && s.rec.Head().Protocol().System == nil {
			return // its part is enough
		}
		for _, format := range export.Formats() {
			text, _ := s.export(t, export.Format(format))
			if again, _ := s.export(t, export.Format(format)); again != text {
				t.Errorf("%s differs the second time", format)
			}
			if s.rec.Head().Protocol().System.Display(text) != text {
				t.Errorf("%s has a machine without its name", format)
			}
		}
	})
}

func TestARangeDoesNotDependOnWhatIsComputedAfterIt(t *testing.T) {
	const text = "cluster mutex seed=2\nload n1,n2,n3 acquire every=20ms\nrun 10s\n"
	short, long := sampleOf(t, text, 200), sampleOf(t, text, 900)
	short.options = export.Options{From: 50_000, To: new(short.rec.Head().Now() - 1)}
	long.options = short.options
	for _, format := range export.Formats() {
		a, _ := short.export(t, export.Format(format))
		if b, _ := long.export(t, export.Format(format)); a != b {
			t.Errorf("%s differs", format)
		}
	}
}

func TestAMermaidDiagramShowsFaultsAndEachFateOfAMessage(t *testing.T) {
	got, _ := sampleOf(t, `class Node:
    count = 5
    def do_go(self):
        for n in ["n2", "n3", "n4", "n5"]:
            send(n, "ping")
        send("n2", "ping")
    def on_ping(self, sender):
        print("pong")
        send(sender, "pong")
    def on_pong(self, sender):
        done(1)
====
cluster script latency=10ms
cut n1 n3
crash n4
hold to=n5
command n1 go
drop n1.5
run 1s
`, 100).export(t, export.Mermaid)
	const want = `sequenceDiagram
    actor user
    participant n1
    participant n2
    participant n3
    participant n4
    participant n5
    rect rgba(255, 0, 0, 0.15)
    Note over user,n5: 0ms: cut n1 n3
    end
    rect rgba(255, 0, 0, 0.15)
    Note over n4: 0ms: crash n4
    end
    rect rgba(255, 0, 0, 0.15)
    Note over user,n5: 0ms: hold to=n5
    end
    user->>n1: go
    Note over n1: 0ms: n1 starts go().
    n1-xn3: ping (lost: link down)
    rect rgba(255, 0, 0, 0.15)
    Note over user,n5: 0ms: drop n1.5
    end
    n1-xn2: ping (lost: dropped)
    n1->>n2: ping
    Note over n2: 10ms: n2: pong
    n1-xn4: ping (lost: unreachable)
    n2-->>n1: pong
    Note over n1: 20ms: n1 receives pong() from n2. It <br/>returns 1.
    n1-->>user: 1
    n1--)n5: ping (in flight)
`
	if got != want {
		t.Errorf("got:\n%s", got)
	}
}

func TestAnExportStopsAtItsLimitAndIsStillComplete(t *testing.T) {
	s := sampleOf(t, "cluster mutex nodes=5 seed=1\nload n1,n2,n3 acquire think=1ms\nrun 1000s\n", 12_000)
	s.options.MaxMB = 1
	for _, name := range export.Formats() {
		format := export.Format(name)
		text, summary := s.export(t, format)
		size, least, most, limit := len(text), 1<<20, 1<<20+100_000, "1 MB"
		if format == export.Mermaid {
			size, least, most, limit = len(utf16.Encode([]rune(text))), 49_000, 50_000, "50,000 characters"
		}
		if size < least || size > most || !strings.Contains(summary.Limit, limit) || summary.Of != s.rec.Trace().Len() ||
			summary.Events >= summary.Of || summary.To != s.rec.PositionOf(sim.EventID(summary.Events)).At {
			t.Errorf("%s: size %d, %+v", format, size, summary)
		}
		if text[0] == '{' && !json.Valid([]byte(text)) || format == export.Mermaid && !strings.Contains(text, "Cut off at "+summary.To.String()) {
			t.Errorf("%s ends with %q", format, text[len(text)-200:])
		}
	}
}

func TestCSVWarnsOfACellThatExcelCannotShow(t *testing.T) {
	s := sampleOf(t, `class Node:
    count = 2
    def do_go(self):
        for i in range(500):
            send("n2", "long", "x" * 100)
    def on_long(self, sender, text):
        pass
====
cluster script
command n1 go
`, 100)
	text, summary := s.export(t, export.CSV)
	if !strings.Contains(summary.Warning, "32,767") || !strings.Contains(summary.Warning, "event 3 ") || summary.Limit != "" || len(text) < 32_767 {
		t.Errorf("%d bytes, %+v", len(text), summary)
	}
}

func TestABadFormatOrRangeIsAnError(t *testing.T) {
	s := sampleOf(t, "cluster mutex\ncommand n1 acquire\nrun 1s\n", 100)
	for want, c := range map[string]struct {
		format  export.Format
		options export.Options
	}{
		`unknown format pdf: expected one of mermaid, shiviz, otlp, perfetto or csv`:    {"pdf", export.Options{}},
		"the range ends at 1ms, before it starts at 2ms":                                {export.CSV, export.Options{From: 2000, To: new(engine.Time(1000))}},
		"there are no events in the range that starts at 900ms; the run ends at 1000ms": {export.CSV, export.Options{From: 900_000}},
	} {
		if _, err := export.Write(io.Discard, s.rec, c.format, c.options); err == nil || err.Error() != want {
			t.Errorf("got %v, want %s", err, want)
		}
	}
}
