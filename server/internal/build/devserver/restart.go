package devserver

import (
	"context"
	"errors"
	"fmt"
	"net"
	"net/netip"
	"slices"
)

// compileServer returns a copy of the server that no later build overwrites. Equal programs have equal names.
func (s *session) compileServer(ctx context.Context, templatesChanged bool) (string, error) {
	file, err := s.Builder.Server(ctx, templatesChanged)
	if err != nil {
		return "", err
	}
	return s.site.keepProgram(file)
}

// replaceServer restarts the server from program, while the proxy holds requests. Two servers cannot share a data
// directory, so the old one stops first, and comes back with the previous builds if the new one fails, as it does on a
// malformed lesson.
func (s *session) replaceServer(ctx context.Context, program string, previous builds) error {
	lastGood := s.server.program
	s.proxy.hold()
	if err := s.server.stop(); err != nil {
		s.say("The server did not stop cleanly: %v", err)
	}
	err := s.startServer(ctx, program)
	if err == nil {
		s.proxy.pages.update(func(v *versions) { v.Server++ })
		return nil
	}
	s.site.builds = previous
	if again := s.startServer(ctx, lastGood); again != nil {
		s.stop(again)
	}
	return err
}

// startServer starts program on the site, and sends the proxy's requests to it.
func (s *session) startServer(ctx context.Context, program string) error {
	// Rooms take the engines of the first finished build that the server sees, so it starts on that, even if pages are
	// to get the draft.
	first := s.site.builds
	first.showsDraft = first.finished == nil
	if _, err := s.site.write(first); err != nil {
		return err
	}
	host, _, err := net.SplitHostPort(s.Addr)
	if err != nil {
		return fmt.Errorf("the address %q: expected HOST:PORT or :PORT", s.Addr)
	}
	args := slices.Concat([]string{"--site", s.site.dir}, trustProxy(host), s.ServerArgs)
	started, err := launch(ctx, program, host, args, s.Out)
	if err != nil {
		return err
	}
	s.server = started
	if err := s.load(ctx); err != nil {
		return errors.Join(err, started.stop())
	}
	s.proxy.forwardTo(started.address)
	go func() {
		<-started.exited
		if !started.asked.Load() {
			s.stop(errors.Join(errors.New("the server has exited"), started.err))
		}
	}()
	return nil
}

// trustProxy returns the flags that make a server on host take each client's address from the proxy. Without them, a
// class would share one client's rate limits.
func trustProxy(host string) []string {
	flags := []string{"--trusted-proxy", "127.0.0.0/8", "--trusted-proxy", "::1"}
	if ip, err := netip.ParseAddr(host); err == nil && !ip.IsUnspecified() {
		flags = append(flags, "--trusted-proxy", ip.String())
	}
	return flags
}
