package edit

import (
	"quorumlab/protocols/compose/internal/design"
	"quorumlab/protocols/compose/internal/plan"
)

// etcdTemplate has the shortest TTL, so that a lease can expire within a short run.
func etcdTemplate() template {
	return template{role: coordinatorRole, help: "Locks and leader election, on a Raft cluster", name: "locks", settings: "server=3 ttl=2s",
		main: "ttl server election-timeout command-timeout", idle: "forgets-revision"}
}

// lockName names a lock for each key, or without keys one for the whole service.
func (at site) lockName() string {
	if at.key() == drawnKey {
		return drawnKey
	}
	return at.s.Name
}

func (d *document) lockCall(p *plan.Part, name string) string {
	return d.call(p, d.pattern(p, "lock").command, name)
}

// offerCoordination offers a lock or an election, and once the handler has one, a fence for the writes that follow.
func (at site) offerCoordination(p *plan.Part) {
	if lock := find(at.h, (*plan.Step).Acquires); lock != nil {
		if lock.Part == p {
			at.offerFences(lock)
		}
		return
	}
	periodic, name := at.h != nil && at.h.Verb == design.Every, at.lockName()
	help := "One request at a time goes on, and the others wait."
	if periodic {
		help = "The instances take turns: one runs, and the others wait."
	} else if name == drawnKey {
		help = "One request for each key goes on at a time, and the others wait."
	}
	const expiry = " If the holder crashes or pauses, its lease expires and another takes over."
	at.offerPattern(p, "lock", help+expiry, usual, at.write(true, at.d.lockCall(p, name)))
	if periodic { // a standby instance would leave its requests and jobs waiting
		at.offerPattern(p, "leader", "One instance does every run, and the others stand by."+expiry, usual,
			at.write(true, at.d.call(p, at.d.pattern(p, "leader").command, name)))
	}
}
