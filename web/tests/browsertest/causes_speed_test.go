package browsertest

import (
	"encoding/json"
	"flag"
	"math"
	"os"
	"os/exec"
	"slices"
	"strconv"
	"testing"

	"github.com/chromedp/chromedp"
)

var (
	visitsEach     = flag.Int("visits", 10, "the number of random visits to each sandbox in BenchmarkCauses")
	firstVisitSeed = flag.Int("visit-seed", 1, "the seed of the first of them")
)

// A causesWait is what one visit waited for its causes, in ms.
type causesWait struct {
	AfterPlayback, AfterClick float64
	Tasks                     []float64 // the long tasks after playback
}

// watchCauses plays the run from its last action, and sets window.waited to a causesWait. Once the causes are known, the rest of the
// playback can't change the wait, so it skips to the last moment.
const watchCauses = `{
	const {figure} = lab, {player} = figure, {teller, session} = player, frame = () => new Promise(requestAnimationFrame);
	const complete = () => teller.current && teller.story?.outcome && !teller.story.outcome.pending;
	await session.reachScriptEnd();
	player.show(session.run.actions.at(-1));
	player.play();
	(async () => {
		let known, ended;
		while (!ended || !$('.end-card.ended .steps ol:not([aria-busy])')) {
			await frame();
			if (!known && complete()) {
				known = performance.now();
				if (player.playing) player.seek(Math.max(player.t, teller.story.end - 1));
			}
			if (!player.playing) ended ??= performance.now();
		}
		await new Promise(painted => setTimeout(painted));
		const shown = performance.now();
		await new Promise(reported => setTimeout(reported, 100)); // the observer's entries come a little later
		const tasks = long.filter(([at, ms]) => at + ms >= ended && at <= shown).map(([, ms]) => ms);
		window.waited = {AfterPlayback: shown - ended, AfterClick: (known ?? shown) - clicked, Tasks: tasks};
	})();
}`

// BenchmarkCauses plays random visits to sandboxes, and reports the time from the end of playback until the end card has its causes.
func BenchmarkCauses(b *testing.B) {
	for range b.N {
		var afterPlayback, afterClick, tasks []float64
		for _, protocol := range []string{"raft", "paxos", "multi-paxos", "twophase", "threephase", "saga", "kafka"} {
			p := figure(b, "/play/"+protocol, sight{width: 1366, height: 768, theme: "light"})
			p.run(measured)
			for _, visit := range randomVisits(b, protocol) {
				w := p.waitForCauses(visit)
				afterPlayback, afterClick = append(afterPlayback, w.AfterPlayback), append(afterClick, w.AfterClick)
				tasks = append(tasks, w.Tasks...)
			}
			p.do(chromedp.Navigate("about:blank"))
		}
		b.ReportMetric(percentile(afterPlayback, 50), "p50-ms")
		b.ReportMetric(percentile(afterPlayback, 95), "p95-ms")
		b.ReportMetric(percentile(afterClick, 50), "click-p50-ms")
		b.ReportMetric(percentile(afterClick, 95), "click-p95-ms")
		b.ReportMetric(float64(len(tasks)), "long-tasks")
		b.ReportMetric(slices.Max(append(tasks, 0)), "task-ms")
	}
}

// waitForCauses counts the moment at which the visit's scenario opens as its last click.
func (p *tab) waitForCauses(visit string) causesWait {
	p.Helper()
	p.run(`window.waited = undefined; window.before = lab.figure.player;
		addEventListener('click', () => window.clicked = performance.now(), {once: true, capture: true})`)
	p.put(visit)
	p.until("the visit has opened", `lab.figure.player !== before`)
	p.run(watchCauses)
	p.until("the card has its causes:\n"+visit, `window.waited`)
	return get[causesWait](p, `waited`)
}

func randomVisits(b *testing.B, protocol string) (texts []string) {
	b.Helper()
	cmd := exec.Command("go", "run", "quorumlab/wasm/internal/visits",
		"-seed", strconv.Itoa(*firstVisitSeed), "-visits", strconv.Itoa(*visitsEach), protocol)
	cmd.Stderr = os.Stderr
	out, err := cmd.Output()
	if err == nil {
		err = json.Unmarshal(out, &texts)
	}
	if err != nil {
		b.Fatal(err)
	}
	return texts
}

// percentile returns the smallest value that is no less than the given percentage of the values.
func percentile(values []float64, percent float64) float64 {
	return slices.Sorted(slices.Values(values))[int(math.Ceil(float64(len(values))*percent/100))-1]
}
