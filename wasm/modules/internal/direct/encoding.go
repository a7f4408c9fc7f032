package direct

import (
	"encoding/binary"
	"fmt"
	"io"
)

// Opcodes (WebAssembly Core Specification, 5.4).
const (
	opUnreachable  = 0x00
	opNop          = 0x01
	opBlock        = 0x02
	opLoop         = 0x03
	opIf           = 0x04
	opElse         = 0x05
	opEnd          = 0x0b
	opBr           = 0x0c
	opBrIf         = 0x0d
	opBrTable      = 0x0e
	opReturn       = 0x0f
	opCall         = 0x10
	opCallIndirect = 0x11
	opDrop         = 0x1a
	opSelect       = 0x1b
	opLocalGet     = 0x20
	opLocalSet     = 0x21
	opLocalTee     = 0x22
	opGlobalGet    = 0x23
	opGlobalSet    = 0x24
	opFirstLoad    = 0x28
	opFirstStore   = 0x36
	opLastStore    = 0x3e
	opMemorySize   = 0x3f
	opI32Const     = 0x41
	opI64Const     = 0x42
	opF32Const     = 0x43
	opF64Const     = 0x44
	opFirstNumeric = 0x45
	opI32Sub       = 0x6b
	opI64Add       = 0x7c
	opI32Wrap      = 0xa7
	opI64ExtendU   = 0xad
	opLastNumeric  = 0xc4
	opPrefix       = 0xfc

	// These follow opPrefix.
	lastTruncation = 7
	memoryCopy     = 10
	memoryFill     = 11

	typeI32 = 0x7f
	typeI64 = 0x7e
	void    = 0x40 // the type of a block without results
)

// An instruction is a decoded instruction, with its first operand if the pass needs it.
type instruction struct {
	op, arg int
	raw     []byte
}

func is(op int) func(instruction) bool { return func(in instruction) bool { return in.op == op } }

// nesting returns how the instruction changes the number of open blocks.
func (in instruction) nesting() int {
	switch in.op {
	case opBlock, opLoop, opIf:
		return 1
	case opEnd:
		return -1
	}
	return 0
}

// A reader decodes the binary format. After the first error it returns zero values.
type reader struct {
	data []byte
	at   int
	err  error
}

func (r *reader) more() bool { return r.err == nil && r.at < len(r.data) }

func (r *reader) take(n int) []byte {
	if r.err == nil && (n < 0 || n > len(r.data)-r.at) {
		r.err = io.ErrUnexpectedEOF
	}
	if r.err != nil {
		return nil
	}
	r.at += n
	return r.data[r.at-n : r.at]
}

// number reads a LEB128 number as unsigned. The pass only skips negative ones.
func (r *reader) number() (n int) {
	for shift := 0; r.more(); shift += 7 {
		c := r.data[r.at]
		r.at++
		if n |= int(c&0x7f) << shift; c < 0x80 {
			return n
		}
	}
	r.take(1) // records the error
	return 0
}

func (r *reader) skipNumbers(n int) {
	for ; n > 0 && r.err == nil; n-- {
		r.number()
	}
}

// vector reads a length and that many bytes.
func (r *reader) vector() []byte { return r.take(r.number()) }

// decode appends the rest of r to code.
func decode(r *reader, code []instruction) []instruction {
	for r.more() {
		from, op, arg := r.at, int(r.data[r.at]), 0
		r.at++
		switch {
		case op >= opBlock && op <= opIf, op == opBr, op == opBrIf, op == opCall,
			op >= opLocalGet && op <= opGlobalSet, op >= opMemorySize && op <= opI64Const:
			arg = r.number()
		case op == opBrTable:
			r.skipNumbers(r.number() + 1)
		case op == opCallIndirect, op >= opFirstLoad && op <= opLastStore:
			r.skipNumbers(2)
		case op == opF32Const:
			r.take(4)
		case op == opF64Const:
			r.take(8)
		case op == opPrefix:
			switch arg = r.number(); {
			case arg == memoryCopy:
				r.skipNumbers(2)
			case arg == memoryFill:
				r.skipNumbers(1)
			case arg > lastTruncation:
				r.err = fmt.Errorf("unknown instruction %#x %d at byte %d", op, arg, from)
			}
		case op == opUnreachable, op == opNop, op == opElse, op == opEnd, op == opReturn, op == opDrop, op == opSelect,
			op >= opFirstNumeric && op <= opLastNumeric:
		default:
			r.err = fmt.Errorf("unknown instruction %#x at byte %d", op, from)
		}
		code = append(code, instruction{op, arg, r.data[from:r.at]})
	}
	return code
}

func appendUnsigned(b []byte, n int) []byte { return binary.AppendUvarint(b, uint64(n)) }

func appendVector(b, content []byte) []byte {
	return append(appendUnsigned(b, len(content)), content...)
}

// appendConst appends i32.const n or i64.const n, for n >= 0. The operand is signed, so bit 6 of its last byte must be clear.
func appendConst(b []byte, op byte, n int) []byte {
	for b = append(b, op); n >= 0x40; n >>= 7 {
		b = append(b, byte(n)|0x80)
	}
	return append(b, byte(n))
}
