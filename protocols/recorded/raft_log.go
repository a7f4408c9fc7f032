package recorded

import (
	"slices"
	"strconv"
	"strings"
)

// A termRun is the entries from first to last, which have one term.
type termRun struct{ first, last, term int }

// A termLog is the end of a Raft log, in order and without gaps.
type termLog []termRun

// parseLog reads a log such as "1-3:t1 4:t2" or "empty".
func parseLog(text string) (log termLog, ok bool) {
	if text == "empty" {
		return nil, true
	}
	for word := range strings.FieldsSeq(text) {
		indexes, term, _ := strings.Cut(word, ":t")
		first, last, isRange := strings.Cut(indexes, "-")
		if !isRange {
			last = first
		}
		run := termRun{number(first), number(last), number(term)}
		if run.first < 0 || run.last < run.first || run.term < 0 || len(log) > 0 && run.first != log.last()+1 {
			return nil, false
		}
		log = append(log, run)
	}
	return log, len(log) > 0
}

// number reads a natural number, or returns −1.
func number(text string) int {
	n, err := strconv.ParseUint(text, 10, 31)
	if err != nil {
		return -1
	}
	return int(n)
}

func (l termLog) last() int {
	if len(l) == 0 {
		return 0
	}
	return l[len(l)-1].last
}

func (l termLog) term(index int) (term int, known bool) {
	if i := slices.IndexFunc(l, func(run termRun) bool { return run.first <= index && index <= run.last }); i >= 0 {
		return l[i].term, true
	}
	return 0, false
}

// firstConflict returns the first index at which two of the logs have different terms, or 0. That is where a run of one of them begins.
func firstConflict(logs []termLog) (first int) {
	for _, log := range logs {
		for _, run := range log {
			differs := func(other termLog) bool {
				term, known := other.term(run.first)
				return known && term != run.term
			}
			if (first == 0 || run.first < first) && slices.ContainsFunc(logs, differs) {
				first = run.first
			}
		}
	}
	return first
}
