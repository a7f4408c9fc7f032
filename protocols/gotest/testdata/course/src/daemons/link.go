package daemons

import (
	"bytes"
	"encoding/gob"
	"net"
	"sync"
)

// A Handler serves a request. The end name is empty except in an RPC that a daemon sends to a peer.
type Handler func(end, method string, body []byte) ([]byte, bool)

type message struct {
	ID          int
	IsReply, OK bool
	End, Method string
	Body        []byte
}

// A Link carries calls in both directions between the tester and a daemon.
type Link struct {
	conn   net.Conn
	Closed chan struct{} // closed when the other side is gone

	mu      sync.Mutex
	buf     bytes.Buffer
	encoder *gob.Encoder // writes to buf
	lastID  int
	waiting map[int]chan message
}

func NewLink(conn net.Conn, handle Handler) *Link {
	l := &Link{conn: conn, Closed: make(chan struct{}), waiting: map[int]chan message{}}
	l.encoder = gob.NewEncoder(&l.buf)
	go l.read(handle)
	return l
}

// Call returns the other side's reply, or false if it has none or is gone.
func (l *Link) Call(end, method string, body []byte) ([]byte, bool) {
	replies := make(chan message, 1)
	l.mu.Lock()
	l.lastID++
	id := l.lastID
	l.waiting[id] = replies
	l.mu.Unlock()
	l.write(message{ID: id, End: end, Method: method, Body: body})
	select {
	case reply := <-replies:
		return reply.Body, reply.OK
	case <-l.Closed:
		return nil, false
	}
}

func (l *Link) write(m message) {
	l.mu.Lock()
	defer l.mu.Unlock()
	l.buf.Reset()
	if err := l.encoder.Encode(m); err != nil {
		panic(err)
	}
	if _, err := l.conn.Write(l.buf.Bytes()); err != nil {
		l.conn.Close() // which ends read, and so every call
	}
}

func (l *Link) read(handle Handler) {
	defer close(l.Closed)
	defer l.conn.Close()
	decoder := gob.NewDecoder(l.conn)
	for {
		var m message
		if decoder.Decode(&m) != nil {
			return
		}
		if m.IsReply {
			l.mu.Lock()
			l.waiting[m.ID] <- m
			delete(l.waiting, m.ID)
			l.mu.Unlock()
			continue
		}
		go func() {
			body, ok := handle(m.End, m.Method, m.Body)
			l.write(message{ID: m.ID, IsReply: true, OK: ok, Body: body})
		}()
	}
}
