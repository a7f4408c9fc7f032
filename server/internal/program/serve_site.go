package program

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"net"
	"os"
	"path/filepath"
	"time"

	"quorumlab/server/assets"
	"quorumlab/server/assets/manifest"
	"quorumlab/server/internal/build/livesite"
	server "quorumlab/server/routes"
)

// sitePoll is how often the server checks whether --site has a new build, while it expects one.
const sitePoll = 100 * time.Millisecond

// siteIn opens the --site directory.
func siteIn(dir string) (*assets.Assets, error) {
	files, err := assets.Open(os.DirFS(dir))
	if errors.Is(err, fs.ErrNotExist) {
		return nil, fmt.Errorf("--site %s: expected a directory written by `quorumlab unpack`: %w", dir, err)
	} else if err != nil {
		return nil, fmt.Errorf("--site %s: %w", dir, err)
	}
	return files, nil
}

// A siteFollower serves each new build that appears in the --site directory.
type siteFollower struct {
	dir      string
	live     bool   // follow the directory for good, not only until its first finished build
	manifest []byte // read no later than the build that is being served
	serverOf func(*assets.Assets) (*server.Server, error)
	out      io.Writer
}

// followSite notes the manifest that dir has now. Call it before opening the site, so that no later one is missed.
func followSite(dir string, out io.Writer) *siteFollower {
	f := &siteFollower{dir: dir, live: livesite.Is(dir), out: out}
	if dir != "" {
		f.changed()
	}
	return f
}

// run runs s until ctx ends, and replaces it whenever the directory has a new build.
func (f *siteFollower) run(ctx context.Context, s *server.Server, site, admin net.Listener) error {
	ctx, stop := context.WithCancel(ctx)
	defer stop()
	stopped := make(chan error, 1)
	go func() {
		stopped <- s.Run(ctx, site, admin)
		stop()
	}()
	err := f.follow(ctx, s)
	if err != nil {
		stop()
	}
	return errors.Join(err, <-stopped)
}

// follow returns when ctx ends or no further build is expected. A live site outlasts a build that cannot be loaded.
func (f *siteFollower) follow(ctx context.Context, s *server.Server) error {
	for provisional := s.Assets.Provisional(); provisional || f.live; {
		select {
		case <-ctx.Done():
			return nil
		case <-time.After(sitePoll):
		}
		if !f.changed() {
			continue
		}
		next, err := f.load()
		if err != nil && !f.live {
			return err
		}
		if err != nil {
			fmt.Fprintln(f.out, livesite.NotLoaded+err.Error())
			continue
		}
		s.Replace(next)
		provisional = next.Assets.Provisional()
		fmt.Fprintln(f.out, livesite.Loaded+f.dir)
	}
	return nil
}

// changed reads the manifest, and reports whether it differs from the last one read.
func (f *siteFollower) changed() bool {
	current, _ := os.ReadFile(filepath.Join(f.dir, manifest.FileName)) // opening the site reports an unreadable one
	same := bytes.Equal(current, f.manifest)
	f.manifest = current
	return !same
}

func (f *siteFollower) load() (*server.Server, error) {
	files, err := siteIn(f.dir)
	if err != nil {
		return nil, err
	}
	return f.serverOf(files)
}
