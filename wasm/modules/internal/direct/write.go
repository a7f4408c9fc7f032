package direct

import "slices"

// A span is the segments from, from+1, … to-1.
type span struct{ from, to int }

// A writer encodes a function with direct branches.
//
// The function and each of its loops are a region: a sequence of items, each a loop or a run of segments that is entered only at its
// start. Every item but the first follows the end of a block, so that a forward jump is a branch out of that block. A region that can
// be entered elsewhere than at its start begins with a table, which it consults only if pcLocal is not 0.
type writer struct {
	*function
	labels []span // for each open block, the item that follows it; for each open loop, its first segment
	out    []byte
	failed bool // a jump had no label to branch to

	address int // the value of addressLocal, or 0 if the function has none
}

func (w *writer) emit(b ...byte) { w.out = append(w.out, b...) }

func (w *writer) copy(code []instruction) {
	for _, in := range code {
		w.instruction(in)
	}
}

func (w *writer) open(op byte, label span) {
	w.emit(op, void)
	w.labels = append(w.labels, label)
}

func (w *writer) close() {
	w.emit(opEnd)
	w.labels = w.labels[:len(w.labels)-1]
}

func (w *writer) setPC(pc int) {
	w.out = append(appendConst(w.out, opI32Const, pc), opLocalSet, pcLocal)
}

// hasTable reports whether a region can be entered elsewhere than at its start.
func (w *writer) hasTable(from, to int) bool {
	return to > from && slices.ContainsFunc(w.segments[from+1:to], func(s segment) bool { return s.entry })
}

// region writes the segments of the function, or those inside a loop.
func (w *writer) region(from, to int, inLoop bool) {
	startsLoop := func(i int) bool { return w.segments[i].loopEnd > 0 && (i > from || !inLoop) }
	var items []span
	for i := from; i < to; i = items[len(items)-1].to {
		switch s := w.segments[i]; {
		case startsLoop(i):
			items = append(items, span{i, s.loopEnd})
		case i == from || s.target || s.entry || startsLoop(items[len(items)-1].from):
			items = append(items, span{i, i + 1})
		default:
			items[len(items)-1].to++
		}
	}
	for _, item := range slices.Backward(items[1:]) {
		w.open(opBlock, item)
	}
	if w.hasTable(from, to) {
		w.dispatch(items)
	}
	for i, item := range items {
		if i > 0 {
			if startsLoop(item.from) && w.hasTable(item.from, item.to) {
				w.setPC(0) // for code that falls through into the loop
			}
			w.close()
		}
		if startsLoop(item.from) {
			w.open(opLoop, span{item.from, item.from + 1})
			w.region(item.from, item.to, true)
			w.close()
			continue
		}
		for _, s := range w.segments[item.from:item.to] {
			w.segment(foldFrameSlots(s.code))
		}
	}
}

// dispatch writes a region's table. Label 1 leads to the first item. Label 0 traps, so that resuming at an unexpected place cannot go
// unnoticed.
func (w *writer) dispatch(items []span) {
	var labels []int
	base, item := slices.Index(w.table, items[0].from), 0
	for _, s := range w.table[base:] {
		if s >= items[len(items)-1].to {
			break
		}
		for s >= items[item].to {
			item++
		}
		label := 0
		if w.segments[s].entry {
			label = item + 1
		}
		labels = append(labels, label)
	}
	w.emit(opLocalGet, pcLocal, opIf, void, opBlock, void, opLocalGet, pcLocal)
	if base > 0 {
		w.out = append(appendConst(w.out, opI32Const, base), opI32Sub)
	}
	w.out = appendUnsigned(append(w.out, opBrTable), len(labels)-1)
	for _, label := range labels {
		w.out = appendUnsigned(w.out, label)
	}
	w.emit(opEnd, opUnreachable, opEnd)
}

func (w *writer) segment(code []instruction) {
	depth := 0
	for i := 0; i < len(code); i++ {
		switch in, rest := code[i], code[i+1:]; {
		case in.op == opIf && len(rest) >= 2 && rest[0].op == opJump && rest[1].op == opEnd:
			w.jump(opBrIf, rest[0].arg, depth)
			i += 2
		case in.op == opJump:
			w.jump(opBr, in.arg, depth)
		case in.op == opCall && depth > 0 && len(rest) >= 3 && rest[2].op == opUnwind:
			// Only runtime.sigpanic and runtime.morestack unwind from inside an if, and they always do. Returning at once spares the
			// browser's compiler from saving registers around each nil check. The two instructions between reload the stack pointer.
			w.instruction(in)
			w.emit(opReturn)
			i += 3
		case in.op == opUnwind:
			// Go branches to the function's exit, which returns 1. Returning here needs no label, so every call ends in the same bytes.
			w.emit(opIf, void, opI32Const, 1, opReturn, opEnd)
		default:
			w.instruction(in)
			depth += in.nesting()
		}
	}
}

// jump writes a br or br_if to a segment, from inside depth blocks of the current one.
func (w *writer) jump(op byte, to, depth int) {
	for i, label := range slices.Backward(w.labels) {
		if to < label.from || to >= label.to {
			continue
		}
		if to > label.from { // into the middle of a loop
			w.setPC(slices.Index(w.table, to))
		} else if w.hasTable(to, w.segments[to].loopEnd) {
			w.setPC(0)
		}
		w.out = appendUnsigned(append(w.out, op), depth+len(w.labels)-1-i)
		return
	}
	w.failed = true
}
