package world

import (
	"context"
	"io"
	"net"
	"testing"
	"time"

	"golang.org/x/net/nettest"

	"quorumlab/protocols/internal/recording"
)

// TestConn starts subtests and writes until a deadline, which synctest doesn't allow. So this world runs on the real clock.
func TestConnectionsSatisfyNetConn(t *testing.T) {
	nettest.TestConn(t, func() (dialed, accepted net.Conn, stop func(), err error) {
		w := New(Config{Recorder: NewRecorder(io.Discard, recording.Header{}), Settle: func() {}, Failed: func() bool { return false }})
		ctx, cancel := context.WithTimeout(t.Context(), time.Minute)
		go w.Run(func() { <-ctx.Done() })
		do(w, "set latency=1us")
		dialed, accepted = connect(start(w, "a"), start(w, "b"))
		return dialed, accepted, func() { dialed.Close(); accepted.Close(); cancel() }, nil
	})
}
