package direct

import (
	"bytes"
	"slices"
	"strings"
	"testing"
)

// The tests of package modules run rewritten programs. These tests check the encoding, and input that Go does not produce.

// moduleOf returns a module whose code section has one function without locals.
func moduleOf(code ...[]byte) []byte {
	body := slices.Concat(append([][]byte{{0}}, code...)...)
	return appendVector(append([]byte(header), codeSection), appendVector([]byte{1}, body))
}

// compiled returns a function as Go compiles it, with a jump but no call. Segment i has number i.
func compiled(segments ...[]byte) []byte {
	code := append([]byte{opLoop, void}, bytes.Repeat([]byte{opBlock, void}, len(segments))...)
	code = append(code, opLocalGet, pcLocal, opBrTable, byte(len(segments)-1))
	for i := range segments {
		code = append(code, byte(i))
	}
	for _, s := range segments {
		code = append(append(code, opEnd), s...)
	}
	return moduleOf(code, []byte{opEnd, opUnreachable, opEnd})
}

// jumpIf is Go's conditional jump to segment to, from a segment that is followed by so many others.
func jumpIf(to, following byte) []byte {
	return []byte{opLocalGet, 1, opIf, void, opI32Const, to, opLocalSet, pcLocal, opBr, following + 1, opEnd}
}

func TestJumpsBecomeBranches(t *testing.T) {
	nop, tail := []byte{opNop}, []byte{opUnreachable, opEnd}
	for name, c := range map[string]struct{ in, want []byte }{
		"forward": {
			compiled(jumpIf(2, 2), nop, nop),
			moduleOf([]byte{opBlock, void, opLocalGet, 1, opBrIf, 0, opNop, opEnd, opNop}, tail),
		},
		"backward": {
			compiled(nop, nop, jumpIf(1, 0)),
			moduleOf([]byte{opBlock, void, opNop, opEnd, opLoop, void, opNop, opLocalGet, 1, opBrIf, 0, opEnd}, tail),
		},
	} {
		got, counts, err := Rewrite(c.in)
		if err != nil || counts != (Counts{Rewritten: 1}) || !bytes.Equal(got, c.want) {
			t.Errorf("%s: got %+v, %v and\n% x, want\n% x", name, counts, err, got, c.want)
		}
	}
}

func TestAnUnfamiliarFunctionIsLeftAsItIs(t *testing.T) {
	for name, in := range map[string][]byte{
		"a computed jump":          compiled([]byte{opLocalGet, 1, opLocalSet, pcLocal, opBr, 1}, nil),
		"a branch to a segment":    compiled([]byte{opBr, 0}, jumpIf(0, 0)),
		"a second table":           compiled([]byte{opLocalGet, 1, opBrTable, 0, 0}, jumpIf(0, 0)),
		"a table on another local": moduleOf([]byte{opBlock, void, opLocalGet, 1, opBrTable, 0, 0, opEnd, opEnd}),
		"a table that ends it":     moduleOf([]byte{opBlock, void, opLocalGet, pcLocal, opBrTable, 0, 0}),
		"an unclosed segment":      moduleOf([]byte{opBlock, void, opLocalGet, pcLocal, opBrTable, 0, 0, opEnd, opNop}),
	} {
		if got, counts, err := Rewrite(in); err != nil || counts != (Counts{Skipped: 1}) || !bytes.Equal(got, in) {
			t.Errorf("%s: got %+v, %v and\n% x, want\n% x", name, counts, err, got, in)
		}
	}
}

func TestADamagedModuleIsAnError(t *testing.T) {
	whole := compiled(jumpIf(1, 1), nil)
	for n := range len(whole) {
		if _, _, err := Rewrite(whole[:n]); err == nil && n != len(header) {
			t.Errorf("the first %d of %d bytes were accepted", n, len(whole))
		}
	}
	const want = "function 0 of the code section: unknown instruction 0xfd at byte 2"
	if _, _, err := Rewrite(moduleOf([]byte{opNop, 0xfd, opEnd})); err == nil || !strings.Contains(err.Error(), want) {
		t.Errorf("got %v, want %q", err, want)
	}
}

func TestConstantsAreSigned(t *testing.T) {
	for n, want := range map[int][]byte{0: {0}, 63: {0x3f}, 64: {0xc0, 0}, 128: {0x80, 1}, 8192: {0x80, 0xc0, 0}} {
		if got := appendConst(nil, opI32Const, n)[1:]; !bytes.Equal(got, want) {
			t.Errorf("%d: got % x, want % x", n, got, want)
		}
	}
}

func TestOnlyListedReleasesCountAsTested(t *testing.T) {
	for version, want := range map[string]bool{
		"go1.27.0": true, "go1.27.3": true, "go1.27.5": true,
		"go1.26.8": false, "go1.27.99": false, "go1.99.0": false, "go1.27": false, "go1.27rc1": false, "": false,
		"go1.27.5-X:nogreenteagc": false, "go1.27.5 X:nojsonv2": false, "go1.27-devel_0123abcd": false,
	} {
		if got := Tested(version); got != want {
			t.Errorf("%q: got %t", version, got)
		}
	}
}

// caller returns the body of function index as Go compiles it. The function makes one call, and then copies its one other local.
func caller(index int) []byte {
	return slices.Concat(
		[]byte{2, 1, typeI32, 1, typeI64, opGlobalGet, 0, opLocalSet, spLocal},
		[]byte{opBlock, void, opBlock, void, opBlock, void, opLocalGet, pcLocal, opBrTable, 1, 0, 1, opEnd},
		appendConst([]byte{opLocalGet, spLocal}, opI64Const, (firstFunction+index)<<placeBits+1),
		[]byte{i64Store, 3, 0, opI32Const, 0, opCall, 9, opBrIf, 1, opEnd},
		[]byte{opLocalGet, 2, opLocalTee, 2, opLocalSet, 2, opUnreachable, opEnd, opI32Const, 1, opEnd},
	)
}

const i64Load, i64Store = 0x29, 0x37

func TestCallsDoNotDependOnTheirFunction(t *testing.T) {
	module := appendVector(append([]byte(header), codeSection), appendVector(appendVector([]byte{2}, caller(0)), caller(1)))
	got, counts, err := Rewrite(module)
	if err != nil || counts != (Counts{Rewritten: 2}) {
		t.Fatalf("got %+v, %v", counts, err)
	}
	rest := []byte{
		opLocalGet, addressLocal, opI64Const, 1, opI64Add, i64Store, 3, 0, opI32Const, 0, opCall, 9,
		opIf, void, opI32Const, 1, opReturn, opEnd, opEnd,
		opLocalGet, 3, opLocalTee, 3, opLocalSet, 3,
	}
	if n := bytes.Count(got, rest); n != 2 {
		t.Errorf("% x\ncontains\n% x\n%d times, want once per function", got, rest, n)
	}
	for i := range 2 {
		start := appendConst([]byte{3, 1, typeI32, 1, typeI64, 1, typeI64}, opI64Const, (firstFunction+i)<<placeBits)
		if !bytes.Contains(got, append(start, opLocalSet, addressLocal)) {
			t.Errorf("function %d does not start by setting its address:\n% x", i, got)
		}
	}
}

func TestFrameSlotsBecomeOffsets(t *testing.T) {
	slot := func(local, constant byte) []byte {
		return []byte{opLocalGet, local, opI64ExtendU, opI64Const, constant, opI64Add, opI32Wrap}
	}
	load := func(offset byte) []byte { return []byte{i64Load, 3, offset} }
	store := func(offset byte) []byte { return []byte{i64Store, 3, offset} }
	sp, value := []byte{opLocalGet, spLocal}, []byte{opLocalGet, 2}
	const minus8 = 0x78
	for name, c := range map[string]struct{ in, want [][]byte }{ // without want, the code must not change
		"a load":                {[][]byte{slot(spLocal, 8), load(4)}, [][]byte{sp, load(12)}},
		"a store":               {[][]byte{slot(spLocal, 8), value, store(4)}, [][]byte{sp, value, store(12)}},
		"a copy between slots":  {[][]byte{slot(spLocal, 8), slot(spLocal, 16), load(0), store(0)}, [][]byte{sp, sp, load(16), store(8)}},
		"a stored address":      {in: [][]byte{sp, slot(spLocal, 8), store(0)}},
		"a negative constant":   {in: [][]byte{slot(spLocal, minus8), load(16)}},
		"another local":         {in: [][]byte{slot(2, 8), load(0)}},
		"a further computation": {in: [][]byte{slot(spLocal, 8), {opI64ExtendU}, value, {opI64Add, opI32Wrap}, load(0)}},
		"a call in between":     {in: [][]byte{slot(spLocal, 8), {opCall, 9}, load(0)}},
	} {
		if c.want == nil {
			c.want = c.in
		}
		var w writer
		w.copy(foldFrameSlots(decode(&reader{data: slices.Concat(c.in...)}, nil)))
		if want := slices.Concat(c.want...); !bytes.Equal(w.out, want) {
			t.Errorf("%s: got\n% x, want\n% x", name, w.out, want)
		}
	}
}
