package testkit

import (
	"cmp"
	"fmt"
	"strings"
	"time"
)

// Settled waits until the page has finished all that it has begun, and has heard what others have done in its room so
// far. settled.ts says what counts. A timeout ends the test with a list of what is outstanding.
func (p Page) Settled() {
	p.Helper()
	if p.Unsettled {
		return
	}
	if err := p.await(`true`); err != nil {
		p.Fatalf("%v; the page: %s", err, p.describe())
	}
}

// Until waits until a condition holds on a page that has arrived and settled. It keeps waiting after the errors of
// [IsNavigating] and [IsAbsent]; any other error ends the test at once.
func (p Page) Until(what, condition string) {
	p.Helper()
	if err := p.await(Arrived + ` && await (` + condition + `)`); err != nil {
		p.Fatalf("waiting until %s (%s): %v; the page: %s", what, condition, err, p.describe())
	}
}

func (p Page) await(condition string) error {
	patience := cmp.Or(p.patience, Patience)
	script := p.polling(condition, patience)
	for began := time.Now(); ; {
		var holds bool
		_, before := p.Imports.state()
		err := p.Eval(script, &holds)
		loading, after := p.Imports.state()
		importing := !p.Unsettled && (len(loading) > 0 || after != before)
		timedOut := time.Since(began) > patience
		switch {
		case holds && !importing:
			return nil
		case err != nil && !IsNavigating(err) && !IsAbsent(err):
			return err
		case timedOut && importing && len(loading) > 0:
			return fmt.Errorf("the page has not settled; it is waiting for the import of %s", strings.Join(loading, ", "))
		case timedOut:
			return fmt.Errorf("timed out (last error: %v)", err)
		case err != nil || len(loading) > 0:
			time.Sleep(10 * time.Millisecond) // polling interval
		}
	}
}

// polling returns a script that checks a condition for a while, because a round trip to the browser costs more than
// the check. A page without [Instrument], or with scripts turned off, counts as settled.
func (p Page) polling(condition string, patience time.Duration) string {
	settle, pace := ``, `(wait => wait())`
	if !p.Unsettled {
		settle = fmt.Sprintf(`await window.settled?.(%d, $polls === 0);`, patience.Milliseconds())
		pace = `(window.fastForward ?? ` + pace + `)`
	}
	return pace + `(async () => {
		for (let $polls = 0, $end = Date.now() + 500; ; $polls++) {
			` + settle + `
			if (` + condition + `) return true;
			window.advancePlayback?.();
			if (Date.now() > $end) return false;
			await new Promise(resume => setTimeout(resume, 15));
		}
	})`
}
