package browsertest

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"github.com/chromedp/cdproto/page"
	"github.com/chromedp/chromedp"
)

// withheld keeps back from the engines what asks for the past, until tell is called.
const withheld = `const post = Worker.prototype.postMessage, asked = [];
	window.tell = () => { Worker.prototype.postMessage = post; for (const [worker, m] of asked) worker.postMessage(...m) };
	Worker.prototype.postMessage = function (...m) {
		if (new TextDecoder().decode(m[0].request).startsWith('past ')) asked.push([this, m]);
		else post.apply(this, m);
	}`

// whole tells whether a page has the events of its room as an engine tells them that is asked for all from the first on.
const whole = `(async () => {
	const {session: {engine, module, now}, run: {events}} = lab.room.view, all = [];
	let run = await engine.ask(module, 'open 99\n' + await lab.room.script());
	for (; all.push(...run.events), run.more; run = await engine.ask(module, 'more 99\n'));
	return all.length > 5000 && JSON.stringify(events.slice(0, all.length)) === JSON.stringify(all);
})()`

func TestWhoeverComesLateIsInStepBeforeHeIsToldOfThePast(t *testing.T) {
	t.Parallel()
	p := openRoom(t, map[string]any{"name": "Ms Okafor", "scenario": "cluster raft nodes=5 seed=5\n", "at": []int{20_000_000}, "can": 1})
	teacher, late := teach(t, p, desktop), open(t, "/healthz", desktop)
	call(late, page.AddScriptToEvaluateOnNewDocument, page.AddScriptToEvaluateOnNewDocumentParams{Source: withheld})
	late.do(chromedp.Navigate(site + "/room/" + p.Code))
	late.enters("Late")
	same(t, teacher, late)
	late.must("the timeline says that there is more to come", `$('.timeline .untold')`)

	late.run(`lab.figure.seek(1_000_000)`)
	late.must("he waits for the moment that he wants to see", `lab.room.view.t === 20_000_000`)
	late.run(`tell()`)
	late.until("he sees it", `lab.room.view.t === 1_000_000`)
	late.must("nothing more is to come", `!$('.timeline .untold')`)
	for _, p := range []*tab{teacher, late} {
		p.until("the whole run is there, as it was", whole)
	}
}

// An hour of a room that runs as fast as rooms do at first is three minutes of its cluster's time.
const hour = 180_000_000

// busy is a cluster of five etcd/raft servers to which a class has done something twice a minute for an hour.
func busy() string {
	var b strings.Builder
	b.WriteString("cluster raft nodes=5 client=1 seed=5\n")
	for s := 1; s < hour/1_000_000-2; s += 3 {
		fmt.Fprintf(&b, "at %ds crash n%d\nat %ds restart n%d\n", s, 1+s%5, s+2, 1+s%5)
	}
	return b.String()
}

// arrives notes when somebody has said his name, and when his page is in step.
const arrives = `
	addEventListener('submit', () => { window.joined = performance.now() }, true);
	(function look() {
		if (lab?.room?.me && !lab.inert && lab.room.line.is === 'well') window.stepped = performance.now();
		else requestAnimationFrame(look);
	})()`

// naming is how long it takes to say a name.
const naming = 2 * time.Second

// BenchmarkLateJoiner joins a room of an hour, each time in a browser that has seen nothing yet: as people do, and as nobody can.
func BenchmarkLateJoiner(b *testing.B) {
	takes := func(naming time.Duration) (ms, events float64) {
		type join struct{ ms, events float64 }
		all := make([]join, loads)
		for i := range all {
			room := openRoom(b, map[string]any{"name": "Ms Okafor", "scenario": busy(), "at": []int{hour}, "can": 1})
			p, end := stranger(b, arrives)
			p.do(chromedp.Navigate(site + "/room/" + room.Code))
			p.asked()
			time.Sleep(naming)
			p.enters("Late")
			p.until("the next frame has noted the time", `window.stepped`)
			at := get[[]float64](p, `[stepped - joined, lab.room.view.k, lab.room.view.t]`)
			if at[2] != hour {
				b.Fatalf("in step at %v µs: expected %d", at[2], hour)
			}
			all[i] = join{at[0], at[1]}
			end()
		}
		return median(all, func(j join) float64 { return j.ms }), median(all, func(j join) float64 { return j.events })
	}
	for range b.N {
		ms, events := takes(naming)
		b.ReportMetric(ms, "step-ms")
		b.ReportMetric(events, "events")
		ms, _ = takes(0)
		b.ReportMetric(ms, "hasty-ms")
	}
}
