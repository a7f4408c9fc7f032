package edit

import (
	"slices"
	"strconv"
	"strings"

	"quorumlab/protocols/compose/internal/plan"
	"quorumlab/protocols/engine"
	"quorumlab/protocols/engine/say"
	"quorumlab/protocols/scenario"
	"quorumlab/protocols/sim"
)

// A Fault is an incident that a box offers.
type Fault struct {
	Kind, Title, Help string
	Whole             bool   // it hits all the box's machines
	Gesture           string // without the box or machine, and the time
}

const (
	crashAll = "outage"

	faultLasts    = 4 * engine.Second
	failoverLasts = 12 * engine.Second // long enough for another replica to take over
	faultGrid     = engine.Time(engine.Second / 2)
)

func (d *document) faults(machines []*plan.Machine) (all []Fault) {
	if len(machines) == 0 || machines[0].Service != nil && machines[0].Service.Visitors {
		return nil
	}
	kinds := incidentKinds()
	for _, k := range []struct{ kind, title string }{{"crash", "Crash"}, {cutThenCrash, "Cut off, then crash"}, {"isolate", "Isolate"}, {"pause", "Pause"}, {"slow", "Slow down"}} {
		if k.kind != cutThenCrash || peers(usualVictim(machines)) != nil {
			help := kinds[slices.IndexFunc(kinds, func(other IncidentKind) bool { return other.Name == k.kind })].Help
			all = append(all, Fault{Kind: k.kind, Title: k.title, Help: help, Gesture: "break " + k.kind})
		}
	}
	if len(machines) > 1 {
		all = append(all, Fault{Kind: crashAll, Title: "Crash all", Help: "All its machines crash, and restart together.", Whole: true, Gesture: "break " + crashAll})
	}
	return all
}

// usualVictim is the first machine that holds data, or else the first.
func usualVictim(machines []*plan.Machine) *plan.Machine {
	return machines[max(0, slices.IndexFunc(machines, func(m *plan.Machine) bool { return strings.HasSuffix(m.Name, ".n1") }))]
}

// end is when the audit starts, or else the run ends.
func (d *document) end() (end engine.Time, audited bool) {
	for _, m := range d.timeline() {
		if end = m.end; m.startsAudit() {
			return end, true
		}
	}
	return end, false
}

// busy returns the time during which requests arrive.
func (d *document) busy() (start, end engine.Time) {
	last, _ := d.end()
	loads := d.loads()
	if loads == nil {
		return 0, last
	}
	for _, l := range loads {
		if end = max(end, l.End); l.End == 0 {
			end = last
		}
	}
	return loads[0].Start, min(end, last)
}

// breakNear adds an incident at the free time that is nearest to at, while requests arrive.
func (d *document) breakNear(kind, target, at string) (*document, error) {
	var machines []*plan.Machine
	if p := d.plan.Part(target); p != nil {
		machines = p.Servers
	} else if s := d.plan.Service(target); s != nil {
		machines = s.Machines
	} else if m := d.machine(target); m != nil {
		machines = []*plan.Machine{m}
	}
	wanted, err := parseStart(at)
	if err != nil {
		return nil, err
	} else if len(machines) == 0 {
		return nil, say.Errorf("there is no machine or box with machines named %s", engine.Quote(target))
	}
	if kind == crashAll {
		kind = "crash"
	} else {
		machines = []*plan.Machine{usualVictim(machines)}
	}
	first, last := d.busy()
	end, _ := d.end()
	if wanted <= first || wanted+engine.Time(engine.Second) > last {
		wanted = (first + (last-first)/4) / faultGrid * faultGrid
	}
	lengths, others := []engine.Duration{faultLasts, engine.Second}, d.incidents()
	if kind == cutThenCrash {
		lengths = []engine.Duration{failoverLasts, 2 * faultLasts, faultLasts}
	}
	for away := engine.Time(0); away < last && away < engine.Time(engine.Hour); away += faultGrid {
		for _, length := range lengths {
			for _, start := range []engine.Time{wanted + away, wanted - away} {
				stop := start + engine.Time(length)
				taken := func(m *plan.Machine) bool { return overlap(others, m.Name, cuts(kind), start, stop) != nil }
				if start < first || start >= last || stop >= end || slices.ContainsFunc(machines, taken) {
					continue
				}
				for _, m := range machines {
					if d, err = d.addIncident(kind, m.Name, formatTime(start), length.String()); err != nil {
						return nil, err
					}
				}
				return d, nil
			}
		}
	}
	return nil, say.Errorf("there is no time left for another incident of %s while requests arrive; shorten or remove one", target)
}

// moveIncident gives an incident another start and duration. Its last actions move with its end, and the others with its start.
func (d *document) moveIncident(line, at, lasts string) (*document, error) {
	all := d.incidents()
	i := slices.IndexFunc(all, func(in incident) bool { return strconv.Itoa(in.Lines[0]) == line && in.Move != "" })
	if i < 0 {
		return nil, say.Errorf("no incident with fixed times starts on line %s", engine.Quote(line))
	}
	start, err := parseStart(at)
	if err != nil {
		return nil, err
	}
	in, end := all[i], forever
	if in.end == in.start {
		end = start
	} else if in.end != forever {
		length, err := parseLength(lasts)
		if err != nil {
			return nil, err
		}
		end = start + engine.Time(length)
	}
	if err := overlap(slices.Delete(all, i, i+1), in.Machine, in.cuts, start, end); err != nil {
		return nil, err
	}
	var actions []timedAction
	for _, m := range d.timeline() {
		if !slices.Contains(in.Lines, m.Line) {
			continue
		}
		if pause, ok := m.action().(sim.Pause); ok && pause.For > 0 {
			d.setOption(m.Line, engine.Field{Name: "for"}, formatTime(end-start))
		}
		a := timedAction{m.end - in.start + start, d.plain(m) + strings.TrimPrefix(strings.TrimSpace(d.lines[m.Line-1]), d.code(m.Line))}
		if m.end == in.end {
			a.at = end
		} else if a.at >= end {
			return nil, say.Errorf("this incident must last longer than %s", inSeconds(m.end-in.start))
		}
		actions = append(actions, a)
	}
	d.dropIncident(in)
	if d, err = parse(d.text()); err != nil {
		return nil, err
	}
	return d.scheduleAll(actions)
}

// dropIncident removes an incident's lines, and the chapter titles that announce them.
func (d *document) dropIncident(in incident) {
	for _, n := range in.Lines {
		if d.isChapter(n - 1) {
			d.drop(n-1, n-1)
		}
	}
	d.unschedule(func(m moment) bool { return slices.Contains(in.Lines, m.Line) })
}

func (d *document) isChapter(n int) bool {
	words := d.words(n)
	return d.verb(n) == "chapter" || d.verb(n) == "at" && len(words) > 2 && words[2].Value == "chapter"
}

// dropWaits removes each wait for a goal that a timed action follows. It would never end once the reader removes its cause.
func (d *document) dropWaits() {
	all := d.timeline()
	for i, m := range all {
		if _, waits := m.Do.(scenario.Until); !waits || m.runsAudit() {
			continue
		}
		next := slices.IndexFunc(all[i+1:], func(later moment) bool { return later.action() != nil })
		if next < 0 || !all[i+1+next].timed() {
			continue
		}
		if d.drop(m.Line, m.Line); d.verb(m.Line+1) == "chapter" {
			d.drop(m.Line+1, m.Line+1)
		}
	}
}
