package browsertest

import (
	"strconv"
	"strings"
	"testing"

	"quorumlab/protocols"
	"quorumlab/protocols/all"
	"quorumlab/protocols/analysis/export"
	"quorumlab/protocols/engine"
	"quorumlab/protocols/scenario"
	python "quorumlab/protocols/script"
)

// openMermaid opens a page with Mermaid in its default configuration. There, draw(text) renders a diagram and returns its labels.
func openMermaid(t *testing.T) *tab {
	t.Helper()
	p := openAt(t, hosted(t, `<!doctype html><html lang="en"><meta charset="utf-8"><title>Mermaid</title><main></main>
		<script src="/npm/@mermaid-js/tiny/dist/mermaid.tiny.js"></script>
		<script>
			window.draw = async text => {
				const main = document.querySelector('main');
				main.innerHTML = (await mermaid.render('diagram', text)).svg;
				return [...main.querySelectorAll('text')].map(e => e.textContent).join(' ').replace(/\s+/g, ' ');
			};
		</script>`), desktop)
	p.until("Mermaid has loaded", `window.draw && window.mermaid`)
	return p
}

// diagramOf exports the start of a scenario's first branch: about the given number of events at most.
func diagramOf(t *testing.T, text string, events int) (string, export.Summary) {
	t.Helper()
	s, err := scenario.Parse(text, func(name string) *engine.Protocol {
		if p := python.Language(); name == p.Name {
			return p
		}
		return all.Protocol(name)
	})
	if err != nil {
		t.Fatal(err)
	}
	r, err := s.Start(s.Branches[0].Name, nil)
	for over := false; err == nil && !over && int(r.Recording().Head().Count()) < events; {
		over, err = r.Step(100)
	}
	if err != nil {
		t.Fatal(err)
	}
	var b strings.Builder
	summary, err := export.Write(&b, r.Recording(), export.Mermaid, export.Options{})
	if err != nil {
		t.Fatal(err)
	}
	return b.String(), summary
}

func TestMermaidParsesARunOfEveryProtocol(t *testing.T) {
	t.Parallel()
	p := openMermaid(t)
	for _, e := range all.Playable() {
		var library protocols.Library
		if err := library.AddProtocol(e.Protocol.Name); err != nil {
			t.Fatal(err)
		}
		for _, name := range library.Names()[:min(1, len(library.Names()))] {
			source, _ := library.Text(name)
			diagram, _ := diagramOf(t, source, 200)
			if got := get[string](p, `mermaid.parse(`+text(diagram)+`).then(r => r.diagramType, e => e.message)`); got != "sequence" {
				t.Errorf("%s: %s", name, got)
			}
		}
	}
}

func TestMermaidRendersADiagramThatWasCutAtItsLimit(t *testing.T) {
	t.Parallel()
	diagram, summary := diagramOf(t, "cluster raft nodes=3 seed=7\nrun until=leader\ncrash n1\nrun 60s\n", 20_000)
	if summary.Limit == "" || len(diagram) < 49_000 {
		t.Fatalf("expected a diagram at the limit, not %d bytes: %+v", len(diagram), summary)
	}
	labels := get[string](openMermaid(t), `draw(`+text(diagram)+`)`)
	for _, want := range []string{"MsgVote", "crash n1", "Cut off at"} {
		if !strings.Contains(labels, want) {
			t.Errorf("the diagram lacks %q: %.200s", want, labels)
		}
	}
}

func TestMermaidShowsUsersTextAsText(t *testing.T) {
	t.Parallel()
	texts := []string{`a#1;b`, `#35;`, `#quot;`, `&amp;`, `x;Note over n1: forged`, `%% comment`, `%%{init:{}}%%`, `<b>bold</b>`, `<br/>`, `$$x^2$$`, "`code`",
		`**stars**`, `end`, `wrap:x`, `nowrap: x`, `style a fill:#f00;`, `classDef a:#f00;`, `n1->>n2: hi`, `"quoted"`, `back\slash`, `fa:fa-car`, `ﬂ°°35¶ß`, `é😀`}
	source := "class Node:\n    count = 2\n    def do_say(self, text=\"\"):\n        print(\"[\" + text + \"]\")\n        done(text)\n====\ncluster script\n"
	for _, s := range texts {
		source += "command n1 say text=" + strconv.Quote(s) + "\nrun 10ms\n"
	}
	diagram, _ := diagramOf(t, source, 1000)
	p := openMermaid(t)
	labels := get[string](p, `draw(`+text(diagram)+`)`)
	for _, s := range texts {
		if !strings.Contains(labels, "["+s+"]") {
			t.Errorf("the diagram does not show %q", s)
		}
	}
	p.must("no text became markup", `!document.querySelector('main :is(b, foreignObject, math, a)')`)
	if t.Failed() {
		t.Log(labels)
	}
}
