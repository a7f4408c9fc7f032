package check

import (
	"cmp"
	"fmt"
	"slices"
	"strconv"

	"quorumlab/protocols/internal/recording"
	"quorumlab/protocols/internal/trace"
)

// checkIDs requires that no two responses have the same ID. IDs are compared as JSON texts, so long numbers keep all
// their digits.
func checkIDs(run *trace.Run, o Options) []trace.Finding {
	ops := succeeded(run, "generate")
	if len(ops) == 1 && !o.Maelstrom {
		return []trace.Finding{nothingChecked("only one ID was generated", runLonger)}
	}
	slices.SortStableFunc(ops, func(a, b *trace.Op) int { return cmp.Compare(a.Return, b.Return) })
	owners := make(map[string]*trace.Op, len(ops))
	var first, second *trace.Op
	for _, op := range ops {
		id := trace.JSON(op.Out["id"])
		if owners[id] == nil {
			owners[id] = op
		} else if second == nil {
			first, second = owners[id], op
		}
	}
	if second == nil {
		return nil
	}
	if second.Response < first.Response {
		first, second = second, first
	}
	id := show(first.Out["id"])
	text := fmt.Sprintf("%s and %s both returned the ID %s", first.Node, second.Node, id)
	if first.Node == second.Node {
		text = fmt.Sprintf("%s returned the ID %s twice", first.Node, id)
	}
	text += fmt.Sprintf(" (%s in %d responses)", showCount(len(ops)-len(owners), "duplicate"), len(ops))
	return []trace.Finding{whyDuplicate(run, first, second).explain(run, trace.Finding{Kind: "duplicate ID", Text: text})}
}

// whyDuplicate explains two responses with one ID, given in order of sending.
func whyDuplicate(run *trace.Run, first, second *trace.Op) explanation {
	if first.Response == 0 {
		return explanation{}
	}
	id := show(first.Out["id"])
	a, b := run.Message(first.Response), run.Message(second.Response)
	gap := showTime(sentAt(run, b) - sentAt(run, a))
	e := explanation{citations: []trace.Citation{
		sent(a.ID, "%s returns the ID %s to %s.", first.Node, id, first.Client),
		sent(b.ID, "%s returns the same ID, %s, to %s.", second.Node, id, second.Client),
	}}
	kill := findFault(run, "crash", first.Node, a.Sent, b.Sent)
	readA, readB := sharedServiceReads(run, first, second)
	echoes, counts := idSources(run)
	switch {
	case readA != nil:
		e.hint = fmt.Sprintf("Both requests read the same value from %s. A read reserves nothing: claim the ID with cas.",
			readA.From)
		for _, m := range []*trace.Message{readA, readB} {
			e.citations = append(e.citations, sent(m.ID, "%s reads %s from %s.",
				m.To, show(trace.Decode(m.Body)["value"]), m.From))
		}
	case echoes && counts && first.Node != second.Node:
		e.hint = "The number in every ID is both its node's count of requests and the request's msg_id, " +
			"so it may come from either. Neither is unique across nodes: combine a counter with the node's name."
	case echoes && !counts:
		e.hint = "The number in every ID is the msg_id of its request. " +
			"Each client counts its own messages, so msg_id is not unique."
	case counts && first.Node != second.Node:
		e.hint = "The number in every ID is its node's count of requests, and all nodes count alike. " +
			"Combine the counter with the node's name."
	case first.Node != second.Node:
		e.hint = "Two different nodes generated the same ID. Nothing in it tells them apart: include the node's name."
	case kill != never:
		e.hint = fmt.Sprintf("%s was killed between the two responses, and its new process repeats the old one's IDs. "+
			"Include something that differs after a restart, such as a random number.",
			first.Node)
		if echoes {
			e.hint = fmt.Sprintf("%s was killed between the two responses, so its new process may repeat the IDs of the old one. "+
				"The number in every ID is also the request's msg_id, which is not unique either.", first.Node)
		}
		e.citations = append(e.citations, citeRestart(run, first.Node, kill))
	case run.Message(second.Request).Landed <= a.Sent:
		e.hint = fmt.Sprintf("%s was handling both requests at once. Check that taking the next ID is atomic.", first.Node)
	default:
		e.hint = fmt.Sprintf("One process returned the ID twice, %s apart and with no restart. "+
			"Nothing in the ID changed in that time.", gap)
	}
	return e
}

// idSources reports whether the number in every ID is its request's msg_id, and whether it counts the requests that its
// node or its process received, from 0 or from 1. While each node has one client, the two can coincide.
func idSources(run *trace.Run) (echoes, counts bool) {
	answered := map[int]*trace.Op{} // by request
	for _, op := range succeeded(run, "generate") {
		answered[op.Request] = op
	}
	echoes = true
	fits := [4]bool{true, true, true, true} // for each way of counting
	byNode, byProcess := map[string]int{}, map[string]int{}
	for _, step := range run.Steps {
		if step.Fault != nil && step.Fault.Verb == "restart" {
			byProcess[step.Host] = 0
		}
		if step.Kind != recording.Receive || run.Message(step.Message).Type != "generate" {
			continue
		}
		byNode[step.Host]++
		byProcess[step.Host]++
		op := answered[step.Message]
		if op == nil {
			continue
		}
		number := lastNumber(trace.JSON(op.Out["id"]))
		echoes = echoes && number == trace.JSON(op.In["msg_id"])
		for i, count := range [4]int{byNode[op.Node], byNode[op.Node] - 1, byProcess[op.Node], byProcess[op.Node] - 1} {
			fits[i] = fits[i] && number == strconv.Itoa(count)
		}
	}
	return echoes, slices.Contains(fits[:], true)
}

// lastNumber returns the last digits in a text, such as "12" of "n1-12", or "".
func lastNumber(text string) string {
	numbers := digitRuns(text)
	if len(numbers) == 0 {
		return ""
	}
	return numbers[len(numbers)-1]
}

// sharedServiceReads returns a response of a service during each of two operations, if both have the operations' ID, or
// both have the number before it. Otherwise it returns nil.
func sharedServiceReads(run *trace.Run, first, second *trace.Op) (a, b *trace.Message) {
	id, isInt := trace.Int(first.Out["id"])
	if !isInt {
		return nil, nil
	}
	for _, value := range []int64{id, id - 1} {
		as, bs := serviceReads(run, first, value), serviceReads(run, second, value)
		if len(as) > 0 && len(bs) > 0 && as[0] != bs[len(bs)-1] {
			return as[0], bs[len(bs)-1]
		}
	}
	return nil, nil
}

// serviceReads returns the responses with a value that services sent to a node during an operation.
func serviceReads(run *trace.Run, op *trace.Op, value int64) (reads []*trace.Message) {
	for id := op.Request; id < op.Response; id++ {
		m := run.Message(id)
		if m.To != op.Node || m.Type != "read_ok" || !slices.Contains(run.Services, m.From) {
			continue
		}
		if n, ok := trace.Int(trace.Decode(m.Body)["value"]); ok && n == value {
			reads = append(reads, m)
		}
	}
	return reads
}
