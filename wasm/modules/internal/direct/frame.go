package direct

import "slices"

// frameSlot is how Go computes the address of most slots of a stack frame: it widens the stack pointer, adds a constant and narrows
// the sum.
var frameSlot = []int{opLocalGet, opI64ExtendU, opI64Const, opI64Add, opI32Wrap}

// foldFrameSlots moves that constant into the offset of the load or store that uses the address. The two differ only if the sum
// overflows, which an address in a frame does not. It overwrites code.
func foldFrameSlots(code []instruction) []instruction {
	out := code[:0]
	for i := 0; i < len(code); i++ {
		out = append(out, code[i])
		offset, ok := frameOffset(code[i:])
		if !ok {
			continue
		}
		if access := accessOf(code[i+len(frameSlot):]); access != nil {
			r := &reader{data: access.raw, at: 1}
			alignment := r.number()
			access.raw = appendUnsigned(appendUnsigned([]byte{byte(access.op)}, alignment), r.number()+offset)
			i += len(frameSlot) - 1
		}
	}
	return out
}

// frameOffset returns the constant of the frameSlot that code starts with. It reports false if there is none, or if it is negative.
func frameOffset(code []instruction) (offset int, ok bool) {
	if len(code) < len(frameSlot) || code[0].arg != spLocal ||
		!slices.EqualFunc(code[:len(frameSlot)], frameSlot, func(in instruction, op int) bool { return in.op == op }) {
		return 0, false
	}
	const sign = 0x40
	constant := code[2]
	return constant.arg, constant.raw[len(constant.raw)-1]&sign == 0
}

// accessOf returns the load or store in code whose address is the top of the operand stack when code starts. It returns nil if another
// instruction uses that value, or if an unfamiliar one comes first.
func accessOf(code []instruction) *instruction {
	above := 0 // the number of operands above the address
	for i, in := range code {
		load, store := in.op >= opFirstLoad && in.op < opFirstStore, in.op >= opFirstStore && in.op <= opLastStore
		switch {
		case load && above == 0, store && above == 1:
			return &code[i]
		case in.op == opLocalGet, in.op == opI64Const:
			above++
		case in.op == opI64Add && above >= 2:
			above--
		case (load || in.op == opI64ExtendU || in.op == opI32Wrap) && above >= 1:
		default:
			return nil
		}
	}
	return nil
}
