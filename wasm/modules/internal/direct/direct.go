// Package direct rewrites a WebAssembly module that Go has linked, so that it runs faster and computes the same results.
//
// Go compiles every jump, even in an if statement, in three steps: store the target's number in local 0, branch to the top of
// the function, and look the number up in a br_table (cmd/internal/obj/wasm/wasmobj.go). That is an indirect jump, and it hides the
// function's control flow from the browser's compiler. The table is needed only to resume a goroutine after a call. [Rewrite] keeps
// it for that, and turns all other jumps into direct branches and loops.
//
// It also makes the download smaller. It writes the code around a call in the same bytes everywhere, so that similar functions compress
// well, and it shortens loads and stores in a function's stack frame.
//
// The pass depends on the shape of the compiler's output, so callers apply it only where [Tested] allows.
package direct

import (
	"bytes"
	"errors"
	"fmt"
	"slices"
)

// Counts says what [Rewrite] did with the functions that have a jump table.
type Counts struct {
	Rewritten int
	Skipped   int // left as they are, because their shape is unfamiliar
}

// The parts of the binary format that the pass reads (WebAssembly Core Specification, 5.5).
const (
	header        = "\x00asm\x01\x00\x00\x00"
	customSection = 0
	codeSection   = 10
)

type section struct {
	id      int
	content []byte
}

func sections(module []byte) ([]section, error) {
	if !bytes.HasPrefix(module, []byte(header)) {
		return nil, errors.New("not a WebAssembly module")
	}
	var all []section
	for r := (&reader{data: module, at: len(header)}); r.more(); {
		s := section{r.number(), r.vector()}
		if r.err != nil {
			return nil, fmt.Errorf("section %d: %w", s.id, r.err)
		}
		all = append(all, s)
	}
	return all, nil
}

// Rewrite returns a copy of module with direct branches.
func Rewrite(module []byte) ([]byte, Counts, error) {
	all, err := sections(module)
	if err != nil {
		return nil, Counts{}, err
	}
	var counts Counts
	out := append(make([]byte, 0, len(module)), header...)
	for _, s := range all {
		if s.id == codeSection {
			if s.content, counts, err = rewriteCode(&reader{data: s.content}); err != nil {
				return nil, Counts{}, err
			}
		}
		out = appendVector(appendUnsigned(out, s.id), s.content)
	}
	return out, counts, nil
}

func rewriteCode(r *reader) (out []byte, counts Counts, err error) {
	var code []instruction // reused for each function
	n := r.number()
	out = appendUnsigned(make([]byte, 0, len(r.data)), n)
	for i := range n {
		body := &reader{data: r.vector()}
		body.skipNumbers(2 * body.number()) // the locals: pairs of a count and a type
		locals := body.data[:body.at]
		code = decode(body, code[:0])
		if err := errors.Join(r.err, body.err); err != nil {
			return nil, Counts{}, fmt.Errorf("function %d of the code section: %w", i, err)
		}
		if table := slices.IndexFunc(code, is(opBrTable)); table >= 0 {
			if rewritten, ok := rewriteFunction(i, locals, code, table); ok {
				body.data = rewritten
				counts.Rewritten++
			} else {
				counts.Skipped++
			}
		}
		out = appendVector(out, body.data)
	}
	return out, counts, r.err
}

// rewriteFunction returns the new body of a function whose br_table is code[table], or false if its shape is unfamiliar.
func rewriteFunction(index int, locals []byte, code []instruction, table int) ([]byte, bool) {
	f, ok := parse(code, table)
	if !ok {
		return nil, false
	}
	w := writer{function: f}
	w.begin(index, locals, code)
	w.copy(f.head)
	w.region(0, len(f.segments), false)
	w.copy(f.tail)
	return w.out, !w.failed
}
