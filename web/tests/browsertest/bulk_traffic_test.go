package browsertest

import (
	"testing"

	"github.com/chromedp/chromedp/kb"
)

// busyService receives 1,000 requests per second, and answers half of them before the deadline.
const busyService = "cluster rpc nodes=1 seed=3 workers=100 takes=exp(20ms) deadline=38ms\nload c1 get every=exp(1ms) until=14s\nrun 15s\n"

// streaming tells whether dots of bulk traffic move along the stage's links.
const streaming = `$('.cluster .sg-stream').getAttribute('d').length > 10`

func TestBulkTrafficIsAggregatedUntilZoomedIn(t *testing.T) {
	t.Parallel()
	p := figure(t, "/play/rpc/four-charges", desktop)
	p.must("a single call is drawn as an arrow", `!$('.mass-key:not([hidden])') && !$$('.st-well .mass').some(m => m.getAttribute('d') !== 'M0 0')`)
	p.put(busyService)
	// The window widens while the run is computed, but only until playback begins. Zooming in starts from that width.
	p.until("the window has its full width", `(v => !v.session.more && v.to - v.from > 9e6)(lab.figure.shown())`)
	p.until("the whole run is drawn as bars", `$$('.st .mass.yes').some(m => m.getAttribute('d').length > 100) && $$('.st .mass.no, .st .mass.unsure').some(m => m.getAttribute('d').length > 100)`)
	p.must("few messages are arrows", `$$('.st .msg').length < 60`)
	p.until("the curves are drawn", `$$('.curves .measure.next').some(m => m.getAttribute('d').length > 100)`)
	p.click(`button('Play')`)
	p.until("streams flow between the nodes", streaming+` && /\d req\/s/.test($('.cluster').textContent)`)
	p.click(`button('Stop')`)
	// Playback stops anywhere. At this moment, every message in flight was sent before the window that follows.
	p.run(`lab.figure.seek(115_000)`)
	// This leaves 35 ms. At 90 ms there are still too many messages for arrows.
	p.run(`for (let i = 0; i < 12; i++) button('Zoom in').click()`)
	p.until("messages are drawn individually", `$$('.st .msg').length > 20 && !(`+streaming+`) && /Request|Response/.test($('.cluster').textContent)`)
	p.moved("a step goes to the next event", func() { p.click(`button('Step')`) })
}

// crowdRequests is a script that sends requests to an engine in its own worker, as a page does.
const crowdRequests = `
	const address = performance.getEntriesByType('resource').map(e => e.name).find(n => /\/worker-/.test(n)), worker = new Worker(address);
	const ask = async request => {
		const answer = await new Promise((resolve, reject) => {
			worker.onmessage = e => e.data.answer ? resolve(JSON.parse(new TextDecoder().decode(e.data.answer))) : e.data.coming || reject(new Error(JSON.stringify(e.data)));
			worker.postMessage({id: 1, module: 'services', request: new TextEncoder().encode(request)});
		});
		if (answer.error) throw new Error(request + ': ' + answer.error.text);
		return answer;
	};
	const all = async run => { while (run.more) run = await ask('more 1 events=20000\n'); return run; };`

// BenchmarkMovedSetting measures how long a changed setting takes to recompute a 10 s run with 500 requests per second.
func BenchmarkMovedSetting(b *testing.B) {
	p := figure(b, "/play/rpc/four-charges", desktop)
	for range b.N {
		b.ReportMetric(get[float64](p, `(async () => {`+crowdRequests+`
			await all(await ask('open 1 events=20000\ncluster rpc nodes=1 workers=10 takes=exp(5ms)\nload c1 get every=exp(2ms)\nrun 10s\n'));
			const moved = [];
			for (let i = 0; i < 9; i++) {
				const began = performance.now();
				let run = await ask('act 1 3 0\nset takes=exp(' + (3 + i) + 'ms)'); // after the load, which is event 3
				while (run.now < 10e6) run = await ask('extend 1 10000000 events=20000\n');
				if (run.count < 10000) throw new Error('the run was not recomputed: ' + JSON.stringify(run).slice(0, 600));
				await ask('panel 1 ' + run.count + ' 10000000 answers\n');
				moved.push(performance.now() - began);
			}
			worker.terminate();
			return moved.sort((a, b) => a - b)[4];
		})()`), "setting-ms")
	}
}

// BenchmarkMinuteOfCalls plays a minute at 1,000 requests per second, and measures how much data the page receives.
func BenchmarkMinuteOfCalls(b *testing.B) {
	for range b.N {
		p := figure(b, "/play/rpc/four-charges", desktop)
		p.run(measured + `; window.told = 0; const was = TextDecoder.prototype.decode; TextDecoder.prototype.decode = function (bytes, ...more) { window.told += bytes?.byteLength ?? 0; return was.call(this, bytes, ...more); }`)
		p.put("cluster rpc nodes=1 seed=3 takes=exp(2ms)\nload c1 get every=exp(1ms)\nrun 60s\n")
		p.until("the run has loaded", `/ of 2\d\d,\d\d\d/.test(document.querySelector('[data-facts]').textContent) && drawn()`)
		b.ReportMetric(get[float64](p, played), "play-task-ms")
		// Play the rest of the minute faster, at the same frame rate.
		p.run(`lab.figure.speed(18)`)
		p.until("the minute has been played", `shown() > 230000`)
		b.ReportMetric(get[float64](p, `told / 1e6`), "told-MB")
	}
}

// On a phone, two groups of nodes and a gateway are drawn close together.
func TestStreamLabelsOverlapNoOtherLabels(t *testing.T) {
	t.Parallel()
	for _, s := range []sight{phone, desktop} {
		p := figure(t, "/play/zuul/twice-the-load?at=5000ms", s)
		p.until("streams flow between the nodes", streaming+` && /\d req\/s/.test($('.cluster').textContent)`)
		p.until("their timelines have bars", `$$('.st-well .mass.yes').some(m => m.getAttribute('d').length > 100)`)
		if covered := get[string](p, `(() => {
			const words = $$('.cluster svg text').filter(w => w.textContent.trim() && w.getBoundingClientRect().width);
			const over = (a, b) => Math.min(a.right, b.right) - Math.max(a.left, b.left) > 1 && Math.min(a.bottom, b.bottom) - Math.max(a.top, b.top) > 1;
			return words.flatMap((a, i) => words.slice(i + 1).filter(b => a.closest('.rate') !== b.closest('.rate') && over(a.getBoundingClientRect(), b.getBoundingClientRect()))
				.map(b => a.textContent + ' / ' + b.textContent)).join('\n');
		})()`); covered != "" {
			t.Errorf("%v: labels overlap:\n%s", s, covered)
		}
	}
}

func TestAHundredMembersFitOnAPhoneAndEachCanBeCrashed(t *testing.T) {
	t.Parallel()
	p := figure(t, "/play/swim/hundred?at=3600ms", phone)
	p.until("the group's timeline shows the counts by status", `$$('.st-well path.n').some(c => c.getAttribute('d').length > 100)`)
	p.click(`button('Show each member')`)
	p.until("all members are shown, and one is down", `$$('.members .n').length === 100 && $$('.members .n.crashed').map(n => n.textContent).join() === '3'`)
	p.must("no member overlaps another or leaves the screen", `$$('.members .n .s').map(s => s.getBoundingClientRect()).every((a, i, all) => a.left >= 0 && a.right <= innerWidth && a.width > 20 &&
		all.slice(i + 1).every(b => a.right <= b.left + 1 || b.right <= a.left + 1 || a.bottom <= b.top + 1 || b.bottom <= a.top + 1))`)
	p.must("the stage marks the crashed member, and no observer", `$$('.cluster [data-card]:has(.is-down, .is-diamond, .is-octagon)').map(c => c.dataset.card).join() === 'n3'`)
	p.must("only some members know of the crash", `new Set(lab.figure.shown().frame.nodes.filter(n => n.id !== 'n3').map(n => n.status)).size === 2`)
	p.click(`$$('.members .n')[41]`)
	p.click(`$$('.ql-menu button').find(b => b.textContent.startsWith('Crash'))`)
	p.until("n42 is down, too", `$$('.members .n.crashed').map(n => n.textContent).join() === '3,42'`)
	p.run(`$('.members').focus()`)
	p.press(kb.ArrowDown)
	p.until("the arrow key moves to the next member", `$('.members [role=option]').textContent.startsWith('n43,')`)
}
