package check

import (
	"fmt"
	"slices"

	"quorumlab/protocols/internal/trace"
)

// A missedWrite is an acknowledged write that a later operation did not see.
type missedWrite struct {
	writer, reader *trace.Op
	key, value     string // as in [carriesPair]
	noun           string // what was written, such as "the write"
}

// mechanism says why the reader's node did not know of the write.
func (w missedWrite) mechanism(run *trace.Run) explanation {
	write, wrote := servedBy(run, w.writer)
	read, answered := servedBy(run, w.reader)
	if !wrote || !answered {
		return explanation{}
	}
	return firstExplanation(weakService(run, w.reader, w.key), w.restart(run, write, read), w.replication(run, write, read))
}

// weakService blames a service that is not linearizable, if an operation was passed on to one, or else last read from one.
func weakService(run *trace.Run, op *trace.Op, key string) explanation {
	calls := storeCalls(run, op, key)
	call, found := lastCall(calls, func(c storeCall) bool { return c.request.Type == op.Type() })
	if !found {
		call, found = lastCall(calls, storeCall.reads)
	}
	if !found || !call.weak() {
		return explanation{}
	}
	return because(weakServiceHint(call), call.cite())
}

func weakServiceHint(call storeCall) string {
	flaw := "whose reads may return old values"
	if call.node() == trace.LWWKV {
		flaw = "whose replicas accept writes independently and can disagree"
	}
	return fmt.Sprintf("%s relies on %s, %s. Only lin-kv always has the latest value.", call.request.From, call.node(), flaw)
}

// restart blames a restart of the reader's node, if that node had the write before it, and answered from its memory after it.
func (w missedWrite) restart(run *trace.Run, write, read exchange) explanation {
	node, had := read.node(), write.request.Landed
	if node != write.node() {
		copies := messagesCarrying(run, node, write.request, read.response.ID, w.key, w.value)
		i := slices.IndexFunc(copies, func(m *trace.Message) bool { return m.Fate == trace.Delivered })
		if i < 0 {
			return explanation{}
		}
		had = copies[i].Landed
	}
	restart := findFault(run, "restart", node, had, read.request.Landed)
	if restart == never || !read.servedAlone(run) {
		return explanation{}
	}
	why := because(fmt.Sprintf("%s was restarted after it had received %s. It then responded from its memory, which a restart erases.",
		node, w.noun))
	later := sentFrom(run, restart)
	if i := slices.IndexFunc(later, func(m trace.Message) bool { return m.Type == "init" && m.To == node }); i >= 0 {
		why.citations = append(why.citations, landed(later[i].ID, "%s was killed, and now starts again with empty memory.", node))
	}
	return why
}

// replication follows the copies of the write, if the reader's node is another one and answered from its memory.
func (w missedWrite) replication(run *trace.Run, write, read exchange) explanation {
	from, to := write.node(), read.node()
	if from == to || !read.servedAlone(run) {
		return explanation{}
	}
	alone := fmt.Sprintf("%s responded from its own state, without waiting for another node or a service.", to)
	asked := landed(read.request.ID, "%s receives the %s request, and responds without waiting for a node or a service.",
		to, read.request.Type)
	if !nodesCommunicate(run) {
		return because(silentNodesHint, asked)
	}
	copies := messagesCarrying(run, to, write.request, read.response.ID, w.key, w.value)
	arrived := func(m *trace.Message) bool { return deliveredBy(m, read.response.Sent) }
	if i := slices.IndexFunc(copies, arrived); i >= 0 {
		m := copies[i]
		got := landed(m.ID, "%s receives %s from %s in %s.", to, w.noun, m.From, showType(m))
		return because(fmt.Sprintf("%s had received %s, but its response does not reflect it.", to, w.noun), got)
	}
	if len(copies) > 0 {
		why := w.undelivered(copies[len(copies)-1])
		return because(why.hint+" "+alone, append(why.citations, asked)...)
	}
	if stored, ok := lastCall(storeCalls(run, w.writer, w.key), storeCall.changes); ok {
		hint := fmt.Sprintf("%s stored %s in %s, but %s responded from its own memory, without asking %[3]s.",
			from, w.noun, stored.node(), to)
		return because(hint, stored.cite(), asked)
	}
	return because(alone, asked)
}

// undelivered says what became of a copy that did not arrive in time.
func (w missedWrite) undelivered(m *trace.Message) explanation {
	to := m.To
	switch m.Fate {
	case trace.Partitioned:
		lost := landed(m.ID, "A partition drops %s from %s to %s, which carries %s.", showType(m), m.From, to, w.noun)
		return because(fmt.Sprintf("A partition dropped the copy of %s, and no other reached %s in time.", w.noun, to), lost)
	case trace.NodeDown:
		lost := landed(m.ID, "%s is down, and misses %s from %s, which carries %s.", to, showType(m), m.From, w.noun)
		return because(fmt.Sprintf("%s was down when the copy of %s arrived.", to, w.noun), lost)
	}
	late := landed(m.ID, "Only now does %s reach %s, in %s from %s.", w.noun, to, showType(m), m.From)
	left := sent(m.ID, "%s sends %s to %s in %s.", m.From, w.noun, to, showType(m))
	return because(fmt.Sprintf("The copy of %s was still in flight.", w.noun), left, late)
}

const silentNodesHint = "No node ever sent a message to another node or to a service, so each knows only its own clients' requests."

// nodesCommunicate reports whether any node sent a message to another node or to a service.
func nodesCommunicate(run *trace.Run) bool {
	for m := range internalMessages(run, 0) {
		if namesNode(m.From) && m.To != m.From {
			return true
		}
	}
	return false
}
