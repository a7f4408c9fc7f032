package exercise

import (
	"slices"
	"strings"

	"quorumlab/protocols/compose/internal/plan"
	"quorumlab/protocols/engine"
	"quorumlab/protocols/engine/say"
	"quorumlab/protocols/outcome"
	"quorumlab/protocols/scenario"
	"quorumlab/protocols/sim"
)

// A trial is one run of a grade.
type trial struct {
	title  string
	play   func(*driver) // the load and the faults
	checks []check
}

// A Result is the outcome of one run.
type Result struct {
	Title   string
	Text    string // a scenario that reproduces the run, with an expect line for each figure
	Hash    uint64
	Events  int
	Stopped string // why the run ended early, in which case it has no figures
	Figures []Figure
	Causes  []string // sentences about why figures are missed

	violated bool // that is why it stopped
}

// A Figure is what a run measured for a target.
type Figure struct {
	Target *Target
	Got    string // the value, or why there is none
	Met    bool
	Margin int64 // by how much it is met; the target's worst figure has the lowest
}

// Passed reports whether the run met all of its targets.
func (r *Result) Passed() bool {
	return r.Stopped == "" && !slices.ContainsFunc(r.Figures, func(f Figure) bool { return !f.Met })
}

// Outcome tells a run that failed from one that could not be judged, because it hit a limit or a target had nothing to measure.
func (r *Result) Outcome() outcome.Kind {
	switch {
	case r.Passed():
		return outcome.Passed
	case r.violated || slices.ContainsFunc(r.Figures, func(f Figure) bool { return !f.Met && f.Margin != unmeasured }):
		return outcome.Failed
	}
	return outcome.NotChecked
}

// Runs lists the titles of the runs. A fault that names a role that the design lacks has no run.
func (s *Submission) Runs() (titles []string) {
	for _, t := range s.trials {
		titles = append(titles, t.title)
	}
	return titles
}

// Run performs run i, without recording it.
func (s *Submission) Run(i int) *Result {
	t := &s.trials[i]
	r := &Result{Title: t.title}
	options := s.script.Cluster.Options
	options.Check, options.NoTrace, options.NoFirm = true, true, true
	world, err := sim.New(s.script.Cluster.Protocol, options)
	if err != nil {
		r.Stopped, r.Text = err.Error(), s.head
		return r
	}
	d := &driver{Submission: s, world: world}
	d.world.RunTo(sim.Position{At: engine.Time(engine.Millisecond)}) // so that the databases have loaded their rows
	for _, c := range s.inventory.counters {
		d.initial = append(d.initial, d.value(c.counter()))
	}
	t.play(d)
	d.finish()
	for _, c := range t.checks {
		f, cause := d.measure(c)
		if r.Figures = append(r.Figures, f); !f.Met && cause != "" {
			add(&r.Causes, cause)
		}
	}
	if !d.running() {
		r.Stopped, r.Figures, r.Causes = d.whyStopped(), nil, nil
		r.violated = world.Ending() != nil && world.Ending().Reason == sim.Violation
	}
	r.Hash, r.Events = world.Hash(), int(world.Count())
	r.Text = "# Title: " + clip(t.title) + "\n" + s.head + "\n" + strings.Join(d.lines, "\n") + "\n"
	return r
}

// A driver plays a trial on a world, and records what it does as scenario lines. It looks at the world to find which machine has a
// role, and when the requests have ended. Once the run has stopped, it does nothing.
type driver struct {
	*Submission
	world *sim.World
	lines []string
	err   error

	now, written engine.Time // written is how far the lines lead
	down         []string    // machines
	slowed       []string    // links, as "FROM,… TO,…"
	partitioned  bool
	leaderLost   *plan.Part // the part whose leader has crashed for good

	agenda []appointment // the design's own actions that are still to come
	moment engine.Time   // from which a Break strikes

	initial  []int                // the values of the inventory's counters
	readings map[string][]reading // by request ID
}

func (d *driver) running() bool { return d.err == nil && d.world.Ending() == nil }

func (d *driver) whyStopped() string {
	switch end := d.world.Ending(); {
	case end == nil:
		return d.script.Cluster.Protocol.System.Display(d.err.Error())
	case end.Reason == sim.LimitEvents:
		return say.Sprintf("the run reached the limit of %d events; look for very frequent polling or retries", eventLimit)
	case end.Reason == sim.Violation:
		return scenario.ViolationName(end.Name) + " is violated: " + d.script.Cluster.Protocol.System.Display(engine.Plain(end.Text))
	default:
		return engine.Plain(end.Text)
	}
}

// at advances to a time in milliseconds.
func (d *driver) at(ms int) *driver {
	return d.wait(engine.Duration(ms)*engine.Millisecond - engine.Duration(d.now))
}

// wait lets time pass, and does what the agenda has for that time.
func (d *driver) wait(t engine.Duration) *driver {
	end := d.now + engine.Time(t)
	for ; len(d.agenda) > 0 && d.agenda[0].at <= end; d.agenda = d.agenda[1:] {
		d.pass(engine.Duration(max(0, d.agenda[0].at-d.now))).do("%s", d.agenda[0].line)
	}
	return d.pass(engine.Duration(end - d.now))
}

func (d *driver) pass(t engine.Duration) *driver {
	if d.running() {
		d.now += engine.Time(t)
		d.world.RunTo(sim.Position{At: d.now})
		if !d.running() {
			d.lines = append(d.lines, "run "+engine.Duration(d.now-d.written).String())
		}
	}
	return d
}

// parse reads a line, and returns nil if the run has stopped or the line is wrong.
func (d *driver) parse(line string) scenario.Statement {
	if !d.running() {
		return nil
	}
	item, err := d.script.ParseLine(0, line)
	d.err = err
	return item.Do
}

func (d *driver) write(line string) {
	d.lines = append(d.lines, "at "+engine.Duration(d.now).String()+" "+line)
}

// do applies an action now.
func (d *driver) do(format string, args ...any) {
	line := say.Sprintf(format, args...)
	if act, ok := d.parse(line).(scenario.Act); ok {
		d.write(line)
		d.written, d.err = d.now, d.world.Apply(act.Action)
	}
}

func (d *driver) chapter(title string) *driver {
	if d.running() {
		d.write("chapter " + engine.Quote(clip(title)))
	}
	return d
}

// clip shortens a title to what a scenario allows.
func clip(title string) string {
	if letters := []rune(title); len(letters) > 60 {
		return string(letters[:59]) + "…"
	}
	return title
}

// visit starts a load, given the words after `visit`.
func (d *driver) visit(load string) { d.do("load %s.1 visit %s", d.visitors, d.Exercise.scaled(load)) }

// How long a run goes on after its load.
const (
	quietSeconds = 3 // with nothing in flight, so that restarted servers have rejoined
	drainSeconds = 60
	auditLimit   = 5 * engine.Minute
)

// finish repairs all faults, waits until the requests have ended, and audits. The audit waits for the queues.
func (d *driver) finish() {
	record := d.Exercise.record
	d.repair()
	for waited, quiet := 0, 0; waited < drainSeconds && quiet < quietSeconds; waited++ {
		if quiet++; d.wait(engine.Second).value("open") > 0 {
			quiet = 0
		}
	}
	if record == nil {
		if d.running() {
			d.lines = append(d.lines, "run "+engine.Duration(d.now-d.written).String())
			d.world.Run(d.now)
		}
		return
	}
	d.watchAudit()
	d.chapter("The audit begins").do("command %s.1 %s", d.visitors, record.command())
	line := "run until=audited limit=" + auditLimit.String()
	if until, ok := d.parse(line).(scenario.Until); ok {
		d.lines = append(d.lines, line)
		d.world.RunUntil(until.Goal, d.now+engine.Time(auditLimit))
	}
}
