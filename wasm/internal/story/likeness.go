package story

import (
	"cmp"
	"slices"
	"strconv"
	"strings"

	"quorumlab/protocols/engine"
	"quorumlab/wasm/internal/faults"
)

// Even an unrelated fault changes the random timeouts and latencies after it. So two runs tell the same story if they
// differ only in which node or request plays a part, and a little in their times and amounts.
const (
	jittersPerSettle = 5 // a step may move by a fifth of the time that its sandbox takes to settle
	amountParts      = 4 // an amount may change by a quarter
)

// parts has a bit for each part of the story that a card tells.
type parts uint64

const (
	titlePart parts = 1 << iota
	countersPart
	firstStepPart // the engine's other steps follow
)

// A likeness is how a rerun compares with the run.
type likeness struct {
	same      bool // it has the same verdict and label
	unnoticed bool // its clients get the same responses at the same times

	// These are set only if it is the same.
	missing   [changesMax]parts // for each fault, what it lacks of the parts that the fault can account for
	sentences int               // how many of the engine's sentences it has word for word
	steps     int               // how many of its steps, at the same times
}

func (l likeness) closerThan(other likeness) bool {
	return cmp.Or(l.sentences-other.sentences, l.steps-other.steps) > 0
}

// A retelling is the answer of a rerun that has only some of the faults, beside the run's own.
type retelling struct {
	own, rerun *engine.Answer
	run        *faults.Run
	kept       selection // faults
	jitter     engine.Time
}

// likeness compares two answers that have the same verdict and label.
func (r retelling) likeness() likeness {
	l := likeness{same: true}
	for i := range r.run.Changes {
		if !r.run.Changes[i].Repair && r.concurrent(i) {
			l.missing[i] = r.missingSummary() | r.missingSteps(i)
		}
	}
	theirs := sentencesOf(r.rerun)
	for _, sentence := range sentencesOf(r.own) {
		if slices.Contains(theirs, sentence) {
			l.sentences++
		}
	}
	for _, step := range r.own.Why {
		same := func(other engine.Reason) bool { return other.Text == step.Text && other.Moment.At == step.Moment.At }
		if step.Text != "" && slices.ContainsFunc(r.rerun.Why, same) {
			l.steps++
		}
	}
	return l
}

// concurrent reports whether a fault can have a part in the steps. It has none if it comes after them. If it was over
// before them, and a kept one came later or outlasted it, it has only set the scene, such as which node leads.
func (r retelling) concurrent(fault int) bool {
	begin, end := episodeOf(r.own)
	c := &r.run.Changes[fault]
	recentCommand := c.At >= begin-r.jitter && !slices.ContainsFunc(c.Lines, isFault) // its duration is not known
	if c.At >= begin || recentCommand || r.run.Lasts(fault, begin) {
		return c.At <= end
	}
	for i := range r.run.Changes {
		if r.kept.has(i) && (i > fault || r.run.Lasts(i, begin)) {
			return false
		}
	}
	return true
}

// episodeOf returns the times of an answer's first and last steps.
func episodeOf(a *engine.Answer) (first, last engine.Time) {
	first = a.Now
	for _, step := range a.Why {
		at := step.Moment.At
		if step.Moment.Event < 0 { // the onset of harm has no time
			at = a.Now
		}
		first, last = min(first, at), max(last, at)
	}
	return first, last
}

// missingSteps returns the steps that the rerun lacks, and that a fault can account for. Those come after it,
// unless no kept fault precedes it: it may then have ended the last progress, which an earlier step tells.
func (r retelling) missingSteps(fault int) (missing parts) {
	at := r.run.Changes[fault].At
	for i, step := range r.own.Why {
		earliest := min(at, step.Moment.At-r.jitter) // a fault that only delays a step has not caused it
		matches := func(other engine.Reason) bool {
			timely := earliest <= other.Moment.At && other.Moment.At <= step.Moment.At+r.jitter
			return timely && sameEvent(step.Text, other.Text)
		}
		accountable := at <= step.Moment.At || fault <= r.kept.first()
		if accountable && isMechanism(step) && !slices.ContainsFunc(r.rerun.Why, matches) {
			missing |= firstStepPart << i
		}
	}
	return missing
}

// missingSummary returns which of the title and the counters differ by more than chance.
func (r retelling) missingSummary() (missing parts) {
	if !slices.EqualFunc(wordsOf(r.own.Title), wordsOf(r.rerun.Title), r.alike) {
		missing |= titlePart
	}
	if slices.ContainsFunc(r.own.Counters, r.understates) {
		missing |= countersPart
	}
	return missing
}

// understates reports whether the rerun has only a small part of what an amber or red counter counts.
// If it has none, the counter is about another problem than the label.
func (r retelling) understates(c *engine.Counter) bool {
	own, _ := strconv.Atoi(c.Value)
	return c.Verdict != engine.Good && slices.ContainsFunc(r.rerun.Counters, func(other *engine.Counter) bool {
		theirs, err := strconv.Atoi(other.Value)
		return other.Name == c.Name && err == nil && theirs > 0 && amountParts*theirs <= own
	})
}

// isMechanism reports whether a step tells what the cluster does, and not a fault or a repair.
func isMechanism(step engine.Reason) bool {
	return step.Text != "" && !engine.IsFault(step.Moment) && !engine.IsRepair(step.Moment)
}

// sameEvent reports whether another step has most of a step's words, not counting IDs and numbers.
func sameEvent(step, other string) bool {
	words, theirs := slices.DeleteFunc(wordsOf(step), hasDigit), wordsOf(other)
	shared := 0
	for _, word := range words {
		if slices.Contains(theirs, word) {
			shared++
		}
	}
	return 2*shared > len(words) || len(words) == 0
}

// alike reports whether a word of the run's title and one of the rerun's are equal, both IDs, or nearly the same amount.
// A count may also be higher in the rerun: a fault that lessens the harm is not its cause.
func (r retelling) alike(a, b string) bool {
	if x, err := strconv.Atoi(strings.Trim(a, "$%")); err == nil {
		y, err := strconv.Atoi(strings.Trim(b, "$%"))
		higherCount := y > x && !strings.ContainsAny(a, "$%")
		return err == nil && (x == y || higherCount || amountParts*max(x-y, y-x) <= max(x, y))
	}
	if x, err := engine.ParseDuration(a); err == nil {
		y, err := engine.ParseDuration(b)
		return err == nil && max(x-y, y-x) <= max(engine.Duration(r.jitter), max(x, y)/amountParts)
	}
	return a == b || hasDigit(a) && hasDigit(b)
}

// wordsOf splits a sentence into words without punctuation. A duration and its unit are one word.
func wordsOf(sentence string) (words []string) {
	for word := range strings.FieldsSeq(sentence) {
		word = strings.Trim(word, ",.;:")
		if len(words) > 0 && (word == "s" || word == "ms") {
			words[len(words)-1] += word
		} else {
			words = append(words, word)
		}
	}
	return words
}

func hasDigit(word string) bool { return strings.ContainsAny(word, "0123456789") }

func sentencesOf(a *engine.Answer) []string {
	sentences := append(strings.Split(a.Detail, ". "), a.Title)
	for _, r := range a.Why {
		if r.Text != "" {
			sentences = append(sentences, r.Text)
		}
	}
	return sentences
}
