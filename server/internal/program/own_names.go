package program

import (
	"fmt"
	"io/fs"
	"slices"
	"strings"

	"quorumlab/protocols/all"
	"quorumlab/server/catalog"
	"quorumlab/server/cli"
)

// reservedProtocols lists the built-in protocols of the first release that accepted user-defined ones. Never add to it: a user may
// already have a protocol with the name of a new built-in one, or of a new keyword such as system.
var reservedProtocols = []string{
	"abd", "atlas", "bigtable", "board", "cassandra", "chain", "chubby", "consul", "copysets", "dynamo", "envoy", "espresso", "etcd",
	"eureka", "event-sourcing", "gfs", "hystrix", "kafka", "mapreduce", "multi-paxos", "multileader", "mutex", "paxos", "paxos-spec",
	"quorum", "rabbitmq", "raft", "raft-small", "replication", "ring", "rpc", "rumor", "s3", "saga", "security", "sharding",
	"single-copy", "snapshot", "stack", "swim", "tcommit", "threephase", "tickets", "twophase", "twophase-spec", "voldemort",
	"zookeeper", "zuul",
}

// checkName reports why a user-defined protocol cannot have a name.
func (m *Main) checkName(name string) error {
	if m.isOwn(name) || slices.Contains(reservedProtocols, name) {
		return fmt.Errorf("a protocol named %s already exists; give yours a different Name", name)
	}
	return nil
}

// isOwn reports whether the named protocol is user-defined.
func (m *Main) isOwn(name string) bool {
	return slices.ContainsFunc(m.own, func(o own) bool { return o.Name == name })
}

// removeBuiltin removes the named built-in protocol, if there is one, from the command line. It also removes and returns the lessons'
// figures that run it.
func (m *Main) removeBuiltin(name string) ([]catalog.Scenario, error) {
	if all.Protocol(name) == nil {
		return nil, nil
	}
	displaced, err := figures()
	if err != nil {
		return nil, err
	}
	displaced = slices.DeleteFunc(displaced, func(s catalog.Scenario) bool { return s.Protocol != name })
	m.Entries = slices.DeleteFunc(m.Entries, func(e cli.Entry) bool { return e.Protocol.Name == name })
	m.Lessons = withoutFigures{m.Lessons, displaced}
	return displaced, nil
}

// withoutFigures is a directory of lessons whose Glob omits the files of some figures.
type withoutFigures struct {
	fs.FS
	figures []catalog.Scenario
}

func (w withoutFigures) Glob(pattern string) ([]string, error) {
	found, err := fs.Glob(w.FS, pattern)
	return slices.DeleteFunc(found, func(file string) bool {
		name := "lesson/" + strings.TrimSuffix(file, ".txt")
		return slices.ContainsFunc(w.figures, func(s catalog.Scenario) bool { return s.Name == name })
	}), err
}
