package espresso

import "quorumlab/protocols/engine"

// pull polls the relay for new changes.
func (n *storage) pull(out *engine.Out) {
	var of []Position
	for i := range n.replicas {
		switch r := &n.replicas[i]; {
		case r.nextGeneration > 0:
			n.drain(i+1, out)
		case r.State == Slave:
			of = append(of, Position{i + 1, r.log.last(), r.unsure})
		}
	}
	if len(of) > 0 {
		out.Send(n.Of('r')[0], Pull{of})
	}
	out.SetTimer(pull{}, n.Params.Pull)
}

// follow applies pulled changes on a slave.
func (n *storage) follow(part Part, out *engine.Out) {
	if r := &n.replicas[part.Partition-1]; r.State == Slave && r.nextGeneration == 0 {
		n.take(part, out)
	}
}

// take brings a replica in line with the relay, truncating changes that the relay never received. It returns false if the response is obsolete.
func (n *storage) take(part Part, out *engine.Out) bool {
	r, incoming := &n.replicas[part.Partition-1], part.Changes
	if has := r.log.last(); has != part.Last {
		// This responds to an earlier pull, but it may extend past what has arrived since.
		if r.unsure || part.After != part.Last || r.log.at(r.log.upTo(part.Last)) != part.Last {
			return false
		}
		if incoming = incoming[timeline(incoming).upTo(has):]; len(incoming) == 0 {
			return false
		}
	}
	if keep := r.log.upTo(part.After); r.unsure && keep < len(r.log) {
		out.Note("% truncates changes that never reached the relay: %.", n.ID, changesText(r.log[keep:]))
		r.reset(r.log[:keep])
		out.Truncate(logOf(part.Partition), keep)
	}
	for _, c := range incoming {
		r.add(c)
		out.Append(logOf(part.Partition), c)
	}
	r.committed, r.unsure = len(r.log), false
	if len(incoming) > 0 {
		out.NoteOne(few(incoming[0].Write), "% applies % from the relay.", n.ID, changesText(incoming))
	}
	return true
}
