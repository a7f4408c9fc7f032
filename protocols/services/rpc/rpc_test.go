package rpc

import (
	"slices"
	"testing"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/enginetest"
	"quorumlab/protocols/scenario/scenariotest"
)

// patient callers wait a second: without a deadline they may wait for ever.
func patient(change func(p *Params)) Params {
	p := defaults()
	p.Deadline = engine.Second
	change(&p)
	return p
}

// flooded tells whether a service is still sending a stream over HTTP. Those that nobody reads any more keep its workers busy, and on a
// network that reorders, readers ask for the rest faster than those end.
func flooded(g *engine.Global) bool {
	for _, s := range engine.Each[*service](g) {
		if s.Params.Transport == https && slices.ContainsFunc(s.jobs, func(j *job) bool { return j.Ask.Method == subscribe }) {
			return true
		}
	}
	return false
}

func TestConformance(t *testing.T) {
	enginetest.Run(t, &Protocol, enginetest.Within(10*engine.Minute), enginetest.Unless(flooded), enginetest.Params(
		patient(func(p *Params) { p.Tries, p.Keys = 3, onDisk }),
		patient(func(p *Params) { p.Transport, p.Tries = https, 3 }),
		patient(func(p *Params) { p.Hedge, p.Shape = 15*engine.Millisecond, fan }),
		patient(func(p *Params) { p.Workers, p.Queue, p.Discipline, p.Throttle = 1, 2, "codel", 2_000_000 }),
	))
}

func TestScenariosRunAsTheySay(t *testing.T) {
	scenariotest.Folder(t, "scenarios/*.txt", scenariotest.Only(&Protocol))
}
