package host

import (
	"bufio"
	"encoding/binary"
	"io"
	"strings"
)

// The requests of a Module to its child. Each gets one response.
const (
	opLoad  = iota // parts: the module's code, its arguments and its environment; see packStrings
	opReset        // no fields
	opStart        // guest; time is the epoch in Unix nanoseconds; parts: the seed
	opStep         // guest; time is now; parts: the input
	opKill         // guest

	opDone   // a response; to opStep, time is Wake, and the parts are Stdout, Stderr and Exit
	opBusy   // like opDone, for a step in which the guest never looked for input, and was suspended only to let time pass
	opFailed // a response; parts: the error
)

// A frame is a request or a response. On the wire it has a header of fixed size, with the lengths of its parts, and then the parts.
type frame struct {
	op    byte
	guest uint64
	time  int64
	parts [3][]byte // an empty part is read as nil
}

const headerSize = 1 + 8 + 8 + 3*4

// A wire is one side of the pipes between a Module and its child. A frame of ordinary size takes one system call on each side.
type wire struct {
	in     *bufio.Reader
	out    *bufio.Writer
	header [headerSize]byte // scratch space
}

func newWire(in io.Reader, out io.Writer) *wire {
	const pipeSize = 64 << 10
	return &wire{in: bufio.NewReaderSize(in, pipeSize), out: bufio.NewWriterSize(out, pipeSize)}
}

func (w *wire) send(f frame) error {
	header := append(w.header[:0], f.op)
	header = binary.LittleEndian.AppendUint64(header, f.guest)
	header = binary.LittleEndian.AppendUint64(header, uint64(f.time))
	for _, part := range f.parts {
		header = binary.LittleEndian.AppendUint32(header, uint32(len(part)))
	}
	_, _ = w.out.Write(header) // Flush returns the first error
	for _, part := range f.parts {
		_, _ = w.out.Write(part)
	}
	return w.out.Flush()
}

// receive returns a frame whose parts belong to the caller.
func (w *wire) receive() (frame, error) {
	header := w.header[:]
	if _, err := io.ReadFull(w.in, header); err != nil {
		return frame{}, err
	}
	f := frame{op: header[0], guest: binary.LittleEndian.Uint64(header[1:]), time: int64(binary.LittleEndian.Uint64(header[9:]))}
	for i := range f.parts {
		size := binary.LittleEndian.Uint32(header[17+4*i:])
		if size == 0 {
			continue
		}
		f.parts[i] = make([]byte, size)
		if _, err := io.ReadFull(w.in, f.parts[i]); err != nil {
			return frame{}, err
		}
	}
	return f, nil
}

// packStrings makes one part of a frame from strings that have no zero byte.
func packStrings(list []string) (packed []byte) {
	for _, s := range list {
		packed = append(packed, s+"\x00"...)
	}
	return packed
}

func unpackStrings(packed []byte) []string {
	list := strings.Split(string(packed), "\x00")
	return list[:len(list)-1]
}
