// Package commitstarter is the registry of commit-starter.wasm, the smaller module that a page starts with if it runs only atomic commit
// protocols and sagas.
package commitstarter

import (
	"quorumlab/protocols/engine"
	"quorumlab/protocols/models/saga"
	"quorumlab/protocols/models/tcommit"
	"quorumlab/protocols/models/threephase"
	"quorumlab/protocols/models/twophase"
	twophasespec "quorumlab/protocols/models/twophase-spec"
)

// Protocols lists the protocols, sorted by name.
func Protocols() []*engine.Protocol {
	return []*engine.Protocol{&saga.Protocol, &tcommit.Protocol, &threephase.Protocol, &twophase.Protocol, &twophasespec.Protocol}
}
