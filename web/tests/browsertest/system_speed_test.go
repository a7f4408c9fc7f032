package browsertest

import (
	"os"
	"testing"

	"github.com/chromedp/cdproto/page"
	"github.com/chromedp/chromedp"
)

// systemMinute runs a text in a worker of its own, as the player does. It returns the seconds that took, the module's memory in MB after
// seeking all over the run, and the slowest seek in milliseconds.
const systemMinute = `(async text => {
	const address = performance.getEntriesByType('resource').map(e => e.name).find(n => /\/worker-/.test(n));
	const spy = 'const make = WebAssembly.instantiate; let memory;' +
		'WebAssembly.instantiate = async (...a) => { const i = await make(...a); memory = i.exports.mem; return i };' +
		'const post = postMessage.bind(self); self.postMessage = (m, t) => post({...m, bytes: memory?.buffer.byteLength}, t);' +
		'Object.defineProperty(self, "location", {value: new URL(' + JSON.stringify(address) + ')});' +
		'const get = fetch; self.fetch = (url, o) => get(new URL(url, location), o);';
	const worker = new Worker(URL.createObjectURL(new Blob([spy, await (await fetch(address)).text()], {type: 'text/javascript'})));
	let bytes = 0;
	const ask = request => new Promise((resolve, reject) => {
		worker.onerror = e => reject(new Error(e.message));
		worker.onmessage = ({data}) => {
			if (data.coming) return;
			const answer = data.answer && JSON.parse(new TextDecoder().decode(data.answer));
			bytes = data.bytes;
			answer && !answer.error ? resolve(answer) : reject(new Error(JSON.stringify(answer ?? data)));
		};
		worker.postMessage({id: 1, module: 'system', request: new TextEncoder().encode(request)});
	});
	await ask('open 2\nsystem\nvisitors people\non go\nwork 1ms\n'); // loads the module
	const began = performance.now();
	let run = await ask('open 1\n' + text);
	while (run.more) run = await ask('more 1 events=2000\n');
	const seconds = (performance.now() - began) / 1000;
	let slowest = 0;
	for (let i = 1; i <= 12; i++) {
		const from = performance.now();
		await ask('frame 1 ' + (i * 61001 % run.count) + '\n');
		slowest = Math.max(slowest, performance.now() - from);
	}
	worker.terminate();
	return [seconds, bytes / 1e6, slowest, run.count];
})`

// BenchmarkSystemMinute measures a minute of the checkout at 100 requests a second.
func BenchmarkSystemMinute(b *testing.B) {
	steady, err := os.ReadFile("../../../protocols/compose/testdata/steady.txt")
	if err != nil {
		b.Fatal(err)
	}
	p := figure(b, "/play/raft/leader-crash", desktop)
	call(p, page.SetBypassCSP, page.SetBypassCSPParams{Enabled: true}) // for the worker that reports its memory
	p.do(chromedp.Reload())
	p.until("the figure is alive", `fig()?.dataset.frame`)
	for range b.N {
		got := get[[]float64](p, systemMinute+"("+text(string(steady))+")")
		b.ReportMetric(got[0], "minute-s")
		b.ReportMetric(got[1], "memory-MB")
		b.ReportMetric(got[2], "seek-ms")
		b.ReportMetric(got[3], "events")
	}
}
