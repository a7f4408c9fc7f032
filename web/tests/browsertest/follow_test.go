package browsertest

import "testing"

func TestALostOrderIsFollowedToTheBrokerThatTruncatedIt(t *testing.T) {
	t.Parallel()
	p := figure(t, "/play/"+checkout, desktop)
	p.must("the scoreboard has no count before the audit", `/Acknowledged/.test($('.scoreboard').textContent) && !/lost|not measured/i.test($('.scoreboard').textContent)`)
	p.until("the results offer a lost order", `$('.results .main')?.textContent === 'Follow a lost order request'`)
	p.click(`$('.results .main')`)
	p.until("the path shows the truncation", `/log\.n1 truncates partition/.test($('.path .harm')?.textContent)`)
	p.click(`$('.path .harm')`)
	p.until("the run is at the truncation, with the broker selected",
		`/log\.n1 truncates/.test($('.narr').textContent) && /^log\.n1/.test($('[role=option][aria-selected=true]')?.textContent)`)

	p.run(`lab.addEventListener('ql-part', e => window.opened = e.detail.name)`)
	p.click(`$('.open-part [data-name=log]')`)
	p.until("Kafka's stage marks the lost records", `/Broker.*log\.n1/.test($('[data-card="log.n1"]')?.textContent) && $('.sg-cell.is-lost') && window.opened === 'log'`)
	p.must("the checks are Kafka's", `/log: /.test($('.side .checks').textContent) && !/db: /.test($('.side .checks').textContent)`)
	p.run(`lab.figure.act('crash log.n2')`)
	p.until("the stage shows a crash", `$('[data-card="log.n2"] .is-down') && !$('.path')`)
	p.run(`lab.removeAttribute('open-part')`)
	p.until("the page has closed the part", `$('[data-box=db]')`)
}

func TestACountStaysExpandedIfTheResultsAreRedrawnBeforeItsToggleEvent(t *testing.T) {
	t.Parallel()
	const count = `$('.results details.harmed')`
	p := figure(t, "/play/"+checkout, desktop)
	p.until("the results have a count of harm", count)
	p.run(`$('.results').addEventListener('toggle', e => e.stopPropagation(), true)`)
	for _, expanded := range []string{"true", "false"} {
		p.click(count + `.querySelector('summary')`)
		p.click(`$('.results .main')`)
		p.until("a path replaces the counts", `$('.results .back')`)
		p.click(`$('.results .back')`)
		p.must("the count is as the reader left it", count+`.open === `+expanded)
	}
}
