package simtest

import (
	"context"
	"errors"
	"fmt"
	"math/rand/v2"
	"net"
	"net/http"
	"runtime"
	"strings"

	"quorumlab/protocols/internal/recording"
	"quorumlab/protocols/simtest/internal/world"
)

// ErrRejected, wrapped in the error of a [Node.Write], says that the write certainly had no effect.
var ErrRejected = errors.New("rejected")

// A Node is a host's process, from one start to the next crash. It is safe for concurrent use.
//
// Go can't kill goroutines, so those of a crashed Node keep running. Its connections fail, its listeners accept nothing, and its
// saves, logs, operations and failures are ignored. Changes to memory that it shares with the test are not.
type Node struct {
	process   *world.Process
	transport *http.Transport
}

func newNode(p *world.Process) *Node {
	n := &Node{process: p}
	n.transport = newTransport(n)
	return n
}

// Name returns the host's name.
func (n *Node) Name() string { return n.process.Name() }

// Context returns a context that is canceled when this process crashes.
func (n *Node) Context() context.Context { return n.process.Context() }

// Rand returns the process's random numbers, which depend on the seed, the host and how often it has restarted. The generator is safe
// for concurrent use.
func (n *Node) Rand() *rand.Rand { return rand.New(n.process) }

// Listen opens a TCP port, or any free port for 0. A port that is in use fails the run, and ends the calling goroutine.
func (n *Node) Listen(port int) net.Listener {
	l, err := n.process.Listen(port)
	if err != nil {
		n.process.Record(world.Misuse(err))
		runtime.Goexit()
	}
	return l
}

// DialContext is like [net.Dialer.DialContext], with its keepalives. The address has a host's name, as in "bank:80", or is that of a
// listener. An unknown host, or a network other than TCP, fails the run.
func (n *Node) DialContext(ctx context.Context, network, address string) (net.Conn, error) {
	return n.process.Dial(ctx, network, address)
}

// HTTPClient returns a new client without a timeout. All clients of a Node share one [http.Transport], which uses DialContext
// and logs each http:// request that gets no response.
func (n *Node) HTTPClient() *http.Client { return &http.Client{Transport: n.transport} }

// Save stores a value on the host's disk, atomically and at once, so that it survives a crash. A nil value deletes the key.
// The host can crash just before or after it, so two saves are not atomic together.
func (n *Node) Save(key string, value []byte) { n.process.Save(key, value) }

// Load returns the value that was last saved on this host, or nil.
func (n *Node) Load(key string) []byte { return n.process.Load(key) }

// Logf adds a line to the recording.
func (n *Node) Logf(format string, args ...any) {
	n.process.Record(recording.Event{Kind: recording.Log, Text: strings.TrimSuffix(fmt.Sprintf(format, args...), "\n")})
}

// Show sets a field on the host's card in the player, until the next crash.
func (n *Node) Show(name string, value any) {
	n.process.Record(recording.Event{Kind: recording.Show, Name: name, Text: fmt.Sprint(value)})
}

// Failf fails the run at this event, and returns.
func (n *Node) Failf(format string, args ...any) {
	n.process.Record(world.Failure(recording.Fail, fmt.Sprintf(format, args...)))
}

// Reached reports that the run has reached a state that is worth testing, such as "refunded an order". See [Options.MustReach].
func (n *Node) Reached(state string) { n.process.Reach(state) }

// Read calls read, records its result for the consistency checker, and returns it. A key without a value must read as "". A read that
// returns an error is not checked.
func (n *Node) Read(key string, read func() (string, error)) (string, error) {
	id := n.process.Record(recording.Event{Kind: recording.Read, Name: key})
	value, err := read()
	n.process.Record(opResult(id, value, err))
	return value, err
}

// Write calls write, records it for the consistency checker, and returns its error. After an error, the write may take effect at any
// later time or never, unless the error wraps [ErrRejected]. The value "" is a delete.
func (n *Node) Write(key, value string, write func() error) error {
	id := n.process.Record(recording.Event{Kind: recording.Write, Name: key, Text: value})
	err := write()
	n.process.Record(opResult(id, "", err))
	return err
}

func opResult(id int, value string, err error) recording.Event {
	switch {
	case err == nil:
		return recording.Event{Kind: recording.OK, ID: id, Text: value}
	case errors.Is(err, ErrRejected):
		return recording.Event{Kind: recording.Reject, ID: id, Text: err.Error()}
	}
	return recording.Event{Kind: recording.Unknown, ID: id, Text: err.Error()}
}
