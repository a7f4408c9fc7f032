package natsfiles

import (
	"slices"
)

// A verdict says which of a subject's messages are certainly current.
type verdict struct {
	seqs   []uint64 // of those messages
	copyAt int64    // as in entry, for a document that only the inventory still has
	lost   bool     // something is missing after them
}

// A review compares the blocks of one stream with its witnesses.
type review struct {
	*scan
	repaired map[string]bool // the subjects that earlier repairs reported as lost

	unwitnessed  []hole
	firstIndexed uint64 // the first message that the index lists as live, and that is missing without a tombstone; or end
	verdicts     map[string]verdict
	doubtful     bool // a document's last intact version is before an unwitnessed hole
}

// decideAll decides about each subject. With wary set, a witness is known to be damaged, so a skip can be a hole too.
func (r *review) decideAll(wary bool) {
	r.firstIndexed = r.firstMissing(func(_ skip, seq uint64) bool { return seq <= r.index.last && !r.index.dead(seq) })
	r.findUnwitnessed(wary)
	r.verdicts = map[string]verdict{}
	decide := func(subject string) {
		if _, done := r.verdicts[subject]; !done {
			r.verdicts[subject] = r.decide(subject)
		}
	}
	for subject := range r.subjects {
		decide(subject)
	}
	for subject := range r.listing.entries {
		decide(subject)
	}
	for subject := range r.index.counts {
		decide(subject)
	}
}

// firstMissing returns the first sequence that has neither a message nor a tombstone, and is suspect. It returns end if there is none.
func (r *review) firstMissing(suspect func(skip, uint64) bool) uint64 {
	tail := skip{span: span{r.last + 1, max(r.used, r.index.last, r.listing.last)}}
	for _, s := range append(slices.Clip(r.skips), tail) {
		for seq := s.first; seq <= s.last; seq++ {
			if !r.tombstones[seq] && suspect(s, seq) {
				return seq
			}
		}
	}
	return end
}

func (r *review) findUnwitnessed(wary bool) {
	holes := slices.Clone(r.holes)
	if max(r.index.last, r.listing.last) > r.used || wary && r.cutOff {
		holes = append(holes, hole{after: r.last, before: end})
	}
	if wary {
		for _, s := range r.skips {
			if !s.clean || r.stream != Logs { // only a document can come back because NATS has dropped what replaced it
				holes = append(holes, hole{after: s.first - 1, before: s.last + 1})
			}
		}
		if r.used > r.last {
			holes = append(holes, hole{after: r.last, before: r.used})
		}
	}
	unlisted := r.firstUnlisted()
	r.unwitnessed = slices.DeleteFunc(holes, func(h hole) bool {
		indexed := r.indexCurrent || h.before <= r.index.last
		passed := h.before <= min(r.listing.last, unlisted)
		reached := unlisted == end && (r.listing.last > h.after || h.single)
		return indexed || r.trusted && (passed || reached)
	})
}

// firstUnlisted returns the sequence from which the inventory is behind the blocks, or end.
func (r *review) firstUnlisted() uint64 {
	first := uint64(end)
	for subject, seqs := range r.subjects {
		if !isListed(subject) {
			continue
		}
		known := max(r.listing.entries[subject].seq, r.purged(subject))
		for _, seq := range seqs {
			if seq > known && !r.index.dead(seq) {
				first = min(first, seq)
			}
		}
	}
	return first
}

// purged returns the sequence up to which a subject's messages are deleted. A subject was only ever purged from its start, and NATS
// writes no tombstone for a message that a later one has replaced. So a tombstone also covers the subject's earlier messages.
func (r *review) purged(subject string) uint64 {
	upTo := r.listing.purged(subject)
	for _, seq := range r.subjects[subject] {
		if r.tombstones[seq] {
			upTo = max(upTo, seq)
		}
	}
	// An index also forgets what a repair has removed, and an intact inventory has every purge.
	if e, ok := r.listing.entries[subject]; ok && (r.tombstones[e.seq] || !r.trusted && !e.lost && r.index.dead(e.seq)) {
		upTo = max(upTo, e.seq)
	}
	return upTo
}

func (r *review) decide(subject string) verdict {
	purged := r.purged(subject)
	live := slices.DeleteFunc(slices.Clone(r.subjects[subject]), func(seq uint64) bool { return seq <= purged || r.index.dead(seq) })
	e, listed := r.listing.entries[subject]
	if !listed && r.repaired[subject] && len(live) > 0 {
		e = entry{seq: r.used + 1, lost: true}
	}
	if e.seq <= purged {
		e = entry{}
	}
	switch {
	case isChunk(subject): // a build has its own digest
		return verdict{seqs: live}
	case isOnce(subject) && (len(r.holes) > 0 || r.firstIndexed != end || r.listing.last > r.used): // it may have been redeemed
		return verdict{}
	case isLog(subject) && purged > 0: // a room's name was never used again
		return verdict{}
	case isLog(subject):
		return r.decideLog(subject, live, e)
	case isVote(subject):
		return r.decideVotes(subject, live, e, purged)
	}
	return r.decideDocument(subject, live, e, purged)
}

// lacksIndexed reports whether a message that the index counts for a subject is missing, and was not purged afterward.
func (r *review) lacksIndexed(subject string, purged uint64) bool {
	if r.firstIndexed == end || purged >= r.index.last {
		return false
	}
	intact := 0
	for _, seq := range r.subjects[subject] {
		if seq <= r.index.last && !r.index.dead(seq) {
			intact++
		}
	}
	return intact < r.index.counts[subject]
}

// countUpTo returns how many of some ascending sequences are at most seq.
func countUpTo(seqs []uint64, seq uint64) int {
	n, _ := slices.BinarySearch(seqs, seq+1)
	return n
}

// decideLog keeps the messages before the first place where one can be missing.
func (r *review) decideLog(subject string, live []uint64, e entry) verdict {
	cut, lost := uint64(end), false
	if len(live) > 0 {
		for _, h := range r.unwitnessed {
			cut, lost = min(cut, h.after+1), true
		}
		if i := slices.IndexFunc(r.subjects[subject], r.index.dead); i >= 0 { // it expired, or NATS gave it up
			cut, lost = min(cut, r.subjects[subject][i]), true
		}
	}
	if e.lost || countUpTo(live, e.seq) < e.count || r.lacksIndexed(subject, 0) {
		first := r.firstMissing(func(s skip, seq uint64) bool {
			if owner, known := r.listing.subjects[seq]; known {
				return owner == subject
			}
			return e.lost || !s.clean && !r.index.dead(seq) // the old repair closed its holes, and NATS then forgot them
		})
		if first == end { // nothing tells where
			first = 1
		}
		cut, lost = min(cut, first), true
	}
	return verdict{seqs: live[:countUpTo(live, cut-1)], lost: lost}
}

// decideVotes keeps all of a voter's answers to a question, or only the last if that is certain, or none.
func (r *review) decideVotes(subject string, live []uint64, e entry, purged uint64) verdict {
	if purged > 0 {
		e.count = min(e.count, 1)
	}
	lacksIndexed := r.lacksIndexed(subject, purged)
	lacks := e.lost || countUpTo(live, e.seq) < e.count || lacksIndexed
	if len(live) == 0 {
		return verdict{lost: lacks}
	}
	last := live[len(live)-1]
	switch listedLast := r.trusted && last == e.seq; {
	case r.precedesHole(last), last < e.seq, lacksIndexed && last <= r.index.last && !listedLast:
		return verdict{lost: true}
	case lacks, r.precedesHole(live[0]):
		return verdict{seqs: []uint64{last}}
	}
	return verdict{seqs: live}
}

func (r *review) precedesHole(seq uint64) bool {
	return slices.ContainsFunc(r.unwitnessed, func(h hole) bool { return seq < h.before })
}

// decideDocument keeps a document's last intact version, unless a witness knows of a later one.
func (r *review) decideDocument(subject string, live []uint64, e entry, purged uint64) verdict {
	var last uint64
	if all := r.subjects[subject]; len(all) > 0 {
		last = all[len(all)-1]
	}
	listed := isListed(subject)
	indexed := last <= r.index.last && r.lacksIndexed(subject, purged)
	switch {
	case e.seq > last && e.copyAt != 0 && r.trusted && !r.precedesHole(e.seq):
		return verdict{copyAt: e.copyAt}
	case e.seq > last, indexed:
		return verdict{lost: listed} // a student's record tells whether a text is missing
	case !slices.Contains(live, last):
		return verdict{}
	case slices.ContainsFunc(r.unwitnessed, func(h hole) bool { return last < h.before && h.claims == subject }):
		return verdict{lost: listed}
	}
	r.doubtful = r.doubtful || listed && r.precedesHole(last)
	return verdict{seqs: []uint64{last}}
}

// lost returns the subjects that lack messages, with logs before votes.
func (r *review) lost() (subjects []string) {
	for subject, v := range r.verdicts {
		if v.lost {
			subjects = append(subjects, subject)
		}
	}
	slices.Sort(subjects)
	return subjects
}
