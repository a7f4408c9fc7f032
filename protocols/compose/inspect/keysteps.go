package inspect

import (
	"slices"
	"strings"

	"quorumlab/protocols/compose/internal/machine"
	"quorumlab/protocols/compose/internal/plan"
	"quorumlab/protocols/engine"
)

const minKeySteps, maxKeySteps = 4, 7

// A weight says how much of a request's story a step tells.
type weight int8

const (
	routine  weight = iota
	echo            // a failure that is passed back to the visitor, or a step that has been shown twice already
	hop             // from one box to the next
	detail          // a repeated or failed call, or a finding that is no harm
	turn            // a call, a fault or the response
	cause           // a crash
	decisive        // the start, and the harm
)

func boxOf(m *plan.Machine) string {
	if m.Service != nil {
		return m.Service.Name
	}
	return m.Seats[0].Part.Name
}

// weigh sets a step's weight, and the boxes that it involves.
func (f *follower) weigh(s *Step, e *entry) {
	if s.Tone == Fault {
		s.weight = turn
	}
	switch what := e.what.(type) {
	case *call:
		s.To, s.weight = what.seat.Part.Name, turn
		switch t := what.seat.Part.Kind.Transaction; {
		case t != nil && engine.SameType(what.command, t.Begin):
			s.weight = routine
		case t != nil && engine.SameType(what.command, t.Commit):
			s.weight = hop // the statement before it says what is committed
		default:
			f.supersede(s)
		}
	case crashed:
		s.weight = cause
	case returned:
		s.source, s.weight = what.seat.Part.Name, min(s.weight, detail)
	case relayed:
		s.weight = min(s.weight, echo)
	case machine.Report:
		switch what.Action {
		case machine.Asked:
			s.To, s.weight = boxOf(f.plan.Machines[what.Peer.Index()-1]), hop
			if !slices.ContainsFunc(f.steps, func(s Step) bool { return s.To != "" }) {
				s.weight = decisive
			}
		case machine.Consumed:
			s.weight = max(s.weight, hop)
		case machine.Finished:
			s.weight = turn
		case machine.AuditEnded:
			s.weight = max(s.weight, detail)
		case machine.Responded, machine.Processed, machine.Retried:
			s.weight = min(s.weight, echo)
		}
	}
}

// supersede lets the last of a machine's calls in a row to one part, such as a transaction's statements, stand for all of them.
func (f *follower) supersede(s *Step) {
	for i := len(f.steps) - 1; i >= 0 && f.steps[i].Tone == ""; i-- {
		if previous := &f.steps[i]; previous.To != "" {
			if previous.weight == turn && previous.Machine == s.Machine && previous.To == s.To {
				previous.weight = echo
			}
			return
		}
	}
}

// markKeySteps marks the heaviest steps, and among equals the earliest.
func markKeySteps(steps []Step) {
	told := map[string]int{}
	for i := range steps {
		s := &steps[i]
		_, phrase, _ := strings.Cut(s.Text, " ")
		switch told[s.Box+phrase]++; {
		case told[s.Box+phrase] > 2:
			s.weight = min(s.weight, echo)
		case s.Tone == Harm && slices.ContainsFunc(steps[:i], func(s Step) bool { return s.Tone == Harm }):
			s.weight = detail // usually the audit, which finds what has been told
		case s.Tone == Harm, i == len(steps)-1 && s.Tone == Fault:
			s.weight = decisive
		case told[s.Box+phrase] == 2:
			s.weight = min(s.weight, detail)
		}
	}
	marked := 0
	for w := decisive; w >= routine; w-- {
		for i := range steps {
			if steps[i].weight == w && (marked < minKeySteps || marked < maxKeySteps && w >= hop) {
				steps[i].Key = true
				marked++
			}
		}
	}
}
