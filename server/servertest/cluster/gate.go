package cluster

import (
	"io"
	"net"
	"sync"
	"sync/atomic"
	"time"
)

// A Gate is the way from one server to another, at an address of its own. While it is shut nothing arrives, and nobody is told so.
type Gate struct {
	net.Listener
	shut atomic.Bool

	mu   sync.Mutex
	cut  bool
	open map[net.Conn]bool
}

// NewGate opens a way to an address.
func NewGate(to string) (*Gate, error) {
	l, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		return nil, err
	}
	g := &Gate{Listener: l, open: map[net.Conn]bool{}}
	go func() {
		for {
			from, err := l.Accept()
			if err != nil {
				return
			}
			go g.pass(from, to)
		}
	}()
	return g, nil
}

// Shut shuts the gate, or opens it again.
func (g *Gate) Shut(is bool) { g.shut.Store(is) }

// Cut closes every connection, and each new one, until it is called with false.
func (g *Gate) Cut(is bool) {
	g.mu.Lock()
	defer g.mu.Unlock()
	if g.cut = is; is {
		for c := range g.open {
			c.Close()
		}
	}
}

// Close closes the gate's listener and connections.
func (g *Gate) Close() error {
	g.Cut(true)
	g.Shut(false)
	return g.Listener.Close()
}

// admit records a connection, unless the gate is cut.
func (g *Gate) admit(c net.Conn) bool {
	g.mu.Lock()
	defer g.mu.Unlock()
	if !g.cut {
		g.open[c] = true
	}
	return !g.cut
}

func (g *Gate) release(c net.Conn) {
	g.mu.Lock()
	defer g.mu.Unlock()
	delete(g.open, c)
	c.Close()
}

func (g *Gate) pass(from net.Conn, to string) {
	defer g.release(from)
	if !g.admit(from) {
		return
	}
	g.wait()
	c, err := net.Dial("tcp", to)
	if err != nil {
		return
	}
	defer c.Close()
	go func() { _, _ = io.Copy(c, passing{from, g}); c.Close() }()
	_, _ = io.Copy(from, passing{c, g})
}

func (g *Gate) wait() {
	for g.shut.Load() {
		time.Sleep(5 * time.Millisecond)
	}
}

// passing reads what comes through an open gate.
type passing struct {
	net.Conn
	gate *Gate
}

func (p passing) Read(b []byte) (int, error) {
	n, err := p.Conn.Read(b)
	p.gate.wait()
	return n, err
}
