package child

import (
	"encoding/gob"
	"fmt"
	"io"
	"os"
	"runtime/debug"
	"runtime/metrics"
	"time"
)

// Exit codes of a child. The Go runtime uses 2.
const (
	exitBroken   = 1
	exitOrphaned = 96
	exitMemory   = 97
)

type reply[Reply any] struct {
	Reply Reply
	Last  bool // the work is done; Reply is empty
}

// Serve does the job of a child process and returns its exit code. It exits the process if that exceeds its memory limit, or if the
// parent has gone, even by a signal that it could not handle.
func Serve[Job, Reply any](in io.Reader, out io.Writer, work func(job Job, send func(Reply)) error) int {
	var r request[Job]
	if err := gob.NewDecoder(in).Decode(&r); err != nil {
		fmt.Fprintf(os.Stderr, "%s is set, but no job arrived; unset it: %v\n", variable, err)
		return exitBroken
	}
	go func() {
		_, _ = io.Copy(io.Discard, in) // any end of the input means the same
		os.Exit(exitOrphaned)
	}()
	limit := int64(r.MemoryMB) << 20
	debug.SetMemoryLimit(limit / 4 * 3) // collect garbage before it counts against the limit
	go watchMemory(uint64(limit))
	replies := gob.NewEncoder(out)
	send := func(r reply[Reply]) {
		if err := replies.Encode(r); err != nil {
			fmt.Fprintln(os.Stderr, err)
			os.Exit(exitBroken)
		}
	}
	if err := work(r.Job, func(r Reply) { send(reply[Reply]{Reply: r}) }); err != nil {
		fmt.Fprintln(os.Stderr, err)
		return exitBroken
	}
	send(reply[Reply]{Last: true})
	return 0
}

// watchMemory exits once the runtime holds more than limit bytes. Unlike a resource limit, this works on every operating system.
func watchMemory(limit uint64) {
	samples := []metrics.Sample{{Name: "/memory/classes/total:bytes"}, {Name: "/memory/classes/heap/released:bytes"}}
	for range time.Tick(10 * time.Millisecond) {
		if metrics.Read(samples); samples[0].Value.Uint64()-samples[1].Value.Uint64() > limit {
			os.Exit(exitMemory)
		}
	}
}
