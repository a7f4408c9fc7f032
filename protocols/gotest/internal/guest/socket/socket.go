// Package socket serves net.Listen and net.Dial from memory. Importing it is enough. An address is only a name, so nothing is looked
// up, and nothing outside the run can be reached. Deadlines are ignored.
package socket

import (
	"errors"
	"io"
	"net"
	"time"

	"quorumlab/protocols/gotest/internal/guest/kernel"
)

var listeners = map[string]*listener{}

func init() { kernel.Listen, kernel.Dial = listen, dial }

// A queue never blocks its writer.
type queue[T any] struct {
	items  []T
	closed bool
	ready  chan struct{}
}

func newQueue[T any]() *queue[T] { return &queue[T]{ready: make(chan struct{}, 1)} }

func (q *queue[T]) signal() {
	select {
	case q.ready <- struct{}{}:
	default:
	}
}

func (q *queue[T]) put(item T) {
	q.items = append(q.items, item)
	q.signal()
}

func (q *queue[T]) close() {
	q.closed = true
	q.signal()
}

// wait reports whether there is an item, once that is known.
func (q *queue[T]) wait() bool {
	for len(q.items) == 0 && !q.closed {
		<-q.ready
	}
	return len(q.items) > 0
}

func (q *queue[T]) drop() {
	clear(q.items[:1])
	q.items = q.items[1:]
}

// closeAtExit closes a socket when a process is killed, as its kernel would.
func closeAtExit(process *kernel.Process, socket io.Closer) {
	if process != nil {
		process.AtExit = append(process.AtExit, func() { _ = socket.Close() }) // it can't fail
	}
}

type address string

func (a address) Network() string { return "memory" }
func (a address) String() string  { return string(a) }

type listener struct {
	address
	process *kernel.Process
	conns   *queue[*conn]
}

// listen replaces an earlier listener, since every server of a test may ask for the same port.
func listen(name string) (any, error) {
	l := &listener{address(name), kernel.Running.Process, newQueue[*conn]()}
	listeners[name] = l
	closeAtExit(l.process, l)
	return l, nil
}

func (l *listener) Accept() (net.Conn, error) {
	if !l.conns.wait() {
		return nil, net.ErrClosed
	}
	defer l.conns.drop()
	return l.conns.items[0], nil
}

func (l *listener) Close() error {
	l.conns.close()
	return nil
}

func (l *listener) Addr() net.Addr { return l.address }

func dial(name string) (any, error) {
	l := listeners[name]
	if l == nil || l.conns.closed {
		return nil, errors.New("dial " + name + ": nothing in this run listens there, and quorumlab gotest has no network")
	}
	out, in := newQueue[chunk](), newQueue[chunk]()
	client, server := &conn{l.address, in, out}, &conn{l.address, out, in}
	closeAtExit(kernel.Running.Process, client)
	closeAtExit(l.process, server)
	l.conns.put(server)
	return client, nil
}

// A chunk is the bytes of one write, and the RPC that the writer was working on. Its reader takes that over.
type chunk struct {
	data []byte
	call any
}

type conn struct {
	address
	in, out *queue[chunk]
}

func (c *conn) Read(p []byte) (int, error) {
	if !c.in.wait() {
		return 0, io.EOF
	}
	first := &c.in.items[0]
	n := copy(p, first.data)
	first.data, kernel.Running.Call = first.data[n:], first.call
	if len(first.data) == 0 {
		c.in.drop()
	}
	return n, nil
}

func (c *conn) Write(p []byte) (int, error) {
	if c.out.closed {
		return 0, net.ErrClosed
	}
	c.out.put(chunk{append([]byte(nil), p...), kernel.Running.Call})
	return len(p), nil
}

func (c *conn) Close() error {
	c.in.items = nil
	c.in.close()
	c.out.close()
	return nil
}

func (c *conn) LocalAddr() net.Addr              { return c.address }
func (c *conn) RemoteAddr() net.Addr             { return c.address }
func (c *conn) SetDeadline(time.Time) error      { return nil }
func (c *conn) SetReadDeadline(time.Time) error  { return nil }
func (c *conn) SetWriteDeadline(time.Time) error { return nil }
