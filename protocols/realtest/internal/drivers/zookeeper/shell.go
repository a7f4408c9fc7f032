package zookeeper

import (
	"context"
	"errors"
	"fmt"
	"net"
	"time"

	"github.com/go-zookeeper/zk"

	model "quorumlab/protocols/models/zookeeper"
	"quorumlab/protocols/realtest/internal/runner"
)

// A shell is a session from the observer to one server. It is its own zk.HostProvider, which connects only on demand: a shell that
// kept retrying would load a server that has no quorum.
type shell struct {
	conn     *zk.Conn
	ctx      context.Context
	addr     string
	attempts chan struct{} // each value permits one connection attempt
}

func (*shell) Init([]string) error { return nil }
func (*shell) Len() int            { return 1 }
func (*shell) Connected()          {}

func (s *shell) Next() (server string, retryStart bool) {
	select {
	case <-s.attempts:
		return s.addr, false
	case <-s.ctx.Done():
		return s.addr, true // only then does the library notice that it was closed
	}
}

// shellTo returns the shell of a server.
func (d *driver) shellTo(n *runner.Node) (s *shell, err error) {
	d.mu.Lock()
	defer d.mu.Unlock()
	if s = d.shells[n]; s != nil {
		return s, nil
	}
	s = &shell{ctx: d.run.Observer.Context(), addr: n.Addr(clientPort), attempts: make(chan struct{})}
	dial := d.run.Observer.Dialer()
	s.conn, _, err = zk.Connect([]string{s.addr}, time.Hour, // the server grants its maximum, 20 ticks
		zk.WithHostProvider(s), zk.WithLogger(quiet),
		zk.WithDialer(func(network, addr string, timeout time.Duration) (net.Conn, error) {
			ctx, cancel := context.WithTimeout(s.ctx, timeout)
			defer cancel()
			return dial(ctx, network, addr)
		}))
	if err != nil {
		return nil, err
	}
	context.AfterFunc(s.ctx, s.conn.Close)
	d.shells[n] = s
	return s, nil
}

// errNotServing means that a server accepts no sessions, because it is not part of a quorum.
var errNotServing = errors.New("the server is not serving clients")

// connectedShell returns a connection to a server that has a session.
func (d *driver) connectedShell(n *runner.Node) (*zk.Conn, error) {
	s, err := d.shellTo(n)
	if err != nil {
		return nil, err
	}
	for deadline := time.Now().Add(askTimeout); s.conn.State() != zk.StateHasSession; {
		if time.Now().After(deadline) {
			return nil, fmt.Errorf("%v has not granted a session", n.ID())
		}
		switch mode, err := d.mode(n); {
		case err != nil:
			return nil, err
		case mode == "":
			return nil, errNotServing
		}
		select {
		case s.attempts <- struct{}{}:
		default: // one is in progress
		}
		time.Sleep(10 * time.Millisecond)
	}
	return s.conn, nil
}

func (d *driver) isShell(session int64) bool {
	d.mu.Lock()
	defer d.mu.Unlock()
	for _, s := range d.shells {
		if s.conn.SessionID() == session {
			return true
		}
	}
	return false
}

// create creates a persistent znode through one server.
func (d *driver) create(n *runner.Node, path string) any {
	conn, err := d.connectedShell(n)
	if err != nil {
		return model.ConnectionLoss{}
	}
	switch _, err := conn.Create(path, nil, zk.FlagPersistent, zk.WorldACL(zk.PermAll)); {
	case err == nil:
		return model.Created{}
	case errors.Is(err, zk.ErrNodeExists):
		return model.NodeExists{}
	case errors.Is(err, zk.ErrNoNode):
		return model.NoNode{}
	case errors.Is(err, zk.ErrInvalidPath), errors.Is(err, zk.ErrBadArguments):
		return model.BadArguments{}
	case errors.Is(err, zk.ErrConnectionClosed):
		return model.ConnectionLoss{}
	default:
		d.run.Fail(fmt.Errorf("creating %s on %v: %w", path, n.ID(), err))
		return nil
	}
}

// has reports whether a znode exists on one server.
func (d *driver) has(n *runner.Node, path string) (int64, error) {
	if !n.Running() {
		return 0, runner.ErrUnobserved
	}
	conn, err := d.connectedShell(n)
	if errors.Is(err, errNotServing) {
		return 0, runner.ErrUnobserved
	} else if err != nil {
		return 0, err
	}
	exists, _, err := conn.Exists(path)
	return runner.Bool(exists), err
}
