package guest

import (
	"context"
	"fmt"
	"iter"
	"math/rand/v2"
	"strings"
	"time"

	"github.com/tetratelabs/wazero"
	"github.com/tetratelabs/wazero/experimental"
	"github.com/tetratelabs/wazero/sys"

	"quorumlab/protocols/internal/trace"
	"quorumlab/protocols/maelstrom/internal/host/memfs"
	"quorumlab/protocols/maelstrom/internal/node"
)

// A Guest is an instance of the module.
type Guest struct {
	machine     *Machine
	random      *rand.ChaCha8
	memory      linearMemory
	descriptors []*descriptor // by number; nil where one is closed

	epoch      int64         // the wall clock at time 0, in Unix nanoseconds
	now        time.Duration // of the current step
	clock      time.Duration // what the guest sees: now, or a little later, because reading the clock takes time
	emptyPolls int           // since the guest last slept, read input or printed a message

	polled bool // the guest has polled, or read standard input, in the current step
	busy   bool // see Busy

	stdin          []byte // what the guest has yet to read
	stdout, stderr []byte // of the current step
	exit           string // "" while the guest runs

	// The guest is a coroutine, which yields the time at which it wants to run again.
	resume func() (time.Duration, bool)
	yield  func(time.Duration) bool
	cancel func()
}

// Start returns a guest, which does not run until its first step.
func (m *Machine) Start(seed [32]byte, epoch time.Time) *Guest {
	g := &Guest{machine: m, random: rand.NewChaCha8(seed), epoch: epoch.UnixNano(), memory: linearMemory{machine: m}}
	g.openStandardFiles()
	g.resume, g.cancel = iter.Pull(g.run)
	return g
}

// Step does what [node.Guest] says. The output's streams are valid until the guest's next step. A guest that has exited says so again.
func (g *Guest) Step(now time.Duration, input []byte) node.Output {
	g.stdout, g.stderr = reuse(g.stdout), reuse(g.stderr)
	if g.exit != "" {
		return node.Output{Exit: g.exit, Wake: trace.Never}
	}
	g.now, g.clock = now, max(g.clock, now)
	g.polled, g.busy = false, false
	g.stdin = append(g.stdin, input...)
	g.machine.collector.poll(len(input))

	g.machine.running = g
	wake, alive := g.resume()
	g.machine.running = nil
	if !alive {
		wake = trace.Never
		g.Kill()
	}
	return node.Output{Stdout: g.stdout, Stderr: lastBytes(g.stderr, stderrLimit), Exit: g.exit, Wake: wake}
}

// Busy reports whether the guest spent its whole last step in a loop that reads the clock and never looks for input. Go's scheduler
// does that for a goroutine that spins on runtime.Gosched.
func (g *Guest) Busy() bool { return g.busy }

// Kill frees the guest and closes its files, which stay in the file system.
func (g *Guest) Kill() {
	g.cancel()
	for number := range g.descriptors {
		g.close(uint64(number))
	}
	g.memory.Free()
	g.machine.collector.check()
}

// run is the coroutine. It sets exit before it returns.
func (g *Guest) run(yield func(time.Duration) bool) {
	g.yield = yield
	ctx := experimental.WithMemoryAllocator(context.Background(), &g.memory)
	config := wazero.NewModuleConfig().WithName("").WithStartFunctions()
	instance, err := g.machine.runtime.InstantiateModule(ctx, g.machine.module, config)
	if err == nil {
		defer instance.Close(ctx) // it fails only for files of wazero's own WASI
		_, err = instance.ExportedFunction("_start").Call(ctx)
	}
	switch {
	case g.exit != "":
	case err == nil:
		g.exit = "exited with status 0"
	default:
		reason, _, _ := strings.Cut(strings.TrimPrefix(err.Error(), "wasm error: "), "\n")
		g.exit = fmt.Sprintf("crashed (WebAssembly trap: %s)", reason)
		g.stderr = fmt.Appendln(g.stderr, err)
	}
	if g.memory.refusal != "" {
		g.exit = fmt.Sprintf("ran out of memory (%s) and %s", g.memory.refusal, g.exit)
	}
}

// suspend ends the step, and returns in the next one. That may come before wake.
func (g *Guest) suspend(wake time.Duration) {
	if !g.yield(wake) {
		g.end("was killed")
	}
}

// end ends the guest from within a WASI function, and does not return. wazero recovers the panic, and returns from _start.
func (g *Guest) end(exit string) {
	g.exit = exit
	panic(sys.NewExitError(1))
}

func (g *Guest) procExit(p params) memfs.Errno {
	g.end(fmt.Sprint("exited with status ", p.u32(0)))
	return 0
}

func (g *Guest) randomGet(p params) memfs.Errno {
	_, _ = g.random.Read(g.bytes(p.u32(0), p.u32(1))) // it never fails
	return 0
}

func (g *Guest) argsSizesGet(p params) memfs.Errno    { return g.putSizes(g.machine.args, p) }
func (g *Guest) argsGet(p params) memfs.Errno         { return g.putStrings(g.machine.args, p) }
func (g *Guest) environSizesGet(p params) memfs.Errno { return g.putSizes(g.machine.env, p) }
func (g *Guest) environGet(p params) memfs.Errno      { return g.putStrings(g.machine.env, p) }

// putSizes stores how many strings there are, and how many bytes they need.
func (g *Guest) putSizes(list []string, p params) memfs.Errno {
	size := 0
	for _, s := range list {
		size += len(s) + 1
	}
	g.put32(p.u32(0), len(list))
	g.put32(p.u32(1), size)
	return 0
}

// putStrings stores an array of pointers, and the C strings to which they point.
func (g *Guest) putStrings(list []string, p params) memfs.Errno {
	pointer, text := p.u32(0), p.u32(1)
	for _, s := range list {
		size := uint64(len(s) + 1)
		g.put32(pointer, int(text))
		copy(g.bytes(text, size), s+"\x00")
		pointer += 4
		text += size
	}
	return 0
}
