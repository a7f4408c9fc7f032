package browsertest

import (
	"testing"
)

// frames keeps how long each animation frame takes, from now on.
const frames = `window.frames = []; window.stop = false; (async () => {
	for (let last = performance.now(); !stop;) {
		await new Promise(requestAnimationFrame);
		const now = performance.now();
		frames.push(now - last);
		last = now;
	}
})()`

// BenchmarkLongRun plays a run of more than 10,000 events and scrubs through it, in a window of milliseconds and in one that has
// all of it.
func BenchmarkLongRun(b *testing.B) {
	for range b.N {
		p := figure(b, "/play/raft/leader-crash", desktop)
		p.put("cluster raft nodes=5 client=1 seed=7\nload c1 put key=x value=% think=2ms\nrun 10s\n")
		p.until("all of it is there", `/ of 1\d,\d\d\d/.test(document.querySelector('[data-facts]').textContent) && drawn()`)
		p.run(measured)
		b.ReportMetric(get[float64](p, played), "play-task-ms")
		p.run(`$('.ql-transport .main').click()`)
		b.ReportMetric(p.scrub(), "scrub-frame-ms")
		p.run(`for (let i = 0; i < 14; i++) button('Zoom out').click()`)
		p.until("all of it is in sight", `drawn() && /^0[.0]*–[\d.]+\ss$/.test($('.st small').textContent)`)
		b.ReportMetric(p.scrub(), "wide-frame-ms")
	}
}

// scrub pulls the playhead through the timeline and gives the median of the frames meanwhile, in milliseconds.
func (p *tab) scrub() float64 {
	p.Helper()
	box := get[[]float64](p, `(() => { const r = $('.timeline svg').getBoundingClientRect(); return [r.left, r.top + r.height / 2, r.width] })()`)
	p.run(frames)
	p.mouse("mousePressed", box[0]+box[2]*.1, box[1])
	for i := range 90 {
		p.mouse("mouseMoved", box[0]+box[2]*(.1+.008*float64(i)), box[1])
	}
	p.mouse("mouseReleased", box[0]+box[2]*.8, box[1])
	return get[float64](p, `(stop = true, frames.sort((a, b) => a - b)[frames.length >> 1])`)
}
