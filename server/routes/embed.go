package routes

import (
	"fmt"
	"html"
	"net/http"
	"net/url"
	"regexp"
	"strings"

	"quorumlab/server/catalog"
	"quorumlab/server/internal/pages"
)

// embedPolicy is the Content-Security-Policy of a figure that stands in a frame: any page may hold it, a file on a desk too,
// and it can still load nothing from elsewhere and send nothing anywhere.
const embedPolicy = "default-src 'self'; object-src 'none'; base-uri 'none'; form-action 'none'"

// embed is one figure alone, for a frame on another page.
func (s *Server) embed(w http.ResponseWriter, r *http.Request) {
	scenario, protocol, ok := s.scenario(w, r)
	if !ok {
		return
	}
	asked := r.URL.Query()
	words := pages.Put(s.words.Embed.Title, "protocol", protocol.Title, "scenario", scenario.Title())
	f := s.previewed(r, s.figured(s.frame(r, words, s.describe(scenario, protocol))), "play/"+scenario.Name)
	if s.URL != "" {
		f.Canonical = s.URL + "/play/" + scenario.Name // the run's own page: the frame says nothing that it does not
	}
	scenario = s.onStarter(scenario)
	f.Engine = s.engine(scenario.Module)
	h := w.Header()
	h.Set("Content-Security-Policy", embedPolicy)
	h.Set("Cross-Origin-Resource-Policy", "cross-origin")
	h.Set("Cross-Origin-Embedder-Policy", "require-corp") // a page that asks for this may hold it too
	h.Del("Cross-Origin-Opener-Policy")                   // of windows only, and a frame is none
	s.page(w, r, http.StatusOK, pages.Embed{
		Frame: f, Scenario: scenario, Protocol: protocol,
		At: momentAsked(r), Seed: only(numberText, asked.Get("seed")), Nodes: only(numberText, asked.Get("nodes")),
		Theme: only(themeText, asked.Get("theme")), Clocks: only(clocksText, asked.Get("clocks")), Compact: asked.Has("compact"),
		Show: only(wordsText, asked.Get("show")), Settings: only(wordsText, asked.Get("settings")),
	}.Page())
}

// What an address may ask for: a position as scenarios have it, 393ms, 1m30s or 381.25ms#2; a number; a theme.
var (
	momentText = regexp.MustCompile(`^([0-9]{1,12}(\.[0-9]{1,6})?(us|µs|μs|ms|s|m|h)){1,5}(#[0-9]{1,9})?$`)
	numberText = regexp.MustCompile(`^[0-9]{1,19}$`)
	themeText  = regexp.MustCompile(`^(light|dark)$`)
	clocksText = regexp.MustCompile(`^(lamport|vector)$`)
	wordsText  = regexp.MustCompile(`^[ -~]{1,500}$`) // the element checks the words, and explains any mistake

	sentenceEnd = regexp.MustCompile(`[.,;:!?)”’]+$`)
)

// momentAsked is the moment that an address asks for. What the sentence that a link stood in left behind it is none of it.
func momentAsked(r *http.Request) string {
	return only(momentText, sentenceEnd.ReplaceAllString(r.URL.Query().Get("at"), ""))
}

// speedText is how fast a run is to be played, as a lesson's figure has it.
var speedText = regexp.MustCompile(`^(1/)?[1-9][0-9]{0,2}$`)

// playedAtOnce tells whether an address asks for a run that is played at once, and how fast; "" is the protocol's own speed.
func playedAtOnce(r *http.Request) (speed string, begins bool) {
	asked := r.URL.Query()
	return only(speedText, asked.Get("play")), asked.Has("play")
}

// only is what an address asks for, where that is of its kind.
func only(kind *regexp.Regexp, asked string) string {
	if kind.MatchString(asked) {
		return asked
	}
	return ""
}

// embedding says how a figure gets into a page.
func (s *Server) embedding(w http.ResponseWriter, r *http.Request) {
	words := &s.words.Embed
	origin := strings.TrimSuffix(s.origin(r), s.base) // a policy names sites, not their pages
	page := pages.Embedding{
		Frame: s.figured(s.reader(r, words.Heading, words.Description)),
		Policies: pages.Policies{
			Tag:   fmt.Sprintf("script-src %s;\nframe-src %[1]s;\nfont-src %[1]s", origin),
			Frame: "frame-src " + origin,
		},
		// As Markdown has it too, whatever lines the author puts between: to that a pre ends with its tag, all else with an empty line.
		Own: `<quorum-lab>

<pre slot="text">
cluster raft nodes=3 seed=7
run until=leader
crash n1
run 1s
</pre>

</quorum-lab>`,
		Fenced: "<quorum-lab show=\"stage code\">\n\n```python\n" + exampleProgram + "```\n\n</quorum-lab>",
		Colours: `quorum-lab {
  --ql-paper: #f4f6ef;
  --ql-ink: #26301f;
  --ql-accent: #8a3b12;
}`,
	}
	page.Figure, page.At = s.featured, s.Moment
	if s.Featured == "" {
		if all := s.now().Catalog.Scenarios(); len(all) > 0 {
			page.Figure, page.At = all[0], ""
		}
	}
	page.Protocol, _ = s.now().Catalog.Protocol(page.Figure.Protocol)
	page.Lines = s.lines(r, page.Figure, page.Protocol, page.At)
	if p, ok := s.hero(); ok {
		sandbox, _ := p.SandboxScenario()
		page.Sandbox, page.SandboxLines = p.Name, s.lines(r, sandbox, p, "")
	}
	s.page(w, r, http.StatusOK, page.Page())
}

// exampleProgram is a Python protocol and its scenario, short enough to read in the embedding guide.
const exampleProgram = `class Server:
    def start(self):
        self.status = "waiting"
        if self.id == "n1":
            send(self.peers, "hello")

    def on_hello(self, sender):
        self.status = "greeted"
====
cluster script
run 100ms
`

// vitePressConfig loads the element on every page of a VitePress site. A <script> in a page would be bundled, which fails the build.
const vitePressConfig = `// .vitepress/config.mjs
export default {
  head: [["script", { type: "module", src: %q }]],
  vue: {
    template: {
      compilerOptions: { isCustomElement: (tag) => tag === "quorum-lab" },
    },
  },
};`

// quoted is text between double quotes; an apostrophe stays one.
var quoted = strings.NewReplacer("&", "&amp;", `"`, "&quot;", "<", "&lt;")

// frameHeight is about a phone screen's height. The figure fits whatever height its iframe has.
const frameHeight = 720

// lines is the HTML that puts a scenario's figure on another page, at a moment of it; "" for its beginning.
func (s *Server) lines(r *http.Request, of catalog.Scenario, p catalog.Protocol, at string) pages.Lines {
	origin := html.EscapeString(s.origin(r))
	title := quoted.Replace(pages.Put(s.words.Embed.Title, "protocol", p.Title, "scenario", of.Title()))
	script := fmt.Sprintf(`<script type="module" src="%s/element.js"></script>`, origin)
	names, defaults := `scenario="`+of.Name+`"`, ""
	if of.Name == catalog.SandboxName(p.Name) {
		names, defaults = `sandbox="`+p.Name+`"`, ` show="counters stage incidents settings"`
	}
	tag := func(more string) string { return script + "\n<quorum-lab " + names + more + "></quorum-lab>" }
	// Markdown puts a tag into a paragraph unless it is alone on its line.
	block := func(more string) string { return "<quorum-lab " + names + more + ">\n</quorum-lab>" }
	frame := func(more string) string {
		return fmt.Sprintf(`<iframe src="%s/embed/%s%s"
  title="%s"
  width="100%%" height="%d" loading="lazy"></iframe>`, origin, of.Name, more, title, frameHeight)
	}
	const run = ` run="{run}"`
	query := ""
	if at != "" {
		defaults, query = defaults+` at="`+at+`"`, "?at="+url.QueryEscape(at)
	}
	return pages.Lines{
		Tag: tag(defaults), TagRun: tag(run),
		Frame: frame(query), FrameRun: frame("{run}"),
		Markdown: script + "\n\n" + block(defaults), MarkdownRun: script + "\n\n" + block(run),
		VitePress: block(defaults), VitePressRun: block(run),
		VitePressConfig: fmt.Sprintf(vitePressConfig, s.origin(r)+"/element.js"),
	}
}

// origin is where the reader has this site: as the server was told, else as the request says.
func (s *Server) origin(r *http.Request) string {
	if s.URL != "" {
		return s.URL
	}
	if r.TLS != nil {
		return "https://" + r.Host
	}
	return "http://" + r.Host
}
