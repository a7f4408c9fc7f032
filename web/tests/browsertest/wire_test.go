package browsertest

import (
	"io"
	"net"
	"strings"
	"sync"
	"testing"
)

// A wire leads to the site, and can be cut.
type wire struct {
	address string
	mu      sync.Mutex
	down    bool
	open    map[net.Conn]bool // true: it stands, and nothing that it brings arrives any more
}

func newWire(t testing.TB) *wire {
	t.Helper()
	l, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		t.Fatal(err)
	}
	w := &wire{address: "http://" + l.Addr().String(), open: map[net.Conn]bool{}}
	t.Cleanup(func() { l.Close(); w.cut(true) })
	go func() {
		for {
			c, err := l.Accept()
			if err != nil {
				return
			}
			go w.carry(c)
		}
	}()
	return w
}

// carry passes on what a connection says, in both directions, until either end or the wire has gone.
func (w *wire) carry(c net.Conn) {
	defer c.Close()
	s, err := net.Dial("tcp", strings.TrimPrefix(site, "http://"))
	if err != nil || !w.keep(c, s) {
		return
	}
	defer s.Close()
	go func() {
		_, _ = io.Copy(s, end{c, w})
		s.Close()
	}()
	_, _ = io.Copy(c, end{s, w})
}

// An end of a connection is read through the wire.
type end struct {
	net.Conn
	w *wire
}

func (e end) Read(b []byte) (int, error) {
	for {
		n, err := e.Conn.Read(b)
		e.w.mu.Lock()
		lost := e.w.open[e.Conn]
		e.w.mu.Unlock()
		if err != nil || !lost {
			return n, err
		}
	}
}

// forget loses what there is of connections, as when a device sleeps or finds another network: neither end is told. New ones work.
func (w *wire) forget() {
	w.mu.Lock()
	defer w.mu.Unlock()
	for c := range w.open {
		w.open[c] = true
	}
}

// die does so, and lets no new one through until the wire is mended.
func (w *wire) die() {
	w.forget()
	w.mu.Lock()
	defer w.mu.Unlock()
	w.down = true
}

func (w *wire) keep(ends ...net.Conn) bool {
	w.mu.Lock()
	defer w.mu.Unlock()
	for _, c := range ends {
		w.open[c] = false
	}
	return !w.down
}

// cut cuts the wire, or mends it.
func (w *wire) cut(is bool) {
	w.mu.Lock()
	defer w.mu.Unlock()
	w.down = is
	for c := range w.open {
		c.Close()
	}
	clear(w.open)
}
