package machine

import (
	"cmp"
	"slices"
	"strings"

	"quorumlab/protocols/compose/internal/plan"
	"quorumlab/protocols/engine"
	"quorumlab/protocols/engine/say"
	"quorumlab/protocols/internal/backlog"
)

// holdings are what one round has found of the audit's requests.
type holdings struct {
	Places map[engine.OpID][]place
	Doubts []place // where any request might be
	Busy   string  // why the system has not drained, or ""
}

type place struct {
	Text  string
	Feeds plan.PartSet
	// Consumed says that consumers take jobs from here.
	Consumed bool
}

// queued counts the requests that wait for a consumer, or that one is handling.
func (h *holdings) queued() (n int) {
	for _, places := range h.Places { // order: only counted
		if slices.ContainsFunc(places, func(p place) bool { return p.Consumed }) {
			n++
		}
	}
	return n
}

// A collector turns the answers of a round into holdings.
type collector struct {
	holdings
	plan     *plan.Plan
	read     plan.PartSet
	subjects map[engine.OpID]bool
}

func (p *Process) collect(answers []answer, silent []engine.NodeID) holdings {
	c := collector{holdings{Places: map[engine.OpID][]place{}}, p.plan, p.auditedParts(), map[engine.OpID]bool{}}
	for _, s := range p.subjects() {
		c.subjects[s.Op] = true
	}
	for _, part := range p.plan.Parts {
		if part.Feeds&c.read != 0 {
			c.addPart(part, answers, silent)
		}
	}
	for _, a := range answers {
		for _, r := range a.Running {
			at := place{Text: say.Sprintf("a handler on %v", a.From), Feeds: p.plan.Affected(p.plan.Steps[r.Step].Calls)}
			c.add(RequestsIn(r.Job), at, true)
		}
		for _, f := range a.Flushing {
			switch why, feeds := say.Sprintf("messages between %v and %v are delayed", a.From, f.Peer), p.feeds(p.plan.Machine(f.Peer)); {
			case slices.Contains(silent, f.Peer):
			case f.Sole && feeds&c.read != 0:
				c.doubt(why, feeds)
			case !f.Sole:
				c.Busy = cmp.Or(c.Busy, why)
			}
		}
	}
	for _, id := range silent {
		if p.plan.Machine(id).Service != nil {
			c.Busy = cmp.Or(c.Busy, say.Sprintf("%v does not respond", id))
		}
	}
	return c.holdings
}

// add notes where some requests are. The audit waits for them if they are moving.
func (c *collector) add(ops []engine.OpID, at place, moving bool) {
	for _, op := range ops {
		if c.subjects[op] && at.Feeds&c.read != 0 {
			if c.Places[op] = append(c.Places[op], at); moving && c.Busy == "" {
				c.Busy = "requests are still in " + at.Text
			}
		}
	}
}

// addJobs is add for a queue's jobs. One that names no request may stand for any.
func (c *collector) addJobs(jobs []string, at place, moving bool) {
	anonymous := false
	for _, job := range jobs {
		ops := RequestsIn(job)
		c.add(ops, at, moving)
		anonymous = anonymous || ops == nil && !isRunID(job)
	}
	if anonymous && moving {
		c.doubt("jobs without a request ID are still in "+at.Text, at.Feeds)
	}
}

func (c *collector) doubt(why string, feeds plan.PartSet) {
	c.Doubts, c.Busy = append(c.Doubts, place{Text: why, Feeds: feeds}), cmp.Or(c.Busy, why)
}

// addPart adds the jobs in each of a part's queues, and then those that its consumers hold.
func (c *collector) addPart(part *plan.Part, answers []answer, silent []engine.NodeID) {
	var queues []backlog.Share // the current share of each
	positions := map[string]int{}
	for _, a := range answers {
		for _, s := range a.Shares {
			switch at, known := positions[s.Name]; {
			case s.Part != part.Index:
			case c.plan.Machine(a.From).Service == nil:
				queues = withShare(queues, s.Share)
			case s.First >= 0 && (!known || s.First < at):
				positions[s.Name] = s.First
			}
		}
	}
	if queues == nil {
		c.doubt(part.Name+" is unavailable", part.Feeds)
	}
	for _, q := range queues {
		at := place{q.Name + " of " + part.Name, c.feeds(part, &q), part.Subscriptions != nil && !q.Parked}
		if strings.HasSuffix(q.Name, " "+part.Name) { // not "the queue jobs of jobs"
			at.Text = q.Name
		}
		if at.Feeds&c.read == 0 {
			continue
		}
		uncommitted, left := unprocessed(&q, positions)
		c.addJobs(left, at, !q.Parked)
		if slices.ContainsFunc(uncommitted, c.namesSubject) {
			c.Busy = cmp.Or(c.Busy, "the consumers of "+part.Name+" have not committed their offsets")
		}
		if !q.Serves {
			c.doubt(at.Text+" is unavailable", at.Feeds)
		}
		for _, seat := range part.Seats {
			if q.Early && seat.Use == plan.Consumer && seat.Group == q.Group() && slices.Contains(silent, seat.Machine.ID) {
				c.doubt(say.Sprintf("%v may hold jobs of %s, and does not respond", seat.Machine.ID, part.Name), at.Feeds)
			}
		}
	}
	for _, a := range answers {
		for _, s := range a.Shares {
			if s.Part == part.Index && c.plan.Machine(a.From).Service != nil {
				c.addJobs(s.Jobs, place{say.Sprintf("the buffer of %v, which consumes %s", a.From, part.Name), c.feeds(part, &s.Share), true}, true)
			}
		}
	}
}

// feeds returns the parts that the jobs in a share can change. A consumer group's jobs reach only its own handler.
func (c *collector) feeds(part *plan.Part, s *backlog.Share) plan.PartSet {
	if own := part.SubscriptionOf(s.Group()); own != nil {
		return c.plan.Affected(own.Handler.Calls)
	}
	return part.Feeds
}

func (c *collector) namesSubject(job string) bool {
	return slices.ContainsFunc(RequestsIn(job), func(op engine.OpID) bool { return c.subjects[op] })
}

// withShare keeps the most authoritative share of each queue, with the highest committed offset that any server knows.
func withShare(queues []backlog.Share, s backlog.Share) []backlog.Share {
	i := slices.IndexFunc(queues, func(q backlog.Share) bool { return q.Name == s.Name })
	if i < 0 {
		return append(queues, s)
	}
	q := &queues[i]
	committed := max(q.Committed, s.Committed)
	if s.Term > q.Term || s.Term == q.Term && !q.Serves && (s.Serves || s.First+len(s.Jobs) > q.First+len(q.Jobs)) {
		*q = s
	}
	q.Committed = committed
	return queues
}

// unprocessed returns a queue's jobs that are left to do, and those that are done but would be delivered again after a consumer's crash.
func unprocessed(q *backlog.Share, positions map[string]int) (uncommitted, left []string) {
	if !q.Log {
		return nil, q.Jobs
	}
	index := func(offset int) int { return min(max(0, offset-q.First), len(q.Jobs)) }
	restart := index(q.Committed)
	if q.Committed < 0 && q.Skips {
		restart = len(q.Jobs)
	}
	next := restart
	if at, claimed := positions[q.Name]; claimed {
		next = index(at)
	}
	return q.Jobs[min(restart, next):next], q.Jobs[next:]
}
