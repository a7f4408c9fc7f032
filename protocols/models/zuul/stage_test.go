package zuul

import (
	"fmt"
	"testing"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/internal/stagetest"
)

func TestAHungOriginLooksUnhealthy(t *testing.T) {
	s := stagetest.File(t, &Protocol, "scenarios/one-origin-hangs.txt", 3*engine.Second)
	stagetest.Shows(t, s, "c1", "Clients /checkout priority 10", "average success 100%")
	stagetest.Shows(t, s, "n1/endpoint", "o2 connections 50 of 50")
	stagetest.Shows(t, s, "o1", "Origin healthy")
	stagetest.Shows(t, s, "o2", "Origin 46 queued")
	if got := s.Member(engine.ID('o', 2)).Status.Name; got != "overloaded" {
		t.Errorf("o2 has the status %q; expected overloaded", got)
	}
	for _, l := range s.Links {
		if (l.State == engine.FailingLink) != (l.To == "o2") {
			t.Errorf("the link to %s has the state %q; expected only the one to o2 to fail", l.To, l.State)
		}
	}
}

// Rejections return at once, while admitted requests wait for over half a second.
func TestSuccessRateIsNotBiasedTowardFastRejections(t *testing.T) {
	const overload = "cluster zuul origin=1 routes=/checkout:o1,/pictures:o1 capacity=100 shed-from=100% max-connections=200 workers=3 takes=20ms latency=1ms seed=1\n" +
		"load c1 ask path=/checkout priority=10 every=exp(13.333ms)\nload c2 ask path=/pictures priority=80 every=exp(4.444ms)\nrun 3s\n"
	const prioritized = overload + "set shed-from=50%\nrun 3s\n"
	for _, test := range []struct {
		scenario          string
		client, low, high int
	}{{overload, 1, 40, 65}, {overload, 2, 40, 60}, {prioritized, 1, 99, 100}, {prioritized, 2, 25, 42}} {
		for _, c := range stagetest.Text(t, &Protocol, test.scenario).Cards {
			if c.End != engine.At(engine.ID('c', test.client)) {
				continue
			}
			bars, rate, drawn := c.Widgets[0], 0, 0
			for _, b := range bars.Buckets {
				drawn += b.Succeeded + b.Failed
			}
			if _, err := fmt.Sscanf(bars.Text, "%d%%", &rate); err != nil || rate < test.low || rate > test.high || drawn < 140 {
				t.Errorf("c%d shows %s of %d requests; expected %d%% to %d%% of at least 140", test.client, bars.Text, drawn, test.low, test.high)
			}
		}
	}
}
