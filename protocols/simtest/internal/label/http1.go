package label

import (
	"bytes"
	"math"
	"net/http"
	"strconv"
	"strings"

	"quorumlab/protocols/internal/recording"
)

// http1 follows HTTP/1 requests or responses. Package net/http can't do that, because its parser blocks on a reader.
type http1 struct {
	conn      *Conn
	direction *direction
	state     http1State
	line      []byte // the unfinished line, up to lineMax bytes

	// The current request or response.
	item    *item
	status  int   // 0 in a request
	left    int64 // bytes of the body or chunk; -1 without a declared length
	chunked bool
	body    redactor
	upgrade string // the protocol in its Upgrade header
}

type http1State int

const (
	startLine http1State = iota
	headerLine
	bodyBytes
	chunkSizeLine
	chunkEndLine
	trailerLine
	switched // to another protocol
)

func startsHTTP1(data []byte) bool {
	if len(data) == 0 || !isUpper(data[0]) {
		return false
	}
	line, _, complete := bytes.Cut(data, []byte("\n"))
	_, _, status, ok := parseStartLine(strings.TrimSuffix(string(line), "\r"))
	return ok && (complete || status > 0)
}

func parseStartLine(line string) (method, target string, status int, ok bool) {
	isVersion := func(word string) bool { return word == "HTTP/1.1" || word == "HTTP/1.0" }
	first, rest, _ := strings.Cut(line, " ")
	second, rest, _ := strings.Cut(rest, " ")
	if isVersion(first) {
		status, _ = strconv.Atoi(second)
		return "", "", status, 100 <= status && status <= 999
	}
	return first, second, 0, isVersion(rest) && isMethod(first) && isTarget(second)
}

func isMethod(word string) bool {
	return word != "" && strings.Trim(word, "ABCDEFGHIJKLMNOPQRSTUVWXYZ-_") == ""
}

func isTarget(word string) bool {
	return word != "" && !strings.ContainsFunc(word, func(r rune) bool { return r <= ' ' })
}

// httpRequest returns the item of a request, and the start of its detail.
func httpRequest(method, target string) (*item, string) {
	if !strings.HasPrefix(target, "/") || strings.HasPrefix(target, "//") {
		target = target[strings.LastIndexByte(target, '@')+1:]
	}
	path, query, _ := strings.Cut(target, "?")
	return &item{role: recording.Request, name: method + " " + redact([]byte(path))}, redact([]byte(query)) + " "
}

func httpResponse(status int) *item {
	it := &item{role: recording.Response, name: strconv.Itoa(status) + " " + http.StatusText(status)}
	if status >= 400 {
		it.role = recording.Error
	} else if isInterim(status) {
		it.role = recording.Control
	}
	return it
}

func isInterim(status int) bool { return status/100 == 1 && status != http.StatusSwitchingProtocols }

// hidesBody reports whether a header says that the body is compressed, or has trailers in it as gRPC-Web does.
func hidesBody(name, value string) bool {
	return name == "content-encoding" && value != "identity" ||
		name == "content-type" && strings.HasPrefix(value, "application/grpc-web")
}

func (h *http1) decode(m *message, data []byte) bool {
	for len(data) > 0 {
		if h.state == bodyBytes {
			data = h.readBody(m, data)
			continue
		}
		if h.state != startLine {
			m.add(h.item, "")
		}
		piece, rest, complete := bytes.Cut(data, []byte("\n"))
		h.line, data = append(h.line, piece[:min(len(piece), lineMax-len(h.line))]...), rest
		if !complete {
			break
		}
		line := strings.TrimSuffix(string(h.line), "\r")
		if h.line = h.line[:0]; !h.readLine(m, line) {
			return false
		}
		if h.state == switched {
			h.switchProtocols(m, data)
			break
		}
	}
	return true
}

func (h *http1) readBody(m *message, data []byte) (rest []byte) {
	n := min(h.left, int64(len(data)))
	m.add(h.item, h.body.next(data[:n]))
	if h.left -= n; h.left == 0 {
		if h.state = startLine; h.chunked {
			h.state = chunkEndLine
		}
	}
	return data[n:]
}

func (h *http1) readLine(m *message, line string) bool {
	switch h.state {
	case startLine:
		return line == "" || h.begin(m, line)
	case headerLine:
		if line != "" {
			return h.readHeader(line)
		}
		h.state = h.endHeaders()
	case chunkSizeLine:
		digits, _, _ := strings.Cut(line, ";")
		n, err := strconv.ParseUint(strings.TrimSpace(digits), 16, 63)
		if h.left, h.state = int64(n), bodyBytes; n == 0 {
			h.state = trailerLine
		}
		h.body.beginChunk()
		return err == nil
	case chunkEndLine:
		h.state = chunkSizeLine
		return line == ""
	case trailerLine:
		if line == "" {
			h.state = startLine
		}
	}
	return true
}

func (h *http1) begin(m *message, line string) bool {
	method, target, status, ok := parseStartLine(line)
	if !ok {
		return false
	}
	var query string
	if status > 0 {
		h.item = httpResponse(status)
	} else {
		h.item, query = httpRequest(method, target)
		h.conn.methods = append(h.conn.methods, method)
	}
	h.state, h.status, h.left, h.chunked, h.body = headerLine, status, -1, false, redactor{strict: status < 400}
	h.upgrade = ""
	m.add(h.item, query)
	return true
}

func (h *http1) readHeader(line string) bool {
	name, value, _ := strings.Cut(strings.ToLower(line), ":")
	switch value = strings.TrimSpace(value); {
	case name == "content-length":
		n, err := strconv.ParseUint(value, 10, 63)
		if err != nil || h.left >= 0 && h.left != int64(n) {
			return false
		}
		h.left = int64(n)
	case name == "transfer-encoding":
		h.chunked = true
		return value == "chunked"
	case name == "upgrade":
		h.upgrade = value
	case hidesBody(name, value):
		h.body.stopped = true
	}
	return true
}

// endHeaders decides how the body is framed, as in RFC 9112, section 6.3.
func (h *http1) endHeaders() http1State {
	var answered string
	if c := h.conn; h.status > 0 && !isInterim(h.status) && len(c.methods) > 0 {
		answered, c.methods = c.methods[0], c.methods[1:]
	}
	switch {
	case h.status == http.StatusSwitchingProtocols || answered == "CONNECT" && h.status/100 == 2:
		return switched
	case isInterim(h.status) || answered == "HEAD" || h.status == http.StatusNoContent || h.status == http.StatusNotModified:
		return startLine
	case h.chunked:
		return chunkSizeLine
	case h.left == 0 || h.left < 0 && h.status == 0:
		return startLine
	case h.left < 0:
		h.left = math.MaxInt64
	}
	return bodyBytes
}

// switchProtocols has both directions recognized again, after an upgrade or the CONNECT of rpc.DialHTTP. WebSocket
// frames have no signature, so only the upgrade announces them.
func (h *http1) switchProtocols(m *message, rest []byte) {
	toWebSocket := h.status == http.StatusSwitchingProtocols && h.upgrade == "websocket"
	for _, d := range []*direction{&h.conn.dialer, &h.conn.listener} {
		if old, ok := d.decoder.(*http1); ok && (old == h || old.state == startLine && len(old.line) == 0) {
			*d = direction{}
			if toWebSocket {
				d.decoder, d.decided = &webSocket{client: d != h.direction}, true
			}
		}
	}
	if len(m.parts) == partsMax { // bounds the recursion
		h.direction.decided = true
	}
	h.conn.decode(h.direction, m, rest)
}
