package label

import (
	"encoding/binary"
	"strconv"
	"strings"

	"quorumlab/protocols/internal/recording"
)

// Opcodes and header bits, from RFC 6455 and RFC 7692.
const (
	opContinuation = 0
	opText         = 1
	opBinary       = 2
	opClose        = 8
	opPing         = 9
	opPong         = 10

	bitFinal      = 0x80 // in the first byte
	bitCompressed = 0x40
	bitsReserved  = 0x30
	bitsOpcode    = 0x0f
	bitMasked     = 0x80 // in the second byte
	bitsLength    = 0x7f

	shortLengthMax = 125 // also the limit of a control frame
	maskSize       = 4
)

var opcodeNames = map[byte]string{opText: "text", opBinary: "binary", opClose: "close", opPing: "ping", opPong: "pong"}

// webSocket follows one direction of a WebSocket.
type webSocket struct {
	client bool

	// The current frame.
	header       []byte
	inPayload    bool
	length, read uint64 // of the payload
	control      []byte // the payload of a control frame, which may come between the fragments of a message

	// The current text or binary message.
	item       *item // nil between messages
	compressed bool
	total      int // bytes so far
	text       redactor
	shown      bool // some of its text
}

func (w *webSocket) opcode() byte    { return w.header[0] & bitsOpcode }
func (w *webSocket) isControl() bool { return w.opcode() >= opClose }
func (w *webSocket) isFinal() bool   { return w.header[0]&bitFinal != 0 }
func (w *webSocket) isMasked() bool  { return w.header[1]&bitMasked != 0 }

func (w *webSocket) decode(m *message, data []byte) bool {
	for len(data) > 0 {
		if !w.inPayload {
			data = fill(&w.header, 2, data)
			data = fill(&w.header, w.headerSize(), data)
			if len(w.header) < w.headerSize() {
				m.add(control("WebSocket frame"), "")
				break
			}
			if !w.isValid() {
				return false
			}
			w.beginFrame()
		}
		data = w.readPayload(m, data)
		if w.read == w.length {
			w.endFrame(m)
		}
	}
	return true
}

// headerSize returns the size of the current header, as far as its bytes so far tell.
func (w *webSocket) headerSize() int {
	switch {
	case len(w.header) < 2:
		return 2
	case w.isMasked():
		return 2 + w.lengthSize() + maskSize
	}
	return 2 + w.lengthSize()
}

// lengthSize returns the size of the extended payload length.
func (w *webSocket) lengthSize() int {
	switch w.header[1] & bitsLength {
	case shortLengthMax + 1:
		return 2
	case shortLengthMax + 2:
		return 8
	}
	return 0
}

// isValid checks the header strictly, so that other bytes after an upgrade are not shown as text.
func (w *webSocket) isValid() bool {
	switch {
	case w.header[0]&bitsReserved != 0 || w.isMasked() != w.client:
		return false
	case w.opcode() == opContinuation:
		return w.item != nil
	case opcodeNames[w.opcode()] == "":
		return false
	case w.isControl():
		return w.isFinal() && w.lengthSize() == 0
	}
	return w.item == nil
}

func (w *webSocket) beginFrame() {
	w.inPayload, w.read = true, 0
	w.length = uint64(w.header[1] & bitsLength)
	if w.lengthSize() > 0 {
		c := cursor{data: w.header[2:]}
		w.length = c.bigEndian(uint64(w.lengthSize()))
	}
	if w.opcode() != opText && w.opcode() != opBinary {
		return
	}
	w.item = &item{role: recording.Response, name: "WebSocket " + opcodeNames[w.opcode()]}
	if w.client {
		w.item.role = recording.Request
	}
	w.compressed = w.header[0]&bitCompressed != 0
	w.text = redactor{stopped: w.compressed || w.opcode() == opBinary}
	w.total, w.shown = 0, false
}

func (w *webSocket) readPayload(m *message, data []byte) (rest []byte) {
	const pieceMax = 4 << 10 // bounds the unmasked copy
	n := int(min(w.length-w.read, uint64(len(data)), pieceMax))
	switch {
	case w.isControl():
		w.control = append(w.control, w.unmasked(data[:n])...)
		if w.read+uint64(n) < w.length {
			m.add(control("WebSocket frame"), "")
		}
	case w.text.stopped:
		w.total += n
		m.add(w.item, "")
	default:
		w.total += n
		w.showText(m, w.unmasked(data[:n]))
	}
	w.read += uint64(n)
	return data[n:]
}

// unmasked returns the next bytes of the payload, without changing its argument.
func (w *webSocket) unmasked(piece []byte) []byte {
	if !w.isMasked() {
		return piece
	}
	mask, plain := w.header[len(w.header)-maskSize:], make([]byte, len(piece))
	for i, b := range piece {
		plain[i] = b ^ mask[(w.read+uint64(i))%maskSize]
	}
	return plain
}

func (w *webSocket) showText(m *message, text []byte) {
	excerpt := w.text.next(text)
	w.shown = w.shown || strings.TrimSpace(excerpt) != ""
	m.add(w.item, excerpt)
}

func (w *webSocket) endFrame(m *message) {
	switch {
	case w.opcode() == opClose && len(w.control) >= 2:
		code := strconv.Itoa(int(binary.BigEndian.Uint16(w.control)))
		m.add(control("WebSocket close"), code+" "+redact(w.control[2:]))
	case w.isControl():
		m.add(control("WebSocket "+opcodeNames[w.opcode()]), "")
	case w.isFinal():
		w.endMessage(m)
	}
	w.inPayload = false
	w.header, w.control = w.header[:0], w.control[:0]
}

func (w *webSocket) endMessage(m *message) {
	w.showText(m, []byte("\n")) // releases what the redactor withholds
	if w.compressed {
		m.add(w.item, size(w.total)+", compressed")
	} else if !w.shown {
		m.add(w.item, size(w.total))
	}
	w.item = nil
}
