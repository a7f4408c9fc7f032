package label

import (
	"bytes"
	"encoding/binary"
	"strconv"
	"strings"

	"golang.org/x/net/http2/hpack"

	"quorumlab/protocols/internal/recording"
)

const (
	http2Preface    = "PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n"
	frameHeaderSize = 9
)

// Frame types and flags, from RFC 9113.
const (
	frameData         = 0
	frameHeaders      = 1
	frameReset        = 3
	frameSettings     = 4
	framePushPromise  = 5
	framePing         = 6
	frameGoAway       = 7
	frameWindowUpdate = 8
	frameContinuation = 9

	flagEndStream  = 0x01
	flagAck        = 0x01
	flagEndHeaders = 0x04
	flagPadded     = 0x08
	flagPriority   = 0x20
)

// http2 follows one direction of HTTP/2. It splits the frames itself, so that a test need not compile x/net's client
// and server along with its framer.
type http2 struct {
	client  bool
	preface int    // bytes of it to skip
	buffer  []byte // the unfinished frame
	block   *frame // the frame whose header block is unfinished
	headers *hpack.Decoder
	streams map[uint32]*stream
}

type frame struct {
	kind, flags byte
	stream      uint32
	payload     []byte
}

type stream struct {
	*item
	body redactor
	grpc *grpcMessages // nil in plain HTTP
}

func newHTTP2(client bool) *http2 {
	h := &http2{client: client, headers: hpack.NewDecoder(4096, nil), streams: map[uint32]*stream{}}
	if h.headers.SetAllowedMaxDynamicTableSize(valueMax); client {
		h.preface = len(http2Preface)
	}
	return h
}

// startsWithSettings recognizes the frame that a server begins with.
func startsWithSettings(data []byte) bool {
	return len(data) >= frameHeaderSize && data[0] == 0 && data[1] == 0 && data[2]%6 == 0 &&
		string(data[3:frameHeaderSize]) == "\x04\x00\x00\x00\x00\x00"
}

func (h *http2) decode(m *message, data []byte) bool {
	h.buffer, h.preface = append(h.buffer, data[h.preface:]...), 0
	for b := h.buffer; len(b) >= frameHeaderSize; b = h.buffer {
		end := frameHeaderSize + int(binary.BigEndian.Uint32(b)>>8)
		if len(b) < end {
			break
		}
		f := frame{b[3], b[4], binary.BigEndian.Uint32(b[5:]) &^ (1 << 31), b[frameHeaderSize:end]}
		if h.buffer = b[end:]; !f.trim() || !h.readFrame(m, f) {
			return false
		}
	}
	m.add(control("HTTP/2 frame"), "")
	return true
}

// trim leaves only the data or the header block in the payload, and reports whether the frame is long enough.
func (f *frame) trim() bool {
	var front, back int
	if (f.kind == frameData || f.kind == frameHeaders || f.kind == framePushPromise) && f.flags&flagPadded != 0 {
		if front = 1; len(f.payload) > 0 {
			back = int(f.payload[0])
		}
	}
	if f.kind == frameHeaders && f.flags&flagPriority != 0 {
		front += 5
	} else if f.kind == framePushPromise {
		front += 4
	}
	if front+back > len(f.payload) {
		return false
	}
	f.payload = f.payload[front : len(f.payload)-back]
	return true
}

func (h *http2) readFrame(m *message, f frame) bool {
	if (h.block != nil) != (f.kind == frameContinuation) {
		return false
	}
	switch f.kind {
	case frameHeaders, framePushPromise, frameContinuation:
		return h.readBlock(m, f)
	case frameData:
		if s := h.streams[f.stream]; s != nil && s.grpc != nil {
			m.add(s.item, s.grpc.next(f.payload))
		} else if s != nil {
			m.add(s.item, s.body.next(f.payload))
		}
		if f.flags&flagEndStream != 0 {
			delete(h.streams, f.stream)
		}
	case frameReset:
		delete(h.streams, f.stream)
		if h.client {
			m.add(control("HTTP/2 cancel"), "")
		} else if string(f.payload) == "\x00\x00\x00\x00" { // no error: the response is complete
			m.add(control("HTTP/2 end of stream"), "")
		} else {
			m.add(&item{role: recording.Error, name: "HTTP/2 stream reset"}, "")
		}
	default:
		m.add(control("HTTP/2 "+f.name()), "")
	}
	return true
}

func (f *frame) name() string {
	var ack string
	if f.flags&flagAck != 0 {
		ack = " ack"
	}
	switch f.kind {
	case frameSettings:
		return "settings" + ack
	case framePing:
		return "ping" + ack
	case frameGoAway:
		return "GOAWAY"
	case frameWindowUpdate:
		return "window update"
	}
	return "frame"
}

// readBlock collects a header block. Every block must be decoded, because later ones refer to its fields.
func (h *http2) readBlock(m *message, f frame) bool {
	if h.block == nil {
		h.block = &frame{f.kind, f.flags, f.stream, bytes.Clone(f.payload)}
	} else {
		h.block.payload = append(h.block.payload, f.payload...)
	}
	if f.flags&flagEndHeaders == 0 {
		return len(h.block.payload) <= valueMax
	}
	f, h.block = *h.block, nil
	fields, err := h.headers.DecodeFull(f.payload)
	if err != nil || f.kind == framePushPromise {
		return err == nil
	}
	ok := h.readFields(m, f.stream, fields)
	if f.flags&flagEndStream != 0 {
		delete(h.streams, f.stream)
	}
	return ok
}

func (h *http2) readFields(m *message, id uint32, fields []hpack.HeaderField) bool {
	s, query := h.streams[id], ""
	if s == nil || s.role == recording.Control { // the final response follows an interim one
		if s, query = newStream(fields); s == nil {
			return false
		}
		h.streams[id] = s
	}
	if code, err := strconv.ParseUint(field(fields, "grpc-status"), 10, 8); err == nil && !h.client {
		*s.item = grpcStatus(int(code))
	}
	m.add(s.item, query)
	return true
}

// newStream returns nil unless the fields begin a request or a response.
func newStream(fields []hpack.HeaderField) (s *stream, query string) {
	s = &stream{}
	method, path := field(fields, ":method"), field(fields, ":path")
	status, _ := strconv.Atoi(field(fields, ":status"))
	if kind, _, _ := strings.Cut(field(fields, "content-type"), "+"); kind == "application/grpc" {
		s.grpc = &grpcMessages{}
	}
	switch {
	case s.grpc != nil && status == 200:
		s.item = &item{role: recording.Response, name: "gRPC response"}
	case 100 <= status && status <= 999:
		s.item = httpResponse(status)
	case !isMethod(method) || path != "" && path != "*" && (path[0] != '/' || !isTarget(path)):
		return nil, ""
	case s.grpc != nil:
		s.item = grpcRequest(path)
	default:
		s.item, query = httpRequest(method, path)
	}
	for _, f := range fields {
		s.body.stopped = s.body.stopped || hidesBody(f.Name, f.Value)
	}
	return s, query
}

func field(fields []hpack.HeaderField, name string) string {
	for _, f := range fields {
		if f.Name == name {
			return f.Value
		}
	}
	return ""
}
