package guest

import (
	"quorumlab/protocols/internal/trace"
	"quorumlab/protocols/maelstrom/internal/host/memfs"
)

// The bytes that one step can return. More standard output takes another step; of more standard error, only the end is kept.
const (
	stdoutLimit = 1 << 20
	stderrLimit = 1 << 20
)

// awaitInput returns when standard input has data, which never ends. Go asks for non-blocking input, and runs its other goroutines
// only if it gets EAGAIN.
func (g *Guest) awaitInput(nonblocking bool) memfs.Errno {
	g.polled = true
	if nonblocking && len(g.stdin) == 0 {
		g.countEmptyPoll()
	}
	for len(g.stdin) == 0 {
		if nonblocking {
			return memfs.ErrAgain
		}
		g.suspend(trace.Never)
	}
	g.emptyPolls = 0
	return 0
}

func (g *Guest) readStdin(buffer []byte) int {
	n := copy(buffer, g.stdin)
	if n == len(g.stdin) {
		g.stdin = reuse(g.stdin)
	} else {
		g.stdin = g.stdin[n:]
	}
	return n
}

func (g *Guest) writeStdout(data []byte) {
	g.emptyPolls = 0
	for len(g.stdout)+len(data) > stdoutLimit {
		room := stdoutLimit - len(g.stdout)
		g.stdout = append(g.stdout, data[:room]...)
		data = data[room:]
		g.machine.collector.poll(stdoutLimit)
		g.suspend(g.now)
	}
	g.stdout = append(g.stdout, data...)
}

func (g *Guest) writeStderr(data []byte) {
	if len(g.stderr) > 2*stderrLimit { // Step trims the rest
		g.stderr = append(g.stderr[:0], lastBytes(g.stderr, stderrLimit)...)
	}
	g.stderr = append(g.stderr, lastBytes(data, stderrLimit)...)
}

func lastBytes(data []byte, limit int) []byte { return data[max(0, len(data)-limit):] }

// reuse empties a buffer, and lets go of an unusually large one.
func reuse(buffer []byte) []byte {
	if cap(buffer) > 256<<10 {
		return nil
	}
	return buffer[:0]
}
