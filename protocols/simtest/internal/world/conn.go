package world

import (
	"io"
	"maps"
	"net"
	"os"
	"runtime"
	"slices"
	"sync"
	"syscall"
	"time"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/internal/recording"
	"quorumlab/protocols/simtest/internal/label"
)

// window is how many unread bytes make Write block. It is large, because many libraries hold a mutex while they write; it exists so
// that an endless writer doesn't exhaust memory.
const window = 16 << 20

// One read in shortReadEvery returns only part of what has arrived, as a real one may.
const shortReadEvery = 16

// A conn is one end of a TCP connection.
type conn struct {
	w              *World
	process        *Process // nil if it only carries a reset
	host, peerHost *host
	peer           *conn // nil until the connect has arrived
	local, remote  *net.TCPAddr
	number         int // in the recording, the same at both ends
	dialed         bool
	labels         *label.Conn
	random         engine.Rand
	changed        sync.Cond

	unsent      []*segment
	sent        int // segments
	inFlight    int // segments that have not arrived
	unread      int // bytes written that the peer has not read
	lastArrival engine.Time

	early    map[int]*segment // by sequence number
	received int              // segments
	buf      []byte
	probeAt  engine.Time // when the next keepalive is due
	probes   int         // keepalives in a row without a response

	established, eof, writeClosed, closed bool
	err                                   error // why the connection has ended
	errReported                           bool
	readDeadline, writeDeadline           time.Time
	failures                              throttle
}

// reverse returns the other end of a connection, which belongs to no process yet.
func (c *conn) reverse() *conn {
	r := &conn{w: c.w, host: c.peerHost, peerHost: c.host, peer: c, local: c.remote, remote: c.local, number: c.number, labels: c.labels}
	if c.peer != nil {
		r.lastArrival = c.peer.lastArrival // a reset doesn't overtake the data before it
	}
	return r
}

func (p *Process) adopt(c *conn) *conn {
	c.process, c.changed.L, c.early = p, &p.w.mu, map[int]*segment{}
	c.random = engine.Stream(p.w.Seed, streamReads, uint64(p.host.index), uint64(c.local.Port)<<16|uint64(c.remote.Port))
	c.heard()
	p.conns = append(p.conns, c)
	return c
}

func (c *conn) enqueue(s *segment) {
	if len(c.unsent) == 0 {
		c.w.network.writers = append(c.w.network.writers, c)
	}
	s.from, s.seq = c, c.sent
	c.unsent, c.sent, c.inFlight = append(c.unsent, s), c.sent+1, c.inFlight+1
	c.w.wake()
}

func (c *conn) delivered() {
	c.inFlight--
	c.heard() // the acknowledgment
	c.release()
}

// release lets the process forget a connection that has nothing more to tell its peer.
func (c *conn) release() {
	if c.err != nil || c.closed && c.inFlight == 0 {
		c.process.conns = slices.DeleteFunc(c.process.conns, func(other *conn) bool { return other == c })
	}
}

func (c *conn) receive(s *segment) {
	switch {
	case s.kind == refusal:
		c.fail(syscall.ECONNREFUSED)
	case s.kind == reset && c.eof:
		c.fail(syscall.EPIPE)
	case s.kind == reset:
		c.fail(syscall.ECONNRESET)
	case c.closed && s.kind == data:
		c.abort()
	case !c.closed:
		c.established, c.eof, c.buf = true, s.kind == fin, append(c.buf, s.data...)
		c.received++
		c.heard()
		if next := c.early[c.received]; next != nil {
			delete(c.early, c.received)
			c.w.schedule(c.w.now(), func() { c.w.arrive(next) })
		}
		c.changed.Broadcast()
	}
}

// discardEarly gives up the segments that wait for a gap to be filled.
func (c *conn) discardEarly() {
	for _, seq := range slices.Sorted(maps.Keys(c.early)) {
		s := c.early[seq]
		c.w.schedule(c.w.now(), func() { c.w.lose(s, recording.Closed) })
	}
	clear(c.early)
}

func (c *conn) fail(err error) {
	c.err = err
	c.discardEarly()
	c.release()
	c.changed.Broadcast()
}

// abort ends the connection with a reset.
func (c *conn) abort() {
	if c.err == nil {
		c.enqueue(&segment{kind: reset})
		c.fail(net.ErrClosed)
	}
}

// wait blocks until something about the connection changes, or the deadline passes.
func (c *conn) wait(deadline time.Time) {
	if !deadline.IsZero() {
		defer time.AfterFunc(time.Until(deadline), c.notify).Stop()
	}
	c.changed.Wait()
}

func (c *conn) notify() {
	c.w.mu.Lock()
	defer c.w.mu.Unlock()
	c.changed.Broadcast()
}

// unusable returns the error that takes precedence over any data that has arrived.
func (c *conn) unusable(deadline time.Time) error {
	switch {
	case c.process.crashed():
		c.process.slowDown(&c.failures)
		return c.process.crashError()
	case c.closed:
		return net.ErrClosed
	case !deadline.IsZero() && !time.Now().Before(deadline):
		return os.ErrDeadlineExceeded
	}
	return nil
}

// opError wraps an error as package net does.
func (c *conn) opError(op string, err error) error {
	if errno, ok := err.(syscall.Errno); ok {
		err = os.NewSyscallError(op, errno)
	}
	return &net.OpError{Op: op, Net: "tcp", Source: c.local, Addr: c.remote, Err: err}
}

func (c *conn) Read(p []byte) (int, error) {
	c.w.mu.Lock()
	defer c.w.mu.Unlock()
	for ; ; c.wait(c.readDeadline) {
		switch err := c.unusable(c.readDeadline); {
		case err != nil:
			return 0, c.opError("read", err)
		case len(c.buf) > 0 || len(p) == 0:
			n := min(len(p), len(c.buf))
			if n > 1 && c.random.IntN(shortReadEvery) == 0 {
				n = 1 + c.random.IntN(n-1)
			}
			c.consume(copy(p, c.buf[:n]))
			return n, nil
		case c.eof || c.errReported:
			return 0, io.EOF
		case c.err != nil:
			return 0, c.report("read")
		}
	}
}

// report returns the error that ended the connection. As on Linux, later reads get EOF, and later writes EPIPE.
func (c *conn) report(op string) error {
	c.errReported = true
	return c.opError(op, c.err)
}

func (c *conn) consume(n int) {
	if c.peer.unread >= window {
		c.peer.changed.Broadcast()
	}
	c.buf, c.peer.unread = c.buf[n:], c.peer.unread-n
}

func (c *conn) Write(p []byte) (int, error) {
	c.w.mu.Lock()
	defer c.w.mu.Unlock()
	for ; ; c.wait(c.writeDeadline) {
		switch err := c.unusable(c.writeDeadline); {
		case err != nil:
			return 0, c.opError("write", err)
		case c.writeClosed || c.errReported:
			return 0, c.opError("write", syscall.EPIPE)
		case c.err != nil:
			return 0, c.report("write")
		case len(p) == 0:
			return 0, nil
		case c.unread >= window:
			continue
		}
		if len(c.unsent) == 0 || c.unsent[len(c.unsent)-1].kind != data {
			var stack []uintptr
			if c.labels.NeedsStack(c.dialed) {
				stack = make([]uintptr, 32)
				stack = stack[:runtime.Callers(2, stack)]
			}
			c.enqueue(&segment{kind: data, stack: stack})
		}
		s := c.unsent[len(c.unsent)-1]
		s.data, c.unread = append(s.data, p...), c.unread+len(p)
		return len(p), nil
	}
}

// change applies f to a connection that has not been closed, and wakes its blocked calls.
func (c *conn) change(op string, f func()) error {
	c.w.mu.Lock()
	defer c.w.mu.Unlock()
	if c.process.crashed() { // an error here would often end the whole test, in code that expects none
		return nil
	}
	if c.closed {
		return c.opError(op, net.ErrClosed)
	}
	f()
	c.changed.Broadcast()
	return nil
}

func (c *conn) shutDown() {
	if !c.writeClosed && c.err == nil {
		c.enqueue(&segment{kind: fin})
	}
	c.writeClosed = true
}

// CloseWrite is as in [net.TCPConn].
func (c *conn) CloseWrite() error { return c.change("close", c.shutDown) }

func (c *conn) Close() error { return c.change("close", c.close) }

func (c *conn) close() {
	if len(c.buf) > 0 { // as on Linux, the peer learns that its data was not read
		c.abort()
	}
	c.shutDown()
	c.closed = true
	c.consume(len(c.buf))
	c.discardEarly()
	c.release()
}

func (c *conn) LocalAddr() net.Addr  { return c.local }
func (c *conn) RemoteAddr() net.Addr { return c.remote }

func (c *conn) SetDeadline(t time.Time) error {
	return c.change("set", func() { c.readDeadline, c.writeDeadline = t, t })
}

func (c *conn) SetReadDeadline(t time.Time) error {
	return c.change("set", func() { c.readDeadline = t })
}

func (c *conn) SetWriteDeadline(t time.Time) error {
	return c.change("set", func() { c.writeDeadline = t })
}
