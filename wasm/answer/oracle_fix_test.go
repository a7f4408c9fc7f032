package answer_test

import (
	"regexp"
	"slices"

	"quorumlab/protocols/engine"
)

// fixShifts is at how many other moments and seeds the oracle tries a fix.
const fixShifts = 16

var (
	simulatorSetting = regexp.MustCompile(`(^| )(latency|loss|dup|fsync|seed|page-cache-delay)=`)
	moreNodes        = regexp.MustCompile(`(server|broker)=`)
)

// judgeFix requires that a fix is no setting of the simulator, and prevents the trouble in the reader's run. Then it must either restore
// the guarantee that was violated, or prevent the trouble at every other moment too.
func (o *oracle) judgeFix(card *outcome, settings string) []flaw {
	if settings == "" {
		return o.missed(card)
	}
	batchCommitLog := o.script.Cluster.Protocol.Name == "cassandra" && settings == "page-cache-delay=0ms" // the real setting commitlog_sync: batch
	switch own, fixed := o.own(), o.replay(variant{o.faults, settings, 0}); {
	case simulatorSetting.MatchString(settings) && !batchCommitLog:
		return flawed(falseFix, "%s changes the simulator", settings)
	case o.recurs(fixed):
		return flawed(falseFix, "%s does not help in the reader's own run", settings)
	case own.lapse != "" && !slices.Contains(fixed.waived, own.lapse):
		return nil
	}
	if n := o.recurrences(settings, fixShifts); n > 0 {
		return flawed(falseFix, "with %s, the trouble recurs in %d of %d runs; without, in %d", settings, n, fixShifts, o.recurrences("", fixShifts))
	}
	if o.recurrences("", 2) < 2 {
		return flawed(unprovenFix, "the trouble hardly recurs without %s either", settings)
	}
	return nil
}

// missed reports one of the sandbox's fixes that always prevents harm that is otherwise common.
func (o *oracle) missed(card *outcome) []flaw {
	own := o.own()
	if card.Verdict == "good" || own.harm.worst() < 0 {
		return nil
	}
	for _, settings := range o.script.Cluster.Protocol.Sandbox.Fixes {
		fixed := o.replay(variant{o.faults, settings, 0})
		helps := !moreNodes.MatchString(settings) && !o.recurs(fixed) && fixed.harm[0] == 0 && 2*fixed.acked >= own.acked
		if helps && o.recurrences(settings, 1) == 0 && o.recurrences("", fixShifts/2) == fixShifts/2 {
			return flawed(missedFix, "%s", settings)
		}
	}
	return nil
}

// recurs reports whether a replay has any of the run's own kind of trouble. Settings that can't be played count as trouble.
func (o *oracle) recurs(r *replayed) bool {
	if r == nil {
		return true
	}
	if k := o.own().harm.worst(); k >= 0 {
		return r.harm[k] > 0
	}
	if o.own().answer.Verdict == engine.Broken { // a fix may contain a failure, and leave some clients without service
		return r.answer.Verdict == engine.Broken
	}
	return o.hasTrouble(r)
}

// recurrences counts the shifts at which the trouble recurs with some settings, up to a limit.
func (o *oracle) recurrences(settings string, limit int) (n int) {
	for shift := 1; shift <= fixShifts && n < limit; shift++ {
		if o.recurs(o.replay(variant{o.faults, settings, shift})) {
			n++
		}
	}
	return n
}
