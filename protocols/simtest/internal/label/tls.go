package label

import "encoding/binary"

// Record types, from RFC 8446.
const (
	recordAlert     = 21
	recordHandshake = 22
	recordData      = 23
)

// tlsRecords names the messages that have only TLS's own records. It leaves the others to be named by their writer.
type tlsRecords struct {
	header []byte // the unfinished header of a record
	kind   byte
	left   int // bytes of the current record
}

func startsTLS(data []byte) bool {
	return len(data) >= 6 && data[0] == recordHandshake && data[1] == 3 && data[2] <= 4 && (data[5] == 1 || data[5] == 2)
}

func (t *tlsRecords) decode(m *message, data []byte) bool {
	var name string
	for len(data) > 0 {
		n := min(t.left, len(data))
		if t.left, data = t.left-n, data[n:]; n == 0 {
			if t.header, data = append(t.header, data[0]), data[1:]; len(t.header) < 5 {
				continue
			}
			t.kind, t.left, t.header = t.header[0], int(binary.BigEndian.Uint16(t.header[3:])), t.header[:0]
		}
		// TLS 1.3 disguises the rest of a handshake as data, so data after a hello is not the program's.
		switch {
		case t.kind == recordHandshake:
			name = "TLS handshake"
		case t.kind == recordData && name == "":
			name = "data"
		case t.kind == recordAlert && name == "":
			name = "TLS alert"
		}
	}
	if name != "" && name != "data" {
		m.add(control(name), "")
	}
	return true
}
