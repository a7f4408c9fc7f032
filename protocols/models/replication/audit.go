package replication

import (
	"quorumlab/protocols/engine"
	"quorumlab/protocols/kit/keyed"
)

// auditor leaves stale reads to the model, which can also check a history that was recorded on real servers.
func auditor() engine.Audit {
	a := store().Audit()
	a.Stale = nil
	return a
}

// newestLogs returns the logs of the servers in the newest epoch, including those that are down. Servers in older epochs truncate their
// other records when they rejoin its leader. If that leader is gone for good, nobody makes them, so all logs count.
func newestLogs(g *engine.Global) []keyed.Log {
	var all, logs []keyed.Log
	var newest, led Epoch
	for i, id := range g.IDs {
		var history History
		var records []Record
		if s, up := g.Nodes[i].(*server); up {
			history, records = s.history, s.log
		} else if d := g.Disk(i); d != nil && id.Letter() == 'n' {
			s := state{History: History{{Epoch: Epoch{1, engine.ID('n', 1)}}}} // the first epoch is not persisted
			d.Get(diskState, &s)
			history, records = s.History, engine.Records[Record](d, diskLog)
		} else {
			continue
		}
		epoch, log := history[len(history)-1].Epoch, keyed.LogOf(records, func(r *Record) (string, string) { return r.Key, r.Value })
		all = append(all, log)
		if epoch.after(newest) {
			newest, logs = epoch, nil
		}
		if epoch == newest {
			logs = append(logs, log)
		}
		if epoch == newest && id == epoch.Leader {
			led = epoch
		}
	}
	if led != newest {
		return all
	}
	return logs
}
