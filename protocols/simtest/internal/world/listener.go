package world

import (
	"fmt"
	"maps"
	"net"
	"slices"
	"sync"
)

type listener struct {
	process  *Process
	addr     *net.TCPAddr
	changed  sync.Cond
	backlog  []*conn
	closed   bool
	failures throttle
}

// Listen opens a port, or any free port for 0.
func (p *Process) Listen(port int) (net.Listener, error) {
	p.w.mu.Lock()
	defer p.w.mu.Unlock()
	switch {
	case port < 0 || port > 65535:
		return nil, fmt.Errorf("%s cannot listen on port %d: expected 1 to 65535, or 0 for any free port", p.host.Name, port)
	case p.listeners[port] != nil:
		return nil, fmt.Errorf("%s cannot listen on port %d: it is in use; choose any port except %v, or close its listener first",
			p.host.Name, port, slices.Sorted(maps.Keys(p.listeners)))
	case port == 0:
		port = p.freePort()
	}
	p.listeners[port] = &listener{process: p, addr: p.host.addr(port), changed: sync.Cond{L: &p.w.mu}}
	return p.listeners[port], nil
}

func (l *listener) connect(dialer *conn) {
	c := l.process.adopt(dialer.reverse())
	dialer.peer, c.established, c.received = c, true, 1
	c.enqueue(&segment{kind: synAck})
	l.backlog = append(l.backlog, c)
	l.process.w.network.acceptors[c.remote.String()] = l.process
	l.changed.Broadcast()
}

// Accept keeps blocking after a crash, because an error would make the common log.Fatal(http.Serve(...)) end the whole test.
func (l *listener) Accept() (net.Conn, error) {
	l.changed.L.Lock()
	defer l.changed.L.Unlock()
	for ; !l.closed; l.changed.Wait() {
		if len(l.backlog) > 0 && !l.process.crashed() {
			c := l.backlog[0]
			l.backlog = l.backlog[1:]
			return c, nil
		}
	}
	l.process.slowDown(&l.failures)
	return nil, &net.OpError{Op: "accept", Net: "tcp", Addr: l.addr, Err: net.ErrClosed}
}

func (l *listener) Close() error {
	l.changed.L.Lock()
	defer l.changed.L.Unlock()
	if l.closed {
		return &net.OpError{Op: "close", Net: "tcp", Addr: l.addr, Err: net.ErrClosed}
	}
	for _, c := range l.backlog {
		c.abort()
	}
	l.closed, l.backlog = true, nil
	delete(l.process.listeners, l.addr.Port)
	l.changed.Broadcast()
	return nil
}

func (l *listener) Addr() net.Addr { return l.addr }

// Acceptor returns the process that accepted the connection from a remote address, or nil.
func (w *World) Acceptor(remote string) *Process {
	w.mu.Lock()
	defer w.mu.Unlock()
	return w.network.acceptors[remote]
}
