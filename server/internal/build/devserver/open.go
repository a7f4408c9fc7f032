package devserver

import (
	"context"
	"net"
	"net/http"
	"net/netip"
	"os"
	"slices"
	"time"

	"golang.org/x/sync/errgroup"

	"quorumlab/server/assets/manifest"
)

// roomsPoll is how often the server is asked whether its rooms are ready.
const roomsPoll = 100 * time.Millisecond

// open builds what the first pages need, starts the server, and takes the public address.
func (s *session) open(ctx context.Context) error {
	var program string
	first, firstCtx := errgroup.WithContext(ctx)
	first.Go(func() (err error) {
		program, err = s.compileServer(firstCtx, false)
		return err
	})
	first.Go(func() error { return s.buildFirstPages(firstCtx) })
	if err := first.Wait(); err != nil {
		return err
	}
	if err := s.startServer(ctx, program); err != nil {
		return err
	}
	listener, err := s.Listen()
	if err != nil {
		return err
	}
	s.proxy.serve(listener, s.stop)
	s.url = "http://" + localAddress(listener.Addr())
	s.say("Quorumlab is at %s", s.url)
	if s.Built != "" {
		s.announceRooms(ctx)
		return s.prepareDraft()
	}
	s.say("%s are ready. The other engines and rooms are still building.", s.FirstReady)
	s.stale = stale{modules: slices.Clone(s.LaterModules), finished: true}
	return nil
}

// buildFirstPages puts the existing build into the site, or else a draft with the first modules.
func (s *session) buildFirstPages(ctx context.Context) error {
	if s.Built != "" {
		m, err := manifest.Load(os.DirFS(s.Built))
		if err != nil {
			return err
		}
		return s.site.addFinished(s.Built, m)
	}
	err := s.Builder.Modules(ctx, slices.Values(s.FirstModules), func(name string, module []byte) error {
		_, err := s.site.deliver(name, module)
		return err
	})
	if err != nil {
		return err
	}
	draft, err := s.Builder.Draft(s.site.dir)
	s.site.draft, s.site.showsDraft = draft, true
	return err
}

// prepareDraft makes a draft of the existing build, without showing it, so that the first edit is as quick as any.
func (s *session) prepareDraft() error {
	draft, err := s.Builder.Draft(s.site.dir)
	s.site.draft = draft
	s.stale.frontEnd = err != nil // a source was edited meanwhile; the first round reports the error
	return s.site.deliverFinished()
}

// announceRooms says when rooms work, which is once the server has opened their store. Its log says why if they don't.
func (s *session) announceRooms(ctx context.Context) {
	request, err := http.NewRequestWithContext(ctx, http.MethodGet, "http://"+serverHost+"/readyz", nil)
	if err != nil {
		panic(err) // the URL is a constant
	}
	ready := func() bool {
		response, err := s.proxy.transport.RoundTrip(request)
		return err == nil && response.Body.Close() == nil && response.StatusCode == http.StatusOK
	}
	s.tasks.Go(func() {
		for !ready() {
			select {
			case <-ctx.Done():
				return
			case <-time.After(roomsPoll):
			}
		}
		s.say("All engines and rooms are ready.")
	})
}

// localAddress returns the HOST:PORT at which this machine reaches a listener.
func localAddress(listener net.Addr) string {
	address, err := netip.ParseAddrPort(listener.String())
	if err != nil || !address.Addr().IsUnspecified() {
		return listener.String()
	}
	_, port, _ := net.SplitHostPort(listener.String())
	return net.JoinHostPort("localhost", port)
}
