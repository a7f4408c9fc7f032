package label

import (
	"bytes"
	"encoding/binary"
)

// A cursor reads binary data. After the first failure, all reads return zero values.
type cursor struct {
	data   []byte
	failed bool
	short  bool // the failure was that the data ended
}

func (c *cursor) more() bool { return !c.failed && len(c.data) > 0 }

func (c *cursor) take(n uint64) []byte {
	if !c.failed && n > uint64(len(c.data)) {
		c.failed, c.short = true, true
	}
	if c.failed {
		return nil
	}
	taken := c.data[:n]
	c.data = c.data[n:]
	return taken
}

func (c *cursor) bigEndian(size uint64) (n uint64) {
	c.failed = c.failed || size > 8
	for _, b := range c.take(size) {
		n = n<<8 | uint64(b)
	}
	return n
}

// terminated reads a string that ends with a zero byte. If the data ends first, it fails and returns what there is.
func (c *cursor) terminated() []byte {
	if c.failed {
		return nil
	}
	text, rest, found := bytes.Cut(c.data, []byte{0})
	c.data, c.failed, c.short = rest, !found, !found
	return text
}

func (c *cursor) varint() uint64 {
	n, size := binary.Uvarint(c.data)
	if c.failed = c.failed || size <= 0; c.failed {
		return 0
	}
	c.data = c.data[size:]
	return n
}

// fill appends data to a buffer until that has size bytes, and returns the rest.
func fill(buffer *[]byte, size int, data []byte) (rest []byte) {
	n := min(max(0, size-len(*buffer)), len(data))
	*buffer = append(*buffer, data[:n]...)
	return data[n:]
}
