package espresso

import (
	"quorumlab/protocols/engine"
	"quorumlab/protocols/internal/storeanswer"
	"quorumlab/protocols/kit/lives"
)

// put assigns a write its SCN and logs it locally before sending it to the relay.
func (n *storage) put(from engine.NodeID, e PutMsg, out *engine.Out) {
	partition := n.Params.partition(e.Key)
	r := &n.replicas[partition-1]
	if r.State != Master {
		out.Send(from, NotMaster{e.Write})
		return
	}
	at := r.find(e.Write)
	if at == 0 {
		next := SCN{r.Generation, 1}
		if last := r.log.last(); last.Generation == r.Generation {
			next.Sequence = last.Sequence + 1
		}
		c := Change{next, e.Write, e.Key, e.Value}
		r.add(c)
		out.Append(logOf(partition), c)
		if n.Params.Commit == atLocal && r.Generation > 1 {
			out.Observe(logged{partition, r.Generation, e.Write})
		}
		out.NoteOne(few(e.Write), "% logs % at SCN % of partition % and sends it to the relay.", n.ID, c.text(), next.String(), partition)
		n.replicate(partition, out)
		at = len(r.log)
	}
	if at <= r.committed || n.Params.Commit == atLocal {
		if at > r.committed {
			out.Observe(ackedLocally{partition, r.Generation, e.Write, r.log[at-1].text()})
		}
		storeanswer.Respond(out, e.Write.Client, "")
		out.Send(from, DoneMsg{e.Write})
	}
}

// replicate sends the relay the changes that it has not acknowledged.
func (n *storage) replicate(partition int, out *engine.Out) {
	r := &n.replicas[partition-1]
	out.Send(n.Of('r')[0], ChangeMsg{partition, r.Generation, r.log.at(r.committed), append([]Change(nil), r.log[r.committed:]...)})
	out.SetTimer(resend{}, resendAfter)
}

func (n *storage) resend(out *engine.Out) {
	for i := range n.replicas {
		if r := &n.replicas[i]; r.State == Master && r.committed < len(r.log) {
			out.Aside("% resends unacknowledged changes to the relay: %.", n.ID, changesText(r.log[r.committed:]))
			n.replicate(i+1, out)
		}
	}
}

// recorded handles the relay's acknowledgment: it commits the changes and responds to their clients.
func (n *storage) recorded(e Recorded, out *engine.Out) {
	r := &n.replicas[e.Partition-1]
	if r.State != Master || e.Generation < r.Generation {
		return
	}
	if e.Generation > r.Generation {
		out.Note("% learns from the relay that partition % has a newer master, so it goes offline and starts a new session.", n.ID, e.Partition)
		n.startSession(n.beat/beats+1, out)
		return
	}
	for upTo := r.log.upTo(e.Last); r.committed < upTo; r.committed++ {
		c := &r.log[r.committed]
		if n.Params.Commit == atRelay {
			out.NoteOne(few(c.Write), "The relay has %, so % commits it and acknowledges %'s write.", c.text(), n.ID, c.Write.Client)
			out.Observe(Acked{e.Partition, r.Generation, c.Write, c.text()})
			storeanswer.Respond(out, c.Write.Client, "")
			out.Send(n.Of('o')[0], DoneMsg{c.Write})
		}
	}
}

// drain requests the remaining changes from the relay before the node takes over as master.
func (n *storage) drain(partition int, out *engine.Out) {
	r := &n.replicas[partition-1]
	out.Send(n.Of('r')[0], Drain{r.nextGeneration, Position{partition, r.log.last(), true}})
}

func (n *storage) drained(e Drained, out *engine.Out) {
	if r := &n.replicas[e.Part.Partition-1]; r.nextGeneration == 0 || e.Generation != r.nextGeneration || !n.take(e.Part, out) {
		return
	}
	n.becomeMaster(e.Part.Partition, out)
}

// becomeMaster starts the node's generation.
func (n *storage) becomeMaster(partition int, out *engine.Out) {
	r := &n.replicas[partition-1]
	r.Replica, r.nextGeneration = Replica{Master, r.nextGeneration}, 0
	out.Note("% becomes the master of partition % in generation %.", n.ID, partition, r.Generation)
	out.Chapter("% takes over", n.ID)
	out.Remember(masterTopic, "", int64(partition))
	if out.Observes() {
		began := Leads{Partition: partition, Generation: r.Generation}
		for i := range r.log {
			began.Writes = append(began.Writes, r.log[i].Write)
		}
		out.Observe(began)
	}
	n.report(out)
}

// few reports whether a request is one of a client's first few, which are narrated individually.
func few(w Write) bool { return lives.Count(w.N) <= 6 }
