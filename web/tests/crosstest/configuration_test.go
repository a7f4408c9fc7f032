package crosstest

import "testing"

func TestEveryBrowserNamesTheLineOfAPastedConfigurationThatLosesData(t *testing.T) {
	t.Parallel()
	inEachBrowser(t, func(p page) {
		p.check(p.size(1280, 900))
		p.figure("/play/kafka")
		p.click(`button('Paste configuration')`)
		p.until("the dialog is open", `$('dialog[open] textarea')`)
		p.run(`$('dialog textarea').value = 'linger.ms=7\nacks=1\n'; $('dialog textarea').dispatchEvent(new Event('input'))`)
		p.until("the report is shown", `$('.report-applied')`)
		p.click(`button('Apply and run all incidents')`)
		p = p.unsettled() // the other incidents are still running
		p.until("a row names the line", `$('tr.broken')?.textContent.includes('Line 2: change acks=1 to acks=all')`)
		p.click(`$('tr.broken .line-link')`)
		p.until("the cursor is on that line", `$('dialog[open] textarea')?.selectionStart === 12`)
	})
}
