package edit

import (
	"slices"
	"strconv"
	"strings"

	"quorumlab/protocols/compose/internal/machine"
	"quorumlab/protocols/engine"
	"quorumlab/protocols/engine/say"
	"quorumlab/protocols/scenario"
	"quorumlab/protocols/sim"
)

// A moment is a line of the scenario, and when it is reached.
type moment struct {
	scenario.Item
	start, end engine.Time // before and after the line
	exact      bool        // false after `run until=`, up to the next `at`: the times are then lower bounds
}

// timeline lists the lines of the main branch that do something.
func (d *document) timeline() (all []moment) {
	now, exact := engine.Time(0), true
	for _, it := range d.script.Branches[0].Items {
		if it.Do == nil {
			continue
		}
		m := moment{Item: it, start: now}
		switch do := it.Do.(type) {
		case scenario.Act:
			if it.At != nil {
				now, exact = it.At.At, true
			}
		case scenario.Pass:
			now += engine.Time(do.For)
		case scenario.Until:
			exact = false
		}
		m.end, m.exact = now, exact
		all = append(all, m)
	}
	return all
}

func (m moment) action() sim.Action {
	act, _ := m.Do.(scenario.Act)
	return act.Action
}

func (m moment) timed() bool { return m.At != nil && m.action() != nil }

func (m moment) startsAudit() bool {
	command, _ := m.action().(sim.Command)
	_, is := command.Event.(machine.Audit)
	return is
}

func (m moment) is(verb string) bool { return strings.HasPrefix(m.Do.String()+" ", verb+" ") }

func formatTime(t engine.Time) string {
	if t == 0 {
		return "0s"
	}
	return engine.Duration(t).String()
}

// inSeconds formats a time for a sentence, in which 7500ms would be hard to compare with 3s.
func inSeconds(t engine.Time) string {
	const second = engine.Time(engine.Second)
	fraction := strings.TrimRight(strconv.FormatInt(int64(second+t%second), 10)[1:], "0")
	return strings.TrimSuffix(strconv.FormatInt(int64(t/second), 10)+"."+fraction, ".") + "s"
}

// schedule adds an action at a time. Everything else happens when it did before.
func (d *document) schedule(t engine.Time, action string) error {
	line, all, end := "at "+formatTime(t)+" "+action, d.timeline(), engine.Time(0)
	for i, m := range all {
		if m.startsAudit() && m.end <= t {
			return say.Errorf("the incident must be over before the audit starts at %s; start it earlier or make it shorter", inSeconds(m.end))
		}
		_, passes := m.Do.(scenario.Pass)
		_, waits := m.Do.(scenario.Until)
		if waits {
			waits = !slices.ContainsFunc(all[i:], func(later moment) bool { return later.timed() && later.end <= t })
		}
		if waits || m.end > t {
			if passes {
				d.setWord(m.Line, 1, formatTime(m.end-t))
			}
			// A chapter line or a comment belongs to the line below it.
			before := m.Line
			for !passes && !waits && (strings.HasPrefix(d.lines[before-2], "#") || strings.HasPrefix(d.code(before-1), "at "+formatTime(m.end)+" chapter")) {
				before--
			}
			d.insert(before-1, line)
			return nil
		}
		end = m.end
	}
	return say.Errorf("the incident must be over before the run ends at %s; start it earlier or make it shorter", inSeconds(end))
}

// unschedule removes lines of the scenario. Everything else happens when it did before.
func (d *document) unschedule(doomed func(moment) bool) {
	now := engine.Time(0) // in the text that is left
	for _, m := range d.timeline() {
		_, passes := m.Do.(scenario.Pass)
		_, waits := m.Do.(scenario.Until)
		switch {
		case doomed(m):
			d.drop(m.Line, m.Line)
			continue
		case m.timed():
		case passes && now < m.start:
			d.setWord(m.Line, 1, formatTime(m.end-now))
		case now < m.start && (waits || m.action() != nil):
			d.insert(m.Line-1, "run "+formatTime(m.start-now))
		case !passes && !waits && m.action() == nil:
			continue
		}
		now = m.end
	}
}

// lastLine is the last line of the main branch that does something, or else the end of the declarations.
func (d *document) lastLine() int {
	if all := d.timeline(); len(all) > 0 {
		return all[len(all)-1].Line
	}
	return d.declared(d.plan.Design.Lines)
}

// arguments are the words of a scenario line from its verb on.
func (d *document) arguments(m moment) []engine.Word {
	if m.At != nil {
		return d.words(m.Line)[2:]
	}
	return d.words(m.Line)
}

// mentions reports whether a scenario line names one of a component's machines, settings or goals.
func (d *document) mentions(m moment, name string) bool {
	return slices.ContainsFunc(d.words(m.Line), func(w engine.Word) bool {
		return !w.Quoted && (strings.HasPrefix(w.Key, name+".") || strings.Contains(","+w.Value, ","+name+".") || strings.Contains(w.Value, "."+name+"."))
	})
}
