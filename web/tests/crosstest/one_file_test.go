package crosstest

import (
	"os"
	"path/filepath"
	"strconv"
	"testing"
)

func TestEveryBrowserSavesARunAsOneFileAndOpensItFromADisk(t *testing.T) {
	t.Parallel()
	inEachBrowser(t, func(p page) {
		p.check(p.size(1280, 900))
		p.figure("/play/mutex/contention?at=20ms")
		p.run(`await lab.figure.act('crash n2');
			const createURL = URL.createObjectURL;
			URL.createObjectURL = blob => { window.saved = blob; return createURL.call(URL, blob) };
			HTMLAnchorElement.prototype.click = () => {}`)
		p.click(`document.querySelector('[data-opens=share]')`)
		p.click(`[...document.getElementById('share-menu')?.shadowRoot.querySelectorAll('button') ?? []].find(b => b.textContent.startsWith('One HTML file'))`)
		p.until("the file is saved", `window.saved`)
		var html, hash string
		p.check(p.eval(`saved.text()`, &html))
		p.check(p.eval(`$('.lab').dataset.hash`, &hash))
		file := filepath.Join(p.TempDir(), "run.html")
		p.check(os.WriteFile(file, []byte(html), 0o644))

		p.figure("file://" + file)
		p.until("it shows the same moment", `$('.lab').dataset.hash === `+strconv.Quote(hash))
		p.must("its fonts have loaded", `new Set([...document.fonts].filter(f => f.display === 'block' && f.status === 'loaded').map(f => f.family)).size === 3`)
		p.click(`button('Crash')`)
		p.click(`$('.ql-menu .ql-choice')`)
		p.until("another node crashes", `lab.figure.player.session.text.match(/crash n/g).length === 2`)
		p.until("it can encode a link", `(await lab.runAddress()).startsWith('#1.')`)
	})
}
