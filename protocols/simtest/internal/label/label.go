// Package label names the messages of a TCP connection, without any configuration.
//
// It decodes HTTP/1, WebSocket, HTTP/2 with gRPC, gob with net/rpc, JSON-RPC, Redis and PostgreSQL. Any other message
// is named after the function that wrote it, with an excerpt if it is text or MessagePack.
//
// Of TLS, it tells the handshake from application data. A message with only handshake records is "TLS handshake", and a
// close_notify is "TLS close"; both have the role Control. An alert that ends a handshake is "TLS alert", with the role
// Error. A TLS 1.3 client may send a request before the server rejects its certificate.
//
// Labels end up in files that people share, so they hold no HTTP header, trailer or gRPC metadata, and no userinfo of a
// URL. The gRPC status code is the one exception. Two rules ensure this: a decoder that loses its place never resumes,
// and all payload text passes through a redactor. Bytes that the sender frames as payload are payload, though:
// a header that a program copies into a JSON body is shown like the rest of that body.
//
// Labels hold no password of Redis or PostgreSQL either. Commands and statements that can carry one are cut short, and
// the replies to them, which may quote it, are reduced to their status.
package label

import (
	"bytes"
	"cmp"

	"quorumlab/protocols/internal/recording"
)

// Limits, in bytes.
const (
	nameMax   = 80
	detailMax = 160
	lineMax   = 16 << 10 // of an HTTP/1 line, and of the start of a stream in which to recognize a protocol
	valueMax  = 16 << 20 // of a gob or JSON value, which is buffered until it is complete

	excerptMax = 512 // of the start of a Redis or PostgreSQL value, from which its excerpt is made
)

// pendingMax limits the Redis or PostgreSQL requests that await a response. After more, responses lose their names.
const pendingMax = 1 << 16

// depthMax limits the nesting of decoded values.
const depthMax = 100

// A Label describes one message. Name has 1 to 80 bytes and Detail up to 160, both of printable UTF-8.
type Label struct {
	Role         recording.Role
	Name, Detail string
}

// A Conn labels both directions of one connection. The zero value is ready. It is not safe for concurrent use.
type Conn struct {
	dialer, listener direction

	http    bool              // some of the bytes were HTTP, so undecoded bytes may be headers
	methods []string          // of the HTTP/1 requests that have no final response yet
	calls   map[string]string // the method of each JSON-RPC request that has no response yet, by ID
	request string            // the function that wrote the dialer's last undecoded message
	callers map[callStack]string
}

// A direction is what one end writes. Each is recognized separately, because either end may write first.
type direction struct {
	decoder decoder // nil if the protocol is unknown
	start   []byte  // the bytes so far, until decided
	decided bool
	text    redactor // of undecoded bytes
	guard   passwordGuard
}

// A decoder follows one direction of a protocol.
type decoder interface {
	// decode adds the next bytes to m. It returns false if it can't follow the stream any further.
	decode(m *message, data []byte) bool
}

// Describe labels a message, which may hold part of a request or several. Call it once for each message, in send order.
// stack is the result of runtime.Callers in the message's first Write. Describe neither changes nor keeps its arguments.
func (c *Conn) Describe(fromDialer bool, data []byte, stack []uintptr) Label {
	d := &c.listener
	if fromDialer {
		d = &c.dialer
	}
	m := message{stack: stack}
	c.decode(d, &m, data)
	if len(m.parts) == 0 {
		m.add(c.undecoded(fromDialer, stack), c.excerpt(d, data))
	}
	return m.label()
}

// NeedsStack reports whether the next message is likely to be named by its stack, which is expensive to take.
func (c *Conn) NeedsStack(fromDialer bool) bool {
	d := c.listener.decoder
	if fromDialer {
		d = c.dialer.decoder
	}
	_, encrypted := d.(*tlsRecords) // the stack also tells an alert from data
	return encrypted || d == nil && (fromDialer || c.request == "")
}

func (c *Conn) decode(d *direction, m *message, data []byte) {
	if !d.decided {
		d.start = append(d.start, data...)
		if d.decoder = c.recognize(d); d.decoder == nil && len(d.start) < lineMax {
			return
		}
		data, d.start, d.decided = d.start, nil, true
	}
	if d.decoder != nil {
		if d.text.stopped = true; !d.decoder.decode(m, data) {
			d.decoder = nil
		}
	}
}

func (c *Conn) recognize(d *direction) decoder {
	switch {
	case bytes.HasPrefix(d.start, []byte(http2Preface)):
		c.http = true
		return newHTTP2(true)
	case startsWithSettings(d.start):
		c.http = true
		return newHTTP2(false)
	case startsHTTP1(d.start):
		c.http = true
		return &http1{conn: c, direction: d}
	}
	if answer := c.recognizeAnswer(d); answer != nil {
		return answer
	}
	switch {
	case startsTLS(d.start):
		return &tlsRecords{session: &tlsSession{}, client: d.start[recordHeaderSize] == clientHello}
	case d == &c.dialer && startsRedis(d.start):
		c.listener.text.stopped = true // a reply may quote a password
		return &redisCommands{session: &redisSession{}}
	case d == &c.dialer && startsPostgres(d.start):
		c.listener.text.stopped = true
		return newPGClient(c)
	case startsGob(d.start):
		return &gobStream{fromDialer: d == &c.dialer}
	case startsJSONRPC(d.start):
		return &jsonRPC{conn: c}
	}
	return nil
}

// recognizeAnswer recognizes a server by its client's protocol, and gives the two decoders one session.
func (c *Conn) recognizeAnswer(d *direction) decoder {
	switch client := c.opposite(d).decoder.(type) {
	case *tlsRecords:
		if client.client && answersTLS(d.start) {
			return &tlsRecords{session: client.session}
		}
	case *redisCommands:
		if answersRedis(d.start) {
			return &redisReplies{session: client.session}
		}
	case *pgClient:
		return &pgServer{session: client.session}
	}
	return nil
}

func (c *Conn) opposite(d *direction) *direction {
	if d == &c.dialer {
		return &c.listener
	}
	return &c.dialer
}

func (c *Conn) undecoded(fromDialer bool, stack []uintptr) *item {
	unnamed := "data"
	if _, ok := c.dialer.decoder.(*tlsRecords); ok {
		unnamed = "TLS data"
	}
	switch {
	case fromDialer:
		c.request = c.caller(stack)
		return &item{role: recording.Request, name: cmp.Or(c.request, unnamed)}
	case c.request != "":
		return &item{role: recording.Response, name: withSuffix(c.request, " response")}
	}
	return &item{role: recording.Response, name: cmp.Or(c.caller(stack), unnamed)}
}

// excerpt returns the detail of undecoded bytes.
func (c *Conn) excerpt(d *direction, data []byte) string {
	if !c.http {
		text := c.guardedText(d, data)
		if c.http = d.text.sawHTTP; text == "" && !c.http && d.decoder == nil {
			text = messagePack(data)
		}
		if text != "" {
			return text
		}
	}
	return size(len(data))
}

// guardedText returns the excerpt of undecoded text. It ends the excerpts of both directions where a password may follow.
func (c *Conn) guardedText(d *direction, data []byte) string {
	if c.dialer.text.stopped && c.listener.text.stopped {
		return d.text.next(data)
	}
	n, found := d.guard.find(data)
	text := d.text.next(data[:n])
	if !found {
		return text
	}
	c.dialer.text.stopped, c.listener.text.stopped = true, true
	d.text.next(data[n:]) // it still looks for HTTP
	if text == "" {
		return ""
	}
	return text + " …"
}
