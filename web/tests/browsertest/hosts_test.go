package browsertest

import (
	"bytes"
	"fmt"
	"html"
	"net/http"
	"net/http/httptest"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/chromedp/chromedp/kb"
	"github.com/evanw/esbuild/pkg/api"
	"github.com/yuin/goldmark/v2/parser"
	markdown "github.com/yuin/goldmark/v2/renderer/html"

	"quorumlab/protocols/enginetest/prereq"
	"quorumlab/protocols/enginetest/testinput"
)

// hosted serves a page on another origin, with the npm packages under /npm/, and returns its URL.
func hosted(t *testing.T, page string) string {
	t.Helper()
	prereq.Require(t, prereq.NodeModules)
	mux := http.NewServeMux()
	mux.Handle("/npm/", http.StripPrefix("/npm/", http.FileServer(http.Dir("../../node_modules"))))
	mux.HandleFunc("/favicon.ico", func(w http.ResponseWriter, _ *http.Request) { w.WriteHeader(http.StatusNoContent) })
	mux.HandleFunc("/{$}", func(w http.ResponseWriter, _ *http.Request) {
		w.Header().Set("Content-Type", "text/html; charset=utf-8")
		fmt.Fprint(w, page)
	})
	server := httptest.NewServer(mux)
	t.Cleanup(server.Close)
	return server.URL + "/"
}

func TestAFigureRunsOnARevealJSSlide(t *testing.T) {
	t.Parallel()
	p := openAt(t, hosted(t, `<!doctype html><html lang="en"><meta charset="utf-8"><title>Slides</title>
		<style>quorum-lab { display: block; min-height: 340px }</style>
		<link rel="stylesheet" href="/npm/reveal.js/dist/reveal.css"><link rel="stylesheet" href="/npm/reveal.js/dist/theme/black.css">
		<script type="module" src="`+site+`/element.js"></script>
		<div class="reveal"><div class="slides">
			<section><h2>Raft</h2></section>
			<section><h3>A leader dies</h3><quorum-lab scenario="raft/leader-crash" at="513ms" compact></quorum-lab></section>
			<section><h2>The end</h2></section>
		</div></div>
		<script type="module">
			import Reveal from '/npm/reveal.js/dist/reveal.mjs';
			window.heard = [];
			document.addEventListener('keydown', e => heard.push(e.key));
			window.deck = new Reveal({transition: 'none'});
			await deck.initialize();
			window.slide = () => deck.getIndices().h;
		</script></html>`), sight{width: 1920, height: 1080, theme: "light"})
	p.until("the deck has loaded", `window.slide?.() === 0`)
	p.press(kb.ArrowRight)
	p.until("the figure is live on its slide", `slide() === 1 && `+alive)
	p.must("the slide is scaled up", `fig().getBoundingClientRect().width > 1.2 * fig().clientWidth`)
	p.must("the whole figure is visible", `fig().getBoundingClientRect().bottom < innerHeight`)
	p.must("the figure is dark, like the slide", `getComputedStyle(fig()).colorScheme === 'dark'`)

	p.click(`$('.cluster .n:has(.id) .s')`)
	p.until("clicking a node opens its menu next to it", `(() => {
		const menu = [...$$('.ql-menu')].find(m => m.checkVisibility())?.getBoundingClientRect(), node = $('.cluster .n:has(.id) .s').getBoundingClientRect();
		return menu && Math.abs(menu.left - node.right) < 80 && Math.abs(menu.top - node.top) < 200 })()`)
	p.press(kb.Escape)
	p.run(`button('Step').focus(); heard.length = 0`)
	p.moved("the arrow steps in the figure", func() { p.press(kb.ArrowRight) })
	p.press(kb.Enter, " ", " ", "s", kb.Escape, "q")
	if got := get[[]string](p, `heard`); !slices.Equal(got, []string{"q"}) {
		t.Errorf("the deck received the keys %q, want only q", got)
	}
	p.must("the slide has not changed, and no overview is open", `slide() === 1 && !deck.isOverview() && !deck.isPaused()`)
	p.press("o")
	p.until("a key that the figure doesn't use reaches the deck", `deck.isOverview()`)
	p.press("o")
	p.run(`document.activeElement.blur()`)
	p.press(kb.ArrowRight)
	p.until("outside the figure, the arrow key advances the slide", `slide() === 2`)
}

// renderers are two Markdown renderers, set to pass HTML through: markdown-it (VitePress, Eleventy) and goldmark (Hugo).
var renderers = map[string]func(t *testing.T, text string) string{
	"markdown-it": func(t *testing.T, text string) string {
		prereq.Require(t, prereq.Node, prereq.NodeModules)
		testinput.Files(t, "../../node_modules")
		node := exec.Command("node", "--input-type=module", "-e", `import markdown from "markdown-it"; import { text } from "node:stream/consumers";
			process.stdout.write(markdown({ html: true, linkify: true, typographer: true }).render(await text(process.stdin)))`)
		node.Dir, node.Stdin = "../..", strings.NewReader(text)
		made, err := node.CombinedOutput()
		if err != nil {
			t.Fatalf("%v: %s", err, made)
		}
		return string(made)
	},
	"goldmark": func(t *testing.T, text string) string {
		var made bytes.Buffer
		source := []byte(text)
		if err := markdown.New(markdown.WithUnsafe()).Render(&made, source, parser.New().Parse(source)); err != nil {
			t.Fatal(err)
		}
		return made.String()
	},
}

func TestTheEmbedCodeSurvivesMarkdown(t *testing.T) {
	t.Parallel()
	about := open(t, "/embed", desktop)
	lines := func(id string) string { return get[string](about, `document.getElementById(`+text(id)+`).textContent`) }
	own := strings.Replace(lines("own-lines"), "crash n1\n", "\n# The leader dies -- \"nobody\" knows.\n\ncrash n1\n", 1)
	post := "# Notes\n\nAbove.\n\n" + lines("tag-lines") + "\n\n*Between.*\n\n" + own + "\n\nBetween.\n\n" + lines("frame-lines") + "\n\nBelow.\n"
	for name, render := range renderers {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			p := openAt(t, hosted(t, `<!doctype html><html lang="en"><meta charset="utf-8"><title>Notes</title>`+render(t, post)+`</html>`), desktop)
			p.run(`window.alive = l => { l.scrollIntoView(); return l.shadowRoot?.querySelector('.lab.alive:not(.waiting, .first)') }`)
			p.until("both elements are live", `(([a, b]) => alive(a) && alive(b))(document.querySelectorAll('quorum-lab'))`)
			p.must("the inline scenario is unchanged", `document.querySelectorAll('quorum-lab')[1].figure.player.session.opened.includes('# The leader dies -- "nobody" knows.')`)
			p.run(`document.querySelector('iframe:not([sandbox])').scrollIntoView()`)
			frame := get[int](p, `[...document.querySelectorAll('iframe')].findIndex(f => !f.hasAttribute('sandbox'))`)
			p.untilIn(frame, "the figure in the iframe is live", `document.querySelector('quorum-lab')?.shadowRoot?.querySelector('.lab.alive')`)
			p.must("the text after the figures is intact", `document.body.lastElementChild.textContent === 'Below.'`)
		})
	}
}

func TestAFigureWorksInAReactPage(t *testing.T) {
	prereq.Require(t, prereq.NodeModules)
	t.Parallel()
	web, err := filepath.Abs("../..")
	if err != nil {
		t.Fatal(err)
	}
	made := api.Build(api.BuildOptions{
		Bundle: true, Format: api.FormatIIFE, JSX: api.JSXAutomatic, LogLevel: api.LogLevelSilent,
		Define: map[string]string{"process.env.NODE_ENV": `"development"`}, // in which React mounts everything twice
		Stdin: &api.StdinOptions{ResolveDir: web, Loader: api.LoaderJSX, Contents: `
			import { StrictMode, useState } from "react";
			import { createRoot } from "react-dom/client";
			function Page() {
				const [run, setRun] = useState({ scenario: "mutex/contention" }), [open, setOpen] = useState(true), [event, setEvent] = useState();
				Object.assign(window, { setRun, setOpen, event });
				return <main><h1>Elsewhere</h1>{open && <quorum-lab {...run} compact={true} onql-moment={(e) => setEvent(e.detail.event)} />}<p>{event}</p></main>;
			}
			createRoot(document.getElementById("root")).render(<StrictMode><Page /></StrictMode>);`},
	})
	if len(made.Errors) > 0 {
		t.Fatal(strings.Join(api.FormatMessages(made.Errors, api.FormatMessagesOptions{}), ""))
	}
	script := strings.ReplaceAll(string(made.OutputFiles[0].Contents), "</script", `<\/script`)
	p := openAt(t, hosted(t, `<!doctype html><html lang="en"><meta charset="utf-8"><title>`+html.EscapeString("An app")+`</title>
		<div id="root"></div><script type="module" src="`+site+`/element.js"></script><script>`+script+`</script></html>`), desktop)
	p.until("the figure is live", alive)
	p.must("there is one element and one iframe", `document.querySelectorAll('quorum-lab').length === 1 && document.querySelectorAll('iframe').length === 1`)
	p.must("the figure is compact", `lab.offsetHeight < 360`)
	p.moved("a step", func() { p.click(`button('Step')`) })
	p.until("the page receives the event", `window.event === shown() && document.querySelector('p').textContent === String(shown())`)

	p.run(`setRun({ scenario: "raft/leader-crash", at: "513ms", theme: "dark" })`)
	p.until("changing the props loads another run", `fig()?.getAttribute('aria-label') === 'The leader crashes during a write' && `+alive+` && $('.clock').textContent.startsWith('513')`)
	p.must("the element is reused, with the new theme", `$$('.lab').length === 1 && getComputedStyle(fig()).colorScheme === 'dark'`)

	p.run(`setOpen(false)`)
	p.until("unmounting the figure stops its engine", `!lab && document.querySelectorAll('iframe').length === 0`)
	p.run(`setOpen(true)`)
	p.until("the figure is live again after remounting", alive)
}
