package devserver

import (
	"bufio"
	"context"
	"errors"
	"fmt"
	"io"
	"net"
	"os/exec"
	"slices"
	"strings"
	"sync/atomic"
	"syscall"
	"time"

	"quorumlab/server/internal/build/livesite"
)

// A server is a running `quorumlab serve`.
type server struct {
	program string
	cmd     *exec.Cmd
	address string        // the HOST:PORT that it has chosen
	loads   chan error    // one result for each manifest that it has noticed
	exited  chan struct{} // closed once err is set
	err     error         // of its exit
	asked   atomic.Bool   // whether it has been told to stop
}

// launch starts a program's server on a free port of host, and waits until it listens.
func launch(ctx context.Context, program, host string, args []string, out io.Writer) (*server, error) {
	// The server listens on the public address's host, because it offers phones the addresses of the host that it has.
	args = slices.Concat([]string{"serve", "--addr", net.JoinHostPort(host, "0")}, args)
	s := &server{program: program, cmd: exec.Command(program, args...), loads: make(chan error, 1), exited: make(chan struct{})}
	s.cmd.Stderr = out
	stdout, err := s.cmd.StdoutPipe()
	if err != nil {
		return nil, err
	}
	if err := s.cmd.Start(); err != nil {
		return nil, err
	}
	listening := make(chan string, 1)
	go func() {
		s.read(stdout, listening)
		s.err = s.cmd.Wait()
		close(s.exited)
	}()
	select {
	case s.address = <-listening:
		return s, nil
	case <-s.exited:
		return nil, fmt.Errorf("the server did not start: %w", s.err)
	case <-ctx.Done():
		return nil, errors.Join(ctx.Err(), s.stop())
	}
}

// read interprets the server's standard output until it ends.
func (s *server) read(stdout io.Reader, listening chan<- string) {
	for lines := bufio.NewScanner(stdout); lines.Scan(); {
		switch line := lines.Text(); {
		case strings.HasPrefix(line, livesite.Listening):
			listening <- strings.TrimPrefix(line, livesite.Listening+"http://")
		case strings.HasPrefix(line, livesite.Loaded):
			s.loads <- nil
		case strings.HasPrefix(line, livesite.NotLoaded):
			s.loads <- errors.New(line)
		}
	}
}

// awaitLoad waits until the server has loaded the manifest that was just written. Call it once for each.
func (s *server) awaitLoad(ctx context.Context) error {
	select {
	case err := <-s.loads:
		return err
	case <-s.exited:
		return errors.New("the server has exited")
	case <-ctx.Done():
		return ctx.Err()
	}
}

// stop asks the server to stop, and waits until it has. It does nothing for nil.
func (s *server) stop() error {
	if s == nil {
		return nil
	}
	s.asked.Store(true)
	_ = s.cmd.Process.Signal(syscall.SIGTERM) // an error means that it has exited
	<-s.exited
	return s.err
}

// interruptGrace is how long a server gets to stop by itself when the session ends. Ctrl-C reaches the server too, and
// a second signal would kill it.
const interruptGrace = time.Second

// stopAtEnd is stop for the end of the session.
func (s *server) stopAtEnd() {
	if s == nil {
		return
	}
	select {
	case <-s.exited:
	case <-time.After(interruptGrace):
		_ = s.stop() // the server has logged why
	}
}
