package phrase

import (
	"slices"
	"strings"

	"quorumlab/protocols/engine/say"
)

// An Action describes actions with the same verb that happen at the same time.
type Action struct {
	Verb  string
	Title string // "n1 crashes"
	Past  string // "n1 crashed"
	Fault bool   // it changes the cluster or the network, rather than one message or timer
	Rank  int    // among actions at the same time, the lowest is the most significant
}

// wordings has a line for each verb, most significant first: the title, the title for several nodes if there is one, and the past tense.
// % stands for the first argument, and & for the second, or for the option of decide.
const wordings = `lose|% loses its disk|% lose their disks|% lost a disk
crash|% crashes|% crash|% crashed
remove|% is removed|% are removed|% left the cluster
partition|Network partition||the network was partitioned
isolate|% is isolated|% are isolated|% became isolated
cut|Link from % to & is cut||the link from % to & was cut
pause|% pauses|% pause|% paused
slow|% slows down|% slow down|% slowed down
skew|%'s clock is skewed|The clocks of % are skewed|the clock of % was skewed
fail|Random crashes begin||random crashes began
add|A new % joins||a new % joined
restart|% restarts|% restart|% restarted
resume|% resumes|% resume|% resumed
heal|The network heals||the network healed
link|Link from % to & changes||the link from % to & changed
set|Setting changes: %||% was set
region|Nodes move to %||nodes moved to %
drop|A message is dropped|Messages are dropped|a message was dropped
hold|Messages are held back||messages were held back
release|Held messages are released||held messages were released
duplicate|A message is sent again||a message was duplicated
delay|A message is delayed||a message was delayed
load|A workload begins||a workload began
decide|% will choose “&”|% will choose “&”|% had a decision set`

// firstMinor is the rank of the first verb that is not a fault.
const firstMinor = 17

// Actions describes action lines that were applied at the same time: one Action for each verb, most significant first. It skips verbs
// that only steer the simulator, such as choose, and those whose effect is a step of a node, such as command.
func Actions(lines []string) (all []Action) {
	for rank, row := range strings.Split(wordings, "\n") {
		forms := strings.Split(row, "|")
		var args [][]string
		for _, line := range lines {
			if rest, ok := strings.CutPrefix(line+" ", forms[0]+" "); ok {
				args = append(args, append(strings.Fields(rest), "", ""))
			}
		}
		if len(args) > 0 {
			a := describe(forms, args)
			a.Rank, a.Fault = rank, rank < firstMinor && !isSchedule(a.Verb, args)
			all = append(all, a)
		}
	}
	return all
}

// isSchedule reports whether actions schedule crashes at fixed times, rather than at random ones. The crashes themselves are the faults.
func isSchedule(verb string, args [][]string) bool {
	isRandom := func(word string) bool {
		return strings.HasPrefix(word, "every=") && (strings.Contains(word, "(") || strings.Contains(word, ".."))
	}
	return verb == "fail" && !slices.ContainsFunc(args, func(words []string) bool { return slices.ContainsFunc(words, isRandom) })
}

// describe fills in one line of wordings. args are the arguments of each action with its verb.
func describe(forms []string, args [][]string) Action {
	verb, title, several, past := forms[0], forms[1], forms[2], forms[3]
	var subjects []string
	for _, a := range args {
		if len(a[0]) == 1 && verb != "region" { // "a loses its disk" would read as an article
			a[0] = "region " + a[0]
		}
		if !slices.Contains(subjects, a[0]) {
			subjects = append(subjects, a[0])
		}
	}
	subject, second := subjects[0], args[0][1]
	if verb == "decide" { // the option says more than the decision's name
		second = args[0][2]
	}
	switch {
	case verb == "decide" && slices.ContainsFunc(args, func(a []string) bool { return a[2] != second }):
		title, subject = "Decisions are set for %", List(subjects, "and")
	case verb == "cut" && len(args) > 1 && len(subjects) == 1:
		title, past = "% is cut off", "% was cut off"
	case verb == "cut" && len(args) > 1:
		title, past = "Network partition", "the network was partitioned"
	case isSchedule(verb, args) && len(args) == 1 && slices.Contains(args[0], "count=1") && !strings.Contains(subject, ","):
		title, past = "A crash is scheduled", "a crash was scheduled"
	case isSchedule(verb, args):
		title, past = "Crashes are scheduled", "crashes were scheduled"
	case verb == "link" && len(args) > 1:
		title, past = "The network changes", "the network changed"
	case verb == "slow" && args[0][1] == "speed=100%":
		title, past = "% is back to full speed", "% recovered"
	case verb == "skew" && len(args) == 1 && args[0][1] == "rate=100%" && args[0][2] == "":
		title, past = "%'s clock runs at the normal rate", "the clock of % was set to the normal rate"
	case several != "" && len(subjects) > 2:
		title, subject = several, say.Sprintf("%d nodes", len(subjects))
	case several != "" && len(subjects) > 1:
		title, subject = several, List(subjects, "and")
	}
	fill := func(form string) string {
		before, after, found := strings.Cut(form, "&")
		if found {
			form = before + second + after
		}
		if before, after, found = strings.Cut(form, "%"); found {
			return before + subject + after
		}
		return form
	}
	return Action{Verb: verb, Title: fill(title), Past: fill(past)}
}
