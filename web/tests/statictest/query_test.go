package statictest

import (
	"html"
	"io"
	"net/http"
	"net/url"
	"regexp"
	"strings"
	"testing"

	"github.com/chromedp/chromedp"

	"quorumlab/web/tests/internal/testkit"
)

// startServer runs the real server under the same base path, and returns a function that gets its pages, for comparison.
func startServer(t *testing.T) (page func(target string) string) {
	t.Helper()
	address, stop, err := testkit.Serve(program, "--data", t.TempDir())
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(stop)
	return func(target string) string {
		t.Helper()
		r, err := http.Get(address + target)
		if err != nil {
			t.Fatal(err)
		}
		defer r.Body.Close()
		body, err := io.ReadAll(r.Body)
		if err != nil || r.StatusCode != http.StatusOK {
			t.Fatalf("%s: status %d, %v", target, r.StatusCode, err)
		}
		return strings.ReplaceAll(string(body), ` href="/`, ` href="`+base+"/")
	}
}

// sameAs fails the test unless describe, a JavaScript function of a document, gives the same for this page and for the served HTML.
func (p *tab) sameAs(what, served, describe string) {
	p.Helper()
	want := get[string](p, `(`+describe+`)(new DOMParser().parseFromString(`+quote(served)+`, 'text/html'))`)
	if got := get[string](p, `(`+describe+`)(document)`); got != want {
		p.Errorf("%s:\nexported: %s\nserved:   %s", what, got, want)
	}
}

func TestQueriesGiveWhatTheServerGives(t *testing.T) {
	served := startServer(t)

	t.Run("search", func(t *testing.T) {
		const answers = `d => d.getElementById('answers').innerHTML`
		site := serveWith(t, filesWithout("offline")).site
		p := open(t, site+"/find?q=quorum")
		p.until("results appear", `document.querySelector('#answers li')`)
		p.must("the field has the query", `document.querySelector('.ql-find [name=q]').value === 'quorum'`)
		p.sameAs("quorum", served("/find?q=quorum"), answers)
		for _, query := range []string{
			"Why did my write vanish?", "charged twice", "kafka", "electoins", "2PC vs saga", "raft log matching", "lineariz", "bitcoin", "Spanner",
			"leader pizza oven", "where do I start", "system design exercise", "why", "élection 選挙", `<img src=x onerror="alert(1)">`,
		} {
			p.run(`const field = document.querySelector('.ql-find [name=q]'); field.value = ` + quote(query) + `; field.dispatchEvent(new Event('input'))`)
			p.until("the query is answered", `new URLSearchParams(location.search).get('q') === `+quote(query))
			p.sameAs(query, served("/find?q="+url.QueryEscape(query)), answers)
		}
	})

	t.Run("lists", func(t *testing.T) {
		const main = `d => [...d.querySelectorAll('main :is(h2, h3, [aria-current], .ql-ways a)')].map(e => e.textContent).join('|') + d.querySelector('[data-lab]')?.dataset.lab`
		site := serveWith(t, filesWithout("offline", "quorum-lab", "lab")).site
		p := open(t, site+"/lessons/")
		p.must("links lead straight to the filtered pages", `document.querySelector('a[href$="/lessons/way=new/"]') && !document.querySelector('a[href*="?"]')`)
		for _, c := range []struct{ target, path string }{
			{"/lessons?way=constructor", "/lessons/"},
			{"/lessons?topic=consensus&way=on-call", "/lessons/way=on-call/"},
			{"/lessons?way=no-such&topic=consensus", "/lessons/topic=consensus/"},
			{"/play?topic=consensus", "/play/topic=consensus/"},
			{"/map?as=text#protocols", "/map/as=text/#protocols"},
			{"/labs/new?example=raft.py", "/labs/new/example=raft.py/"},
		} {
			// The page that is being left may have the expected path too.
			p.run(`window.former = true; location.href = ` + quote(site+c.target))
			p.until(c.target+" leads to "+c.path, `!window.former && location.pathname + location.hash === `+quote(base+c.path))
			p.sameAs(c.target, served(c.target), main)
		}
	})

	t.Run("figures", func(t *testing.T) {
		// data-ready is for rooms, and only the served page's more attribute lacks the base path.
		const figure = `d => JSON.stringify([
			[...d.querySelector('quorum-lab').attributes].filter(a => !['data-ready', 'more'].includes(a.name)).map(a => a.name + '=' + a.value).sort(),
			d.documentElement.dataset.theme, ['#checked', '#real-runs', '[curtain] ql-first', '[compact] ql-first', '[seed] ql-first', '[slot=note]'].map(s => d.querySelectorAll(s).length)])`
		incident := regexp.MustCompile(`(?s)<h3>Incident .*?href="`+base+`(/play/[^"]*plan=[^"]*)"`).FindAllStringSubmatch(served("/teach/traces-and-logs"), -1)
		hidden := html.UnescapeString(incident[len(incident)-1][1])
		if !strings.Contains(served(hidden), `curtain="*"`) {
			t.Fatalf("expected the server to hide the actions of %s", hidden)
		}
		site := serveWith(t, filesWithout("offline", "quorum-lab", "lab")).site
		p := open(t, site+"/about/", "no-such")
		for _, target := range []string{
			"/play/raft/leader-crash?at=381.25ms%232).&play=1/40",
			"/play/raft/leader-crash?at=soon&play=fast&seed=3&theme=dark&plan=elections",
			"/play/raft/leader-crash?against=paxos",
			"/play/raft?at=2s&play&against=paxos",
			"/play/raft?at=%22",
			"/play/raft?at=1s500ms",
			"/embed/raft/leader-crash?at=513ms&seed=9&nodes=7&theme=dark&compact&clocks=vector&settings=PreVote%3Dtrue",
			"/embed/raft/leader-crash?seed=-1&nodes=7%0A&theme=pink&clocks=wall&play",
			hidden,
			strings.Replace(hidden, "plan=", "other=", 1),
		} {
			p.visit(site + target)
			p.sameAs(target, withFullModules.Replace(served(target)), figure)
		}
		p.run(`location.href = ` + quote(site+"/play/raft/leader-crash/?against=raft/no-such"))
		p.until("an unknown scenario is not found", `document.body.innerText.includes('404 page not found')`)
		p.run(`location.href = ` + quote(site+"/play/raft/leader-crash/?at=1s%25231.abc"))
		p.until("an escaped # is restored", `location.search + location.hash === '?at=1s#1.abc'`)
	})
}

// withFullModules changes a served page as an export does, whose pages run the full modules.
var withFullModules = strings.NewReplacer(`module="raft-starter"`, `module="raft"`, `module="commit-starter"`, `module="core"`)

// filesWithout serves the export with some scripts emptied. Without offline, no service worker copies the site. Without quorum-lab and lab,
// pages keep their initial markup.
func filesWithout(scripts ...string) http.Handler {
	files, empty := http.FileServer(http.Dir(exported)), regexp.MustCompile(`^/assets/(`+strings.Join(scripts, "|")+`)-\w+\.js$`)
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if empty.MatchString(r.URL.Path) {
			w.Header().Set("Content-Type", "text/javascript")
			return
		}
		files.ServeHTTP(w, r)
	})
}

func TestSearchAsYouTypeRecoversFromAFailedLoad(t *testing.T) {
	files, failures := filesWithout("offline"), make(chan struct{}, 1)
	failures <- struct{}{}
	site := serveWith(t, http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if r.URL.Path == "/find/entries.json" {
			select {
			case <-failures:
				http.Error(w, "try again", http.StatusServiceUnavailable)
				return
			default:
			}
		}
		files.ServeHTTP(w, r)
	})).site
	p := open(t, site+"/lessons/", "entries.json")
	p.do(chromedp.SendKeys(".ql-find [name=q]", "q"))
	p.until("the failure is reported", `document.querySelector('.ql-find .panel').innerText.includes('couldn’t load')`)
	p.do(chromedp.SendKeys(".ql-find [name=q]", "uorum"))
	p.click(`document.querySelector('.ql-find .panel a[href$="#quorum"]')`)
	p.until("the result opens", `location.pathname === '`+base+`/glossary/'`)
}

func TestALinkToAMomentAndItsEmbedCodeOpenAtThatMoment(t *testing.T) {
	const at = `Math.floor(document.querySelector('quorum-lab').figure.shown().t)`
	site := serveWith(t, filesWithout("offline")).site
	p := open(t, site+"/play/raft/leader-crash?at=513ms")
	p.until("the player opens at 513ms", `alive() && `+at+` === 513000`)
	p.run(`document.querySelector('quorum-lab').figure.seek(400000)`)
	p.until("the player is at 400ms", at+` === 400000`)
	p.run(`await document.querySelector('quorum-lab').linkToMoment()`)
	link := get[string](p, `location.href`)
	p.run(`document.getElementById('embedding').showPopover()`)
	p.until("the embed code has the moment", `document.getElementById('frame-lines').textContent.includes('at=400ms')`)
	frame := get[string](p, `/src="(.*?)"/.exec(document.getElementById('frame-lines').textContent)[1]`)
	if !strings.HasPrefix(frame, site+"/embed/") {
		t.Fatalf("expected the iframe's URL on %s, got %s", site, frame)
	}
	for _, target := range []string{frame, link} {
		p.visit(target)
		p.until(target+" opens at 400ms", `alive() && `+at+` === 400000`)
	}
	p.visit(site + "/play/raft/leader-crash/?at=400ms&play=1/40")
	p.until("playback starts", `alive() && `+at+` > 400000`)
}

func TestSameCrashLeadsToTheIncidentInAnotherSandbox(t *testing.T) {
	const outcome = `document.querySelector('quorum-lab').figure.shown()?.story?.outcome`
	p := open(t, serveWith(t, filesWithout("offline")).site+"/play/twophase?incident=kill-the-coordinator")
	p.until("the incident has an outcome", `alive() && `+outcome)
	p.run(`const f = document.querySelector('quorum-lab').figure; f.seek(f.shown().story.end)`)
	p.click(`$('.end-card .others a')`)
	p.until("the same crash runs under 3PC", `location.pathname === '`+base+`/play/threephase/' && alive() && `+outcome+`?.title.includes('abort')`)
}
