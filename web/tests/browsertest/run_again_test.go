package browsertest

import "testing"

func TestRunAgainTakesKafkasPropertiesAndKeepsTheActions(t *testing.T) {
	t.Parallel()
	p := figure(t, "/play/kafka/acks-1", desktop)
	p.click(`button('Run again with')`)
	p.until("the form is open", `$('.rerun:not([hidden]) form')`)
	p.run(`window.labels = () => $$('.rerun .ql-field').filter(f => f.checkVisibility()).map(f => f.firstChild.textContent).join(' ');
		window.query = text => { const q = $('.rerun textarea'); q.value = text; q.dispatchEvent(new Event('input')) }`)
	p.must("the sandbox's settings come first", `labels().startsWith('brokers num.partitions acks min.insync.replicas ')`)
	p.run(`query('lag.time')`)
	p.must("the query filters the settings", `labels() === 'replica.lag.time.max.ms'`)

	p.run(`query('replica.lag.time.max.ms=soon'); query(''); $('.rerun form').requestSubmit()`)
	p.until("the error is next to the button", `$('.rerun .foot .fault')?.textContent.startsWith('replica.lag.time.max.ms: ')`)
	p.must("the field is above the footer", `(r => r.top > 0 && r.bottom < $('.rerun .foot').getBoundingClientRect().top)($('.rerun [aria-invalid]').getBoundingClientRect())`)

	p.run(`query('# production\nbrokers=5\nacks=-1\nmin.insync.replicas=2\nreplica.lag.time.max.ms=10000\nlog.dirs=/data')`)
	p.must("an unknown key is reported", `$('.rerun .query p').textContent === 'Filled in 4 settings. Not in this model: log.dirs.'`)
	p.run(`$('.rerun form').requestSubmit()`)
	p.until("the added brokers get a warning", `$('.rerun').hidden && /n4 and n5 are on neither side/.test($('.notice').innerText) && !/skipped/.test($('.notice').innerText)`)
	p.must("the run has the settings, and the crash at its time",
		`(text => ['broker=5', 'acks=all', 'min-insync-replicas=2', 'replica-lag-max=10s'].every(w => text.includes(w)) && /^at 25ms\S* crash/m.test(text))(lab.figure.player.session.text)`)
}

func TestALongWaitForTheOpeningMomentShowsProgress(t *testing.T) {
	t.Parallel()
	p := figure(t, "/play/raft/leader-crash", desktop)
	// The request that would simulate up to the moment waits until the page calls go.
	p.run(`const post = Worker.prototype.postMessage, open = new Promise(go => window.go = go);
		Worker.prototype.postMessage = function (m, ...more) { /^extend \d+ 61000000/.test(new TextDecoder().decode(m.request)) ? open.then(() => post.call(this, m, ...more)) : post.call(this, m, ...more) };
		window.toast = () => fig().getRootNode().querySelector('.simulating');
		void lab.figure.opener.open('cluster raft nodes=1\nrun 1s\n', '61s')`)
	p.until("the progress is shown", `toast()?.textContent === '1 s of 1 min 1 s. Simulating the run…' && toast().querySelector('progress').value > 0`)
	p.run(`go()`)
	p.until("it is gone once the run is open", `!toast() && lab.figure.player.t === 61000000`)
}
