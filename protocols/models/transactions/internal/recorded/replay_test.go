package recorded

import (
	"fmt"
	"regexp"
	"slices"
	"strings"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/models/transactions/internal/anomaly"
	"quorumlab/protocols/models/transactions/internal/db"
	"quorumlab/protocols/models/transactions/internal/sql"
)

// The recorder's settings.
const (
	maxSessions     = 5
	deadlockTimeout = 25 * engine.Millisecond
)

var (
	initialRows = []db.Row{{Key: "1", Value: 10}, {Key: "2", Value: 20}, {Key: "3", Value: 30}, {Key: "4", Value: 40}}
	pivotName   = regexp.MustCompile(`pivot T\d+`)
)

// A choice is the outcome of one race: which of n backends went first.
type choice struct{ picked, n int }

// A replay is one attempt to reproduce a run. It is the DB's Env.
type replay struct {
	graph     anomaly.Graph
	choices   []choice // those given, and then those made by default
	chosen    int
	sent      [maxSessions + 1]*sql.Statement
	ids       []string // the transaction IDs shown so far
	blocked   []int    // sessions, longest wait first
	unchecked []int    // those whose deadlock_timeout has yet to expire

	// Of the current step.
	results   []result
	responses []response
}

type result struct {
	session int
	db.Result
}

func (p *replay) Choose(n int) int {
	if p.chosen == len(p.choices) {
		p.choices = append(p.choices, choice{0, n})
	}
	p.chosen++
	return p.choices[p.chosen-1].picked
}

func (p *replay) Done(session int, r db.Result) {
	p.blocked, p.unchecked = without(p.blocked, session), without(p.unchecked, session)
	p.results = append(p.results, result{session, r})
}

func (p *replay) Blocked(session int) {
	p.blocked, p.unchecked = append(without(p.blocked, session), session), append(without(p.unchecked, session), session)
}

func (p *replay) Ended(t anomaly.Txn) { p.graph.Add(t) }
func (p *replay) Note(string, ...any) {}

func without(sessions []int, session int) []int {
	return slices.DeleteFunc(sessions, func(s int) bool { return s == session })
}

// describe prints a result as the recorder does.
func (p *replay) describe(r *result) response {
	described := response{r.session, "ITE"[r.Status], r.Tag}
	if e := r.Err; e.Failed() {
		described.text = "ERROR " + e.Code + " " + e.Message
		if e.Detail != "" && e.Code != db.DeadlockDetected {
			described.text += " DETAIL " + pivotName.ReplaceAllString(e.Detail, "pivot N")
		}
		return described
	}
	if len(r.Cells) > 0 && strings.Contains(p.sent[r.session].Source, " AS ") {
		described.text += " [" + strings.Join(r.Columns, ",") + "]"
	}
	for _, row := range r.Cells {
		for i, column := range r.Columns {
			if column == "xmin" || column == "xmax" || column == "txid_current" {
				row[i] = p.nameID(row[i])
			}
		}
		described.text += " (" + strings.Join(row, ",") + ")"
	}
	if r.Warning != "" && !strings.HasSuffix(r.Warning, ", skipping") { // that is only a NOTICE, and is not recorded
		described.text += " WARNING " + r.Warning
	}
	return described
}

// nameID numbers the transaction IDs in the order in which they appear.
func (p *replay) nameID(id string) string {
	if id == "0" {
		return id
	}
	if !slices.Contains(p.ids, id) {
		p.ids = append(p.ids, id)
	}
	return fmt.Sprint("x", 1+slices.Index(p.ids, id))
}

// sortRows puts the rows of a response in order.
func sortRows(text string) string {
	parts := strings.Split(text, " (")
	slices.Sort(parts[1:])
	return strings.Join(parts, " (")
}

func (r run) matches(got, want response) bool {
	switch {
	case r.coarse && want.failed():
		got.text = got.text[:min(len(got.text), len(want.text))]
	case r.coarse:
		got.text = sortRows(got.text)
	}
	return got == want
}

// play returns the number of steps that the model reproduces.
func (p *replay) play(r run) int {
	options := db.Options{Table: table, MaxPredLocksPerPage: 2, MaxPrepared: 10}
	d := db.Open(options, db.Load(initialRows))
	for i, s := range r.steps {
		switch p.results = p.results[:0]; {
		case s.event == crash:
			recovered := db.Open(options, d.Checkpoint())
			recovered.Recover(d.TwoPhase())
			d, p.blocked = recovered, nil
			p.graph = anomaly.Graph{Total: p.graph.Total, Violation: p.graph.Violation} // like the server, it loses the history
		case s.event == sleep:
		case r.created != nil || r.scripted:
			p.sent[s.session] = s.statement
			d.Query(s.session, s.statement.Source, p)
		default: // the reader has parsed it already
			p.sent[s.session] = s.statement
			d.Exec(s.session, *s.statement, p)
		}
		p.runTimers(&d, s.event == sleep)
		slices.SortFunc(p.results, func(a, b result) int { return a.session - b.session })
		p.responses = p.responses[:0]
		for i := range p.results {
			p.responses = append(p.responses, p.describe(&p.results[i]))
		}
		if !slices.EqualFunc(p.responses, s.responses, r.matches) {
			return i
		}
	}
	return len(r.steps)
}

// runTimers runs the deadlock checks, unless a lock_timeout comes first. During a sleep, the lock timeouts below a minute expire too.
func (p *replay) runTimers(d *db.DB, sleeping bool) {
	expiresWithin := func(session int, limit engine.Duration) bool {
		timeout := d.Timeout(session, db.LockTimeout)
		return timeout != 0 && timeout < limit
	}
	for {
		due := slices.Clone(p.unchecked)
		for _, session := range p.blocked {
			if sleeping && expiresWithin(session, engine.Minute) && !slices.Contains(due, session) {
				due = append(due, session)
			}
		}
		if len(due) == 0 {
			return
		}
		session := due[0]
		if len(due) > 1 { // they blocked at about the same moment, so their timers race too
			session = due[p.Choose(len(due))]
		}
		if slices.Contains(p.unchecked, session) && !expiresWithin(session, deadlockTimeout) {
			p.unchecked = without(p.unchecked, session)
			d.CheckDeadlock(session, p)
		} else {
			d.Expire(session, db.LockTimeout, p)
		}
	}
}

// reproduce tries every outcome of the run's races, first come first served first. It returns the replay that matches, or else an error
// about the one that got furthest.
func reproduce(r run) (*replay, error) {
	var choices []choice
	var difference error
	for furthest := -1; ; {
		p := &replay{choices: choices}
		n := p.play(r)
		if n == len(r.steps) {
			return p, nil
		}
		if n > furthest {
			furthest, difference = n, fmt.Errorf("%vbut the model responds %q", run{name: r.name, steps: r.steps[:n+1]}, p.responses)
		}
		for choices = p.choices; ; choices = choices[:len(choices)-1] {
			if len(choices) == 0 {
				return nil, difference
			}
			if last := &choices[len(choices)-1]; last.picked+1 < last.n {
				last.picked++
				break
			}
		}
	}
}

// inOrder reports whether every race went to the session that had waited longest.
func (p *replay) inOrder() bool {
	return !slices.ContainsFunc(p.choices, func(c choice) bool { return c.picked > 0 })
}
