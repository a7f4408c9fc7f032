package edit

import (
	"slices"
	"strconv"
	"strings"

	"quorumlab/protocols/compose/internal/plan"
	"quorumlab/protocols/engine"
	"quorumlab/protocols/engine/order"
	"quorumlab/protocols/engine/say"
	"quorumlab/protocols/sim"
)

// An IncidentKind is a fault that can be scheduled for a machine.
type IncidentKind struct{ Name, Title, Help string }

const (
	cutThenCrash = "cut-then-crash"
	// cutLasts is how long a machine is cut off from its peers before it crashes.
	cutLasts = 2 * engine.Second
)

func incidentKinds() []IncidentKind {
	return []IncidentKind{
		{cutThenCrash, "Cut off, then crash", "For 2 s it can reach its clients, but not its peers. Then it crashes, and later it restarts."},
		{"crash", "Crash and restart", "Its process dies, and restarts with what is on its disk."},
		{"isolate", "Network partition", "It keeps running, but can't reach any other machine."},
		{"pause", "Pause", "It stops, as in a long garbage collection, and then carries on."},
		{"slow", "Slow down", "Its work and its disk writes take 10 times as long."},
	}
}

// An Incident is a fault in the text, with the lines that repair it.
type Incident struct {
	Title   string
	Machine string // "" if it is not about one machine
	Lines   []int
	Remove  string // the gesture

	Label      string // the title without its times
	Box        string
	Start, End engine.Time // End is -1 if nothing repairs it
	Move       string      // the gesture, without the start and the duration; "" if its times depend on the run
}

// peers lists the other machines with the same role in the same component.
func peers(m *plan.Machine) (names []string) {
	var all []*plan.Machine
	if m.Service == nil {
		all = m.Seats[0].Part.Servers
	}
	for _, other := range all {
		if other != m && other.Seats[0].Role == m.Seats[0].Role {
			names = append(names, other.Name)
		}
	}
	return names
}

func (d *document) machine(name string) *plan.Machine {
	if i := slices.IndexFunc(d.plan.Machines, func(m *plan.Machine) bool { return m.Name == name }); i >= 0 {
		return d.plan.Machines[i]
	}
	return nil
}

// cutOff is the action that separates a machine from its peers, or "" if it has none.
func (d *document) cutOff(machine string) string {
	m := d.machine(machine)
	if m == nil || peers(m) == nil {
		return ""
	}
	return "partition " + machine + " | " + strings.Join(peers(m), " ")
}

type timedAction struct {
	at     engine.Time
	action string
}

func (d *document) addIncident(kind, machine, at, lasts string) (*document, error) {
	if d.machine(machine) == nil {
		return nil, say.Errorf("there is no machine %s", engine.Quote(machine))
	}
	start, err := parseStart(at)
	if err != nil {
		return nil, err
	}
	length, err := parseLength(lasts)
	if err != nil {
		return nil, err
	}
	end := start + engine.Time(length)
	var actions []timedAction
	switch kind {
	case cutThenCrash:
		if d.cutOff(machine) == "" {
			return nil, say.Errorf("%s has no peers to be cut off from; choose a replica of a queue or a store", machine)
		}
		if length <= cutLasts {
			return nil, say.Errorf("this incident must last longer than the %v for which %s is cut off", cutLasts, machine)
		}
		crash := start + engine.Time(cutLasts)
		actions = []timedAction{{start, d.cutOff(machine)}, {crash, "crash " + machine}, {crash, "heal"}, {end, "restart " + machine}}
	case "crash":
		actions = []timedAction{{start, "crash " + machine}, {end, "restart " + machine}}
	case "isolate":
		actions = []timedAction{{start, "isolate " + machine}, {end, "heal"}}
	case "pause":
		actions = []timedAction{{start, "pause " + machine + " for=" + length.String()}}
	case "slow":
		actions = []timedAction{{start, "slow " + machine + " speed=10%"}, {end, "slow " + machine + " speed=100%"}}
	default:
		return nil, say.Errorf("unknown incident %s; expected %s, crash, isolate, pause or slow", engine.Quote(kind), cutThenCrash)
	}
	if err := overlap(d.incidents(), machine, cuts(kind), start, end); err != nil {
		return nil, err
	}
	return d.scheduleAll(actions)
}

func parseStart(at string) (engine.Time, error) {
	offset, err := engine.ParseDuration(withUnit(at, "s"))
	if err != nil || offset < 0 {
		return 0, say.Errorf("expected a start time such as 10s, not %s", engine.Quote(at))
	}
	return engine.Time(offset), nil
}

func parseLength(lasts string) (engine.Duration, error) {
	length, err := engine.ParseDuration(withUnit(lasts, "s"))
	if err != nil || length <= 0 {
		return 0, say.Errorf("expected a duration such as 5s, not %s", engine.Quote(lasts))
	}
	return length, nil
}

func cuts(kind string) bool { return kind == cutThenCrash || kind == "isolate" }

// overlap refuses a time that another incident needs. A heal line ends every partition, and a machine that is down can't crash.
func overlap(others []incident, machine string, cuts bool, start, end engine.Time) error {
	for _, other := range others {
		if (machine != "" && other.Machine == machine || cuts && other.cuts) && start <= other.end && other.start <= end {
			return say.Errorf("this would overlap with another incident (%s); choose another time, or remove that one", other.Title)
		}
	}
	return nil
}

func (d *document) scheduleAll(actions []timedAction) (_ *document, err error) {
	for _, a := range actions {
		if err = d.schedule(a.at, a.action); err == nil {
			d, err = parse(d.text())
		}
		if err != nil {
			return nil, err
		}
	}
	return d, nil
}

const forever = engine.Time(1<<63 - 1)

type incident struct {
	Incident
	start, end engine.Time
	cuts       bool
}

// incidents groups each fault with the lines that repair it.
func (d *document) incidents() (all []incident) {
	lines, taken := d.timeline(), map[int]bool{}
	for i, m := range lines {
		if taken[m.Line] || m.action() == nil || m.is("load") || m.is("command") || m.is("region") || sim.AtStart(m.action()) || m.is("link") && m.end == 0 {
			continue
		}
		in, words := incident{start: m.end, end: m.end}, d.arguments(m)
		if in.Lines = []int{m.Line}; len(words) > 1 && d.machine(words[1].Value) != nil {
			in.Machine = words[1].Value
			in.Box, _, _ = strings.Cut(in.Machine, ".")
		}
		// take adds the next line that starts with some words, unless it comes after a time.
		take := func(start string, by engine.Time) bool {
			for _, later := range lines[i+1:] {
				if text := d.plain(later); !taken[later.Line] && later.end <= by && strings.HasPrefix(text+" ", start+" ") {
					taken[later.Line], in.Lines, in.end = true, append(in.Lines, later.Line), max(in.end, later.end)
					return true
				}
			}
			return false
		}
		what := in.Machine
		action := m.action()
		if regional, ok := action.(sim.Regional); ok {
			action, what = regional.Like(), regional.Names()[0]
		}
		subject := what
		switch a := action.(type) {
		case sim.Crash:
			if what += " crashes"; !take("restart "+subject, forever) {
				in.end = forever
			}
		case sim.Partition, sim.Isolate, sim.Cut:
			what, in.cuts = what+" is cut off", true
			if !take("heal", forever) {
				in.end = forever
			} else if subject != "" && take("crash "+subject, in.end) {
				if what += ", then crashes"; !take("restart "+subject, forever) {
					in.end = forever
				}
			}
		case sim.Pause:
			what, in.end = what+" pauses", in.end+engine.Time(a.For)
			take("resume "+subject, forever)
		case sim.Slow:
			what += " slows down"
			take("slow "+subject+" speed=100%", forever)
		}
		if what == subject || subject == "" {
			what = d.plain(m)
		}
		if in.Title = what; m.exact {
			if in.Title = inSeconds(in.start); in.start < in.end && in.end < forever {
				in.Title += " to " + inSeconds(in.end)
			}
			in.Title += ": " + what
		}
		order.Numbers(in.Lines)
		if in.Label, in.Start, in.End = what, in.start, in.end; in.end == forever {
			in.End = -1
		}
		if !slices.ContainsFunc(lines, func(other moment) bool { return !other.exact && slices.Contains(in.Lines, other.Line) }) {
			in.Move = "move-incident " + strconv.Itoa(m.Line)
		}
		in.Remove = "remove-incident " + strconv.Itoa(m.Line)
		all = append(all, in)
	}
	return all
}

// plain is an action as the text has it, without its time.
func (d *document) plain(m moment) string {
	return strings.Join(strings.Fields(d.code(m.Line))[len(d.words(m.Line))-len(d.arguments(m)):], " ")
}

func (d *document) removeIncident(line string) error {
	for _, in := range d.incidents() {
		if strconv.Itoa(in.Lines[0]) == line {
			d.dropIncident(in)
			return nil
		}
	}
	return say.Errorf("no incident starts on line %s", engine.Quote(line))
}

// followPeers updates each line that cuts a machine off from all its peers, for a plan with other numbers of servers.
func (d *document) followPeers(changed *document) error {
	for _, in := range d.incidents() {
		if in.Machine != "" && changed.machine(in.Machine) == nil {
			return say.Errorf("an incident needs %s (%s); remove it first", in.Machine, in.Title)
		}
		n, before, after := in.Lines[0], d.cutOff(in.Machine), changed.cutOff(in.Machine)
		if before == after || before == "" || !strings.HasSuffix(d.code(n), before) {
			continue
		}
		if after == "" {
			return say.Errorf("an incident needs a peer of %s (%s); remove it first", in.Machine, in.Title)
		}
		d.lines[n-1] = strings.Replace(d.lines[n-1], before, after, 1)
	}
	return nil
}
