package natsfiles

import (
	"bytes"
	"crypto/sha256"
	"encoding/binary"
	"fmt"
	"hash"
	"regexp"

	"github.com/minio/highwayhash"
)

// A block is a series of records, with little-endian numbers:
//
//	length(4) sequence(8) time(8) subject length(2) subject [header length(4) header] data checksum(8)
//
// The checksum covers everything but the three lengths.
const (
	prefixBytes   = 22
	checksumBytes = 8
	subjectMax    = 512 // more than the journal uses; it keeps the search for an intact record linear

	headerBit    = 1 << 31 // in the length: the record has a header
	tombstoneBit = 1 << 62 // in the sequence: the record deletes the message with that sequence
	erasedBit    = 1 << 63 // in the sequence: the record only uses up that sequence
)

// validSubject matches the subjects that the journal and NATS's object store use.
var validSubject = regexp.MustCompile(`^[A-Za-z0-9$_=-]+(\.[A-Za-z0-9_=-]+)+$`)

// A record is a message or a tombstone.
type record struct {
	seq          uint64 // with its flags
	time         uint64 // ns since 1970
	subject      string
	header, data []byte
}

func (r record) isMessage() bool { return r.seq&(tombstoneBit|erasedBit) == 0 }

// isMarker reports whether a message says that its document is deleted.
func (r record) isMarker() bool { return bytes.Contains(r.header, []byte(MarkerHeader+":")) }

// A checksummer computes the checksums of one file.
type checksummer struct{ hash.Hash64 }

func newChecksummer(name string) checksummer {
	key := sha256.Sum256([]byte(name))
	h, err := highwayhash.New64(key[:])
	if err != nil {
		panic(err) // the key has the required 32 bytes
	}
	return checksummer{h}
}

func blockChecksummer(stream string, block int) checksummer {
	return newChecksummer(fmt.Sprintf("%s-%d", stream, block))
}

func (c checksummer) of(parts ...[]byte) []byte {
	c.Reset()
	for _, part := range parts {
		c.Write(part)
	}
	return c.Sum(nil)
}

// claimed returns what the bytes at the start of b say about their record, without checking it. The subject is "" unless it is valid.
func claimed(b []byte) (r record, length uint32) {
	if len(b) < prefixBytes {
		return record{}, 0
	}
	le := binary.LittleEndian
	r = record{seq: le.Uint64(b[4:]), time: le.Uint64(b[12:])}
	end := prefixBytes + int(le.Uint16(b[20:]))
	if end <= min(len(b), prefixBytes+subjectMax) && validSubject.Match(b[prefixBytes:end]) {
		r.subject = string(b[prefixBytes:end])
	}
	return r, le.Uint32(b)
}

// decode returns the record at the start of b and its size, which is 0 if the record is not intact.
func (c checksummer) decode(b []byte) (r record, size int) {
	if len(b) < prefixBytes {
		return record{}, 0
	}
	return c.decodeAs(b, binary.LittleEndian.Uint32(b))
}

// decodeAs is like decode, with a given value for the record's length.
func (c checksummer) decodeAs(b []byte, length uint32) (r record, size int) {
	r, _ = claimed(b)
	size = int(length &^ headerBit)
	start := prefixBytes + len(r.subject)
	if size < start+checksumBytes || size > len(b) {
		return record{}, 0
	}
	wholeSubject := len(r.subject) == int(binary.LittleEndian.Uint16(b[20:]))
	if !wholeSubject || r.isMessage() && r.subject == "" {
		return record{}, 0
	}
	r.data = b[start : size-checksumBytes]
	if length&headerBit != 0 {
		r.header, r.data = splitHeader(r.data)
		if r.header == nil {
			return record{}, 0
		}
	}
	if !bytes.Equal(c.of(b[4:20], b[prefixBytes:start], r.header, r.data), b[size-checksumBytes:size]) {
		return record{}, 0
	}
	return r, size
}

// splitHeader returns a nil header if its length is wrong.
func splitHeader(b []byte) (header, data []byte) {
	if len(b) < 4 {
		return nil, nil
	}
	end := 4 + int64(binary.LittleEndian.Uint32(b))
	if end > int64(len(b)) || !bytes.HasSuffix(b[4:end], []byte("\r\n\r\n")) {
		return nil, nil
	}
	return b[4:end], b[end:]
}

// A gap is a run of bytes in a block that is not an intact record.
type gap struct {
	bytes      []byte
	unfinished bool // it is the start of a record, and the block ends there
}

// split calls one of two functions for each part of a block, in order.
func (c checksummer) split(block []byte, intact func(record), damaged func(gap)) {
	for offset := 0; offset < len(block); {
		r, size := c.decode(block[offset:])
		if size > 0 {
			intact(r)
			offset += size
			continue
		}
		g, recovered := c.gapAt(block[offset:])
		offset += len(g.bytes)
		if recovered != nil {
			intact(*recovered)
		} else {
			damaged(g)
		}
	}
}

// recordMax is more than the size of any record: the embedded server's max_payload is 1 MiB.
const recordMax = 2 << 20

// gapAt returns the gap at the start of b, and its record if only the length is wrong, which the checksum confirms. Otherwise it trusts the
// length where it can, so that it doesn't take part of a user's text for a record.
func (c checksummer) gapAt(b []byte) (_ gap, recovered *record) {
	resumesAt := func(offset int) bool {
		_, size := c.decode(b[offset:])
		return size > 0 || offset == len(b)
	}
	next := 1
	for !resumesAt(next) {
		next++
	}
	for _, length := range []uint32{uint32(next), uint32(next) | headerBit} {
		if r, size := c.decodeAs(b, length); size > 0 {
			return gap{bytes: b[:next]}, &r
		}
	}
	r, length := claimed(b)
	size := int(length &^ headerBit)
	cutOff := len(b) < prefixBytes || size > len(b) && size <= recordMax
	switch {
	case cutOff && (r.subject != "" || next == len(b)):
		return gap{bytes: b, unfinished: true}, nil
	case size > 0 && size <= len(b) && resumesAt(size):
		return gap{bytes: b[:size]}, nil
	}
	return gap{bytes: b[:next]}, nil
}
