package rumor

import (
	"quorumlab/protocols/engine"
	"quorumlab/protocols/internal/incident"
)

// sandbox starts without a rumor, because a run has only one.
func sandbox() *engine.Sandbox {
	return &engine.Sandbox{
		Question: "Does a rumor reach every site?",
		Scenario: "cluster rumor site=100 latency=100ms seed=1\n",
		Settings: []engine.Setting{
			{Param: "site", Name: "sites", Choices: []string{"10", "30", "100", "200"}},
			{Param: "k", Name: "k", Choices: []string{"1", "2", "3", "4"}},
			{Param: "way", Name: "mode", Choices: []string{push, pull, "push-pull"}},
			{Param: "feedback", Name: "feedback", Choices: []string{"false", "true"}},
			{Param: "counter", Name: "counter", Choices: []string{"false", "true"}},
		},
		Incidents: []engine.Incident{
			{Title: "Start a rumor", Chapter: "% starts a rumor", Icon: "command", Lines: tell},
			incident.Between(nil, engine.Incident{Title: "Kill every 4th site", Chapter: "A quarter of sites crash", Icon: "crash",
				Question: "Does a rumor get around crashed sites?", Lines: incident.All(everyFourth, "crash %"), Missed: diedOut}, tellIfNew),
			{Title: "Kill the spreaders", Chapter: "The spreaders crash", Icon: "crash", Lines: killSpreaders, Missed: diedOut,
				Question: "Does a rumor outlive the sites that spread it?"},
			incident.Restart("Restart sites"),
		},
		Warmup: 100 * engine.Millisecond,
		Settle: 25 * engine.Second,
		Fixes:  []string{"way=pull k=3", "way=push-pull k=4"},
	}
}

func everyFourth(s *engine.Snapshot) []engine.NodeID {
	return s.Select(func(m engine.Member) bool { return m.ID.Index()%4 == 0 })
}

func diedOut(s *engine.Snapshot) bool {
	return anyKnows(s.Running) && len(incident.Status("spreading")(s)) == 0
}

func tell(s *engine.Snapshot) []string {
	return incident.First(incident.Status("unaware"), "command % tell")(s)
}

// tellIfNew starts the rumor unless a site has it, so that a fault has something to disturb.
func tellIfNew(s *engine.Snapshot) []string {
	if anyKnows(s.Running) {
		return nil
	}
	return tell(s)
}

// killSpreaders crashes the infective sites. If there is no rumor yet, that is the site that starts it.
func killSpreaders(s *engine.Snapshot) []string {
	if !anyKnows(s.Running) {
		return incident.First(incident.Status("unaware"), "command % tell", "crash %")(s)
	}
	return incident.All(incident.Status("spreading"), "crash %")(s)
}
