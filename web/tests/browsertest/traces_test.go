package browsertest

import "testing"

func TestThePlayerShowsTheTracesAndTheLogsOfItsRun(t *testing.T) {
	t.Parallel()
	for _, s := range []sight{desktop, phone} {
		p := figure(t, "/play/saga/nobody-conducts", s)
		p.must("the tool is not loaded up front", `!$('.traces') && !$('.trace-tool')`)
		p.run(`fig().dispatchEvent(new Event('pointerenter'))`)
		p.until("the tool appears on hover", `$('.trace-tool')`)
		p.run(`$('.trace-tool').click()`)
		roots := `[...$$('.traces .ql-falls b')].filter(b => !b.className).length`
		p.until("there are five traces at the end of the run", `(fig().querySelector('.traces') && `+roots+` === 5) || (() => { const s = [...$$('button')].find(b => b.textContent.trim() === 'Step'); s?.click(); return false })()`)
		p.must("the tool has focus", `$('.traces select').matches(':focus')`)
		p.must("the logs are shown", `$$('.traces table tr').length > 3`)
		p.run(`const s = $('.traces select'); s.value = 'trace-subject'; s.dispatchEvent(new Event('change'))`)
		p.until("with context propagation there is one trace", roots+` === 1`)
		p.must("nothing overflows", `$('.traces').scrollWidth <= $('.traces').clientWidth + 1`)
		p.run(`$('.traces button').click()`)
		p.must("the tool closes and focus returns to its button", `!$('.traces') && $('.trace-tool').matches(':focus') && $('.trace-tool').getAttribute('aria-expanded') === 'false'`)
	}
}
