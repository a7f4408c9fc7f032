package check

import (
	"fmt"
	"slices"

	"quorumlab/protocols/internal/trace"
)

// The specification asks for the latest committed offset of a key, and leaves three things open:
//
//   - A commit of a lower offset may be ignored, or may replace the higher one.
//   - A list may give the committed offset, or the one at which a consumer resumes. Before any commit, that is the log's start.
//   - A node lists the commits that it knows, so it may learn another node's late, and in any order.
//
// So a listed offset needs a source: a commit that it can stand for. It may be lower than an offset that the same node had already
// acknowledged or listed only if a source can have taken effect after that.

// A commitMark is an offset of one key, in a request to commit it or in a list. A list that lacks the key has the offset 0.
type commitMark struct {
	*trace.Op
	key    string
	offset int64
}

func (m commitMark) listed() bool { return m.Type() == "list_committed_offsets" }

// checkCommits checks the lists of committed offsets.
func (h *logHistory) checkCommits() []trace.Finding {
	commits, lists := h.commitMarks()
	shown := map[string][]commitMark{} // the lists so far, by key
	var misses [][2]commitMark         // a commit, and a list on another node that is older
	shared, hasTime := false, ampleTime(h.run)
	for _, list := range lists {
		sources := slices.DeleteFunc(slices.Clone(commits[list.key]), func(c commitMark) bool {
			return c.Outcome == trace.Fail || c.Call > list.Return || list.offset < c.offset || list.offset > h.resumeAt(c.key, c.offset)
		})
		atStart := list.offset <= h.resumeAt(list.key, -1)
		if len(sources) == 0 && !atStart {
			return []trace.Finding{h.explainUncommitted(list, commits[list.key])}
		}
		shared = shared || !atStart && !slices.ContainsFunc(sources, func(c commitMark) bool { return c.Node == list.Node })
		var missed *commitMark
		for _, higher := range slices.Concat(commits[list.key], shown[list.key]) {
			if higher.Outcome != trace.OK || higher.Return >= list.Call || higher.offset <= list.offset {
				continue
			}
			later := func(c commitMark) bool { return c.Outcome == trace.Info || c.Return >= higher.Call }
			switch {
			case slices.ContainsFunc(sources, later):
			case higher.Node == list.Node && !slices.ContainsFunc(sources, func(c commitMark) bool { return c.Node != list.Node }):
				return []trace.Finding{h.explainStaleList("stale committed offset", higher, list)}
			case missed == nil && higher.Node != list.Node && !higher.listed() && hasTime(higher.Op, list.Op):
				missed = &higher
			}
		}
		if missed != nil {
			misses = append(misses, [2]commitMark{*missed, list})
		}
		shown[list.key] = append(shown[list.key], list)
	}
	if shared {
		return nil
	}
	return h.privateCommits(misses)
}

// finalMissesMin is lower than missesMin, because a commit has had the whole quiet period to reach a final list.
const finalMissesMin = 2

// privateCommits reports nodes that never listed each other's commits, if they missed enough of them.
func (h *logHistory) privateCommits(misses [][2]commitMark) []trace.Finding {
	final := len(misses) >= finalMissesMin && misses[len(misses)-finalMissesMin][1].Final
	if !final && len(misses) < missesMin {
		return nil
	}
	f := h.explainStaleList(CommitsPrivate, misses[0][0], misses[0][1])
	f.Text = fmt.Sprintf("no node ever listed a commit from another node, although they should have %d times", len(misses))
	return []trace.Finding{f}
}

// commitMarks returns all commits by key, and the successful lists, in order of their calls.
func (h *logHistory) commitMarks() (commits map[string][]commitMark, lists []commitMark) {
	commits = map[string][]commitMark{}
	for _, op := range opsWhere(h.run, func(op *trace.Op) bool { return op.Type() == "commit_offsets" }) {
		offsets, _ := op.In["offsets"].(trace.Object)
		for key := range offsets {
			offset, _ := offsetOf(op.In, key)
			commits[key] = append(commits[key], commitMark{op, key, max(0, offset)})
		}
	}
	for _, op := range succeeded(h.run, "list_committed_offsets") {
		keys, _ := op.In["keys"].([]any)
		for _, key := range keys {
			offset, _ := offsetOf(op.Out, scalarText(key))
			lists = append(lists, commitMark{op, scalarText(key), max(0, offset)})
		}
	}
	return commits, lists
}

// resumeAt returns the highest offset at which a consumer can resume after one, without skipping a message.
func (h *logHistory) resumeAt(key string, committed int64) int64 {
	next := max(committed, committed+1) // it can overflow
	offsets := h.log(key).offsets
	if i, _ := slices.BinarySearch(offsets, next); i < len(offsets) {
		return offsets[i]
	}
	return next
}

// shows says what a list has for its key.
func (m commitMark) shows() string {
	if offset, ok := offsetOf(m.Out, m.key); ok {
		return fmt.Sprint("the committed offset ", offset)
	}
	return "no committed offset"
}

func (m commitMark) cite() trace.Citation {
	if m.listed() {
		return sent(m.Response, "%s lists %s for key %s.", m.Node, m.shows(), show(m.key))
	}
	return citeCommit(m.Op, m.key)
}

func citeCommit(commit *trace.Op, key string) trace.Citation {
	offset, _ := offsetOf(commit.In, key)
	return sent(commit.Response, "%s acknowledges a commit of offset %d for key %s.", commit.Node, offset, show(key))
}

func (h *logHistory) explainUncommitted(list commitMark, commits []commitMark) trace.Finding {
	f := trace.Finding{Kind: "uncommitted offset"}
	f.Text = fmt.Sprintf("%s listed %s for key %s, which no client had committed", list.Node, list.shows(), show(list.key))
	why := because("Only commit_offsets may change a committed offset.")
	rejected := func(c commitMark) bool {
		return c.Outcome == trace.Fail && c.Call <= list.Return && c.offset == list.offset
	}
	if i := slices.IndexFunc(commits, rejected); i >= 0 {
		c := commits[i]
		f.Text = fmt.Sprintf("%s listed %s for key %s, although its commit failed", list.Node, list.shows(), show(list.key))
		why = because(definiteErrorHint, sent(c.Response, "%s rejects a commit of offset %d with %s.", c.Node, c.offset, showError(c.Out)))
	}
	return why.explain(h.run, f, list.cite())
}

func (h *logHistory) explainStaleList(kind string, higher, list commitMark) trace.Finding {
	did := fmt.Sprint("acknowledged a commit of offset ", higher.offset)
	if higher.listed() {
		did = "listed " + higher.shows()
	}
	text := fmt.Sprintf("%s %s for key %s, but %s later listed %s", higher.Node, did, show(list.key), list.Node, list.shows())
	why := missedWrite{higher.Op, list.Op, list.key, fmt.Sprint(higher.offset), "the commit"}.mechanism(h.run)
	return why.explain(h.run, trace.Finding{Kind: kind, Text: text}, higher.cite(), list.cite())
}
