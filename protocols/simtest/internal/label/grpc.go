package label

import (
	"encoding/binary"
	"math"
	"math/bits"
	"strconv"
	"strings"

	"quorumlab/protocols/internal/recording"
)

var grpcCodes = strings.Fields(`OK Canceled Unknown InvalidArgument DeadlineExceeded NotFound AlreadyExists
	PermissionDenied ResourceExhausted FailedPrecondition Aborted OutOfRange Unimplemented Internal Unavailable DataLoss
	Unauthenticated`)

// grpcRequest names a call of "/shop.v1.Bank/Charge" "Bank/Charge".
func grpcRequest(path string) *item {
	path = strings.TrimPrefix(redact([]byte(path)), "/")
	service, _, _ := strings.Cut(path, "/")
	return &item{role: recording.Request, name: path[strings.LastIndexByte(service, '.')+1:]}
}

// grpcStatus names a response. The status message is a trailer, so it is left out.
func grpcStatus(code int) item {
	switch {
	case code == 0:
		return item{role: recording.Response, name: "OK"}
	case code < len(grpcCodes):
		return item{role: recording.Error, name: grpcCodes[code]}
	}
	return item{role: recording.Error, name: "gRPC status " + strconv.Itoa(code)}
}

// grpcMessages follows the length-prefixed messages in one direction of a call.
type grpcMessages struct {
	buffer []byte // the unfinished message
	skip   int64  // bytes left of a message that is too long to show
}

// next formats the messages that the next bytes complete.
func (g *grpcMessages) next(data []byte) string {
	const prefixSize = 5
	var values list
	for g.buffer = append(g.buffer, data...); ; {
		skipped := min(g.skip, int64(len(g.buffer)))
		if g.buffer, g.skip = g.buffer[skipped:], g.skip-skipped; len(g.buffer) < prefixSize {
			break
		}
		n := int64(binary.BigEndian.Uint32(g.buffer[1:]))
		if compressed := g.buffer[0] != 0; compressed || n > lineMax {
			values.add("(" + size(int(n)) + ")")
		} else if int64(len(g.buffer)) < prefixSize+n {
			break
		} else {
			values.add(grpcValue(g.buffer[prefixSize:][:n]))
		}
		g.skip = prefixSize + n
	}
	return values.String() + " "
}

func grpcValue(data []byte) string {
	if value, ok := protobuf(data, 0); ok {
		return value
	}
	if isText(data) { // a JSON codec
		return redact(data)
	}
	return quote(data)
}

// protobuf formats a message without its schema, by field number: {1="order-7" 2=20}.
func protobuf(data []byte, depth int) (string, bool) {
	var fields list
	c := cursor{data: data, failed: depth > depthMax}
	for c.more() {
		tag, value := c.varint(), ""
		switch tag & 7 {
		case 0:
			value = strconv.FormatInt(int64(c.varint()), 10)
		case 1:
			n := bits.ReverseBytes64(c.bigEndian(8))
			value = fixedWidth(int64(n), math.Float64frombits(n), 64)
		case 2:
			value = protobufBytes(c.take(c.varint()), depth)
		case 5:
			n := bits.ReverseBytes32(uint32(c.bigEndian(4)))
			value = fixedWidth(int64(int32(n)), float64(math.Float32frombits(n)), 32)
		}
		c.failed = c.failed || value == "" || tag>>3 == 0
		fields.add(strconv.FormatUint(tag>>3, 10) + "=" + value)
	}
	return "{" + fields.String() + "}", !c.failed
}

// protobufBytes guesses whether a field is a string or a message. The tag of a message's first string is a newline.
func protobufBytes(data []byte, depth int) string {
	if len(data) > 0 && (data[0] == '\n' || !isText(data)) {
		if value, ok := protobuf(data, depth+1); ok {
			return value
		}
	}
	return quote(data)
}

// fixedWidth guesses whether a field is an integer or a float.
func fixedWidth(n int64, f float64, bitSize int) string {
	if 1e-9 < math.Abs(f) && math.Abs(f) < 1e15 {
		return strconv.FormatFloat(f, 'g', -1, bitSize)
	}
	return strconv.FormatInt(n, 10)
}
