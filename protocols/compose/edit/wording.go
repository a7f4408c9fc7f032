package edit

import (
	"slices"
	"strings"

	"quorumlab/protocols/compose/internal/design"
	"quorumlab/protocols/compose/internal/plan"
)

// callsTitle says what a handler's calls to a part do: the canvas's in the words of their offers, and the others by their commands.
func (at site) callsTitle(p *plan.Part, own [][]*plan.Step) string {
	var phrases, commands []string
	for _, call := range own {
		phrase, command := at.patternOf(call[0]).phrase, call[0].Command[0].Value
		if phrase != "" && !slices.Contains(phrases, phrase) {
			phrases = append(phrases, phrase)
		} else if phrase == "" && !slices.Contains(commands, command) {
			commands = append(commands, command)
		}
	}
	if commands != nil {
		phrases = append(phrases, "calls "+p.Name+": "+strings.Join(commands, ", "))
	}
	return at.s.Name + " " + strings.Join(phrases, "; ")
}

// patternOf returns the pattern of a step, or the zero pattern if it is not a call that the canvas could have written.
func (at site) patternOf(s *plan.Step) pattern {
	if s.Verb == design.Call {
		for _, row := range at.d.patterns(s.Part) {
			if at.matches(row, s) {
				return row
			}
		}
	}
	return pattern{}
}

// The rest of this file has the conditions in the table of patterns.

// anywhere makes a condition that doesn't depend on the handler.
func anywhere(is func(*plan.Step) bool) condition {
	return func(_ site, call *plan.Step) bool { return is(call) }
}

// acquiresBy holds for a call that takes a lock with a command, whatever the lock's name.
func acquiresBy(command string) condition {
	return func(_ site, call *plan.Step) bool { return call.Acquires() && call.Command[0].Value == command }
}

// alongside holds if the handler also has the call of another of the part's patterns.
func alongside(how string) condition {
	return func(at site, call *plan.Step) bool {
		other := at.d.pattern(call.Part, how)
		return find(at.h, at.d.is(call.Part, other.command, other.key)) != nil
	}
}

// inCount holds for the calls of the handler's count in a SQL database, if it counts in the way with that name.
func inCount(how string) condition {
	return func(at site, call *plan.Step) bool {
		c := at.ownCount(call.Part)
		return c != nil && c.how == how && c.first.Line <= call.Line && call.Line <= c.last.LastLine
	}
}

// cachesReadsOf holds if the handler fills the cache that it calls, and its first read of any store is of this one.
func cachesReadsOf(store *plan.Part) condition {
	return func(at site, call *plan.Step) bool {
		read := find(at.h, func(s *plan.Step) bool {
			return s.Verb == design.Call && templateOf(s.Part.Kind).role == storeRole && s == at.readOf(s.Part)
		})
		return read != nil && read.Part == store && find(at.h, at.d.is(call.Part, fillCommand, "")) != nil
	}
}

func (at site) refusesTakenKey(*plan.Step) bool { return at.checks() }

// checksStore reports whether the handler refuses a taken key, and reads the store that it calls.
func (at site) checksStore(call *plan.Step) bool { return at.checks() && at.readOf(call.Part) != nil }

func (at site) tallies(call *plan.Step) bool { return at.d.tallyOf(call) != "" }

func (at site) logsSaga(call *plan.Step) bool { return at.d.isSagaLog(call.Part) }

func (at site) recoversSaga(*plan.Step) bool {
	return at.h.Verb == design.Every && at.d.servesSaga(at.s, at.h)
}

// undoes reports whether a call is part of the canvas's compensation of another call to the same part.
func (at site) undoes(s *plan.Step) bool {
	d := at.d
	compensating := d.servesSaga(at.s, at.h) || slices.ContainsFunc(around(at.h.Body, s), func(try *plan.Step) bool {
		return try.Verb == design.Try && around(try.Else, s) != nil
	})
	isThis := func(line string) bool { return strings.TrimSpace(line) == d.code(d.declared(s.Line)) }
	return compensating && slices.ContainsFunc(d.plan.Steps, func(done *plan.Step) bool {
		return done.Part == s.Part && slices.ContainsFunc(linesOf(d.effectOf(done).undo), isThis)
	})
}
