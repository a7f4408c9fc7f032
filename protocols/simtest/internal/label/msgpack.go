package label

import (
	"math"
	"slices"
	"strconv"
	"strings"
)

// messagePack formats the first map in a message that consists of whole MessagePack values, and otherwise returns "".
// One value may come before the map: hashicorp/raft sends the type of a request there, or the error of a response.
//
// Only numbers, booleans and the lengths of arrays are shown. The format is a guess, so strings could be anything.
func messagePack(data []byte) string {
	c := &cursor{data: data}
	var fields string
	for i := 0; c.more() && (i < 2 || fields != ""); i++ {
		if value := packedValue(c, 0); fields == "" && strings.HasPrefix(value, "{") {
			fields = unbraced(value)
		}
	}
	if c.failed {
		return ""
	}
	return fields
}

// packedValue returns "" for a value that is not shown.
func packedValue(c *cursor, depth int) string {
	c.failed = c.failed || depth > depthMax
	switch b := c.bigEndian(1); {
	case b < 0x80 || b >= 0xe0:
		return strconv.Itoa(int(int8(b)))
	case b < 0x90:
		return packedMap(c, b&0xf, depth)
	case b < 0xa0:
		return packedArray(c, b&0xf, depth)
	case b < 0xc0: // a short string
		c.take(b & 0x1f)
	case b == 0xc0: // nil
	case b == 0xc1:
		c.failed = true
	case b <= 0xc3:
		return strconv.FormatBool(b == 0xc3)
	case b <= 0xc6: // bytes
		c.take(c.bigEndian(1 << (b - 0xc4)))
	case b <= 0xc9: // an extension
		c.take(1 + c.bigEndian(1<<(b-0xc7)))
	case b == 0xca:
		return strconv.FormatFloat(float64(math.Float32frombits(uint32(c.bigEndian(4)))), 'g', -1, 32)
	case b == 0xcb:
		return strconv.FormatFloat(math.Float64frombits(c.bigEndian(8)), 'g', -1, 64)
	case b <= 0xcf:
		return strconv.FormatUint(c.bigEndian(1<<(b-0xcc)), 10)
	case b <= 0xd3:
		unused := 64 - 8<<(b-0xd0)
		return strconv.FormatInt(int64(c.bigEndian(1<<(b-0xd0)))<<unused>>unused, 10)
	case b <= 0xd8: // an extension of a fixed size
		c.take(1 + 1<<(b-0xd4))
	case b <= 0xdb: // a string
		c.take(c.bigEndian(1 << (b - 0xd9)))
	case b <= 0xdd:
		return packedArray(c, c.bigEndian(2<<(b-0xdc)), depth)
	default:
		return packedMap(c, c.bigEndian(2<<(b-0xde)), depth)
	}
	return ""
}

func packedArray(c *cursor, n uint64, depth int) string {
	for i := n; i > 0 && !c.failed; i-- {
		packedValue(c, depth+1)
	}
	return "[" + strconv.FormatUint(n, 10) + "]"
}

// packedMap reads a struct: a map whose keys are short words.
func packedMap(c *cursor, n uint64, depth int) string {
	var fields list
	for ; n > 0 && !c.failed; n-- {
		b := c.bigEndian(1)
		key := c.take(b & 0x1f)
		c.failed = c.failed || b&0xe0 != 0xa0 || slices.ContainsFunc(key, func(b byte) bool { return !isToken(b) })
		if value := packedValue(c, depth+1); value != "" && depth == 0 {
			fields.add(string(key) + "=" + value)
		}
	}
	if depth > 0 {
		return ""
	}
	return "{" + fields.String() + "}"
}
