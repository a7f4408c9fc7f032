package answer_test

import (
	"os"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/sim"
	"quorumlab/wasm/internal/explain/story"
)

// These checks know nothing of how the page finds causes and fixes. They play every subset of the faults, use the cluster as its
// clients do, and try a fix at moments of their own.

// A result is how a run ends.
type result struct {
	verdict      engine.Verdict
	label, title string
	answer       *engine.Answer
}

func (r result) sameLabel(other result) bool {
	return r.verdict == other.verdict && r.label == other.label
}

var digits = regexp.MustCompile(`[\d.]+`)

// tells reports whether a result has another's label and title, its steps at nearly the same times, and at least half of
// the trouble that it counts. Which node or request a step names is left to chance.
func (r result) tells(other result, slack engine.Time) bool {
	lacksStep := func(want engine.Reason) bool {
		isAction := want.Text == "" || engine.IsFault(want.Moment) || engine.IsRepair(want.Moment)
		return !isAction && !slices.ContainsFunc(r.answer.Why, func(got engine.Reason) bool {
			near := want.Moment.At-slack <= got.Moment.At && got.Moment.At <= want.Moment.At+slack
			return near && digits.ReplaceAllString(got.Text, "") == digits.ReplaceAllString(want.Text, "")
		})
	}
	lacksTrouble := func(want *engine.Counter) bool {
		return want.Verdict != engine.Good && slices.ContainsFunc(r.answer.Counters, func(got *engine.Counter) bool {
			whole, _ := strconv.Atoi(want.Value)
			part, _ := strconv.Atoi(got.Value)
			return got.Name == want.Name && part > 0 && 2*part < whole
		})
	}
	dropsToZero := func(want *engine.Counter) bool { // a counter of harm is absent while there is none
		counts := func(c *engine.Counter) bool { return c.Name == want.Name && strings.TrimPrefix(c.Value, "$") != "0" }
		return want.Verdict != engine.Good && counts(want) && !slices.ContainsFunc(r.answer.Counters, counts)
	}
	return r.sameLabel(other) && r.title == other.title && !slices.ContainsFunc(other.answer.Counters, dropsToZero) &&
		!slices.ContainsFunc(other.answer.Why, lacksStep) && !slices.ContainsFunc(other.answer.Counters, lacksTrouble)
}

func resultOf(rec *sim.Recording, end engine.Time) result {
	f := story.ExamineEnd(rec.Head(), end)
	for !f.Check(1000) {
	}
	r := result{f.Verdict(), f.Label(), f.Answer.Title, f.Answer}
	if worst := f.Worst(); worst != nil {
		r.title += worst.Kind.String()
	}
	for _, v := range f.Answer.Violations {
		r.title += v.Name
	}
	return r
}

// remark matches a step that says that a fault was not needed.
var remark = regexp.MustCompile(`verdict is the same without|affects (no|a) client request`)

// A mention is how the steps refer to a move.
type mention struct {
	blamed  bool // as a cause
	shown   bool // or only by what a node did on its command
	excused bool // with the remark that it was not needed
}

func (f *finished) mentionOf(m move) (found mention) {
	if m.first >= len(f.run.Actions()) {
		return found
	}
	first, last := f.eventsOf(m)
	_, headless := runText(f.t, f.text)
	_, arguments, _ := strings.Cut(sim.Line(f.run.Actions()[m.first].Action), " ")
	subject, _, _ := strings.Cut(arguments, " ")
	title := ""
	for _, mark := range headless.Marks() {
		if mark.First == m.first && mark.Count > 0 {
			title = mark.Title
		}
	}
	for _, s := range f.card.Steps {
		if s.T != int64(f.run.Actions()[m.first].At.At) {
			continue
		}
		atMove := first <= s.Event && s.Event <= last
		byTitle := title != "" && (atMove && strings.HasPrefix(s.Text, title) || strings.Contains(s.Text, ". "+title)) // one moment, one step
		// Clicks of one moment share a step too, at the event of the first.
		shared := title == "" && s.Event < first && strings.Contains(s.Text, ". ") && strings.Contains(s.Text, subject+" ")
		switch {
		case !atMove && !byTitle && !shared:
		case remark.MatchString(s.Text):
			found.excused = true
		case byTitle || f.run.Trace().Event(sim.EventID(s.Event)).Kind == sim.KindAction:
			found.blamed = true
		default:
			found.shown = true
		}
	}
	return found
}

// eventsOf returns the first and the last event of a move's actions.
func (f *finished) eventsOf(m move) (first, last int) {
	rec, err := sim.Record(f.protocol, f.run.Options())
	if err != nil {
		f.t.Fatal(err)
	}
	for i, a := range f.run.Actions()[:min(m.last, len(f.run.Actions()))] {
		for rec.StepTo(a.At) {
		}
		if i == m.first {
			first = int(rec.Head().Count()) + 1
		}
		_ = rec.Act(a.Action)
	}
	return first, int(rec.Head().Count())
}

// checkCauses requires that the card names each fault without which the label changes, that the named ones are enough for it, and that
// each of them makes a difference.
func (f *finished) checkCauses() {
	faults := slices.DeleteFunc(slices.Clone(f.moves), func(m move) bool { return m.repair })
	end := f.end
	if e := f.run.Head().Ending(); e != nil {
		end = f.run.PositionOf(e.Event).At + engine.Time(f.protocol.Sandbox.Settle)
	}
	results := make([]result, 1<<len(faults))
	for subset := range results {
		results[subset] = resultOf(replayOf(f.t, f.run, func(action int) bool {
			i := slices.IndexFunc(faults, func(m move) bool { return m.first <= action && action < m.last })
			return i >= 0 && subset>>i&1 == 0
		}, end), end)
	}
	all, named, blamed := len(results)-1, 0, 0
	for i, m := range faults {
		told := f.mentionOf(m)
		if told.blamed {
			blamed |= 1 << i
		}
		if told.blamed || told.shown {
			named |= 1 << i
		}
		if without := results[all&^(1<<i)]; !without.sameLabel(results[all]) && (named>>i&1 == 0 || told.excused) {
			f.t.Errorf("fault %d is not named, although the label is %q without it", i+1, without.label)
		}
	}
	enough := func(subset int) bool {
		return subset&^named == 0 && blamed&^subset == 0 && results[subset].sameLabel(results[all])
	}
	var causes []int // the blamed faults, with some of those that are only shown
	for subset := range results {
		if enough(subset) {
			causes = append(causes, subset)
		}
	}
	if len(causes) == 0 {
		f.t.Errorf("the named faults alone give the label %q", results[named].label)
	}
	if f.card.Verdict == "good" && results[0].sameLabel(results[all]) {
		return // a step may say how the cluster rode out a fault
	}
	for i := range faults {
		matters := func(among int) bool {
			return !results[among&^(1<<i)].tells(results[all], engine.Time(f.protocol.Sandbox.Settle/5))
		}
		if blamed>>i&1 != 0 && !slices.ContainsFunc(causes, matters) && !matters(all) {
			f.t.Errorf("fault %d is blamed, although the card is the same without it", i+1)
		}
	}
}

// A tally is what became of one client's operations.
type tally struct{ sent, acknowledged, failed int }

// probe lets a run go on, with the commands in its protocol's probe file if there is one, and counts the new operations of each client
// that is running.
func (f *finished) probe(rec *sim.Recording) map[engine.NodeID]tally {
	w, settle := rec.Head(), engine.Time(f.protocol.Sandbox.Settle)
	from := len(w.Ops())
	commands, _ := os.ReadFile("testdata/probes/" + f.protocol.Name + ".txt")
	for line := range strings.Lines(string(commands)) {
		words, err := engine.Words(strings.TrimSpace(line))
		if line[0] == '#' || err == nil && len(words) == 0 {
			continue
		}
		a, err := w.ParseAction(words)
		if err != nil {
			f.t.Fatalf("probe %q: %v", line, err)
		}
		_ = rec.Act(a) // a client that is down sends nothing
	}
	rec.Run(f.end + settle)
	sent := len(w.Ops())
	rec.Run(f.end + settle + settle/2) // for the last responses
	tallies, s := map[engine.NodeID]tally{}, w.Snapshot(nil)
	for i, op := range w.Ops()[:sent] {
		answeredLate := !op.Open() && op.ReturnAt > f.end
		if m := s.Member(op.Client); m.Down || m.Paused || i < from && !answeredLate {
			continue
		}
		c := tallies[op.Client]
		c.sent++
		if op.Succeeded() {
			c.acknowledged++
		} else if !op.Open() {
			c.failed++
		}
		tallies[op.Client] = c
	}
	return tallies
}

// checkService compares the verdict with what clients get afterwards, and with what they get in a run without the reader's clicks.
func (f *finished) checkService() {
	s := f.run.Head().Snapshot(nil)
	stopped := func(m engine.Member) bool { return m.Down || m.Paused }
	if f.card.Kind != "ok" && f.card.Kind != "failed" || len(f.moves) == 0 {
		return
	}
	got := f.probe(replayOf(f.t, f.run, nil, f.end))
	usual := f.probe(replayOf(f.t, f.run, func(action int) bool { return action >= f.moves[0].first }, f.end))
	var unserved, served []engine.NodeID
	for _, m := range s.Members {
		c, u := got[m.ID], usual[m.ID]
		// A closed loop ends for good when its client crashes during a request.
		silent := c.sent == 0 && slices.ContainsFunc(f.run.Actions(), func(a sim.Placed) bool { return sim.Line(a.Action) == "restart "+m.ID.String() })
		switch {
		case stopped(m) || silent || u.acknowledged == 0:
		case c.acknowledged == 0 && (c.sent > 0 || u.acknowledged > 1), c.sent-c.acknowledged > 2*(u.sent-u.acknowledged)+1+c.sent/10:
			unserved = append(unserved, m.ID)
		default:
			served = append(served, m.ID)
		}
	}
	serverRuns := slices.ContainsFunc(s.Members, func(m engine.Member) bool { return !m.Outside && !stopped(m) })
	switch {
	case f.card.Verdict == "good" && !serverRuns:
		f.t.Error("the card is green, but no server is running")
	case f.card.Verdict == "good" && len(unserved) > 0:
		c := unserved[0]
		f.t.Errorf("the card is green, but %v's next operations are %+v; without the clicks, %+v", c, got[c], usual[c])
	case f.card.Verdict == "degraded" && len(unserved) == 0 && len(served) > 0 && f.onlyStopsClients(s):
		if healthy := replayOf(f.t, f.run, func(action int) bool { return action >= f.moves[0].first }, f.end); resultOf(healthy, f.end).verdict == engine.Good {
			f.t.Errorf("the card is amber, but only clients were stopped, and %v are served", served)
		}
	}
}

// onlyStopsClients reports whether every fault crashes or pauses a node that only sends requests.
func (f *finished) onlyStopsClients(s *engine.Snapshot) bool {
	return !slices.ContainsFunc(f.run.Actions()[f.moves[0].first:], func(a sim.Placed) bool {
		words := strings.Fields(sim.Line(a.Action))
		if !slices.Contains([]string{"crash", "pause", "restart", "resume"}, words[0]) {
			return true
		}
		id, _ := engine.ParseID(words[1])
		return s.Member(id).Role != "client"
	})
}

// checkFix requires that an offered fix is no setting of the simulator, keeps every fault, and helps when the faults come at other
// moments and the run goes on with other seeds.
func (f *finished) checkFix() {
	if f.fix.Fix == nil {
		return
	}
	settings := f.fix.Fix.Settings
	batchCommitLog := f.protocol.Name == "cassandra" && settings == "page-cache-delay=0ms" // the real setting commitlog_sync: batch
	if regexp.MustCompile(`(^| )(latency|loss|dup|fsync|seed|page-cache-delay)=`).MatchString(settings) && !batchCommitLog {
		f.t.Errorf("the fix %s changes the simulator", settings)
	}
	varied := ask[progress](f.page, "vary 1\n%s", settings)
	_, r := runText(f.t, varied.Text)
	fixed := r.Recording()
	if len(varied.Dropped) > 0 {
		f.t.Errorf("the fix %s drops %+v", settings, varied.Dropped)
		return
	}
	usual, tried, helped := resultOf(f.run, f.end), 0, 0
	for i, delay := range []engine.Duration{0, 7 * engine.Millisecond, 130 * engine.Millisecond, f.protocol.Sandbox.Settle / 5, f.protocol.Sandbox.Settle / 2} {
		before, after := f.later(f.run, delay, i), f.later(fixed, delay, i)
		if before.sameLabel(usual) {
			tried++
			if after.verdict < before.verdict || before.verdict == engine.Good && after.verdict == engine.Good && after.label != before.label {
				helped++
			}
		}
	}
	if 2*helped <= tried {
		f.t.Errorf("the fix %s helps in only %d of %d runs", settings, helped, tried)
	}
}

// later returns the result of a run whose clicks all come later. Unless seed is 0, it goes on with that seed from the first click.
func (f *finished) later(of *sim.Recording, delay engine.Duration, seed int) result {
	rec, err := sim.Record(f.protocol, of.Options())
	if err != nil {
		f.t.Fatal(err)
	}
	end := f.end
	for _, a := range of.Actions() {
		clicked := a.At.At > 0
		if end = max(end, a.At.At+engine.Time(f.protocol.Sandbox.Settle)); clicked {
			a.At.At += engine.Time(delay)
		}
		for rec.StepTo(a.At) {
		}
		if clicked && seed > 0 {
			_, seed = rec.Act(sim.Reseed{Seed: 100 + seed}), 0
		}
		_ = rec.Act(a.Action)
	}
	rec.Run(end + engine.Time(delay))
	return resultOf(rec, end+engine.Time(delay))
}
