package lives

import (
	"testing"

	"quorumlab/protocols/engine"
)

func TestNextSkipsIncarnationsOnlyAfterALostDisk(t *testing.T) {
	for name, c := range map[string]struct {
		start        engine.Start
		stored, want int
	}{
		"first start":            {engine.Start{}, 0, 1},
		"restart":                {engine.Start{Restart: true}, 1, 2},
		"restart before a write": {engine.Start{Restart: true}, 0, 1},
		"first disk lost":        {engine.Start{Restart: true, LostDisk: true}, 0, 2},
		"lost after 3 restarts":  {engine.Start{Restart: true, LostDisk: true, LostRestarts: 3}, 0, 5},
		"restart after a loss":   {engine.Start{Restart: true, LostDisk: true, LostRestarts: 3}, 5, 6},
	} {
		if got := Next(c.start, c.stored); got != c.want {
			t.Errorf("%s: got %d, want %d", name, got, c.want)
		}
	}
}
