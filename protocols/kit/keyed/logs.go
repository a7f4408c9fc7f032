package keyed

import (
	"slices"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/internal/audit"
)

// A Log lists the writes that one replica has applied, oldest first. Each comes from one operation.
type Log []Entry

// An Entry is one write in a [Log].
type Entry struct{ Key, Value string }

// LogOf converts an engine's own records to a Log.
func LogOf[R any](records []R, entry func(*R) (key, value string)) Log {
	log := make(Log, len(records))
	for i := range records {
		log[i].Key, log[i].Value = entry(&records[i])
	}
	return log
}

func (e Entry) name() string { return e.Key + "\x00" + e.Value }

func (s Store) missingFromLogs(g *engine.Global, ops []engine.Op) []engine.Harm {
	return audit.LostMessages(ops, s.entryName, s.timesLogged(g))
}

func (s Store) repeatedInLogs(g *engine.Global, ops []engine.Op) []engine.Harm {
	return audit.Duplicates(ops, s.entryName, s.timesLogged(g))
}

// entryName names the entry that an operation writes, if any.
func (s Store) entryName(o *engine.Op) (string, bool) {
	if all := s.Accesses(o.In, nil); len(all) > 0 && isWrite(all[0]) {
		return Entry{all[0].Key, all[0].Value}.name(), true
	}
	return "", false
}

// timesLogged counts an entry in the log that has it most often.
func (s Store) timesLogged(g *engine.Global) func(name string) int {
	most := map[string]int{}
	for _, log := range s.Logs(g) {
		times := make(map[string]int, len(log))
		for _, e := range log {
			name := e.name()
			times[name]++
			most[name] = max(most[name], times[name])
		}
	}
	return func(name string) int { return most[name] }
}

// latestInLogs is the Survivors of a store with Logs.
func (s Store) latestInLogs(g *engine.Global) func(key, value string) bool {
	values := map[string][]string{}
	for _, log := range s.Logs(g) {
		latest := map[string]bool{}
		for _, e := range slices.Backward(log) {
			if !latest[e.Key] {
				latest[e.Key], values[e.Key] = true, append(values[e.Key], e.Value)
			}
		}
	}
	return func(key, value string) bool {
		return slices.Contains(values[key], value) || value == "" && values[key] == nil
	}
}
