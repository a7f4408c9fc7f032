package cause_test

import (
	"testing"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/internal/cause"
	"quorumlab/protocols/internal/stagetest"
	"quorumlab/protocols/models/abd"
	"quorumlab/protocols/sim"
)

func do(t *testing.T, rec *sim.Recording, line string, wait engine.Duration) *engine.Snapshot {
	stagetest.Press(t, rec, engine.Incident{Lines: func(*engine.Snapshot) []string { return []string{line} }}, wait)
	return &stagetest.Answer(rec).Snapshot
}

// The replicas exchange messages at least every 3 s.
func TestEveryWayToSeverALinkGivesTheSameTruth(t *testing.T) {
	n1, n2, n3 := engine.ID('n', 1), engine.ID('n', 2), engine.ID('n', 3)
	for fault, repair := range map[string]string{
		"cut n1 n2 both=true":              "heal",
		"hold from=n2 to=n1":               "release",
		"link n1 n2 loss=100% both=true":   "link n1 n2 both=true",
		"link n1 n2 latency=10s both=true": "link n1 n2 both=true",
		"manual n2 on":                     "manual n2 off",
	} {
		t.Run(fault, func(t *testing.T) {
			rec := stagetest.Sandbox(t, &abd.Protocol, "")
			do(t, rec, "slow n2 speed=50%", 4*engine.Second) // n1 still hears from it
			s := do(t, rec, fault, 7*engine.Second)
			if !cause.Severed(s, n1, n2) || !cause.Reaches(s, n1, n3) {
				t.Error("n1 should reach n3, and not n2")
			}
			if since := cause.FellSilent(s.Past, n1, n2, s.Past.Present()); since.Event != s.Past.Actions().Last(nil).Event {
				t.Errorf("n2 fell silent with %q", since.Text)
			}
			if s = do(t, rec, repair, 15*engine.Second); !cause.Reaches(s, n1, n2) {
				t.Error("n1 doesn't reach n2 after the repair")
			}
		})
	}
}

func TestALinkThatIsOnlySlowIsNotSevered(t *testing.T) {
	s := do(t, stagetest.Sandbox(t, &abd.Protocol, ""), "link n1 n2 latency=2s both=true", 7*engine.Second)
	if !cause.Reaches(s, engine.ID('n', 1), engine.ID('n', 2)) {
		t.Error("n1 doesn't reach n2")
	}
}
