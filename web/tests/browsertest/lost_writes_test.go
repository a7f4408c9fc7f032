package browsertest

import "testing"

// lostCount is the number of lost writes on the scoreboard.
const lostCount = `$$('.scoreboard > div').find(d => d.textContent.startsWith('Lost')).querySelector('b').textContent`

func TestALostRecordIsNeverShownAsGreen(t *testing.T) {
	t.Parallel()
	p := figure(t, "/play/kafka/acks-1", desktop)
	p.until("nothing is lost at first", lostCount+` === '0' && !$('.scoreboard .broken') && !$('.checks .harm')`)
	p.run(`lab.figure.seek(9010000)`)
	p.until("the record is counted as lost", lostCount+` === '1' && $('.scoreboard .broken')`)
	p.must("the invariant is violated, and names the setting", `$$('.checks .harm').some(e => /Not guaranteed with acks=1/.test(e.innerText))`)
	p.must("the run has not ended", `!$('.checks .no')`)
}

func TestASearchFindsTheLostRecordWhenAsked(t *testing.T) {
	t.Parallel()
	p := figure(t, "/play/kafka/acks-1", desktop)
	p.finding("")
	p.run(`finds().querySelector('select:has([value=lost-writes])').value = 'lost-writes'`)
	p.click(`press('Find a bad run')`)
	p.until("the counterexample is shown", `/reaches the goal: lost writes > 0/.test(told()) && finds().querySelector('li')`)
	p.click(`finds().querySelector('li:last-of-type > button')`)
	p.until("its last step loses the record", lostCount+` === '1'`)
}
