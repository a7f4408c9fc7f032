package stagetest

import (
	"regexp"
	"slices"
	"strconv"
	"strings"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/sim"
)

// This file checks answers against the simulator's record of the operations. It shares no code with the engines' counting.

// Ops returns the run's operations whose command has type T, which may be any.
func Ops[T any](r *Run) []sim.Op {
	return slices.DeleteFunc(slices.Clone(r.Recording.Head().OpsSoFar()), func(op sim.Op) bool {
		_, is := op.In.(T)
		return !is
	})
}

// Count returns how many items match.
func Count[T any](items []T, match func(T) bool) (n int) {
	for _, item := range items {
		if match(item) {
			n++
		}
	}
	return n
}

// Succeeded matches the operations that have.
func Succeeded(op sim.Op) bool { return op.Succeeded() }

// Failed matches the operations that have ended in any other way.
func Failed(op sim.Op) bool { return !op.Open() && !op.Succeeded() }

// Latencies returns how long each operation has taken or has been open, shortest first.
func (r *Run) Latencies(ops []sim.Op) []engine.Duration {
	all := make([]engine.Duration, len(ops))
	for i, op := range ops {
		if all[i] = engine.Duration(op.ReturnAt - op.CallAt); op.Open() {
			all[i] = engine.Duration(r.Now - op.CallAt)
		}
	}
	slices.Sort(all)
	return all
}

// ExpectSlowest checks a counter for the longest latency.
func (r *Run) ExpectSlowest(name string, ops []sim.Op) {
	r.t.Helper()
	r.Expect(name, slices.Max(append(r.Latencies(ops), 0)))
}

// ExpectP99 checks a counter for the 99th percentile of the last 1,000 latencies, which is measured in tenths of a millisecond.
func (r *Run) ExpectP99(name string, ops []sim.Op) {
	r.t.Helper()
	all := r.Latencies(ops[max(0, len(ops)-1000):])
	r.Expect(name, all[len(all)-1-len(all)/100]/100*100)
}

// ExpectPercent checks that a counter is within some percentage points of part/whole.
func (r *Run) ExpectPercent(name string, part, whole, within int) {
	r.t.Helper()
	value := r.Counter(name).Value
	got, err := strconv.Atoi(strings.TrimSuffix(value, "%"))
	if whole == 0 && err == nil || whole > 0 && (err != nil || max(got*whole-100*part, 100*part-got*whole) > within*whole) {
		r.Errorf("%s is %s; the test counts %d of %d", name, value, part, whole)
	}
}

// ExpectLargestShare checks a counter for the largest part of a ring that one node owns, by placing many keys.
func (r *Run) ExpectLargestShare(name string, owner func(key string) engine.NodeID) {
	r.t.Helper()
	const keys = 2000
	owned, most := map[engine.NodeID]int{}, 0
	for i := range keys {
		id := owner("key" + strconv.Itoa(i))
		owned[id]++
		most = max(most, owned[id])
	}
	r.ExpectPercent(name, most, keys, 4)
}

// ExpectSuccess checks a counter for the share of operations that succeeded, in the 2 s until the newest one ended. One that has been
// open for overdue counts as failed.
func (r *Run) ExpectSuccess(name string, ops []sim.Op, overdue engine.Duration) {
	r.t.Helper()
	end := r.Now
	if n := len(ops); n > 0 && !ops[n-1].Open() {
		end = ops[n-1].ReturnAt
	}
	judged := slices.DeleteFunc(slices.Clone(ops), func(op sim.Op) bool {
		return op.Open() && engine.Duration(r.Now-op.CallAt) < overdue || !op.Open() && engine.Duration(end-op.ReturnAt) >= 2*engine.Second
	})
	r.ExpectPercent(name, Count(judged, Succeeded), len(judged), 1)
}

// badGrammar matches a plural after 1, and a missing name or number.
var badGrammar = regexp.MustCompile(`(^|[^\w.=-])1 ([a-z]+ )?(are|were|have|[a-z]+[^sai\W]s (are|were|have))\b|` +
	`[^\w.=-]1 (shard|other|request|call|read|write|record|message|order|host)s\b|\b[a-z]0\b|  | [,.](\s|$)|^ `)

// CheckCard checks what holds for any end card: it draws a conclusion in at most four steps, admits the audit's harm, and is green only if
// the next operations succeed. To see that, it lets the run go on, so it must be a test's last check.
func (r *Run) CheckCard() {
	r.t.Helper()
	if !r.Settled {
		return
	}
	if r.Title == "" && r.History.Count() > 0 || len(r.Why) > 4 {
		r.Errorf("expected a conclusion with at most 4 steps")
	}
	if len(r.Lost)+len(r.Duplicated) > 0 && r.Verdict != engine.Broken || len(r.Stale) > 0 && r.Verdict == engine.Good {
		r.Errorf("the verdict understates the harm")
	}
	texts := []string{r.Title, r.Detail}
	for _, why := range r.Why {
		texts = append(texts, why.Text)
	}
	for _, text := range texts {
		if bad := badGrammar.FindString(text); bad != "" {
			r.Errorf("%q in %q", bad, text)
		}
	}
	card, w := r.String(), r.Recording.Head()
	unfit := slices.ContainsFunc(w.Ops(), func(op sim.Op) bool { return Failed(op) && op.ReturnAt < engine.Time(w.Protocol().Sandbox.Warmup) })
	if r.Verdict != engine.Good || unfit { // with unfit settings, operations fail by chance without any fault
		return
	}
	from, span := len(w.Ops()), engine.Time(w.Protocol().Sandbox.Settle/2)
	r.Recording.Run(w.Now() + span)
	until := len(w.Ops())
	r.Recording.Run(w.Now() + max(span, engine.Time(r.Patience)))
	next := w.Ops()[from:until]
	if served := Count(next, Succeeded); len(next)-served > max(1, len(next)/10) || served == 0 && len(next) > 0 {
		r.t.Errorf("the card is green, but only %d of the next %d operations succeed\n%s", served, len(next), card)
	}
}

// CheckOwnCard is [Run.CheckCard] for an engine that leaves some harm to the page's general words. It skips a run with such harm.
func (r *Run) CheckOwnCard() {
	r.t.Helper()
	if len(r.Lost)+len(r.Duplicated)+len(r.Stale)+len(r.Violations) == 0 || r.Verdict == engine.Broken {
		r.CheckCard()
	}
}
