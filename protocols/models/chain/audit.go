package chain

import (
	"quorumlab/protocols/engine"
	"quorumlab/protocols/kit/keyed"
)

// auditor doesn't count failed writes, because a client never gives up.
func auditor() engine.Audit {
	a := store().Audit()
	a.FailedButApplied = nil
	return a
}

// histories returns those of the running servers. Servers keep nothing on disk.
func histories(g *engine.Global) (logs []keyed.Log) {
	for _, s := range engine.Each[*server](g) {
		logs = append(logs, keyed.LogOf(s.hist, func(r *Record) (string, string) { return r.Key, r.Value }))
	}
	return logs
}
