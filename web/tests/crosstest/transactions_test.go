package crosstest

import (
	"strconv"
	"testing"
)

func TestEveryBrowserCausesWriteSkewAndRerunsItAtSerializable(t *testing.T) {
	t.Parallel()
	inEachBrowser(t, func(p page) {
		p.check(p.size(1280, 900))
		p.figure("/play/transactions")
		p.until("there are two consoles", `$$('.console textarea').length === 2`)
		enter := func(session, input, result string) {
			p.Helper()
			p.click(`$$('.console textarea')[` + session + `]`)
			p.run(`$$('.console textarea')[` + session + `].value = ` + strconv.Quote(input))
			p.press("\ue007") // Enter
			p.until(input+" returns", `$$('.console .transcript')[`+session+`].textContent.endsWith('`+result+`')`)
		}
		const check = "BEGIN; SELECT count(*) FROM doctors WHERE on_call; "
		enter("0", check+"UPDATE doctors SET on_call = false WHERE name = 'alice';", "UPDATE 1")
		enter("1", check+"UPDATE doctors SET on_call = false WHERE name = 'bob';", "UPDATE 1")
		enter("0", "COMMIT;", "COMMIT")
		enter("1", "COMMIT;", "COMMIT")
		p.until("the cycle is drawn", `$$('.sg-graph .is-cycle').length === 2`)
		p.click(`button('serializable')`)
		p.until("the second COMMIT fails", `$$('.console .transcript')[1].textContent.includes('COMMIT;ERROR:  40001') && !$('.sg-graph .is-cycle')`)
	})
}
