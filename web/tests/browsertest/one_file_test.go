package browsertest

import (
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"sync"
	"testing"

	"github.com/chromedp/cdproto/network"
	"github.com/chromedp/chromedp"
)

// runState identifies the run, the branch and the moment that a figure shows.
const runState = `(p => JSON.stringify([p.session.text, p.session.branch, p.k, Math.floor(p.t), fig().dataset.hash]))(lab.figure.player)`

// saveOneFile saves the run from the Share menu and returns the file's text.
func (p *tab) saveOneFile(share string) string {
	p.Helper()
	p.run(shareHelpers)
	p.run(share + `.click()`)
	p.until("the Share menu has the focus", `inShare('dialog[open] :focus')`)
	p.pickShare("One HTML file")
	p.until("the file is saved", `Object.keys(files).some(name => name.endsWith('.html'))`)
	return get[string](p, `Object.values(files)[0]`)
}

// openFromDisk opens a file in a new profile. Any request to a network fails the test.
func openFromDisk(t *testing.T, html string, s sight) *tab {
	t.Helper()
	file := filepath.Join(t.TempDir(), "run.html")
	if err := os.WriteFile(file, []byte(html), 0o644); err != nil {
		t.Fatal(err)
	}
	p := openAt(t, "about:blank", firstVisit(s))
	var mu sync.Mutex
	var requested []string
	requests := chromedp.Events(p.ctx, network.RequestWillBeSent)
	go func() {
		for r, err := range requests {
			if err != nil {
				return // the tab is closed
			}
			if scheme, _, _ := strings.Cut(r.Request.URL, ":"); scheme != "data" && scheme != "blob" {
				mu.Lock()
				requested = append(requested, r.Request.URL)
				mu.Unlock()
			}
		}
	}()
	t.Cleanup(func() {
		mu.Lock()
		defer mu.Unlock()
		if len(requested) != 1 || !strings.HasSuffix(requested[0], "/run.html") {
			t.Errorf("got the requests %q, want only the file", requested)
		}
	})
	p.do(chromedp.Navigate("file://" + file))
	return p
}

func TestOneFileOpensFromADiskAtTheSavedMomentAndIsLive(t *testing.T) {
	t.Parallel()
	const title = `</title></script><!-- <script> &lt; $& {{engine}} "é"`
	p := figure(t, "/play/mutex/contention", desktop)
	p.run(`await lab.figure.opener.reopen(` + text("# Title: "+title+"\ncluster mutex\nrun 50ms\n") + `)`)
	p.until("the scenario runs", `lab.figure.shown().end >= 50000`)
	p.run(`lab.figure.seek(20000)`)
	p.until("the playhead has moved", `lab.figure.shown().t === 20000`)
	p.run(`lab.figure.fork()`)
	p.until("there is a new branch", `lab.figure.player.session.branch !== 'main'`)
	p.run(`await lab.figure.act('crash n2')`)
	p.until("n2 has crashed", `narration().includes('You crash n2')`)
	html := p.saveOneFile(shareButton)
	want := get[string](p, runState)

	dark := phone
	dark.theme, dark.calm = "dark", true
	f := openFromDisk(t, html, dark)
	f.alive()
	if got := get[string](f, runState); got != want || !strings.Contains(got, "crash n2") {
		t.Errorf("the file shows %s, want %s, with the crash", got, want)
	}
	f.must("the title is text", `document.title.startsWith(`+text(title)+`) && document.querySelector('h1').textContent === document.title`)
	f.must("it fits a phone", `document.documentElement.scrollWidth <= innerWidth`)
	const scheme = `getComputedStyle(fig()).colorScheme`
	f.must("it is dark for a reader who prefers that", scheme+` === 'dark'`)
	f.run(`document.querySelector('[data-theme-switch]').click()`)
	f.until("the switch makes it light", scheme+` === 'light'`)

	f.look(desktop)
	f.until("the wide layout is shown", `button('Run again')`)
	f.must("it doesn't offer the model checker", `!button('Find a bad run')`)
	f.must("its policy allows no requests", `document.querySelector('[http-equiv]').content.startsWith("default-src 'none'")`)
	f.until("another protocol is refused with the reason", `(await lab.figure.opener.reopen('cluster raft')).message.includes('only the engine of its own run')`)
	f.run(`await lab.figure.against(); await lab.figure.against()`) // on the site, this fetches the list of scenarios
	f.moved("Back rewinds", func() { f.click(`button('Step back')`) })
	f.moved("Play moves on", func() { f.click(`button('Play')`) })
	f.run(`lab.figure.player.pause()`)
	f.run(`await lab.figure.act('crash n3')`)
	f.until("n3 has crashed", `lab.figure.player.session.text.includes('crash n3')`)

	again := f.saveOneFile(`document.querySelector('[aria-label=Share]')`)
	want = get[string](f, runState)
	second := openFromDisk(t, again, desktop)
	second.alive()
	if got := get[string](second, runState); got != want {
		t.Errorf("the file that the file saved shows %s, want %s", got, want)
	}

	second.must("it is in standards mode", `document.compatMode === 'CSS1Compat'`)
	second.until("the clock selector has its styles", `$('.st select')?.offsetWidth < 200`)

	cut := openFromDisk(t, html[:len(html)-1000], desktop)
	cut.until("a truncated file says so", `document.querySelector('[role=alert]')?.textContent.includes('incomplete')`)
}

func TestOneFileHoldsAProgramASystemOrASandbox(t *testing.T) {
	t.Parallel()
	const program = "class Node:\n    count = 2\n    def start(self):\n        self.text = '</script><!--'\n"
	calm := desktop
	calm.calm = true // a sandbox doesn't start playing
	for _, c := range []struct{ name, path, prepare, shows string }{
		{"program", "/play/mutex/contention", `const refused = await lab.figure.opener.reopen(` + text(program) + `); if (refused) throw refused`, `lab.figure.opener.module === 'script'`},
		{"system", "/play/system/checkout-acks-1?at=100ms", ``, `button('Whole system')`},
		{"sandbox", "/play/kafka", ``, `button('Kill the leader') && !button('Crash') && document.querySelector('[aria-label="Expert tools"]')`},
	} {
		t.Run(c.name, func(t *testing.T) {
			p := figure(t, c.path, calm)
			p.run(c.prepare)
			p.until("the run is shown", `fig()?.matches('.alive') && drawn()`)
			f := openFromDisk(t, p.saveOneFile(shareButton), calm)
			f.alive()
			if got, want := get[string](f, runState), get[string](p, runState); got != want {
				t.Errorf("the file shows %s, want %s", got, want)
			}
			f.until("the file has the run's own controls", c.shows)
		})
	}
}

func TestTheCommandLineWritesOneFile(t *testing.T) {
	t.Parallel()
	write := func(stdin, name string) *tab {
		run := exec.Command(program, "run", name, "--format", "html")
		run.Stdin = strings.NewReader(stdin)
		html, err := run.Output()
		if err != nil {
			t.Fatalf("run %s --format html: %v", name, err)
		}
		f := openFromDisk(t, string(html), desktop)
		f.alive()
		f.must("it reports no other hash or build", `!$('.notice').innerText`)
		return f
	}
	const title = "</title></script><!-- {{engine}}"
	f := write("# Title: "+title+"\ncluster mutex\nrun 50ms\n", "-")
	f.must("the title is text", `document.title.startsWith(`+text(title)+`)`)
	f.run(`await lab.figure.act('crash n2')`)
	f.until("n2 has crashed", `narration().includes('You crash n2')`)
	want, link := get[string](f, runState), get[string](f, `lab.runAddress()`)

	if got := get[string](write("", "https://quorumlab.example/play/mutex/contention"+link), runState); got != want {
		t.Errorf("the file of a share link shows %s, want %s", got, want)
	}
}
