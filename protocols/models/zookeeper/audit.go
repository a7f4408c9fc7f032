package zookeeper

import (
	"slices"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/engine/say"
	"quorumlab/protocols/kit/fleet"
)

// lostWrites finds acknowledged creates that are missing from every log that can still win. An instance repeats its own once it learns
// that its session is gone, so that counts only while the servers refuse the instance for having seen a later zxid.
func lostWrites(g *engine.Global, ops []engine.Op) (lost []engine.Harm) {
	commands, registrations := map[engine.OpID]bool{}, map[session]bool{}
	var latest Zxid
	for _, history := range survivingHistories(g) {
		latest = later(latest, last(history))
		for i := range history {
			if t := &history[i]; t.Type == txnCreate {
				commands[t.Op], registrations[session{t.Session, t.Client}] = true, true
			}
		}
	}
	for i := range ops {
		if e, is := ops[i].In.(Create); is && ops[i].Acknowledged() && !commands[ops[i].ID] {
			lost = append(lost, engine.Harm{Op: ops[i].ID, Text: say.Sprintf("the create of %s was acknowledged but has been lost", engine.Plain(e.Path))})
		}
	}
	for id, i := range engine.Each[*instance](g) {
		if i.registered && !i.Stops() && latest.before(i.seen) && !registrations[session{i.session, id}] {
			lost = append(lost, fleet.LostRegistration(id))
		}
	}
	return lost
}

// failedCreates finds creates that made a znode although their connection was lost. One counts once a running server knows that it is
// committed.
func failedCreates(g *engine.Global, ops []engine.Op) (applied []engine.Harm) {
	if !slices.ContainsFunc(ops, func(o engine.Op) bool { return o.Failed() }) {
		return nil
	}
	var committed []Txn
	for _, n := range engine.Each[*server](g) {
		if last(committed).before(last(n.history[:n.committed])) {
			committed = n.history[:n.committed]
		}
	}
	var t tree
	created := map[engine.OpID]bool{}
	for _, x := range committed {
		_, result := t.apply(x)
		created[x.Op] = result == Created{}
	}
	for i := range ops {
		if e, is := ops[i].In.(Create); is && ops[i].Failed() && created[ops[i].ID] {
			applied = append(applied, engine.Harm{Op: ops[i].ID, Text: say.Sprintf("the create of %s failed, but took effect", engine.Plain(e.Path))})
		}
	}
	return applied
}

// survivingHistories returns the history of the latest epoch's established leader, which overwrites the others. Without such a leader
// it returns those of all servers, crashed ones included.
func survivingHistories(g *engine.Global) (all [][]Txn) {
	var leader *server
	latest := 0
	for i, node := range g.Nodes {
		epoch := 0
		if n, up := node.(*server); up {
			epoch, all = n.current, append(all, n.history)
			if n.established && (leader == nil || leader.current < epoch) {
				leader = n
			}
		} else if d := g.Disk(i); d != nil {
			d.Get(diskCurrent, &epoch)
			all = append(all, engine.Records[Txn](d, diskLog))
		}
		latest = max(latest, epoch)
	}
	if leader != nil && leader.current == latest {
		return [][]Txn{leader.history}
	}
	return all
}
