package browsertest

import (
	"io/fs"
	"regexp"
	"strconv"
	"testing"

	"github.com/chromedp/chromedp"

	"quorumlab/protocols"
	"quorumlab/protocols/all"
	"quorumlab/protocols/analysis/experiment"
)

// experimentHelpers are script helpers for the lesson's first experiment.
const experimentHelpers = `
	window.tried = document.querySelector('[data-experiment="raft-small/split-vote"]');
	window.does = label => [...tried.querySelectorAll('button')].filter(b => b.checkVisibility()).find(b => b.textContent.startsWith(label));
	window.column = value => tried.querySelector('.col[data-value="' + value + '"]');
	window.cells = () => [...tried.querySelectorAll('[data-own]')].map(c => c.textContent)`

func splitVote(t *testing.T) *experiment.Experiment {
	t.Helper()
	text, err := fs.ReadFile(protocols.Scenarios("raft-small"), "experiments/split-vote.txt")
	if err != nil {
		t.Fatal(err)
	}
	e, err := experiment.Parse(string(text), all.Protocol)
	if err != nil {
		t.Fatal(err)
	}
	return e
}

func TestAnExperimentGivesTheSameCountsInThePageAsNatively(t *testing.T) {
	t.Parallel()
	p := open(t, "/lessons/elections", reducedMotionPhone)
	p.run(experimentHelpers)
	p.until("the chart is drawn", `tried.querySelector('svg .axis')`)
	p.must("the published results are hidden, so as not to give the answer away", `!tried.querySelector('.law')`)
	p.must("the search module has not been fetched", `!performance.getEntriesByType('resource').some(r => /pool|find-/.test(r.name))`)
	p.click(`column('30ms').querySelector('.hit')`)
	p.until("clicking the chart records a guess", `tried.querySelector('rect.guess') && /\d/.test(tried.querySelector('output').value)`)
	p.click(`does('Run 10,000 elections')`)
	running := p.unsettled()
	running.until("each value has a point", `tried.querySelectorAll('.dot').length === 10`)
	running.must("the published curve is shown", `tried.querySelectorAll('.law.at').length === 4`)
	// A touch can outlast a redraw of the chart.
	at := get[[2]float64](running, `(r => [r.left + r.width / 2, r.top + 5])(column('30ms').querySelector('.hit').getBoundingClientRect())`)
	running.run(`window.was = tried.querySelector('.dot')`)
	running.mouse("mousePressed", at[0], at[1])
	running.until("the chart is redrawn", `!was.isConnected`)
	running.mouse("mouseReleased", at[0], at[1])
	running.until("the value is selected", `column('30ms').matches('.on') && tried.querySelector('.one p')`)
	running.until("the experiment stops", `does('Continue') || void does('Stop')?.click()`) // the button moves while results arrive
	had := get[string](p, `cells().join()`)
	p.must("the results so far are kept", `cells().every(c => c !== '–')`)
	p.click(`does('Continue')`)
	p.until("the experiment finishes", `does('Rerun with new seeds')`)
	p.until("the results are compared with the published ones", `/You guessed .* Your results match all 4 published values\./.test(tried.querySelector('.said').textContent)`)

	e := splitVote(t)
	found := regexp.MustCompile(`^At 45.ms, (\d+) of 1,000 elections`)
	p.click(`column('45ms').querySelector('.hit')`)
	said := get[string](p, `tried.querySelector('.one p').textContent`)
	native, err := e.Part(9, 1, 1000)
	if err != nil {
		t.Fatal(err)
	}
	if m := found.FindStringSubmatch(said); m == nil || m[1] != strconv.FormatUint(native.Tallies[0].Yes, 10) {
		t.Errorf("the native run counted %d split votes, but the page says: %s", native.Tallies[0].Yes, said)
	}
	p.click(`does('Show an example')`)
	p.until("the example run is live", `tried.nextElementSibling.querySelector('quorum-lab')?.conductor?.text`)
	seed := get[int](p, `Number(/seed=(\d+)/.exec(tried.nextElementSibling.querySelector('quorum-lab').conductor.text)[1])`)
	if one, err := e.Part(9, uint64(seed), 1); err != nil || one.Tallies[0].Yes != 1 {
		t.Errorf("the run with seed %d is shown as a split vote, but natively it gives %v, %v", seed, &one, err)
	}
	p.click(`does('Rerun with new seeds')`)
	p.until("new seeds give different results", `does('Rerun') && cells().join() !== `+text(had))
	p.do(chromedp.Reload())
	p.until("the chart is back after a reload", `document.querySelector('[data-experiment] svg .axis')`)
	p.run(experimentHelpers)
	p.must("the guess is restored", `tried.querySelector('rect.guess') && tried.querySelector('.law') && !tried.querySelector('[data-guess] input')`)
}

// withCores is a script that sets the number of cores that a page sees.
func withCores(n int) string {
	return `Object.defineProperty(navigator, 'hardwareConcurrency', {value: ` + strconv.Itoa(n) + `})`
}

func TestATouchDeviceWithSixCoresGetsASecondWorker(t *testing.T) {
	t.Parallel()
	for cores, want := range map[int]int{5: 1, 6: 2, 12: 2} {
		p := open(t, "/lessons/elections", reducedMotionPhone)
		p.run(withCores(cores) + `;` + experimentHelpers + `; window.workers = 0;
			window.Worker = class extends Worker {
				constructor(url, options) { super(url, options); workers += options?.name === 'quorumlab-pool' }
			}`)
		p.until("the chart is drawn", `tried.querySelector('svg .axis')`)
		p.run(`does('Run ').click()`)
		p.unsettled().until("each value has a point", `tried.querySelectorAll('.dot').length === 10`)
		p.unsettled().run(`does('Stop')?.click()`)
		if got := get[int](p, `workers`); got != want {
			t.Errorf("with %d cores, the experiment started %d workers, want %d", cores, got, want)
		}
	}
}

// BenchmarkTenThousandElections measures how long one worker takes for 10,000 elections, once the module has loaded.
func BenchmarkTenThousandElections(b *testing.B) {
	p := open(b, "/lessons/elections", reducedMotionPhone)
	p.run(withCores(4)) // such a phone has one worker
	p.run(experimentHelpers)
	p.until("the chart is drawn", `tried.querySelector('svg .axis')`)
	p.run(`does('Run ').click()`)
	p.until("the experiment finishes", `does('Rerun')`)
	for range b.N {
		b.ReportMetric(get[float64](p, `(async () => {
			const began = performance.now();
			does('Rerun').click();
			while (!does('Rerun')) await new Promise(go => setTimeout(go, 10));
			return performance.now() - began;
		})()`), "elections-ms")
	}
}

func TestABusyPageDoesNotShrinkAnExperimentsBatches(t *testing.T) {
	t.Parallel()
	p := open(t, "/lessons/elections", reducedMotionPhone)
	// Each request takes a minute by the page's clock, and 1 ms by the worker's.
	p.run(experimentHelpers + `;
		window.batches = [];
		const now = performance.now.bind(performance);
		performance.now = () => now() + 60_000 * batches.length;
		window.Worker = class extends Worker {
			constructor(...args) {
				super(...args);
				this.addEventListener('message', ({data}) => { if ('took' in data) data.took = 1 });
			}
			postMessage(message, ...more) {
				const [, trials] = /^part \d+ \d+ (\d+)/.exec(message.request) ?? [];
				if (trials) batches.push(Number(trials));
				super.postMessage(message, ...more);
			}
		}`)
	p.click(`does('Run 10,000 elections')`)
	running := p.unsettled()
	running.until("six batches have been sent", `batches.length >= 6`)
	running.must("the sixth is larger than the first", `batches[5] > batches[0]`)
}
