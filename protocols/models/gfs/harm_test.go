package gfs

import (
	"testing"

	"quorumlab/protocols/internal/runtest"
)

func TestALateResponseToAReadDoesNotCompleteAWrite(t *testing.T) {
	runtest.Passes(t, &Protocol, `cluster gfs client=1 latency=1ms attempts=1
run 100ms
pause m1
command c1 read len=1
command c1 write a len=1
run 3s
resume m1
run 1s
expect acknowledged = 1
expect lost-writes = 0`)
}
