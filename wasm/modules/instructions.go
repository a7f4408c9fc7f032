package modules

import (
	"encoding/binary"
	"slices"
)

// These functions assemble the WebAssembly code that the delta pass adds. Their arguments and results are sequences of instructions, and
// all values are 32-bit integers.

// Opcodes and types (WebAssembly Core Specification, 5.3 and 5.4).
const (
	opLoop     = 0x03
	opBrIf     = 0x0d
	opLocalGet = 0x20
	opLocalSet = 0x21
	opLocalTee = 0x22
	opLoad     = 0x28
	opStore    = 0x36
	opLess     = 0x49 // unsigned
	opAdd      = 0x6a

	noResult  = 0x40
	i32Type   = 0x7f
	unaligned = 0 // a hint that assumes nothing about an address
)

const cursorLocal = 0

var (
	// oneLocal begins the body of a function that uses forEach: one group of locals, with one integer.
	oneLocal = []byte{1, 1, i32Type}
	// cursor is the address that forEach has reached.
	cursor = []byte{opLocalGet, cursorLocal}
)

// forEach runs statement with cursor at each address of a column, which must not be empty.
func forEach(c column, statement []byte) []byte {
	const innermost = 0
	return slices.Concat(
		constant(c.first), []byte{opLocalSet, cursorLocal},
		[]byte{opLoop, noResult},
		statement,
		add(cursor, constant(c.stride)), []byte{opLocalTee, cursorLocal},
		constant(c.at(c.count)), []byte{opLess, opBrIf, innermost},
		[]byte{end},
	)
}

func add(a, b []byte) []byte { return slices.Concat(a, b, []byte{opAdd}) }

func load(address []byte, offset int) []byte {
	return binary.AppendUvarint(slices.Concat(address, []byte{opLoad, unaligned}), uint64(offset))
}

func store(address []byte, offset int, value []byte) []byte {
	return binary.AppendUvarint(slices.Concat(address, value, []byte{opStore, unaligned}), uint64(offset))
}

// constant pushes n, which must be from 0 to 1<<31 - 1. It is a signed LEB128 number, whose last byte has the sign.
func constant(n int) []byte {
	const signBit, moreBit = 0x40, 0x80
	code := []byte{i32Const}
	for ; n >= signBit; n >>= 7 {
		code = append(code, byte(n)|moreBit)
	}
	return append(code, byte(n))
}
