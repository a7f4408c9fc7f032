package twophase

import (
	"testing"
	"time"

	"quorumlab/protocols/simtest"
)

// The coordinator crashes after db1 has the first decision, and before db2 does. A call takes two round trips, so the
// votes are in by about 0.22s, and the coordinator is still connecting to db2 at 0.28s.
func TestScriptedCoordinatorCrash(t *testing.T) {
	run(t, func(c *simtest.Cluster) {
		c.Do("set latency=1ms")
		c.Do("link coordinator db2 latency=50ms both=true")
		time.Sleep(280 * time.Millisecond)
		c.Do("crash coordinator")
		time.Sleep(100 * time.Millisecond)
		c.Do("restart coordinator")
	})
}
