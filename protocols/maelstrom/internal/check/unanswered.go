package check

import (
	"fmt"
	"slices"
	"time"

	"quorumlab/protocols/internal/trace"
)

// showOutcome says what a client got instead of success: "no response", a malformed one, or an error.
func showOutcome(op *trace.Op) string {
	if op.Out == nil {
		return "no response"
	}
	if op.Malformed() {
		return "a malformed response"
	}
	return showError(op.Out)
}

// whyUnsuccessful explains an operation that timed out or got an error.
func whyUnsuccessful(run *trace.Run, op *trace.Op) explanation {
	if op.Request == 0 {
		return explanation{}
	}
	request := run.Message(op.Request)
	asks := sent(op.Request, "%s sends its %s request to %s.", op.Client, op.Type(), op.Node)
	switch request.Fate {
	case trace.NodeDown:
		lost := landed(op.Request, "The request is lost %s.", whyLost(run, request))
		return explanation{op.Node + " was down when the request arrived.", []trace.Citation{asks, lost}}
	case trace.InFlight:
		return explanation{"The request had not reached " + op.Node + " when the run ended.", []trace.Citation{asks}}
	}
	var e explanation
	if op.Response == 0 {
		e = whyTimedOut(run, op)
	} else {
		e = whyError(run, op)
	}
	e.citations = append(e.citations, asks)
	return e
}

// whyError explains an error response to a request that was delivered.
func whyError(run *trace.Run, op *trace.Op) explanation {
	e := explanation{citations: []trace.Citation{sent(op.Response, "%s responds with %s.", op.Node, showOutcome(op))}}
	if op.Malformed() {
		e.hint = "Run the test without --maelstrom to see what is wrong with it."
		return e
	}
	if code, _ := trace.Int(op.Out["code"]); code == codeNotSupported {
		e.hint = fmt.Sprintf("Error 10 means not supported. Check that the node has a handler for %s.", op.Type())
	}
	if id := run.Message(op.Response).Cause; id != 0 && run.Message(id).Type == "error" {
		cause := run.Message(id)
		e.hint = fmt.Sprintf("%s gave up after an error from %s.", op.Node, cause.From)
		e.citations = append(e.citations, sent(id, "%s sends %s to %s.",
			cause.From, showError(trace.Decode(cause.Body)), op.Node))
	} else if lost := lostWhileHandling(run, op); lost != nil {
		e.hint = fmt.Sprintf("A message to %s was lost while %s handled the request.", lost.To, op.Node)
		e.citations = append(e.citations, citeLoss(run, lost))
	}
	return e
}

// whyTimedOut explains a timeout of a request that was delivered.
func whyTimedOut(run *trace.Run, op *trace.Op) explanation {
	request := run.Message(op.Request)
	later := sentFrom(run, request.Landed)
	if i := slices.IndexFunc(later, func(m trace.Message) bool { return m.Request == op.Request && m.To == op.Client }); i >= 0 {
		late := sent(later[i].ID, "%s responds after %s, too late for %s.",
			later[i].From, showTime(sentAt(run, &later[i])-op.Call), op.Client)
		return explanation{"The response arrived after the client's timeout.", []trace.Citation{late}}
	}
	silent := landed(op.Request, "%s receives the request, and never responds.", op.Node)
	e := explanation{citations: []trace.Citation{silent}}
	killed := findFault(run, "crash", op.Node, request.Landed, len(run.Steps))
	if lost := lostWhileHandling(run, op); lost != nil {
		e.hint = fmt.Sprintf("A message was lost while %s handled the request. "+
			"Check whether it waits for the response forever.", op.Node)
		e.citations = append(e.citations, citeLoss(run, lost))
	} else if killed != never {
		e.hint = fmt.Sprintf("%s had not responded when it was killed at %s.", op.Node, stepTime(run, killed))
	} else {
		e.hint = fmt.Sprintf("Check that every path through the %s handler sends a response, "+
			"with in_reply_to set to the request's msg_id.", op.Type())
	}
	return e
}

// causeWindow is how soon after a request a node's message is taken to belong to it, where causes are not known.
const causeWindow = 100 * time.Millisecond

// lostWhileHandling returns the first lost message that a request caused, directly or not, or nil.
func lostWhileHandling(run *trace.Run, op *trace.Op) *trace.Message {
	caused := map[int]bool{op.Request: true}
	later := sentFrom(run, run.Message(op.Request).Landed)
	for i := range later {
		m := &later[i]
		if m.ID == op.Response {
			break
		}
		follows := !run.Virtual && m.From == op.Node && sentAt(run, m) <= op.Call+causeWindow
		if !caused[m.Cause] && !follows {
			continue
		}
		if wasLost(m) {
			return m
		}
		caused[m.ID] = true
	}
	return nil
}

func citeLoss(run *trace.Run, m *trace.Message) trace.Citation {
	return landed(m.ID, "%s's message to %s is lost %s.", m.From, m.To, whyLost(run, m))
}
