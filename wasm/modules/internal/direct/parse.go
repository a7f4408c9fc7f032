package direct

import "slices"

// pcLocal is the local that holds the number of the place to continue at. Go calls it PC_B.
const pcLocal = 0

// Pseudo-instructions, which replace the branches that leave a segment.
const (
	opJump   = 0x100 + iota // continue at segment arg
	opUnwind                // br_if to the function's exit: the callee has switched goroutines
)

// A function is the control flow of a function that Go has compiled.
type function struct {
	head, tail []instruction // the code before and after the segments
	table      []int         // the segment for each value of pcLocal
	segments   []segment
}

// A segment is the code between two entries of Go's table: a basic block, or its part up to or after a call.
type segment struct {
	code    []instruction
	target  bool // a jump leads here
	entry   bool // a table must lead here: a goroutine can resume here, or a jump enters the middle of a loop
	loopEnd int  // if the segment starts a loop, the first segment after that loop
}

// parse reads a function whose br_table is code[table]. It reports false unless the function has this shape, in which the loop is
// present if there are jumps, and the outermost block if there are calls:
//
//	head  block  loop  block … block  local.get 0  br_table  end  segment  end  …  segment  end  unreachable  end  tail
func parse(code []instruction, table int) (*function, bool) {
	if table < 2 || table+1 == len(code) || code[table-1].op != opLocalGet || code[table-1].arg != pcLocal || code[table+1].op != opEnd {
		return nil, false
	}
	f := new(function)
	r := &reader{data: code[table].raw, at: 1}
	for range r.number() + 1 {
		f.table = append(f.table, r.number())
	}
	n := f.table[len(f.table)-1] + 1
	start := table - 1 - n
	if start < 0 || f.table[0] != 0 || !slices.IsSorted(f.table) || len(slices.Compact(slices.Clone(f.table))) != n ||
		slices.ContainsFunc(code[start:table-1], func(in instruction) bool { return in.op != opBlock }) {
		return nil, false
	}
	loops := 0
	if start > 0 && code[start-1].op == opLoop {
		loops = 1
	}
	f.head, f.segments = code[:start-loops], make([]segment, n)
	at := table + 2
	for i := range n {
		length, ok := f.parseSegment(i, code[at:], loops)
		if !ok {
			return nil, false
		}
		at += length + 1
	}
	f.tail = code[at-1+loops:] // without the loop, the last end belongs to the tail
	f.segments[0].entry = true
	f.nestLoops()
	f.markJumpsIntoLoops()
	return f, true
}

// parseSegment reads segment i from the start of code, and returns the number of instructions before the end that closes it.
func (f *function) parseSegment(i int, code []instruction, loops int) (length int, ok bool) {
	s, depth := &f.segments[i], 0
	for at, in := range code {
		if depth += in.nesting(); depth < 0 {
			return at, true
		}
		if in.op == opBrTable {
			return 0, false
		}
		if (in.op == opBr || in.op == opBrIf) && in.arg >= depth {
			outer := in.arg - depth - (len(f.segments) - 1 - i) // 0 is the first label outside the table's blocks
			switch {
			case in.op == opBrIf && outer == loops:
				if in.op = opUnwind; depth == 0 {
					f.markCall(i)
				}
			case in.op == opBr && outer == 0 && loops == 1:
				if in, ok = f.takeJump(i); !ok {
					return 0, false
				}
			default:
				return 0, false
			}
		}
		s.code = append(s.code, in)
	}
	return 0, false
}

// markCall notes that segment i ends with a call, after which a goroutine can resume.
func (f *function) markCall(i int) {
	if i+1 < len(f.segments) {
		f.segments[i+1].entry = true
	}
	// A recovered panic resumes before the call of runtime.deferreturn. That call has no arguments and starts its segment, which
	// therefore begins by subtracting from the stack pointer. Other segments that do so get a table entry that they do not need.
	const prologue = 6
	if s := &f.segments[i]; slices.ContainsFunc(s.code[:min(prologue, len(s.code))], is(opI32Sub)) {
		s.entry = true
	}
}

// takeJump removes "i32.const N, local.set 0" from the end of segment i, and returns the jump that they and a br stand for.
func (f *function) takeJump(i int) (instruction, bool) {
	s := &f.segments[i]
	n := len(s.code) - 2
	if n < 0 || s.code[n].op != opI32Const || s.code[n+1].op != opLocalSet || s.code[n+1].arg != pcLocal {
		return instruction{}, false
	}
	to := f.table[min(uint(s.code[n].arg), uint(len(f.table)-1))] // the last entry is the table's default
	s.code = s.code[:n]
	if f.segments[to].target = true; to <= i {
		f.segments[to].loopEnd = i + 1
	}
	return instruction{op: opJump, arg: to}, true
}

// nestLoops extends each loop over the loops that start inside it, because WebAssembly's blocks cannot overlap.
func (f *function) nestLoops() {
	for i := len(f.segments) - 1; i >= 0; i-- {
		for s, j := &f.segments[i], i+1; j < s.loopEnd; j++ {
			s.loopEnd = max(s.loopEnd, f.segments[j].loopEnd)
		}
	}
}

// markJumpsIntoLoops makes a jump into the middle of a loop go through that loop's table. No branch can lead there.
func (f *function) markJumpsIntoLoops() {
	for i, s := range f.segments {
		for _, in := range s.code {
			if in.op != opJump || in.arg <= i {
				continue
			}
			if slices.ContainsFunc(f.segments[i+1:in.arg], func(between segment) bool { return between.loopEnd > in.arg }) {
				f.segments[in.arg].entry = true
			}
		}
	}
}
