package saga

import (
	"testing"
	"time"

	"quorumlab/protocols/simtest"
)

// The bank receives the second order's charge, but its response is held up until the shop has timed out.
func TestScriptedLostResponse(t *testing.T) {
	run(t, func(c *simtest.Cluster) {
		c.Do("set latency=5ms")
		time.Sleep(200 * time.Millisecond)
		c.Do("cut bank shop")
		time.Sleep(800 * time.Millisecond)
		c.Do("heal")
	})
}
