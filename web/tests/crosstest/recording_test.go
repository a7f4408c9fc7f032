package crosstest

import (
	"os"
	"strconv"
	"testing"
)

func TestEveryBrowserOpensAndSearchesARecording(t *testing.T) {
	t.Parallel()
	recording, err := os.ReadFile("../browsertest/testdata/double-charge.txt")
	if err != nil {
		t.Fatal(err)
	}
	inEachBrowser(t, func(p page) {
		p.check(p.size(1366, 768))
		p.figure("/play/mutex/contention")
		p.run(`await lab.figure.opener.reopen(` + strconv.Quote(string(recording)) + `)`)
		p.until("the failure's row is in view", `(r => r?.height > 0 && r.bottom <= $('.ql-transport').getBoundingClientRect().top + 1)(
			$('.event-list .is-failure')?.getBoundingClientRect())`)
		p.run(`const search = $('.event-filter input'); search.value = 'order 5'; search.dispatchEvent(new Event('input', {bubbles: true}))`)
		p.until("the search leaves out order 51", `$$('.event-list li').length === 6`)
	})
}
