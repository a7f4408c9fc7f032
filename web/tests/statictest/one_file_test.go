package statictest

import (
	"os"
	"path/filepath"
	"testing"
)

// An export has the base path rewritten into its scripts, and its modules gzipped. Neither may damage a saved file.
func TestARunIsSavedAsOneFile(t *testing.T) {
	host := serve(t)
	p := open(t, host.site+"/play/mutex/contention/")
	p.until("the figure runs", `alive()`)
	p.run(`await document.querySelector('quorum-lab').figure.act('crash n2');
		const createURL = URL.createObjectURL;
		URL.createObjectURL = blob => { window.saved = blob; return createURL.call(URL, blob) };
		HTMLAnchorElement.prototype.click = () => {}`)
	p.click(`document.querySelector('[data-opens=share]')`)
	p.click(`[...document.getElementById('share-menu').shadowRoot.querySelectorAll('button')].find(b => b.textContent.startsWith('One HTML file'))`)
	p.until("the file is saved", `window.saved`)
	hash, file := get[string](p, `$('.lab').dataset.hash`), filepath.Join(t.TempDir(), "run.html")
	if err := os.WriteFile(file, []byte(get[string](p, `saved.text()`)), 0o644); err != nil {
		t.Fatal(err)
	}
	p.visit("file://" + file)
	p.until("the file shows the same moment", `alive() && $('.lab').dataset.hash === `+quote(hash))
	p.must("it links to the site", `document.querySelector('dialog a').href === `+quote(host.site+"/play/mutex/contention/"))
}
