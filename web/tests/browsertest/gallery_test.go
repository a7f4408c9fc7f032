package browsertest

import (
	"testing"

	"github.com/chromedp/chromedp"
)

// galleryMaxBytes limits a gallery's compressed HTML, which includes its thumbnails.
const galleryMaxBytes = 35_000

func TestEveryCardHasALegibleThumbnailInBothThemes(t *testing.T) {
	t.Parallel()
	p := open(t, "/about", firstVisit(desktop))
	for _, path := range []string{"/play", "/lessons"} {
		p.do(chromedp.Navigate(site + path))
		p.run(`window.thumbs = [...document.querySelectorAll('.ql-thumb')]; for (const e of thumbs) e.style.contentVisibility = 'visible'`)
		p.must("there are many cards, and screen readers skip their pictures", `thumbs.length >= 48 && thumbs.every(e => e.ariaHidden === 'true')`)
		for what, faulty := range map[string]string{
			"are empty":               `!svg?.querySelector('path, rect, circle')`,
			"are scaled or clipped":   `svg.getBoundingClientRect().width !== svg.viewBox.baseVal.width || e.clientWidth < svg.viewBox.baseVal.width || e.clientHeight !== svg.viewBox.baseVal.height`,
			"have text under 11 px":   `[...svg.querySelectorAll('text')].some(t => parseFloat(getComputedStyle(t).fontSize) * t.getCTM().a < 11)`,
			"have text outside of it": `[...svg.querySelectorAll('text')].map(t => t.getBoundingClientRect()).some(t => (b => t.left < b.left || t.right > b.right || t.top < b.top || t.bottom > b.bottom)(e.getBoundingClientRect()))`,
		} {
			if names := get[[]string](p, `thumbs.filter(e => (svg => `+faulty+`)(e.querySelector('.ql-fig'))).map(e => e.nextElementSibling.textContent)`); len(names) > 0 {
				t.Errorf("%s: the thumbnails of %q %s", path, names, what)
			}
		}
		if size := get[int](p, `performance.getEntriesByType('navigation')[0].encodedBodySize`); size == 0 || size > galleryMaxBytes {
			t.Errorf("%s has %d bytes, want at most %d", path, size, galleryMaxBytes)
		}
	}
	const ink = `getComputedStyle(document.querySelector('.ql-thumb .t-dim')).fill`
	light := get[string](p, ink)
	p.click(`document.querySelector('[data-theme-switch]')`)
	p.until("thumbnails follow the theme switch", ink+` !== `+text(light))
}

func TestAFilterAndAThumbnailLeadToASandbox(t *testing.T) {
	t.Parallel()
	p := open(t, "/play", desktop)
	p.click(`document.querySelector('.ql-filters [href$=databases]')`)
	p.until("only databases are left", `location.search !== '' && document.querySelector('#protocol-dynamo') && !document.querySelector('#protocol-kafka')`)
	p.must("a press on a thumbnail reaches the card's link", `(b => document.elementFromPoint(b.x + b.width / 2, b.y + b.height / 2).getAttribute('href'))(document.querySelector('#protocol-dynamo .ql-thumb').getBoundingClientRect()) === '/play/dynamo'`)
}
