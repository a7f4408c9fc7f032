package check

import (
	"slices"
	"strconv"
	"strings"
	"unicode"

	"quorumlab/protocols/gotest/internal/guest/event"
)

// Editions differ in what they allow on applyCh. So these checks only explain a failure of the course's test.

// An application is a message that the test has received from a server.
type application struct {
	Moment
	index     int
	isCommand bool
}

func (a application) String() string {
	if a.isCommand {
		return "entry " + strconv.Itoa(a.index)
	}
	return "a snapshot up to entry " + strconv.Itoa(a.index)
}

// A jump is a command that does not follow the message before it.
type jump struct {
	server      *server
	before, now application
}

// jumpsMax bounds what is kept of a run whose test allows them.
const jumpsMax = 1000

func (c *Checker) applied(s *server, e *event.Event) {
	before, now := s.applied, application{c.now, e.Index, e.OK}
	s.applied, s.awaited = now, false
	if !now.isCommand {
		return
	}
	if now.index != before.index+1 && len(c.jumps) < jumpsMax {
		c.jumps = append(c.jumps, jump{s, before, now})
	}
	if entry, _ := s.at(now.index); e.Entry.Command == 0 || entry.Command == e.Entry.Command || c.misapplied != nil {
		return
	}
	// The command is looked for only where a miscount would leave it.
	for _, index := range []int{now.index - 1, now.index + 1} {
		if entry, _ := s.at(index); entry.Command == e.Entry.Command {
			f := &Finding{Rule: wrongApplyIndex, Moment: c.now, needs: []reading{logReading}}
			f.say("%s applies entry %d of its log, but gives it the index %d", s.name, index, now.index)
			f.Hint = "The index in an ApplyMsg is the one that Start returned for its command. The first is 1."
			f.cite(c.now, "%s sends that command on applyCh with the index %d.", s.name, now.index)
			c.misapplied = f
		}
	}
}

func (c *Checker) isMisapplied() bool {
	return c.misapplied != nil && !c.evidence[logReading].renumbered
}

// printed looks for the test's complaint about the order of a command, which names its index.
func (c *Checker) printed(e *event.Event) {
	if e.Host != event.Test || len(c.jumps) == 0 || c.isMisapplied() {
		return
	}
	_, text, _ := strings.Cut(e.Text, "apply out of order")
	numbers := strings.FieldsFunc(text, func(r rune) bool { return !unicode.IsDigit(r) })
	i := slices.IndexFunc(c.jumps, func(j jump) bool { return len(numbers) > 0 && numbers[len(numbers)-1] == strconv.Itoa(j.now.index) })
	if i < 0 {
		return
	}
	f, first := c.report(appliedOutOfOrder)
	if !first {
		return
	}
	s, before, now := c.jumps[i].server, c.jumps[i].before, c.jumps[i].now
	if f.Moment = now.Moment; before.Event == 0 {
		f.say("%s applies %s first after it starts, without what comes before it", s.name, now)
	} else {
		f.say("%s applies %s right after %s", s.name, now, before)
	}
	f.Hint = "Send everything on applyCh from one goroutine, snapshots too. After each send, look again at what is next, since a snapshot " +
		"may have arrived while the mutex was unlocked."
	f.cite(before.Moment, "%s sends %s on applyCh.", s.name, before)
	f.cite(now.Moment, "%s sends %s on applyCh.", s.name, now)
}

// checkApplyProgress looks for a committed command that the test has long been waiting for.
func (c *Checker) checkApplyProgress(s *server) {
	index := max(s.applied.index+1, s.first)
	entry, _ := s.at(index)
	if !s.awaited || index > s.commit || entry.Command == 0 || c.now.At-max(s.committedAt.At, s.applied.At) < stuckFor/2 {
		return
	}
	if f, first := c.report(neverApplied, commitReading); first {
		f.Moment = slices.MaxFunc([]Moment{s.committedAt, s.applied.Moment}, func(a, b Moment) int { return a.Event - b.Event })
		f.say("%s has committed entry %d, but never sends it on applyCh", s.name, index)
		f.Hint = "Whenever commitIndex advances, on a follower too, send each new entry with CommandValid set. A goroutine that does so must " +
			"test commitIndex > lastApplied before it waits, or it misses a signal that came while it was sending."
		f.cite(s.applied.Moment, "%s sends %s on applyCh, and nothing after it.", s.name, s.applied)
		f.cite(s.committedAt, "%s advances its commit index to %d.", s.name, s.commit)
	}
}
