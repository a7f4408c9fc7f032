package story

import (
	"cmp"
	"slices"
	"strconv"
	"strings"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/sim"
	"quorumlab/wasm/internal/explain/faults"
	"quorumlab/wasm/internal/explain/phrase"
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
	victimPart    // a node that the fault hit
	firstStepPart // the engine's other steps follow
)

// A likeness is how a rerun compares with the run.
type likeness struct {
	same      bool // it has the same verdict and label
	unnoticed bool // its clients get the same responses at the same times

	// These are set only if it is the same.
	missing   map[int]parts // for each fault, what it lacks of the parts that the fault can account for
	counter   string        // the first counter that it understates, if any
	sentences int           // how many of the engine's sentences it has word for word
	steps     int           // how many of its steps, at the same times
}

// tellsAll reports whether the rerun has the run's label, and lacks no part of its story but a counter's value.
func (l likeness) tellsAll() bool {
	for _, missing := range l.missing { // order: any will do
		if missing&^countersPart != 0 {
			return false
		}
	}
	return l.same
}

func (l likeness) closerThan(other likeness) bool {
	return cmp.Or(l.sentences-other.sentences, l.steps-other.steps) > 0
}

// A retelling is the answer of a rerun that has only some of the faults, beside the run's own.
type retelling struct {
	own, rerun *engine.Answer
	run        *faults.Run
	names      phrase.Names
	suspects   selection // the faults that can be blamed
	kept       selection // those of them that the rerun has
	jitter     engine.Time
}

// likeness compares two answers that have the same verdict and label.
func (r retelling) likeness() likeness {
	l := likeness{same: true, missing: map[int]parts{}}
	if i := slices.IndexFunc(r.own.Counters, r.understates); i >= 0 {
		l.counter = r.own.Counters[i].Name
	}
	for i := range r.run.Changes {
		if l.counter != "" { // counters cover the whole run
			l.missing[i] = countersPart
		}
		if r.suspects.has(i) && r.concurrent(i) {
			l.missing[i] |= r.missingTitle(i) | r.missingSteps(i) | r.missingVictim(i)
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
// well before them, and a kept one came later or outlasted it, it has only set the scene, such as which node leads.
func (r retelling) concurrent(fault int) bool {
	begin, end := episodeOf(r.own)
	c := &r.run.Changes[fault]
	recently := begin - r.jitter // a timeout can expire after the fault that started it has ended
	if c.At >= recently || r.run.Lasts(fault, recently) {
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

// missingSteps returns the steps that the rerun lacks, and that a fault can account for. Those come after it, except
// for the first fault of an outage: it may have ended the last progress, which an earlier step tells.
func (r retelling) missingSteps(fault int) (missing parts) {
	at := r.run.Changes[fault].At
	beginsOutage := r.own.Verdict == engine.Degraded && fault <= r.kept.first()
	for i, step := range r.own.Why {
		earliest := r.earliest(step.Moment.At, at)
		matches := func(other engine.Reason) bool {
			timely := earliest <= other.Moment.At && other.Moment.At <= step.Moment.At+r.jitter
			return timely && sameEvent(step.Text, other.Text)
		}
		accountable := at <= step.Moment.At || beginsOutage
		if accountable && isMechanism(step) && !slices.ContainsFunc(r.rerun.Why, matches) {
			missing |= firstStepPart << i
		}
	}
	return missing
}

// earliest returns how early the rerun may have a step, since a fault that only delays a step has not caused it.
// It is another event if it moves before the repair of a kept fault, or before a fault that changes the title too.
func (r retelling) earliest(step, fault engine.Time) (at engine.Time) {
	if r.own.Title != r.rerun.Title {
		at = min(fault, step-r.jitter)
	}
	for _, c := range r.run.Changes {
		if c.At <= step && slices.ContainsFunc(c.Ends, r.kept.has) {
			at = max(at, c.At-r.jitter)
		}
	}
	return at
}

// missingTitle returns titlePart if the titles differ by more than chance. Which nodes they name is not chance if the
// card is about a node that the fault hit.
func (r retelling) missingTitle(fault int) parts {
	alike := slices.EqualFunc(wordsOf(r.own.Title), wordsOf(r.rerun.Title), r.alike)
	if !alike && !r.onlyRewords(fault) || !r.sameNodes() && r.tellsOfVictim(fault) || r.changesTally() || r.countsFrom(fault) {
		return titlePart
	}
	return 0
}

// missingVictim returns victimPart if a step tells of a node that a fault hit, and none of the rerun's does. Either of two
// crashes may give the same verdict, but a card that speaks of both nodes needs both.
func (r retelling) missingVictim(fault int) parts {
	c := &r.run.Changes[fault]
	if r.kept.has(fault) || r.own.Verdict == engine.Good || strings.HasPrefix(c.Lines[0], "partition ") {
		return 0
	}
	for _, id := range nodesIn(strings.Join(c.Lines, " ")) {
		mentions := func(step engine.Reason) bool {
			named := slices.Contains(nodesIn(step.Text), id) || r.names[id] != "" && strings.Contains(step.Text, r.names[id])
			return named && isMechanism(step)
		}
		if slices.ContainsFunc(r.own.Why, mentions) && !slices.ContainsFunc(r.rerun.Why, mentions) {
			return victimPart
		}
	}
	return 0
}

// tallyIn returns the first share in a title, such as "2 of 5", or zeros.
func tallyIn(title string) (count, total int) {
	for words := wordsOf(title); len(words) >= 3; words = words[1:] {
		x, errCount := strconv.Atoi(words[0])
		y, errTotal := strconv.Atoi(words[2])
		if words[1] == "of" && errCount == nil && errTotal == nil {
			return x, y
		}
	}
	return 0, 0
}

// changesTally reports whether the titles count the same nodes, and differ by more than a quarter. Here a higher count may be the better one.
func (r retelling) changesTally() bool {
	own, total := tallyIn(r.own.Title)
	theirs, theirTotal := tallyIn(r.rerun.Title)
	return total == theirTotal && total <= len(r.own.IDs) && !nearly(own, theirs)
}

// countsFrom reports whether the title gives the time from a fault to a step, and the rerun's title does not have that duration.
func (r retelling) countsFrom(fault int) bool {
	return slices.ContainsFunc(r.own.Why, func(step engine.Reason) bool {
		elapsed := step.Moment.At - r.run.Changes[fault].At
		if elapsed <= 0 {
			return false
		}
		words := " " + engine.Sprint("%", engine.Duration(elapsed))
		return strings.Contains(r.own.Title, words) && !strings.Contains(r.rerun.Title, words)
	})
}

// onlyRewords reports whether the title has no amounts, and is about the same nodes without a fault that hit none of them.
func (r retelling) onlyRewords(fault int) bool {
	nodes, hit := nodesIn(r.own.Title), nodesIn(strings.Join(r.run.Changes[fault].Lines, " "))
	depends := func(word string) bool {
		return slices.Contains(hit, word) || hasDigit(word) && !slices.Contains(nodes, word)
	}
	return len(nodes) > 0 && r.sameNodes() && !slices.ContainsFunc(wordsOf(r.own.Title), depends)
}

// sameNodes reports whether the two titles name the same nodes.
func (r retelling) sameNodes() bool {
	isOther := func(name string) bool { // such as a transaction
		id, _ := engine.ParseID(name)
		return !slices.Contains(r.own.IDs, id)
	}
	return slices.Equal(slices.DeleteFunc(nodesIn(r.own.Title), isOther), slices.DeleteFunc(nodesIn(r.rerun.Title), isOther))
}

// tellsOfVictim reports whether the title or a step names a node that a fault hit.
func (r retelling) tellsOfVictim(fault int) bool {
	told := nodesIn(r.own.Title)
	for _, step := range r.own.Why {
		if isMechanism(step) {
			told = append(told, nodesIn(step.Text)...)
		}
	}
	return slices.ContainsFunc(r.run.Changes[fault].Lines, func(line string) bool {
		listsAll := strings.HasPrefix(line, "partition ")
		return !listsAll && slices.ContainsFunc(nodesIn(line), func(id string) bool { return slices.Contains(told, id) })
	})
}

// understates reports whether the rerun has little or none of what an amber counter counts, or less than half of a red one.
func (r retelling) understates(c *engine.Counter) bool {
	own, _ := countOf(c)
	theirs, counted := 0, true // a counter of harm may appear only once there is some
	for _, other := range r.rerun.Counters {
		if other.Name == c.Name {
			theirs, counted = countOf(other)
			if theirs == 0 && other.Verdict != engine.Good { // it counts progress, and not trouble
				return false
			}
		}
	}
	trouble := c.Verdict != engine.Good && own > 0
	lacksMostHarm := c.Verdict == engine.Broken && 2*theirs < own
	return trouble && counted && (lacksMostHarm || amountParts*theirs <= own)
}

// countOf returns a counter's value if it is a number of things or of dollars.
func countOf(c *engine.Counter) (n int, ok bool) {
	n, err := strconv.Atoi(strings.TrimPrefix(c.Value, "$"))
	return n, err == nil
}

// isMechanism reports whether a step tells what the cluster does, and not a fault or a repair.
func isMechanism(step engine.Reason) bool {
	isAction := slices.Contains(sim.Verbs(), step.Moment.Name) && strings.HasPrefix(step.Moment.Text, step.Moment.Name)
	return step.Text != "" && !isAction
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
// A count about the same nodes may also be higher in the rerun: a fault that lessens the harm is not its cause.
func (r retelling) alike(a, b string) bool {
	if x, err := strconv.Atoi(strings.Trim(a, "$%")); err == nil {
		y, err := strconv.Atoi(strings.Trim(b, "$%"))
		higherCount := y > x && r.sameNodes() && !strings.ContainsAny(a, "$%")
		return err == nil && (higherCount || nearly(x, y))
	}
	if x, err := engine.ParseDuration(a); err == nil {
		y, err := engine.ParseDuration(b)
		return err == nil && max(x-y, y-x) <= max(engine.Duration(r.jitter), max(x, y)/amountParts)
	}
	return a == b || hasDigit(a) && hasDigit(b)
}

func nearly(x, y int) bool { return amountParts*max(x-y, y-x) <= max(x, y) }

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

func nodesIn(text string) []string { return phrase.NodesIn(strings.ReplaceAll(text, "'", " ")) }

func hasDigit(word string) bool { return strings.ContainsAny(word, "0123456789") }

func sentencesOf(a *engine.Answer) []string {
	sentences := append(strings.Split(a.Detail, ". "), a.Title)
	for _, r := range a.Why {
		if isMechanism(r) {
			sentences = append(sentences, r.Text)
		}
	}
	return sentences
}
