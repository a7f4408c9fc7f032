package label

import (
	"crypto/tls"
	"encoding/binary"
	"runtime"
	"strings"

	"quorumlab/protocols/internal/recording"
)

// Record types, handshake types and an extension, from RFC 8446.
const (
	recordCipherChange = 20
	recordAlert        = 21
	recordHandshake    = 22
	recordData         = 23

	clientHello = 1
	serverHello = 2

	extensionTicketModes = 45 // psk_key_exchange_modes: without it, a TLS 1.3 server sends no session ticket
)

// Sizes, in bytes.
const (
	recordHeaderSize = 5
	sealOverhead     = 1 + 16 // TLS 1.3 adds the real type and a tag to what it encrypts
	sealedAlertSize  = 2 + sealOverhead
	fullRecordSize   = 16<<10 + sealOverhead
)

// clientFlightMax is the number of messages in a TLS 1.3 client's last flight: Certificate, CertificateVerify, Finished.
const clientFlightMax = 3

// A tlsContent is what a record holds. TLS 1.3 disguises every encrypted record as application data, so there it is
// inferred from the record's position and size. That relies on what crypto/tls does: it gives each handshake message
// its own record, adds no padding, and sends no data before the handshake is over.
type tlsContent int

const (
	tlsHandshake tlsContent = iota
	tlsFailure              // an alert that ends the handshake
	tlsClose                // any later alert, which is nearly always close_notify
	tlsData
)

// A tlsSession is what the two directions know of the handshake.
type tlsSession struct {
	clientFinished, serverFinished bool // in TLS 1.3, the server's turn ends with its first record after the client's

	// TLS 1.3.
	finishedSize    int // of the record with a Finished; 0 in earlier versions, and before the ServerHello
	acceptsTickets  bool
	clientFlight    int // encrypted handshake messages so far
	certificateSize int // of the client's record with its Certificate; 0 unless the server asked for one
}

// tlsRecords names the messages that have only TLS's own records. It leaves the others to be named by their writer.
type tlsRecords struct {
	session   *tlsSession
	client    bool
	greeted   bool // the first record is over
	encrypted bool // a ChangeCipherSpec has passed

	// The current record.
	header  []byte // complete once it has recordHeaderSize bytes
	left    int
	content tlsContent
	body    []byte // up to lineMax bytes of a hello or an alert
}

func startsTLS(data []byte) bool {
	if len(data) <= recordHeaderSize || data[0] != recordHandshake {
		return false
	}
	knownVersion := data[1] == 3 && data[2] <= 4
	return knownVersion && (data[5] == clientHello || data[5] == serverHello)
}

// answersTLS recognizes the first byte of the reply to a ClientHello.
func answersTLS(data []byte) bool {
	return len(data) > 0 && (data[0] == recordHandshake || data[0] == recordAlert)
}

func (t *tlsRecords) decode(m *message, data []byte) bool {
	var has [tlsData + 1]bool
	var reason string
	for len(data) > 0 {
		if len(t.header) < recordHeaderSize {
			data = fill(&t.header, recordHeaderSize, data)
			if t.header[0] < recordCipherChange || t.header[0] > recordData {
				return false
			}
			if len(t.header) < recordHeaderSize {
				has[t.expected()] = true
				break
			}
			t.left = int(binary.BigEndian.Uint16(t.header[3:]))
			t.content = t.classify(m.stack)
		}
		has[t.content] = true
		data = t.readBody(data)
		if t.left == 0 {
			reason += t.endRecord()
		}
	}
	// Each message gets a new item, so that no name ends in "(continued)": the verdict of a run looks for TLSAlert.
	switch {
	case has[tlsFailure]:
		m.add(&item{role: recording.Error, name: TLSAlert}, reason)
	case has[tlsData]:
	case has[tlsHandshake]:
		m.add(control("TLS handshake"), "")
	case has[tlsClose]:
		m.add(control("TLS close"), "")
	}
	return true
}

func (t *tlsRecords) readBody(data []byte) (rest []byte) {
	n := min(t.left, len(data))
	if !t.greeted || t.header[0] == recordAlert {
		fill(&t.body, lineMax, data[:n])
	}
	t.left -= n
	return data[n:]
}

// endRecord returns the description of an alert that is not encrypted, and otherwise "".
func (t *tlsRecords) endRecord() (reason string) {
	switch kind := t.header[0]; {
	case kind == recordAlert && len(t.body) == 2:
		reason = strings.TrimPrefix(tls.AlertError(t.body[1]).Error(), "tls: ") + " "
	case kind == recordHandshake && !t.greeted:
		t.session.readHello(t.body)
	}
	t.greeted = true
	t.header, t.body = t.header[:0], nil
	return reason
}

// expected guesses the content of a record whose header is incomplete.
func (t *tlsRecords) expected() tlsContent {
	s, kind := t.session, t.header[0]
	mayBeSealedHandshake := s.finishedSize > 0 && (!s.clientFinished || !t.client && s.awaitsVerdict())
	switch {
	case kind == recordData && !mayBeSealedHandshake:
		return tlsData
	case kind == recordAlert && s.clientFinished && s.serverFinished:
		return tlsClose
	}
	return tlsHandshake
}

// classify returns the content of the record whose header is complete, and advances the handshake.
func (t *tlsRecords) classify(stack []uintptr) tlsContent {
	s := t.session
	switch kind := t.header[0]; {
	case kind == recordCipherChange:
		t.encrypted = true
		return tlsHandshake
	case kind == recordHandshake:
		if t.encrypted && s.finishedSize == 0 {
			s.finish(t.client)
		}
		return tlsHandshake
	case kind == recordAlert && s.clientFinished && s.serverFinished:
		return tlsClose
	case kind == recordAlert:
		return tlsFailure
	case s.finishedSize == 0:
		return tlsData
	case !s.clientFinished:
		return s.sealedHandshake(t.client, t.left)
	case !t.client && s.awaitsVerdict():
		s.serverFinished = true
		return s.verdict(t.left, stack)
	case t.left == sealedAlertSize:
		return alertOrData(stack, tlsClose)
	}
	return tlsData
}

func (s *tlsSession) finish(client bool) {
	if client {
		s.clientFinished = true
	} else {
		s.serverFinished = true
	}
}

// sealedHandshake classifies a TLS 1.3 record up to the client's Finished.
func (s *tlsSession) sealedHandshake(client bool, size int) tlsContent {
	if size == sealedAlertSize {
		return tlsFailure
	}
	if !client {
		return tlsHandshake
	}
	if s.certificateSize == 0 && size != s.finishedSize {
		s.certificateSize = size
	}
	if size != fullRecordSize { // a long certificate chain continues in the next record
		s.clientFlight++
	}
	s.clientFinished = size == s.finishedSize || s.clientFlight == clientFlightMax
	return tlsHandshake
}

// awaitsVerdict reports whether a TLS 1.3 server has yet to answer the client's certificate. The client doesn't wait
// for that, so it may send data on a connection whose handshake then fails.
func (s *tlsSession) awaitsVerdict() bool { return s.certificateSize > 0 && !s.serverFinished }

// verdict classifies the server's first record after the client's certificate.
func (s *tlsSession) verdict(size int, stack []uintptr) tlsContent {
	switch {
	case size == sealedAlertSize:
		return alertOrData(stack, tlsFailure)
	case s.acceptsTickets && size >= s.certificateSize: // a session ticket has the certificate in it
		return tlsHandshake
	}
	return tlsData
}

// alertOrData classifies a TLS 1.3 record with two bytes in it. A fatal alert, a close_notify and the data "ok" look
// alike, so the writer's stack decides. If that doesn't tell, the record is the alert that is likely at its position.
func alertOrData(stack []uintptr, likely tlsContent) tlsContent {
	var inAlert bool
	frames := runtime.CallersFrames(stack)
	for more := len(stack) > 0; more; {
		var frame runtime.Frame
		frame, more = frames.Next()
		switch frame.Function {
		case "crypto/tls.(*Conn).closeNotify":
			return tlsClose
		case "crypto/tls.(*Conn).sendAlertLocked":
			inAlert = true
		case "crypto/tls.(*Conn).Write": // which also starts the handshake, and so may send an alert
			if !inAlert {
				return tlsData
			}
		}
	}
	return likely
}

// readHello reads a ClientHello or a ServerHello. A HelloRetryRequest is a ServerHello with the final cipher suite.
func (s *tlsSession) readHello(body []byte) {
	c := cursor{data: body}
	kind := c.bigEndian(1)
	c.take(3 + 2 + 32)     // length, version and random
	c.take(c.bigEndian(1)) // session ID
	if kind == serverHello {
		switch uint16(c.bigEndian(2)) {
		case tls.TLS_AES_128_GCM_SHA256, tls.TLS_CHACHA20_POLY1305_SHA256:
			s.finishedSize = 4 + 32 + sealOverhead
		case tls.TLS_AES_256_GCM_SHA384:
			s.finishedSize = 4 + 48 + sealOverhead
		}
		return
	}
	c.take(c.bigEndian(2)) // cipher suites
	c.take(c.bigEndian(1)) // compression methods
	c.take(2)              // length of the extensions
	for c.more() {
		if c.bigEndian(2) == extensionTicketModes {
			s.acceptsTickets = true
		}
		c.take(c.bigEndian(2))
	}
}
