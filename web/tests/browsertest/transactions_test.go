package browsertest

import (
	"testing"

	"github.com/chromedp/chromedp/kb"
)

func TestAReaderCausesWriteSkewAndSerializableRejectsIt(t *testing.T) {
	t.Parallel()
	p := figure(t, "/play/transactions", sight{width: 1440, height: 900, theme: "light", calm: true})
	p.run(sandboxHelpers + `; window.transcript = i => $$('.console .transcript')[i]?.innerText.trim() ?? ''`)
	p.until("there are two consoles", `$$('.console textarea').length === 2`)
	p.must("the level is repeatable read", `setting('default_transaction_isolation').querySelector('[aria-pressed=true]').textContent === 'repeatable-read'`)
	for _, step := range []struct{ session, statement, result string }{
		{"0", "BEGIN;", "\nBEGIN"},
		{"1", "BEGIN;", "\nBEGIN"},
		{"0", "SELECT count(*) FROM doctors WHERE on_call;", " 2\n(1 row)"},
		{"1", "SELECT count(*) FROM doctors WHERE on_call;", " 2\n(1 row)"},
		{"0", "UPDATE doctors SET on_call = false WHERE name = 'alice';", "\nUPDATE 1"},
		{"1", "UPDATE doctors SET on_call = false WHERE name = 'bob';", "\nUPDATE 1"},
		{"0", "COMMIT;", "\nCOMMIT"},
		{"1", "COMMIT;", "\nCOMMIT"},
	} {
		p.run(`$$('.console textarea')[` + step.session + `].focus()`)
		p.press(step.statement, kb.Enter)
		p.until(step.statement+" returns", `transcript(`+step.session+`).endsWith(`+text(step.result)+`)`)
	}
	p.until("the cycle is drawn and named", `$$('.sg-graph .is-cycle').length === 2 && $('.sg-graph').textContent.includes('write skew (G2-item)')`)
	p.must("the consoles and the graph fit on the screen",
		`$('.consoles').getBoundingClientRect().top >= 0 && $('.sg-graph').getBoundingClientRect().bottom <= $('.ql-transport').getBoundingClientRect().top`)
	p.must("no line of a transcript is sliced", `$$('.console .transcript').every(e => e.offsetHeight % parseFloat(getComputedStyle(e).lineHeight) === 0)`)

	p.click(`button('serializable')`)
	p.until("the second COMMIT fails as it does in PostgreSQL", `transcript(1).endsWith(`+text(`UPDATE 1
postgres=*# COMMIT;
ERROR:  40001: could not serialize access due to read/write dependencies among transactions
DETAIL:  Reason code: Canceled on identification as a pivot, during commit attempt.
HINT:  The transaction might succeed if retried.`)+`)`)
	p.must("the first commits", `transcript(0).endsWith('COMMIT;\nCOMMIT')`)
	p.until("the cycle is gone", `!$('.sg-graph .is-cycle') && $('.sg-graph').textContent.includes('aborted')`)
}
