package faults

import (
	"slices"
	"strings"

	"quorumlab/protocols/engine"
	"quorumlab/wasm/internal/explain/phrase"
)

// Describe says what some changes of one moment do, in the present tense and without a final period.
func Describe(changes []*Change) string {
	var clauses, lines []string
	for _, c := range changes {
		switch {
		case c.Mark != nil:
			clauses = append(clauses, c.incidentClause())
		case c.interrupted && verbOf(c.Lines[0]) == "pause": // it did not last as long as its line says
			lines = append(lines, "pause "+subjectOf(c.Lines[0]))
		default:
			lines = append(lines, c.Lines...)
		}
	}
	clauses = append(clauses, Clauses(lines)...)
	for i := range clauses {
		clauses[i] = phrase.Capital(clauses[i])
	}
	return strings.Join(clauses, ". ")
}

// incidentClause returns an incident's title. It adds how long a pause lasts, since no other step tells its end.
func (c *Change) incidentClause() string {
	if c.interrupted || !strings.HasSuffix(c.Mark.Title, " pauses") {
		return c.Mark.Title
	}
	return c.Mark.Title + durationOf(c.Lines[0])
}

// durationOf returns " for 3 s" for a line whose fault ends by itself, or else "".
func durationOf(line string) string {
	d, err := engine.ParseDuration(valueOf(line, "for"))
	if err != nil {
		return ""
	}
	return " for " + d.Rounded().Readable()
}

// Clauses describes action lines of one moment, with a clause for each verb.
func Clauses(lines []string) (clauses []string) {
	lines = WithoutInternalHolds(lines)
	for _, a := range phrase.Actions(lines) {
		own := slices.DeleteFunc(slices.Clone(lines), func(line string) bool { return verbOf(line) != a.Verb })
		clauses = append(clauses, clauseOf(a, own))
	}
	return clauses
}

// clauseOf adds to an action's short title what its lines say about the extent.
func clauseOf(a phrase.Action, lines []string) string {
	first := lines[0]
	switch {
	case a.Verb == "partition":
		return partition(lines[len(lines)-1])
	case a.Verb == "cut":
		return cuts(lines)
	case len(lines) > 1:
	case a.Verb == "heal" && first != "heal":
		return "The link between " + phrase.List(strings.Fields(first)[1:], "and") + " heals"
	case a.Verb == "pause":
		return a.Title + durationOf(first)
	case a.Verb == "slow" && valueOf(first, "speed") != "100%":
		return subjectOf(first) + " runs at " + valueOf(first, "speed") + " of its speed"
	case a.Verb == "link" && valueOf(first, "loss") != "":
		return "The link from " + subjectOf(first) + " to " + strings.Fields(first)[2] + " drops " + valueOf(first, "loss") + " of its messages"
	}
	return a.Title
}

// partition lists the groups of a partition line.
func partition(line string) string {
	var groups []string
	for group := range strings.SplitSeq(strings.TrimPrefix(line, "partition "), " | ") {
		groups = append(groups, sideOf(strings.Fields(group)))
	}
	return "The network splits: " + groups[0] + " cannot reach " + strings.Join(groups[1:], ", or ")
}

// sideOf lists nodes, with the words for a range such as n1..n20.
func sideOf(words []string) string {
	for i, word := range words {
		words[i] = strings.Replace(word, "..", " to ", 1)
	}
	return phrase.List(words, "and")
}

// cuts describes cut lines by the node that they have in common, and by their direction.
func cuts(lines []string) string {
	var from, to []string
	both := 0
	for _, line := range lines {
		words := strings.Fields(line)
		from, to = withWord(from, words[1]), withWord(to, words[2])
		if valueOf(line, "both") == "true" {
			both++
		}
	}
	complete := len(from)*len(to) == len(lines)
	switch {
	case complete && both == 0:
		return "Messages from " + phrase.Nodes(from) + " stop reaching " + phrase.Nodes(to)
	case both == 1 && len(lines) == 1:
		return "The link between " + from[0] + " and " + to[0] + " is cut"
	case complete && both == len(lines):
		return "The network splits: " + phrase.Nodes(from) + " cannot reach " + phrase.Nodes(to)
	}
	return "Several links are cut"
}

func withWord(words []string, word string) []string {
	if slices.Contains(words, word) {
		return words
	}
	return append(words, word)
}

// WithoutInternalHolds leaves out a hold that is released in the same moment, and its drop. That is only how an incident
// makes a node crash before it has sent its messages. Without a crash, the drop is the fault, and stays.
func WithoutInternalHolds(lines []string) []string {
	internal := []string{"hold ", "release "}
	if slices.ContainsFunc(lines, func(line string) bool { return verbOf(line) == "crash" }) {
		internal = append(internal, "drop held ")
	}
	return slices.DeleteFunc(slices.Clone(lines), func(line string) bool {
		return slices.ContainsFunc(internal, func(verb string) bool {
			filter, ok := strings.CutPrefix(line, verb)
			held := slices.Index(lines, "hold "+filter)
			return ok && held >= 0 && slices.Contains(lines[held:], "release "+filter)
		})
	})
}
