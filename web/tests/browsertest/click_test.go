package browsertest

import (
	"slices"
	"testing"
	"time"

	"quorumlab/web/tests/internal/testkit"
)

// click clicks the center of an element, given as a script, once it has stopped moving.
func (p *tab) click(element string) {
	p.Helper()
	p.beforeAction()
	for began := time.Now(); ; {
		x, y := p.middleOf(element, began)
		if p.pressAt(element, x, y) {
			return
		}
	}
}

// middleOf scrolls an element into view, and returns its center once two consecutive measurements agree.
func (p *tab) middleOf(element string, began time.Time) (x, y float64) {
	p.Helper()
	place := `(() => { const e = ` + arrived + ` && (` + element + `); if (!e) return null; e.scrollIntoView({block: 'center'}); const r = e.getBoundingClientRect(); return r.width > 0 ? [r.left, r.top, r.width, r.height] : null })()`
	for at := []float64(nil); ; time.Sleep(20 * time.Millisecond) {
		if time.Since(began) > patience {
			p.Fatalf("timed out waiting until %s is clickable: it is at %v", element, at)
		}
		was := at
		var err error
		if at, err = ask[[]float64](p, place); err != nil && !testkit.IsAbsent(err) {
			p.Fatalf("%v, evaluating %s", err, place)
		}
		if at != nil && slices.Equal(at, was) {
			return at[0] + at[2]/2, at[1] + at[3]/2
		}
	}
}

// pressAt clicks an element's last known position, and reports whether it was still there.
func (p *tab) pressAt(element string, x, y float64) bool {
	p.Helper()
	if !get[bool](p.unsettled(), testkit.GuardClick(element, x, y)) {
		return false
	}
	p.sendClick(x, y)
	missed, err := ask[bool](p, testkit.ClickMissed)
	if err != nil && !testkit.IsNavigating(err) {
		p.Fatal(err)
	}
	return !missed
}

func TestAClickIsRetriedIfItsTargetMoves(t *testing.T) {
	t.Parallel()
	for _, when := range []string{"pointerdown", "pointerup"} {
		p := open(t, "/map?as=text", desktop)
		p.run(`document.body.replaceChildren(...['above', 'meant', 'below'].map(id => Object.assign(document.createElement('button'), {id})));
			for (const b of document.body.children) b.style.cssText = 'display: block; width: 200px; height: 100px';
			window.pressed = [];
			document.addEventListener('click', e => pressed.push(e.target.id));
			addEventListener('` + when + `', () => above.style.height = '200px', {capture: true, once: true})`)
		p.click(`meant`)
		p.must("the button is clicked once, although it moved on "+when, `pressed.join() === 'meant' && above.offsetHeight === 200`)
	}
}
