package browsertest

import "testing"

// A figure's styles, scenario and engine load side by side, and can arrive in any order.
func TestAnEmbeddedFigureAppearsWhenItsStylesArriveLast(t *testing.T) {
	t.Parallel()
	const body = `<script>
		const replace = CSSStyleSheet.prototype.replace, released = new Promise(resolve => window.releaseStyles = resolve);
		CSSStyleSheet.prototype.replace = function (text) { return released.then(() => replace.call(this, text)) };
	</script><quorum-lab scenario="mutex/contention"></quorum-lab>`
	for name, c := range map[string]struct{ meanwhile, wantInText string }{
		"unchanged":        {``, "cluster mutex"},
		"another seed":     {`lab.setAttribute('seed', '99')`, "seed=99"},
		"another scenario": {`lab.setAttribute('scenario', 'twophase/all-yes')`, "cluster twophase"},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			p := openAt(t, guest(t, body, nil), desktop).unsettled()
			p.until("the run has loaded behind its placeholder", `lab.figure?.player && lab.shadowRoot.querySelector('ql-first')`)
			p.run(c.meanwhile)
			p.run(`releaseStyles()`)
			p.until("the live figure is shown", figureIsLive)
			p.must("the placeholder is gone", `!lab.shadowRoot.querySelector('ql-first')`)
			p.must("it shows the run that the attributes name", `lab.figure.player.session.text.includes(`+text(c.wantInText)+`)`)
		})
	}
}
