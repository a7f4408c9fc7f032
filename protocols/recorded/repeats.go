package recorded

import (
	"slices"
	"strconv"
	"strings"

	"quorumlab/protocols/internal/recording"
)

// repeatedRequests maps each step that receives a request again, after trouble with one of the two, to the step that last received
// it. likeliest is the latest such step, or none; one that shares an identifier with the failure's message is preferred.
func (r *replay) repeatedRequests() (repeats map[int]int, likeliest int) {
	repeats, likeliest = map[int]int{}, none
	ids, named := r.Identifiers(r.verdict.Text), false
	received, bySubject := map[[4]string]int{}, map[[4]string]int{}
	for step := range r.Steps {
		if r.Steps[step].Kind != recording.Receive || r.message(step).Role != recording.Request {
			continue
		}
		m := r.message(step)
		key := [4]string{m.From, m.To, m.Name, m.Detail}
		first, again := received[key]
		received[key] = step
		if subject := r.subject(m.Detail, ids); subject != "" { // a retry may change its request's ID or timestamp
			key[3] = subject
			if earliest, ok := bySubject[key]; !ok {
				bySubject[key] = step
			} else if !again && r.isTroubled(earliest, step) {
				first, again = earliest, true
			}
		}
		if !again {
			continue
		}
		troubled, alike := r.isTroubled(first, step), isComplete(m.Detail)
		if troubled && (alike || m.Detail != r.message(first).Detail) || step == r.verdict.Step && (troubled || alike) {
			repeats[step] = first
			if names := r.mentions(m.Detail, ids); names || !named {
				likeliest, named = step, names
			}
		}
	}
	return repeats, likeliest
}

// isComplete reports whether a detail can tell requests apart: it is not empty, clipped, or a size in place of the contents.
func isComplete(detail string) bool {
	return detail != "" && !strings.Contains(detail, "…") && !strings.Contains(detail, " byte")
}

// subject returns the identifiers, among the first few, that appear in a message's detail.
func (r *replay) subject(detail string, ids []string) string {
	if len(ids) == 0 {
		return ""
	}
	own := r.Identifiers(detail)
	absent := func(id string) bool { return !slices.Contains(own, id) }
	return strings.Join(slices.DeleteFunc(slices.Clone(ids[:min(len(ids), mentionsMax)]), absent), " ")
}

// isTroubled reports whether the second of two received requests was retransmitted, or sent without a response to the first.
func (r *replay) isTroubled(first, second int) bool {
	response := r.response(first)
	answered := response != nil && !r.isLost(response) && response.Landed != recording.Pending && response.Landed <= r.original(second).Sent
	return !answered || r.message(second).Original > 0
}

// response returns what a host sent back in the step in which it received a request, or nil.
func (r *replay) response(step int) *recording.Message {
	for _, e := range r.Steps[step].Events {
		if e.To == r.message(step).From && (e.Role == recording.Response || e.Role == recording.Error) {
			return &r.Messages[e.ID-1]
		}
	}
	return nil
}

func (r *replay) isLost(m *recording.Message) bool {
	return m != nil && m.Landed != recording.Pending && r.Steps[m.Landed].Kind != recording.Receive
}

// addRepeat explains how a host came to receive the same request at two steps.
func (x explanation) addRepeat(first, second int, caveat string) {
	early, late := x.original(first), x.original(second)
	if late.Sent < early.Sent {
		early, late = late, early
	}
	m, again := x.original(second), x.sendText(late, " again, as a new request")
	switch same := early.Detail == late.Detail; {
	case same && !isComplete(m.Detail):
		again = m.From + " sends another " + brief(m.Name) + " to " + m.To + "; the recording can't tell whether it is a retry."
		x.add(second, caveat+x.headline(second, brief))
	case same:
		x.add(second, caveat+m.To+" receives "+brief(m.Name)+" from "+m.From+" again, in the copy sent at "+x.time(m.Sent)+ending(brief(m.Detail)))
	default:
		again = x.sendText(late, " again, with different contents")
		if was, is := wordsOnlyIn(early.Detail, late.Detail), wordsOnlyIn(late.Detail, early.Detail); was != "" && is != "" {
			again = m.From + " sends " + brief(m.Name) + " to " + m.To + " again, but with " + brief(is) + " instead of " + brief(was)
		}
		x.add(second, caveat+x.headline(second, brief))
	}
	x.addStep(first)
	x.add(early.Sent, x.sendText(early, ""))
	x.add(late.Sent, again)
	for _, step := range []int{first, second} {
		if x.message(step).Original > 0 {
			x.addStep(x.message(step).Sent)
		}
	}
	if x.isLost(early) {
		x.addLoss(early)
	} else if response := x.response(first); x.isLost(response) {
		x.addLoss(response)
	} else if fault := x.faultBefore(late.Sent, m.From, m.To); fault > early.Sent {
		x.addStep(fault)
	}
	x.addLogBetween(early, late)
}

// addLogBetween adds the sender's next log after a request, which usually says why it gave up. It counts that log's repetitions up to
// the later request, since they may be attempts that never got a connection.
func (x explanation) addLogBetween(early, late *recording.Message) {
	var log recording.Event
	var steps []int
	for step := early.Sent + 1; step <= late.Sent; step++ {
		if x.Steps[step].Host != early.From {
			continue
		}
		for _, e := range slices.Backward(x.Steps[step].Events) {
			if e.Kind == recording.Log && (len(steps) == 0 || e.Text == log.Text) {
				log, steps = e, append(steps, step)
			}
		}
	}
	if len(steps) == 0 {
		return
	}
	text, last := brief(x.eventText(&x.Steps[steps[0]], &log)), x.time(steps[len(steps)-1])
	if len(steps) == 2 {
		text += " (and again at " + last + ")"
	} else if len(steps) > 2 {
		text += " (and " + strconv.Itoa(len(steps)-1) + " more times by " + last + ")"
	}
	x.add(steps[0], text)
}

// wordsOnlyIn returns the words, query parameters and JSON fields of one detail that another lacks.
func wordsOnlyIn(detail, other string) string {
	separates := func(c rune) bool { return strings.ContainsRune(" &,{}", c) }
	others := strings.FieldsFunc(other, separates)
	shared := func(word string) bool { return slices.Contains(others, word) }
	return strings.Join(slices.DeleteFunc(strings.FieldsFunc(detail, separates), shared), " ")
}
