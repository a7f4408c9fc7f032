package answer_test

import (
	"bytes"
	"encoding/binary"
	"slices"

	pb "go.etcd.io/etcd/raft/v3/raftpb"

	"quorumlab/protocols/engine"
	multipaxos "quorumlab/protocols/models/multi-paxos"
	"quorumlab/protocols/raft"
	"quorumlab/protocols/sim"
)

// committedInLog reads Raft's disks, and Multi-Paxos's messages. It uses nothing that the servers remember for the answer.
func committedInLog(run *sim.Recording, c engine.Claim) bool {
	if run.Head().Protocol().Name == "raft" {
		return committedInRaft(run, c)
	}
	return chosenInSlot(run, c)
}

// commandStep returns the step in which a node takes up an operation, or 0.
func commandStep(run *sim.Recording, op engine.OpID) sim.EventID {
	for k := run.Head().Ops()[op-1].Call; k <= run.Head().Count(); k++ {
		if e := run.Trace().Event(k); e.Kind == sim.KindCommand && e.Op == op {
			return k
		}
	}
	return 0
}

// sentIn returns the messages of one type that a step sends.
func sentIn[M any](run *sim.Recording, k sim.EventID) (messages []M) {
	for x := range run.Trace().EffectsOf(run.Trace().Event(k)) {
		if x.Kind == engine.Send || x.Kind == engine.SendUnsynced {
			body, _, _ := run.Head().Table().Load(run.Trace().Bytes(x.Off, x.Len))
			if m, ok := body.(M); ok {
				messages = append(messages, m)
			}
		}
	}
	return messages
}

// A raftDisk is what a Raft server has written.
type raftDisk struct {
	hard struct{ Term, Vote, Commit uint64 }
	log  []raft.Entry
}

func raftDiskAt(run *sim.Recording, id engine.NodeID, k sim.EventID) (d raftDisk) {
	w, err := run.Seek(k)
	if err != nil {
		panic(err)
	}
	if slot := slices.Index(w.Global().IDs, id); slot >= 0 && id.Letter() == 'n' {
		disk := w.DiskAt(slot)
		disk.Get("hard", &d.hard)
		d.log = engine.Records[raft.Entry](disk, "log")
	}
	return d
}

// raftPrefix returns how the data of an operation's entries begins: with its client, session and sequence number. It returns nil if
// the operation was never sent.
func raftPrefix(run *sim.Recording, op engine.OpID) []byte {
	client, k := run.Head().Ops()[op-1].Client, commandStep(run, op)
	if k == 0 {
		return nil
	}
	if requests := sentIn[raft.ClientRequest](run, k); len(requests) > 0 {
		return binary.AppendUvarint(binary.AppendUvarint(binary.AppendUvarint(nil, uint64(client)), requests[0].Session), requests[0].Seq)
	}
	for _, m := range sentIn[*raft.Message](run, k) {
		if m.Type == pb.MsgProp {
			return m.Entries[0].Data
		}
	}
	if log := raftDiskAt(run, client, k).log; len(log) > len(raftDiskAt(run, client, k-1).log) {
		return log[len(log)-1].Data
	}
	return nil
}

// committedInRaft reports whether the entry is at or below the commit index on a server's disk.
func committedInRaft(run *sim.Recording, c engine.Claim) bool {
	var prefix []byte
	if c.Op != 0 {
		if prefix = raftPrefix(run, c.Op); prefix == nil {
			return false
		}
	}
	return slices.ContainsFunc(run.Head().Global().IDs, func(id engine.NodeID) bool {
		if c.Node != 0 && id != c.Node {
			return false
		}
		d := raftDiskAt(run, id, sim.EventID(c.At.Event))
		return slices.ContainsFunc(d.log, func(e raft.Entry) bool {
			label := (&raft.Message{Type: pb.MsgApp, Entries: []pb.Entry{pb.Entry(e)}}).Label()
			return e.Index <= d.hard.Commit && (c.Index == 0 || int64(e.Index) == c.Index) && bytes.HasPrefix(e.Data, prefix) &&
				(c.Item == "" || label == c.Item)
		})
	})
}

// chosenInSlot reports whether a majority has accepted the value in one ballot. A proposer accepts what it sends. For a claim about what
// a node knows, that must be the proposer, and only the responses that it has handled count.
func chosenInSlot(run *sim.Recording, c engine.Claim) bool {
	type proposal struct{ slot, ballot int }
	values, acceptors := map[proposal]string{}, map[proposal]map[engine.NodeID]bool{}
	accept := func(m multipaxos.Accepted, by engine.NodeID) {
		for slot := m.First; slot <= m.Last; slot++ {
			if p := (proposal{slot, m.Ballot}); acceptors[p] != nil {
				acceptors[p][by] = true
			}
		}
	}
	founders := 0
	for k := sim.EventID(1); k <= sim.EventID(c.At.Event); k++ {
		e := run.Trace().Event(k)
		if e.Node < 0 {
			continue
		}
		id := run.Head().Global().IDs[e.Node]
		if e.Kind == sim.KindStart && e.At == 0 {
			founders++
		}
		if c.Node != 0 && id != c.Node {
			continue
		}
		for _, m := range sentIn[multipaxos.Accept](run, k) {
			for i, value := range m.Values {
				if p := (proposal{m.First + i, m.Ballot}); acceptors[p] == nil {
					values[p], acceptors[p] = value, map[engine.NodeID]bool{id: true}
				}
			}
		}
		for _, m := range sentIn[multipaxos.Accepted](run, k) {
			accept(m, id)
		}
		if e.Kind == sim.KindRecv {
			body, _, _ := run.Head().Table().Load(run.Trace().Bytes(e.Off, e.Len))
			if m, ok := body.(multipaxos.Accepted); ok {
				accept(m, e.From)
			}
		}
	}
	slot, text := int(c.Index), c.Item
	if c.Op != 0 {
		proposed := sentIn[multipaxos.Accept](run, commandStep(run, c.Op))
		if len(proposed) == 0 || slot != 0 && slot != proposed[0].First {
			return false
		}
		slot, text = proposed[0].First, proposed[0].Label()
	}
	for p, value := range values {
		if p.slot == slot && (multipaxos.Accept{Values: []string{value}}).Label() == text && 2*len(acceptors[p]) > founders {
			return true
		}
	}
	return false
}
