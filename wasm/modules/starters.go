package modules

import (
	"quorumlab/protocols/all/commitstarter"
	"quorumlab/protocols/all/raftstarter"
	"quorumlab/protocols/engine"
)

// The starters' names end in "-starter", which is how a page recognizes one (isStarter in web/src/model/engine/program.ts).
const (
	raftStarter   = "raft-starter"
	commitStarter = "commit-starter"
)

// Starters returns the starter modules. Each has a few protocols of a full module and runs them identically, so a page that needs no
// others downloads less. They are not part of a build, and rooms never run them.
func Starters() []string { return []string{raftStarter, commitStarter} }

// StarterProtocols returns the names of a starter's protocols. It returns nil for any other module.
func StarterProtocols(module string) (names []string) {
	var protocols []*engine.Protocol
	switch module {
	case raftStarter:
		protocols = raftstarter.Protocols()
	case commitStarter:
		protocols = commitstarter.Protocols()
	}
	for _, p := range protocols {
		names = append(names, p.Name)
	}
	return names
}
