package browsertest

import (
	"net/url"
	"testing"

	"github.com/chromedp/chromedp/kb"
)

func TestBoxesAreMovedConnectedRenamedAndDeleted(t *testing.T) {
	t.Parallel()
	const (
		design = "system seed=1\npart cache memcached\npart db transactions\nservice api\n  on order\n    work 1ms\nvisitors people\n  on order\n    ask api order\n" +
			"at 1s load people.1 visit order every=200ms until=2s\nrun 3s\n"
		written = `document.getElementById('design-page').dataset.text`
		hash    = `(s => s?.opened.includes('part cache') && !s.more && s.now >= 3e6 ? s.hash : '')(lab.figure.player?.session)`
		menu    = `document.querySelector('#design-diagram .choices')`
	)
	box := func(name string) string { return `document.querySelector('#design-diagram [data-box=` + name + `]')` }
	p := figure(t, "/design#"+url.Values{"text": {design}}.Encode(), desktop)
	center := func(element string) (x, y float64) {
		at := get[[]float64](p, `(r => [r.x + r.width / 2, r.y + r.height / 2])(`+element+`.getBoundingClientRect())`)
		return at[0], at[1]
	}
	connect := func(from, to string) {
		x0, y0 := center(box(from) + `.querySelector('[data-port=bottom]')`)
		x1, y1 := center(box(to))
		p.drag(x0, y0, x1, y1)
	}
	p.until("the design has run", designReady+` && `+box("db")+` && `+hash)
	recorded := get[string](p, hash)

	x, y := center(box("db"))
	apiX, apiY := center(box("api"))
	p.drag(x, y, x+48, y+24)
	p.until("the move is in the text", `/db=-?\d+,-?\d+/.test(`+written+`) && `+designReady)
	if movedX, movedY := center(box("db")); movedX-x < 36 || movedY-y < 12 {
		t.Errorf("db went from %v,%v to %v,%v", x, y, movedX, movedY)
	}
	if x, y := center(box("api")); x != apiX || y != apiY {
		t.Errorf("api went from %v,%v to %v,%v", apiX, apiY, x, y)
	}
	p.must("the run is the same", hash+` === `+text(recorded))

	connect("people", "db")
	p.until("the refusal says what would work", `/can only call a service/.test(`+menu+`?.textContent)`)
	p.press(kb.Escape)
	connect("api", "db")
	p.click(menu + `?.querySelector('[data-gesture^="connect api db"]')`)
	p.until("api calls db, which changes the run", `/call db /.test(`+written+`) && `+hash+` && `+hash+` !== `+text(recorded))

	p.click(box("db") + `.querySelector('.name')`)
	p.press(kb.F2, "orders", kb.Enter)
	p.until("the renamed box is selected and focused", `/call orders /.test(`+written+`) && `+box("orders")+`.matches('[aria-current]:focus')`)
	p.press(kb.Delete)
	p.until("the box and its call are gone", `!`+box("orders")+` && !/call orders /.test(`+written+`)`)
	p.must("the focus stays in the diagram", `document.activeElement.closest('#design-diagram')`)
}
