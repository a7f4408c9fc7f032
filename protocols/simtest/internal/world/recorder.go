package world

import (
	"fmt"
	"io"
	"strings"
	"sync"
	"sync/atomic"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/internal/recording"
)

// reserve is the part of a recording's size that is kept for its last event and its failure.
const reserve = 16 * recording.TextMax

// A Recorder writes a recording while the run happens. It flushes before the program's code runs, so a process that dies leaves
// everything up to that moment. Between steps it writes an empty line, or a comment with the time, for [Recover].
//
// Create it outside the synctest bubble, so that its exported methods work from there even if the bubble is stuck.
type Recorder struct {
	Ignores func(recording.Event) bool // says which events to leave out; may be nil

	out     io.Writer
	done    chan struct{}
	written atomic.Int64

	mu     sync.Mutex
	buf    []byte
	clock  engine.Time // the latest simulated time that it has seen
	last   engine.Time // of the last step
	host   string      // whose step is open, if any
	events int         // in that step
	ended  bool
	muted  bool // only Interrupt and finish are recorded
	err    error
}

// NewRecorder begins a recording.
func NewRecorder(out io.Writer, header recording.Header) *Recorder {
	r := &Recorder{out: out, done: make(chan struct{}), buf: header.Append(nil)}
	r.flush()
	return r
}

// Done is closed when the recording has ended.
func (r *Recorder) Done() <-chan struct{} { return r.done }

// Err returns the error that kept the recording from being written, once Done is closed.
func (r *Recorder) Err() error { return r.err }

// Progress returns a number that grows as long as the simulation advances.
func (r *Recorder) Progress() int64 { return r.written.Load() }

// Interrupt ends the recording with a failure.
func (r *Recorder) Interrupt(e recording.Event) {
	r.setMuted(false)
	r.event(0, "", e)
}

func (r *Recorder) setMuted(muted bool) {
	r.mu.Lock()
	defer r.mu.Unlock()
	r.muted = muted
}

func (r *Recorder) hasEnded() bool {
	r.mu.Lock()
	defer r.mu.Unlock()
	return r.ended
}

// isOver reports whether what the hosts do no longer counts.
func (r *Recorder) isOver() bool {
	r.mu.Lock()
	defer r.mu.Unlock()
	return r.ended || r.muted
}

// update runs f under the lock, unless the recording has ended or now reaches a limit.
func (r *Recorder) update(now engine.Time, f func()) {
	r.mu.Lock()
	defer r.mu.Unlock()
	if r.ended || r.muted {
		return
	}
	r.clock = max(r.clock, min(now, recording.TimeMax))
	switch {
	case max(r.clock, r.last+1) == recording.TimeMax:
		r.add("", Abort("the run reached the limit of one simulated hour; the function given to Run must return before then"))
	case int(r.written.Load())+len(r.buf) > recording.BytesMax-reserve:
		r.add("", Abort("the recording reached the limit of %d MiB; shorten the run, or log less", recording.BytesMax>>20))
	default:
		f()
	}
}

func (r *Recorder) declare(now engine.Time, h recording.Host) {
	r.update(now, func() { r.buf = h.Append(r.buf) })
}

func (r *Recorder) step(now engine.Time, s recording.Step) {
	r.update(now, func() { r.begin(s); r.flush() })
}

// retransmission records a step together with its send, because the format allows no limit to end the run between them.
func (r *Recorder) retransmission(now engine.Time, host string, lost int, send recording.Event) {
	r.update(now, func() {
		r.begin(recording.Step{Kind: recording.Retransmit, Host: host, Message: lost})
		r.add(host, send)
	})
}

// event records what a host did. The host "" is the test itself.
func (r *Recorder) event(now engine.Time, host string, e recording.Event) {
	if r.Ignores != nil && r.Ignores(e) {
		return
	}
	r.update(now, func() {
		if r.add(host, e); e.Kind != recording.Send {
			r.flush()
		}
	})
}

// openHost returns the host whose step is open, or "".
func (r *Recorder) openHost() string {
	r.mu.Lock()
	defer r.mu.Unlock()
	return r.host
}

// closeStep says that whatever happens next has another cause.
func (r *Recorder) closeStep(now engine.Time) {
	r.update(now, func() {
		if r.host != "" {
			r.host, r.buf = "", append(r.buf, '\n')
		}
		r.flush()
	})
}

// heartbeat shows that time advances although no host does anything.
func (r *Recorder) heartbeat(now engine.Time) {
	r.update(now, func() { r.buf = fmt.Appendf(r.buf, "#%v\n", now); r.flush() })
}

func (r *Recorder) finish(now engine.Time) {
	r.update(now, r.end)
	r.setMuted(false)
	r.update(0, r.end) // if it was muted
}

// begin gives each step a distinct microsecond, so that a player can't order two of them differently.
func (r *Recorder) begin(s recording.Step) {
	s.At = max(r.clock, r.last+1)
	r.buf, r.last, r.host, r.events = s.Append(r.buf), s.At, s.Host, 0
}

func (r *Recorder) add(host string, e recording.Event) {
	switch {
	case host == "":
		r.begin(recording.Step{Kind: recording.Test})
	case host != r.host:
		r.begin(recording.Step{Kind: recording.Wake, Host: host})
	case r.events == recording.EventsMax:
		r.begin(recording.Step{Kind: recording.Test})
		e = Abort("%s recorded %d events in one instant, which is the limit; look for a loop that never waits", host, r.events)
	}
	e = clipped(e)
	r.buf = e.Append(r.buf)
	if r.events++; e.Kind.Ends() {
		r.end()
	}
}

func (r *Recorder) end() {
	r.buf = recording.AppendEnd(r.buf, max(r.clock, r.last))
	r.flush()
	r.ended = true
	close(r.done)
}

func (r *Recorder) flush() {
	if len(r.buf) > 0 && r.err == nil {
		_, r.err = r.out.Write(r.buf)
	}
	r.written.Add(int64(len(r.buf)))
	r.buf = r.buf[:0]
}

func clipped(e recording.Event) recording.Event {
	e.Name, e.Text = recording.Clip(e.Name, recording.TextMax), recording.Clip(e.Text, recording.TextMax)
	return e
}

// Failure returns an event that ends a run. The first line of the text is its message, and the others are its detail.
func Failure(kind recording.EventKind, text string) recording.Event {
	message, detail, _ := strings.Cut(strings.TrimSpace(text), "\n")
	return clipped(recording.Event{Kind: kind, Name: message, Text: detail})
}

// Abort returns the event for a run that the simulator can't continue.
func Abort(format string, args ...any) recording.Event {
	return Failure(recording.Abort, fmt.Sprintf(format, args...))
}
