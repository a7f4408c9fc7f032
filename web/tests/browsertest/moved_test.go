package browsertest

import "testing"

func TestAFigureMovedInTheDOMKeepsItsRunAndPosition(t *testing.T) {
	t.Parallel()
	for name, address := range map[string]string{
		"on this site":    site + "/embed/mutex/contention",
		"on another site": guest(t, `<quorum-lab scenario="mutex/contention"></quorum-lab>`, nil),
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			p := openAt(t, address, desktop)
			p.until("the figure is live", alive)
			for range 3 {
				p.moved("a step", func() { p.click(`button('Step')`) })
			}
			p.run(`window.figure = fig(); window.was = [shown(), fig().dataset.hash].join(); window.there = document.body.appendChild(document.createElement('section')); there.append(lab)`)
			p.must("it is the same figure at the same event", `fig() === figure && [shown(), fig().dataset.hash].join() === was`)
			p.moved("another step", func() { p.click(`button('Step')`) })
			p.run(`window.was = [shown(), fig().dataset.hash].join(); window.out = lab; out.remove(); await rest(50); there.append(out)`)
			p.until("a figure that was detached for a while is restored to the same event", alive+` && fig() !== figure && [shown(), fig().dataset.hash].join() === was`)
		})
	}
}
