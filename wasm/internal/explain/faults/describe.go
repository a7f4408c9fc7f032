package faults

import (
	"slices"
	"strings"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/sim"
	"quorumlab/wasm/internal/explain/phrase"
)

// Describe says what some changes of one moment do, in the present tense and without a final period.
func Describe(changes []*Change) string {
	var clauses, lines []string
	for _, c := range changes {
		switch {
		case c.Mark != nil:
			clauses = append(clauses, c.incidentClause())
		case c.Command != nil:
			clauses, lines = append(append(clauses, allClauses(lines)...), c.commandClause()), nil
		case c.byHand && len(c.Lines) > 1:
			clauses = append(clauses, "Messages and timers are handled one by one, in a chosen order")
		case c.repairedAt > 0 && verbOf(c.Lines[0]) == "pause": // it did not last as long as its line says
			lines = append(lines, "pause "+subjectOf(c.Lines[0]))
		default:
			lines = append(lines, c.Lines...)
		}
	}
	clauses = append(clauses, allClauses(lines)...)
	for i := range clauses {
		clauses[i] = phrase.Capital(clauses[i])
	}
	return strings.Join(clauses, ". ")
}

// allClauses is [Clauses] with the actions that begin no chapter.
func allClauses(lines []string) []string {
	clauses := Clauses(lines)
	for _, line := range lines {
		if len(phrase.Actions([]string{line})) == 0 {
			clauses = append(clauses, steeringClause(line))
		}
	}
	return clauses
}

// commandClause describes a command or a load. An operator's command is quoted, since its name can read like a fault: "n2 fails".
func (c *Change) commandClause() string {
	to, command := commandOf(c.Command)
	_, repeats := c.Command.(sim.Load)
	switch {
	case repeats:
		return to.String() + " begins to repeat “" + engine.Plain(engine.Print(command)) + "”"
	case c.Request:
		return phrase.Command(to, command)
	}
	return to.String() + " gets the command “" + engine.Plain(engine.Print(command)) + "”"
}

// steeringClause describes an action that begins no chapter.
func steeringClause(line string) string {
	switch node := subjectOf(line); verbOf(line) {
	case "manual":
		if strings.HasSuffix(line, " off") {
			return node + " runs by itself again"
		}
		if patience, err := engine.ParseDuration(valueOf(line, "patience")); err == nil {
			return node + " is driven by hand, so each message and timer waits " + patience.Readable()
		}
		return node + " is driven by hand, so its messages and timers wait"
	case "deliver":
		return phrase.Message(node) + " is delivered by hand"
	case "fire":
		return "One of " + node + "'s timers is fired by hand"
	case "choose":
		return node + "'s next random choices are set by hand"
	case "reseed":
		return "The run continues with a new seed"
	}
	return "The run has the action “" + line + "”"
}

// incidentClause returns an incident's title. It adds a partition's sides, and how long a pause lasts, since no other step tells those.
func (c *Change) incidentClause() string {
	if verbOf(c.Lines[0]) == "partition" && strings.HasPrefix(partition(c.Lines[0]), c.Mark.Title+":") {
		return partition(c.Lines[0])
	}
	if c.repairedAt > 0 || !strings.HasSuffix(c.Mark.Title, " pauses") {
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

// Clauses describes action lines of one moment, with a clause for each verb, most significant first. A fault that follows its
// own repair is told after it, so that the last clause about anything is still true.
func Clauses(lines []string) (clauses []string) {
	lines = WithoutInternalHolds(lines)
	for i, line := range lines {
		if endedBy(line, lines[:i], false) {
			return append(Clauses(lines[:i]), Clauses(lines[i:])...)
		}
	}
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
	case a.Verb == "skew" && valueOf(first, "rate") != "" && valueOf(first, "rate") != "100%":
		return subjectOf(first) + "'s clock runs at " + valueOf(first, "rate") + " of the normal rate"
	case a.Verb == "link":
		return link(first)
	}
	return a.Title
}

// link describes a link line.
func link(line string) string {
	words := strings.Fields(line)
	name := "The link from " + words[1] + " to " + words[2]
	if valueOf(line, "both") == "true" {
		name = "The link between " + words[1] + " and " + words[2]
	}
	messages := strings.TrimSpace(valueOf(line, "kind") + " messages")
	switch loss, latency := valueOf(line, "loss"), valueOf(line, "latency"); {
	case line == normalLink(line):
		return name + " is back to normal"
	case loss != "":
		return name + " drops " + loss + " of its " + messages
	case latency != "":
		if d, err := engine.ParseDuration(latency); err == nil {
			latency = d.Readable()
		}
		latency = strings.Replace(latency, "..", " to ", 1)
		return name + " now takes " + latency + " to deliver " + messages
	}
	return name + " changes"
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
