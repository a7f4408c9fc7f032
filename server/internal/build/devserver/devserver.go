// Package devserver is the part of `make run` that keeps the site up while it is built and edited.
//
// It runs `quorumlab serve` on a directory, and publishes two kinds of build there:
//
//   - A draft has the scripts and styles, and names each module by a fixed path. A module can therefore be delivered
//     or replaced as soon as it is linked. A draft has no build ID, so rooms keep the engines of the last finished build.
//   - A finished build is what `make site` makes.
//
// A proxy owns the public address. It holds requests while the server restarts, notes which modules pages download,
// and tells pages when to reload.
//
// After an edit, a round of steps brings the site up to date, most visible step first. A step that fails changes
// nothing, so the last good build keeps serving. A new edit cancels the round, and the next one repeats what is left.
package devserver

import (
	"context"
	"fmt"
	"io"
	"iter"
	"net"
	"sync"

	"quorumlab/server/assets/manifest"
)

// A Builder makes the parts of the site from the current sources. Its errors include the compiler's messages.
type Builder interface {
	// Server compiles the server. It returns the file of the program, which the next call may overwrite.
	Server(ctx context.Context, templatesChanged bool) (string, error)
	// Modules compiles modules and passes each to linked, one at a time and in order.
	Modules(ctx context.Context, names iter.Seq[string], linked func(name string, module []byte) error) error
	// Draft writes the files of a draft into dir, except for its modules, and returns its manifest.
	Draft(dir string) (*manifest.Manifest, error)
	// Finish makes a finished build from the draft's modules in dir. It calls built with the directory of the result:
	// first when that has all that rooms need, and again when it is complete.
	Finish(ctx context.Context, dir string, edited bool, built func(dist string, m *manifest.Manifest) error) error
}

// Config says what to build, and where to serve it.
type Config struct {
	Builder Builder
	Root    string // the repository, whose sources are watched
	Dir     string // an empty directory for the site and the server's programs
	Built   string // a directory with a finished build of the current sources, or ""

	FirstModules []string // the site opens as soon as these are linked
	LaterModules []string // in the order in which they are built, unless a page needs one sooner
	FirstReady   string   // what works with FirstModules: "The home page and Raft"

	Addr       string                       // the public address, as HOST:PORT or :PORT
	Listen     func() (net.Listener, error) // takes that address, once the site works
	ServerArgs []string                     // further flags of `quorumlab serve`
	Script     []byte                       // web/src/entry/reload.ts, bundled
	Out        io.Writer                    // progress, errors and the server's log
}

// A session is one run of the development server. Only the goroutine of Run uses its fields.
type session struct {
	Config
	site   *site
	proxy  *proxy
	server *server // nil until the site opens
	url    string  // where a browser on this machine finds the site
	stale  stale
	edited bool                    // whether a source has changed since the start
	stop   context.CancelCauseFunc // ends the session
	tasks  sync.WaitGroup          // goroutines that end with the session
}

// Run builds and serves the site, and rebuilds it after each edit, until ctx ends or the server exits. It fails if the
// site cannot be opened at all.
func Run(ctx context.Context, c Config) error {
	c.Out = &lockedWriter{w: c.Out}
	sources, err := watch(c.Root)
	if err != nil {
		return err
	}
	folder, err := newSite(c.Dir)
	if err != nil {
		return err
	}
	running, stop := context.WithCancelCause(ctx)
	s := &session{Config: c, site: folder, proxy: newProxy(c.Script), stop: stop}
	if err := s.open(running); err != nil {
		stop(err)
	} else {
		s.followEdits(running, sources)
	}
	s.tasks.Wait()
	s.proxy.close()
	s.server.stopAtEnd()
	if ctx.Err() != nil { // an interrupt also reaches the server and the compilers, whose errors are only consequences
		return nil
	}
	return context.Cause(running)
}

// followEdits runs a round now and after each edit, until ctx ends.
func (s *session) followEdits(ctx context.Context, sources *watcher) {
	for ctx.Err() == nil {
		round, cancel := context.WithCancel(ctx)
		edits := make(chan edit, 1)
		go func() {
			edits <- sources.next(ctx)
			cancel()
		}()
		if err := s.round(ctx, round); err != nil && round.Err() == nil {
			s.say("%v\nThe last good build is still being served. Save a file to try again.", err)
		}
		if e := <-edits; ctx.Err() == nil {
			s.say("Rebuilding after a change to %s.", e)
			s.edited = true
			s.stale.add(e.parts(), s.modules())
		}
	}
}

func (s *session) say(format string, args ...any) { fmt.Fprintf(s.Out, format+"\n", args...) }

// A lockedWriter lets goroutines share a writer.
type lockedWriter struct {
	mu sync.Mutex
	w  io.Writer
}

func (l *lockedWriter) Write(p []byte) (int, error) {
	l.mu.Lock()
	defer l.mu.Unlock()
	return l.w.Write(p)
}
