package direct

import (
	"bytes"
	"slices"
)

// Before each call, Go stores the return address as a constant: the function's address plus the number of the place to resume at. So no
// two functions have the same bytes, not even two instances of a generic one. The pass keeps the function's address in a new local and
// writes each return address as a sum, which an optimizing compiler turns back into a constant. Similar functions then compress well.

// Go's linker gives function i of the code section the addresses from (firstFunction+i)<<placeBits on (cmd/link/internal/wasm/asm.go).
const (
	firstFunction = 0x1000
	placeBits     = 16
)

const (
	spLocal      = 1 // Go's copy of the stack pointer, which is global 0
	addressLocal = 2 // the new local. Its number is the same in every function, and the locals from there on move up.
)

// returnAddress reports whether in is a constant among the addresses of the function that starts at address.
func returnAddress(in instruction, address int) bool {
	return in.op == opI64Const && in.arg>>placeBits == address>>placeBits
}

// begin writes the locals of function index of the code section. If the function has return addresses, and the locals of an ordinary Go
// function, begin also declares and sets addressLocal.
func (w *writer) begin(index int, locals []byte, code []instruction) {
	address := (firstFunction + index) << placeBits
	r := &reader{data: locals}
	groups, first := r.number(), r.take(2)
	ordinary := bytes.Equal(first, []byte{1, typeI32}) &&
		code[0].op == opGlobalGet && code[0].arg == 0 && code[1].op == opLocalSet && code[1].arg == spLocal
	if !ordinary || !slices.ContainsFunc(code, func(in instruction) bool { return returnAddress(in, address) }) {
		w.emit(locals...)
		return
	}
	w.address = address
	w.out = appendUnsigned(w.out, groups+1)
	w.emit(1, typeI32, 1, typeI64)
	w.emit(locals[r.at:]...)
	w.out = append(appendConst(w.out, opI64Const, address), opLocalSet, addressLocal)
}

// instruction writes an instruction of the original function.
func (w *writer) instruction(in instruction) {
	switch {
	case w.address == 0:
		w.emit(in.raw...)
	case returnAddress(in, w.address):
		w.emit(opLocalGet, addressLocal)
		w.out = append(appendConst(w.out, opI64Const, in.arg-w.address), opI64Add)
	case in.op >= opLocalGet && in.op <= opLocalTee && in.arg >= addressLocal:
		w.out = appendUnsigned(append(w.out, byte(in.op)), in.arg+1)
	default:
		w.emit(in.raw...)
	}
}
