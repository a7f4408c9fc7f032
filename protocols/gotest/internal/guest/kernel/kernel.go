// Package kernel is the state that the seeded runtime shares with the hooks. The runtime imports it, so it imports nothing.
package kernel

// The environment variables that set up a run.
const (
	SeedVariable     = "QUORUMLAB_SEED"
	CPULimitVariable = "QUORUMLAB_CPU_SECONDS"
)

// EventsFD is the file descriptor that the events are written to.
const EventsFD = 3

// The runtime sets these.
var (
	Running = new(Goroutine)
	Elapsed func() int64 // nanoseconds of virtual time; unlike time.Now, it does not advance the clock

	// EachGoroutine visits every goroutine that waits. The visitor must not block.
	EachGoroutine func(visit func(g *Goroutine, forMutex bool))
)

// The hooks set these, and the standard library calls them if they are not nil.
var (
	Print  func(text []byte) // in place of a write to standard output or standard error
	Fail   func()            // when a test fails
	Exit   func(status int)  // before os.Exit
	Die    func()            // before the runtime reports a panic or a fatal signal; it must not allocate or block
	Listen func(address string) (listener any, err error)
	Dial   func(address string) (conn any, err error)
)

// Events has those that are not yet written. The runtime writes them after Die.
var Events []byte

// An Owner says whose work a goroutine does. The goroutines and timers that it starts inherit it.
type Owner struct {
	Process *Process // nil in the test's own process
	Server  any      // nil for the test's own work
	Call    any      // the RPC that it sends, carries or serves
}

// A Process is the goroutines of what would be a child process.
type Process struct {
	Killed bool // its goroutines are never scheduled again
	AtExit []func()
}

// Dead reports whether the process was killed. The test's own process, nil, never is.
func (p *Process) Dead() bool { return p != nil && p.Killed }

// Kill ends a process. If the caller is a part of it, it goes on until it blocks.
func (p *Process) Kill() {
	for _, f := range p.AtExit {
		f()
	}
	p.Killed, p.AtExit = true, nil
}

// A Goroutine is a part of the runtime's record of one, which is reused after it ends.
type Goroutine struct {
	Owner
	ID     uint64 // as in stack traces
	Place  string // of its latest call of Lock in the checkout
	Wants  *Mutex // the latest that it asked for
	Waited int    // seconds for which it has waited for that; the runtime resets it

	Panicked any // its Server at its latest panic, which deferred functions may have changed since
}

// A Mutex is a part of every sync.Mutex and sync.RWMutex.
type Mutex struct {
	Watcher  Watcher // nil unless it guards a Raft
	Holder   *Goroutine
	HolderID uint64
	Place    string // where the holder locked it
}

// A Watcher is told when a mutex is used.
type Watcher interface {
	Locking()
	Unlocked()
}

// Locking comes before an attempt to lock.
func (m *Mutex) Locking() {
	if m.Watcher != nil {
		m.Watcher.Locking()
	}
	Running.Wants = m
}

// Locked comes after it has succeeded.
func (m *Mutex) Locked() { m.Holder, m.HolderID, m.Place = Running, Running.ID, Running.Place }

// Unlocking comes before it is unlocked, since another goroutine may run at once after that.
func (m *Mutex) Unlocking() {
	m.Holder = nil
	if m.Watcher != nil {
		m.Watcher.Unlocked()
	}
}
