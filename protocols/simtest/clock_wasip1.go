package simtest

import (
	"testing"
	"time"

	"quorumlab/protocols/simtest/internal/world"
)

// The host advances the clock only when every goroutine is blocked, on a mutex or anything else. So no synctest bubble is needed.
func settle() { time.Sleep(time.Nanosecond) }

func onFakeClock(_ *testing.T, _ world.Config, run func()) { run() }
