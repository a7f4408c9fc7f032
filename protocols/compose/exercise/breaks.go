package exercise

import (
	"cmp"
	"math"
	"slices"
	"strconv"
	"strings"

	"quorumlab/protocols/compose"
	"quorumlab/protocols/compose/edit"
	"quorumlab/protocols/compose/internal/design"
	"quorumlab/protocols/compose/internal/plan"
	"quorumlab/protocols/engine"
	"quorumlab/protocols/scenario"
	"quorumlab/protocols/sim"
)

// A Break is one of the grader's faults, a cache's restart or partition, or a lagging replica, applied to any design in place of its
// incidents.
type Break struct {
	Box, Title string
	// Moments are the times from which the fault may strike, in the order in which to try them. One that is aimed at a call waits for it.
	Moments []engine.Time

	play     func(*driver)
	schedule *schedule
}

// A schedule is a design without its incidents.
type schedule struct {
	head   []string // up to the end of the declarations, and the lines that set the scene
	agenda []appointment
	start  engine.Time // of the first load
	stop   engine.Time // about when the last load stops
	end    engine.Time // when the audit starts, or else the run ends
	audits []string
	tail   []string // targets and comments
}

type appointment struct {
	at   engine.Time
	line string
}

// Breaks lists the faults for each part and service that a design's requests or jobs reach. Those that most often harm data come
// first.
func Breaks(text string) ([]Break, error) {
	text, err := withoutIncidents(scenario.Text(text))
	if err != nil {
		return nil, err
	}
	d, err := readDraft(text)
	if err != nil {
		return nil, err
	}
	s, err := readSchedule(text, d.above+len(d.lines))
	if err != nil {
		return nil, err
	}
	b := &breakage{flow: traceVisitors(d), load: func(d *driver) { d.wait(engine.Duration(d.moment)) }}
	b.name = b.describe
	b.addAll(nil)
	b.restartCaches()
	b.isolateCaches()
	b.isolateReplicas()
	for _, service := range b.services {
		if b.box = service.Name; !slices.Contains(b.boxes, b.box) {
			b.add(instanceTitle(service), nil, func(d *driver) { d.wait(warmUp).crashInstance(service.Machines[0].Name).wait(outage) })
		}
	}
	var risky, others []Break
	for i, t := range b.trials {
		if fault := (Break{b.boxes[i], t.title, s.moments(), t.play, s}); slices.Contains(b.risky, i) {
			risky = append(risky, fault)
		} else {
			others = append(others, fault)
		}
	}
	return append(risky, others...), nil
}

// moments spreads a fault over the load. At its start, most keys are still free. After a quarter, caches are warm, and enough requests
// follow the repair to meet what the fault has left behind. After three quarters, few later writes hide that from the audit.
func (s *schedule) moments() []engine.Time {
	quarter := max(0, s.stop-s.start) / 4
	quarter -= quarter % engine.Time(engine.Millisecond)
	return slices.Compact([]engine.Time{s.start, s.start + quarter, s.start + 3*quarter})
}

// loadEnd estimates when a load that starts at some time stops. It returns forever if only the run's end tells.
func loadEnd(l sim.Load, start engine.Time) engine.Time {
	end := cmp.Or(l.Until, forever)
	if every := l.Every.Median(); l.Count > 0 && every > 0 {
		end = min(end, start+engine.Time(every)*engine.Time(l.Count))
	}
	return end
}

const forever = engine.Time(math.MaxInt64)

// restartCaches empties each cache while requests still arrive. A short load ends before a cache is back from a whole outage, and then no
// request meets the locks and counts that it has forgotten.
func (b *breakage) restartCaches() {
	for _, p := range b.parts(engine.CacheIcon) {
		b.box = p.Name
		b.add(p.Name+" restarts empty", nil, func(d *driver) {
			d.wait(4 * warmUp).chapter(p.Name + " crashes").crash(names(p.Servers)...)
			d.wait(100 * engine.Millisecond)
		})
		b.markRisky()
	}
}

// isolateCaches makes each cache miss some invalidations and keep its entries. The partition is brief, so that they have not expired when
// it heals.
func (b *breakage) isolateCaches() {
	const partition = 2 * engine.Second
	for _, p := range b.parts(engine.CacheIcon) {
		b.box = p.Name
		b.add(p.Name+" is unreachable for "+seconds(partition), nil, func(d *driver) {
			d.wait(warmUp).chapter(p.Name+" is cut off").partition(b.callers(p), names(p.Servers))
			d.wait(partition)
		})
	}
}

// isolateReplicas makes a follower of each database that is read fall behind, while clients still reach it.
func (b *breakage) isolateReplicas() {
	for _, p := range b.parts(engine.DatabaseIcon) {
		isRead := slices.ContainsFunc(b.calls, func(c *call) bool { return c.Part == p && c.verb == reads })
		if !isRead || len(stores(p)) < 2 {
			continue
		}
		b.box = p.Name
		b.add("A replica of "+p.Name+" is cut off from the others", nil, func(d *driver) {
			leader, followers := d.wait(warmUp).leader(p)
			last := len(followers) - 1
			d.chapter(followers[last]+" is cut off").partition(followers[last:], append([]string{leader}, followers[:last]...))
			d.wait(outage)
		})
		b.markRisky()
	}
}

// describe names a call for a reader who sees the diagram, and not the text.
func (f *flow) describe(c *call) string {
	if c.compensates {
		return c.compensationName()
	}
	verb := func(c *call) string {
		if c.prepares() {
			return "PREPARE TRANSACTION"
		}
		if c.commits() {
			return "commit"
		}
		if words := strings.Fields(c.Command[len(c.Command)-1].Value); c.Command[0].Value == "sql" && len(words) > 0 {
			return words[0]
		}
		return c.Command[0].Value
	}
	name := "the " + verb(c) + " call to " + c.Part.Name
	peers := f.writes()
	if c.verb == reads {
		peers = f.calls
	}
	if slices.ContainsFunc(peers, func(o *call) bool {
		return o.Step != c.Step && !o.compensates && o.Part == c.Part && verb(o) == verb(c)
	}) {
		name += " on line " + strconv.Itoa(f.line(c))
	}
	return name
}

// traceVisitors follows the design's own visitors, who are never broken: they would forget the requests that the audit needs.
func traceVisitors(d *draft) *flow {
	var entries []*plan.Step
	for _, s := range d.plan.Services {
		for _, h := range s.Routes {
			if s.Visitors && h.Verb == design.On && !plan.IsAudit(h.Target.Value) {
				entries = append(entries, h)
			}
		}
	}
	f := trace(d, entries)
	f.services = slices.DeleteFunc(f.services, func(s *plan.Service) bool { return s.Visitors })
	f.asks = slices.DeleteFunc(f.asks, func(a ask) bool { return a.from.Visitors })
	f.aimAtCompensations()
	return f
}

func withoutIncidents(text string) (string, error) {
	for {
		v, err := edit.Describe(text)
		if err != nil || len(v.Incidents) == 0 {
			return text, err
		}
		r, err := edit.Apply(text, v.Incidents[0].Remove)
		if err != nil || r.Text == text {
			return text, err
		}
		text = r.Text
	}
}

// readSchedule reads what follows the declarations. It drops chapters and waits for goals, which belong to the design's own story.
func readSchedule(text string, declared int) (*schedule, error) {
	script, err := scenario.Parse(text, compose.Lookup(nil))
	if err != nil {
		return nil, err
	}
	lines, loaded := strings.Split(text, "\n"), false
	s := &schedule{head: slices.Clone(lines[:declared])}
	for _, it := range script.Branch(scenario.Main).Items {
		if it.At != nil {
			s.end = max(s.end, it.At.At)
		}
		switch do := it.Do.(type) {
		case scenario.Pass:
			s.end += engine.Time(do.For)
		case scenario.Act:
			line := script.Cluster.Protocol.System.Display(do.String())
			if load, ok := do.Action.(sim.Load); ok {
				if !loaded {
					s.start, loaded = s.end, true
				}
				s.stop = max(s.stop, loadEnd(load, s.end))
			}
			if words := strings.Fields(line); sim.AtStart(do.Action) {
				s.head = append(s.head, lines[it.Line-1])
			} else if len(words) > 2 && words[0] == "command" && words[2] == "audit" {
				add(&s.audits, line)
			} else {
				s.agenda = append(s.agenda, appointment{s.end, line})
			}
		case scenario.Expect:
			s.tail = append(s.tail, lines[it.Line-1])
		case nil:
			if it.Comment != "" {
				s.tail = append(s.tail, it.Comment)
			}
		}
	}
	s.stop = min(s.stop, s.end)
	return s, nil
}

// Text returns the design with this fault, at one of its Moments, as its only incident, and with its own load, audit and targets. It runs
// the design until the fault is repaired, to find the leader or the time of a call.
func (b Break) Text(moment engine.Time) (string, error) {
	s := b.schedule
	head := strings.TrimRight(strings.Join(s.head, "\n"), "\n")
	script, err := scenario.Parse(head, compose.Lookup(nil))
	if err != nil {
		return "", err
	}
	runner, err := script.StartUnrecorded()
	if err != nil {
		return "", err
	}
	d := &driver{Submission: &Submission{script: script}, world: runner.Recording().Head(), agenda: s.agenda, moment: moment}
	b.play(d)
	if d.repair(); d.err != nil {
		return "", errorAt(0, "%s: %s", b.Title, d.whyStopped())
	}
	end := max(s.end, d.now+engine.Time(quietSeconds*engine.Second))
	if d.running() {
		for _, a := range d.agenda {
			d.now, d.written = a.at, a.at
			d.write(a.line)
		}
		d.lines = append(d.lines, "run "+engine.Duration(end-d.written).String())
		for _, audit := range s.audits {
			d.lines = append(d.lines, audit, "run until=audited limit="+auditLimit.String())
		}
	}
	return head + "\n\n" + strings.Join(append(d.lines, s.tail...), "\n") + "\n", nil
}
