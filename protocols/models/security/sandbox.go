package security

import (
	"quorumlab/protocols/engine"
	"quorumlab/protocols/internal/incident"
	"quorumlab/protocols/kit/sealed"
)

func sandbox() *engine.Sandbox {
	attacker := incident.Role("network")
	return &engine.Sandbox{
		Question: "Can an attacker replay a payment?",
		Scenario: "cluster security channel=plain token=bearer expires=1h latency=20ms seed=1\n" +
			"load c1 transfer shop% 10 every=1500ms\n",
		Settings: []engine.Setting{
			{Param: "channel", Name: "transport", Choices: []string{plain, tls, mtls}},
			{Param: "token", Name: "access token", Choices: []string{noToken, bearer, bound}},
			{Param: "signed", Name: "signed requests", Choices: []string{"false", "true"}},
			{Param: "nonce", Name: "nonce", Choices: []string{"false", "true"}},
			{Param: "deputy", Name: "gateway writes with", Choices: []string{callersRights, ownRights}},
		},
		Incidents: []engine.Incident{
			{Title: "Replay a payment", Chapter: "A request is replayed", Icon: "command", Lines: replayRequest},
			{Title: "Forge a payment", Chapter: "A request is forged", Icon: "command", Lines: incident.First(attacker, "command % forge 100"),
				Question: "Can an attacker forge a payment?"},
			{Title: "Bypass the gateway", Chapter: "The gateway is bypassed", Icon: "command", Lines: incident.First(attacker, "command % forge 100 at=payments"),
				Question: "Can an attacker go around the gateway?"},
			{Title: "Leak a token", Chapter: "% leaks its log", Icon: "disk", Lines: incident.First(incident.Role("payments"), "command % leak"),
				Question: "What does a leaked log give the attacker?"},
			{Title: "Confuse the deputy", Chapter: "% targets the bill", Icon: "command", Lines: incident.First(incident.Role("user"), "command % compile c1/prog "+bills),
				Question: "Can a user borrow the gateway's permissions?"},
		},
		Warmup: 2400 * engine.Millisecond,
		Settle: 2 * engine.Second,
		Fixes:  []string{"nonce=true", "channel=tls", "signed=true", "deputy=callers-rights", "channel=mtls token=bound", "signed=true nonce=true"},
	}
}

// replayRequest replays the latest captured request from a user to a gateway, whether or not it is encrypted.
func replayRequest(s *engine.Snapshot) []string {
	for id, x := range engine.Each[*network](s.Running) {
		for i := len(x.seen) - 1; i >= 0; i-- {
			switch p := x.seen[i]; p.Body.(type) {
			case Request, sealed.Box:
				if p.From.Letter() == 'c' && p.To.Letter() == 'g' {
					return []string{engine.Sprint("command % replay %", id, x.first+i+1)}
				}
			}
		}
	}
	return nil
}
