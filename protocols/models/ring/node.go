package ring

import (
	"slices"

	"quorumlab/protocols/engine"
)

type node struct {
	engine.Config[Params]
	number  uint
	next    engine.NodeID
	highest uint        // of the numbers that it has sent, 0 for none
	leader  uint        // the number of the one that leads, 0 while it does not know
	op      engine.OpID // the Elect that it has not answered, 0 for none
}

func (n *node) Step(in engine.Input, out *engine.Out) {
	switch e := in.Event.(type) {
	case engine.Start:
		n.number = numberOf(n.ID.Index(), n.Params.Numbers)
		n.next = n.Members[(slices.Index(n.Members, n.ID)+1)%len(n.Members)]
	case Elect:
		n.op = in.Op
		if n.highest == 0 {
			out.Note("% starts an election by sending its ID, %.", n.ID, n.number)
			n.send(n.number, out)
		} else if n.leader == 0 {
			out.Note("% waits: an election is already in progress.", n.ID)
		}
	case Election:
		n.compare(e.Number, out)
	case Elected:
		n.leader = e.Number
		if n.leads() {
			out.Note("%'s announcement has gone around the ring, so every process knows the leader.", n.ID)
			out.Chapter("All know the leader")
			break
		}
		out.Note("% learns that the leader has ID % and forwards the announcement.", n.ID, e.Number)
		out.Send(n.next, e)
	}
	if n.op != 0 && n.leader != 0 {
		out.Return(n.op, Leader{n.leader})
		n.op = 0
	}
}

// numberOf returns the number of the process with that index. One beyond the list gets the lowest unused number from its index on.
func numberOf(index int, listed []uint) uint {
	numbers := slices.Clip(listed)
	for len(numbers) < index {
		next := uint(len(numbers) + 1)
		for slices.Contains(numbers, next) {
			next++
		}
		numbers = append(numbers, next)
	}
	return numbers[index-1]
}

// compare is the paper's algorithm: a number is passed on where it is higher, and thrown away where it is lower.
func (n *node) compare(number uint, out *engine.Out) {
	switch {
	case number == n.number:
		out.Note("% receives its own ID, %, back from the ring. It becomes the leader and announces the result.", n.ID, number)
		out.Chapter("% is elected", n.ID)
		n.leader = number
		out.Send(n.next, Elected{number})
	case number > n.number:
		out.Note("% forwards %, which is higher than its own ID, %.", n.ID, number, n.number)
		n.send(number, out)
	case n.highest == 0:
		out.Note("% sends its own ID, %, in place of the lower ID %.", n.ID, n.number, number)
		n.send(n.number, out)
	case n.Params.KeepsLower:
		out.Note("% forwards %, although it is lower than its own ID, %.", n.ID, number, n.number)
		n.send(number, out)
	default:
		out.Note("% discards %, which is lower than its own ID, %.", n.ID, number, n.number)
	}
}

func (n *node) send(number uint, out *engine.Out) {
	n.highest = max(n.highest, number)
	out.Send(n.next, Election{number})
}

func (n *node) leads() bool { return n.leader != 0 && n.leader == n.number }

// View draws the process's number, and how far it is in the election.
func (n *node) View(v *engine.View) {
	switch {
	case n.leads():
		v.Status("leader")
	case n.leader != 0:
		v.Status("follower")
		v.Tally("leader: %", n.leader)
	case n.highest > n.number:
		v.Status("beaten")
	case n.highest != 0:
		v.Status("candidate")
	default:
		v.Status("idle")
	}
	v.Epoch(int64(n.number))
	v.Field("successor", n.next)
}
