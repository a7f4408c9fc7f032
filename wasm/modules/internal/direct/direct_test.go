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
		if got := appendConst(nil, n)[1:]; !bytes.Equal(got, want) {
			t.Errorf("%d: got % x, want % x", n, got, want)
		}
	}
}

func TestOnlyListedReleasesCountAsTested(t *testing.T) {
	for version, want := range map[string]bool{
		"go1.26.0": true, "go1.26.8": true, "go1.26.12": true,
		"go1.25.9": false, "go1.26.99": false, "go1.99.0": false, "go1.26": false, "go1.27rc1": false, "": false,
		"go1.26.8-X:nogreenteagc": false, "go1.26.8 X:jsonv2": false, "go1.27-devel_0123abcd": false,
	} {
		if got := Tested(version); got != want {
			t.Errorf("%q: got %t", version, got)
		}
	}
}
