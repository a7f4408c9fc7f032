package generals

import (
	"quorumlab/protocols/engine"
	"quorumlab/protocols/internal/incident"
)

// sandbox plans an attack every three seconds, with messengers slow enough to watch.
func sandbox() *engine.Sandbox {
	lines := func(actions ...string) func(*engine.Snapshot) []string {
		return func(s *engine.Snapshot) []string {
			if s.Impaired {
				return nil
			}
			return actions
		}
	}
	return &engine.Sandbox{
		Question: "Can two generals be sure to attack together?",
		Scenario: "cluster generals messages=3 messengers=1 dawn=2500ms latency=300ms..400ms seed=1\ncommand n1 attack\nload n1 attack every=3s\n",
		Settings: []engine.Setting{
			{Param: "messages", Name: "handshake length", Choices: []string{"1", "2", "3", "6"}},
			{Param: "messengers", Name: "messengers per message", Choices: []string{"1", "3", "10"}},
		},
		Incidents: []engine.Incident{
			{Title: "Delay the last one", Chapter: "The last messenger is delayed", Icon: "slow",
				Lines: lines("link n1 n2 kind=LastMessenger latency=3s both=true")},
			{Title: "Capture half", Chapter: "Half of the messengers are captured", Icon: "cut", Lines: lines("link n1 n2 loss=50% both=true"),
				Question: "Messengers are captured. Can they still agree?"},
			{Title: "Block the valley", Chapter: "The valley is blocked", Icon: "cut", Lines: lines("cut n1 n2 both=true"),
				Question: "No messenger gets through. Who attacks?"},
			incident.Between(nil, incident.Heal(), func(*engine.Snapshot) []string { return []string{"link n1 n2 both=true"} }),
		},
		Warmup: 100 * engine.Millisecond,
		Settle: 12 * engine.Second,
		Fixes:  []string{"messengers=10"},
	}
}
