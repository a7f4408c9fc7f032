package findings

import (
	"context"
	"time"
)

// Time limits for requests about a user's program, whose events can be thousands of times slower than a Go engine's.
const (
	sampleTime = 200 * time.Millisecond // for random runs and futures
	shrinkTime = 3 * time.Second
)

// within returns a context that expires after d if the job's protocol is a program, and otherwise never.
func (h *job) within(d time.Duration) context.Context {
	if h.script.Cluster.Protocol.Program == nil {
		return context.Background()
	}
	return deadline{context.Background(), time.Now().Add(d)}
}

// A deadline is a context whose Err reads the clock. context.WithTimeout relies on a timer, which can't interrupt WebAssembly.
type deadline struct {
	context.Context
	at time.Time
}

func (d deadline) Err() error {
	if time.Now().After(d.at) {
		return context.DeadlineExceeded
	}
	return nil
}
