// Package guest runs instances of a WASI module in virtual time, with its own implementation of WASI preview 1. wazero's sleeps in
// real time when it polls standard input, and can't suspend a guest.
//
// A guest is a coroutine with one thread. It sees only what this package gives it: a clock, seeded random bytes, its standard
// streams and an in-memory file system. So its seed and its steps determine all that it does.
//
// Nothing can interrupt a guest, and a [Machine] takes over garbage collection. It therefore needs a process of its own.
package guest

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"runtime"

	"github.com/tetratelabs/wazero"
	"github.com/tetratelabs/wazero/experimental"

	"quorumlab/protocols/internal/codecache"
	"quorumlab/protocols/maelstrom/internal/host/memfs"
)

// fileCapacity is how many bytes the files of all guests may take.
const fileCapacity = 128 << 20

// A Machine has a compiled module, and what its guests share. It is used from one goroutine.
type Machine struct {
	runtime   wazero.Runtime
	module    wazero.CompiledModule
	args, env []string

	files     *memfs.FS
	running   *Guest // the one in a step, which makes all WASI calls; otherwise nil
	memory    uint64 // the bytes of linear memory that all guests have
	collector collector
}

// NewMachine compiles a module. Its guests get args after their program name, and env after a few fixed variables.
func NewMachine(code []byte, args, env []string) (*Machine, error) {
	// A guest sees the same names on every machine, because even their lengths can change a run.
	m := &Machine{args: append([]string{"node"}, args...), env: append([]string{"PWD=/", "HOME=/", "TMPDIR=/tmp"}, env...)}
	if err := m.compile(code); err != nil {
		return nil, err
	}
	if err := m.link(); err != nil {
		return nil, err
	}
	m.EmptyFiles()
	m.collector.takeOver()
	return m, nil
}

// EmptyFiles replaces the file system. All guests must have been killed.
func (m *Machine) EmptyFiles() {
	m.files = memfs.New(fileCapacity, func() int64 { return m.running.wallClock() })
}

func (m *Machine) compile(code []byte) error {
	switch {
	case !bytes.HasPrefix(code, []byte("\x00asm")):
		return errors.New("it is not a WebAssembly module")
	case bytes.HasPrefix(code, []byte("\x00asm\x0d\x00\x01\x00")):
		return errors.New("it is a WebAssembly component (WASI preview 2); " + buildAdvice)
	}
	ctx := experimental.WithCompilationWorkers(context.Background(), runtime.GOMAXPROCS(0))
	plain := wazero.NewRuntimeConfig().WithDebugInfoEnabled(false)
	var err error
	// The second attempt gets past a cache that is damaged or full.
	for _, config := range []wazero.RuntimeConfig{codecache.With(plain, "maelstrom", code), plain} {
		m.runtime = wazero.NewRuntimeWithConfig(ctx, config)
		if m.module, err = m.runtime.CompileModule(ctx, code); err == nil {
			return nil
		}
	}
	return fmt.Errorf("it is damaged, or uses a WebAssembly feature that is not supported, such as threads: %w", err)
}
