// Package routes is what hosts Quorumlab: it answers with pages, with the files that a browser loads, and with the
// scenarios as text. It runs no protocol; that happens in the reader's browser.
//
// A Server is built from what it serves, so that tests start a whole one on any port:
//
//	routes.go   which address is answered by what
//	pages.go    the pages, and failures.go those that say what went wrong
//	answer.go   how a page leaves: rendered whole, compressed, cached by what it says
//	door.go     the way into a room; reach.go where phones find this server
//	teach.go    the page for teachers, and a plan for each lesson
//	classplan.go the plan that a run's page hands on to a room
//	answers.go  what other pages hold back of a teacher's own material
//	interview.go the questions of an interview
//	embed.go    a figure in a frame on somebody else's page
//	texts.go    scenarios as text and as what a figure starts from
//	crawlers.go robots.txt and the sitemap
//	health.go   whether the process answers, and whether it should be asked
//	headers.go  what every answer promises a browser
//	content.go  what there is to read and to play, which a shelf changes
//	replaced.go what is left out when a user's lesson or protocol has a built-in one's name
//	basepath.go the same site where its public address has a path
//	static.go   what an exported site has, and how its pages differ
//	watch.go    around each request: its id, log line, metrics, and what a panic becomes
//	run.go      listening, and stopping without cutting anyone off
package routes

import (
	"encoding/json"
	"fmt"
	"log/slog"
	"net/http"
	"strings"
	"sync"
	"sync/atomic"
	"time"

	"quorumlab/server/assets"
	"quorumlab/server/catalog"
	"quorumlab/server/internal/build/licenses"
	"quorumlab/server/internal/content/authorkey"
	"quorumlab/server/internal/content/shelf"
	"quorumlab/server/internal/pages"
	"quorumlab/server/lesson"
	"quorumlab/server/lesson/interview"
	"quorumlab/server/rooms"
)

// Config is what a Server serves, and how.
type Config struct {
	Catalog   *catalog.Catalog
	Lessons   *lesson.Course  // nil for none
	Interview *interview.Bank // nil for none
	Shelf     *shelf.Shelf    // lessons besides, with the catalog of all; nil for none
	Assets    *assets.Assets
	Featured  string        // the example scenario of /play and the embedding guide; "" for none
	Moment    string        // what the embedding guide shows of it first, as a scenario writes a moment; "" for its beginning
	Hero      string        // the protocol whose sandbox is the embedding guide's example; "" for none
	URL       string        // the site's public address, without a final slash; "" when unknown
	Log       *slog.Logger  // each request, and what goes wrong
	Rooms     *rooms.Rooms  // shared rooms, which Run closes; nil for none
	Drain     time.Duration // how long a server that was told to stop still takes new requests, with /readyz failing

	// AuthorKey opens the answers on the Shelf. Without one, no request gets them.
	AuthorKey authorkey.Key

	// Preparer, unless nil, is called before a lesson or a question's parts are used, so that Lesson.Tell can wait until then.
	Preparer func(*lesson.Lesson)

	// Static renders the pages for `quorumlab export`: they say that rooms need a server, and share link previews.
	Static bool
}

// A Server answers requests. It is made by New and lives until Run returns.
type Server struct {
	Config
	base       string // the path of the site's public address
	featured   catalog.Scenario
	path       []catalog.Lesson              // in its order
	finder     func() *catalog.Finder        // made when the first question comes
	last       atomic.Pointer[cachedContent] // of the shelf
	components []licenses.Component
	files      pages.Files
	words      *pages.Words
	marks      pages.Marks
	first      func(key string) (pages.First, bool) // by catalog.FirstKey
	thumbnails map[string]string                    // SVG, by key
	previews   previews
	metrics    *metrics
	stopping   atomic.Bool
	listening  atomic.Value           // the address of the site's listener, a string
	successor  atomic.Pointer[Server] // see Replace
	site       http.Handler
	admin      http.Handler
}

// New makes a server that listens nowhere yet.
func New(c Config) (*Server, error) {
	c = withoutDisplaced(c)
	s := &Server{Config: c, path: pathOf(c.Lessons), words: pages.English(), metrics: newMetrics(c.Assets.Build())}
	s.finder = sync.OnceValue(func() *catalog.Finder { return s.newFinder(s.path, s.Catalog) })
	var ok bool
	if s.featured, ok = c.Catalog.Scenario(c.Featured); !ok && c.Featured != "" {
		return nil, fmt.Errorf("server: the featured scenario %q is not in the catalog", c.Featured)
	}
	for _, f := range []struct {
		name string
		url  *string
	}{
		{"quorumlab.css", &s.files.Styles},
		{"site.css", &s.files.Reading},
		{"first.js", &s.files.First},
		{"fold.js", &s.files.Fold},
		{"lacking.js", &s.files.Lacking},
		{"quorum-lab.js", &s.files.Player},
		{"room.css", &s.files.RoomStyles},
		{"console.css", &s.files.ConsoleStyles},
		{"lesson.css", &s.files.LessonStyles},
		{"lesson.js", &s.files.LessonScript},
		{"interview.css", &s.files.Interview},
		{"interview.js", &s.files.InterviewScript},
		{"practice.js", &s.files.PracticeScript},
		{"find.js", &s.files.Finder},
		{"lists.css", &s.files.Lists},
		{"manual.css", &s.files.Manual},
		{"map.css", &s.files.Map},
		{"map.js", &s.files.MapScript},
		{"begin.js", &s.files.Begin},
		{"favicon.svg", &s.files.Icon},
	} {
		var err error
		if *f.url, err = c.Assets.URL(f.name); err != nil {
			return nil, fmt.Errorf("server: %w", err)
		}
	}
	s.files.Own = ownOf(c.Catalog)
	s.files.Fonts = c.Assets.Fonts()
	s.files.PlayerNeeds = c.Assets.Needs("quorum-lab.js")
	s.files.WholeNeeds = c.Assets.Needs("quorum-lab.js", "whole-player.js")
	s.files.SandboxNeeds = c.Assets.Needs("quorum-lab.js", "whole-player.js", "sandbox.js")
	if err := s.read(); err != nil {
		return nil, fmt.Errorf("server: %w", err)
	}
	if s.Rooms != nil {
		s.metrics.registry.MustRegister(s.Rooms.Metrics()...)
	}
	var err error
	if s.base, err = Path(c.URL); err != nil {
		return nil, fmt.Errorf("server: %w", err)
	}
	s.site = withBasePath(s.base, s.watch(secured(s.routes())))
	s.admin = secured(s.adminRoutes())
	return s, nil
}

// ownOf names the protocols that only this site has.
func ownOf(c *catalog.Catalog) string {
	var names []string
	for _, p := range c.Protocols() {
		if p.Module == assets.Own {
			names = append(names, p.Name)
		}
	}
	return strings.Join(names, " ")
}

// read reads what the asset build has made for the server.
func (s *Server) read() error {
	if err := s.readJSON("marks.json", &s.marks); err != nil {
		return err
	}
	if err := s.openPrerendered(); err != nil {
		return err
	}
	if err := s.readThumbnails(); err != nil {
		return err
	}
	s.hideReplacedPictures()
	texts, err := s.Assets.Data(licenses.FileName)
	if err != nil {
		return err
	}
	s.components, err = licenses.Parse(texts)
	return err
}

func (s *Server) readJSON(name string, into any) error {
	data, err := s.Assets.Data(name)
	if err != nil {
		return err
	}
	if err := json.Unmarshal(data, into); err != nil {
		return fmt.Errorf("%s: %w", name, err)
	}
	return nil
}
