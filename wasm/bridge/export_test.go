package bridge_test

import (
	"strings"
	"testing"

	"quorumlab/protocols/analysis/export"
	"quorumlab/wasm/bridge/composed"
)

type exported struct {
	Text, Limit          string
	From, To, Events, Of int
}

func (p *page) exported(args string) (x exported) {
	p.t.Helper()
	p.ask(&x, "export 1 %s", args)
	return x
}

func TestExportCoversTheRunOrARangeAndChangesNothing(t *testing.T) {
	p := newPage(t)
	r := p.open(crowd)
	if x := p.exported("csv"); x.From != 0 || x.To != 400_000 || x.Events != r.Count || x.Of != r.Count || x.Limit != "" || strings.Count(x.Text, "\n") != 1+r.Count {
		t.Errorf("%d events are exported as %.200v", r.Count, x)
	}
	want := 0
	for _, e := range r.Events {
		if e.T >= 100_000 && e.T <= 200_000 {
			want++
		}
	}
	if x := p.exported("csv from=100000 to=200000"); x.From != 100_000 || x.To != 200_000 || x.Events != want || x.Of != want {
		t.Errorf("%d events are exported as %.200v", want, x)
	}
	if again := p.run("more 1"); len(again.Events) != 0 || again.Hash != r.Hash {
		t.Error("the export changed the run")
	}
	for args, want := range map[string]string{"": "expected a format", "pdf": "unknown format pdf", "csv from=x": "expected from=", "csv from=2 to=1": "before it starts", "csv from=500000": "no events"} {
		if got := p.refused("export 1 %s", args); !strings.Contains(got, want) {
			t.Errorf("%q: %s", args, got)
		}
	}
}

func TestExportNamesTheLimitThatCutItShort(t *testing.T) {
	p := newPage(t)
	r := p.open(busyMutex + "\nrun 5s\n")
	if x := p.exported("mermaid"); !strings.Contains(x.Limit, "50,000") || x.Of != r.Count || x.Events >= x.Of || x.To != int(r.Events[x.Events-1].T) {
		t.Errorf("%d events are exported as %.200v", r.Count, x)
	}
}

func TestARoomExportsItsNarration(t *testing.T) {
	l := newLesson(t, busyMutex)
	l.mirror("join 1 1")
	l.mirror("extend 1 200000")
	if x := l.exported("csv"); !strings.Contains(x.Text, "n1 enters the critical section") {
		t.Errorf("no narration in %.500s", x.Text)
	}
}

func TestARoomExportsASystemWithItsMachinesNames(t *testing.T) {
	l := &lesson{page: &page{t, composed.Bridge()}, stamp: 1_700_000_000_000_000}
	l.named("room 1")
	l.put(0, `"is":"open","scenario":%q,"build":"b","can":3`, orders)
	l.put(0, `"is":"join","u":"u1","name":"Ana"`)
	l.put(1, `"is":"play"`)
	l.after(500_000, 1, `"is":"act","b":0,"do":"crash log.n1"`)
	l.mirror("join 1 1 events=20000")
	for _, format := range export.Formats() {
		l.named("export 1 "+format, "crash log.n1")
	}
}
